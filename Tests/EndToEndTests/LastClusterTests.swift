import Platform
import Testing

struct LastClusterTests {
  private static let file = ".local/state/clustertop/last-cluster.yaml"

  @Test func pastedCluster_isOfferedAfterARestart_untilItIsForgotten() {
    let screen = TmuxScreen(80, 24)
    let path = "\(screen.folder.path)/\(Self.file)"
    screen.start("--paused")
    screen.wait("8 of 8")
    screen.paste(
      "| Member | Host | Role | State |\n| db1 | 10.0.0.1 | Leader | running |\n"
        + "| db2 | 10.0.0.2 | Replica | streaming |\n"
        + String(repeating: "INFO: the password is hunter2\n", count: 2000))
    screen.wait("Found 2 nodes")
    let remembered = screen.folder.read(Self.file)
    #expect(FileSystem.status(path)?.permissions == 0o600 && !remembered.contains("hunter2"))
    screen.key("s")
    screen.wait("saved as my-cluster.yaml")
    #expect(remembered == screen.folder.read(".local/state/clustertop/my-cluster.yaml"))

    // A replica set with so many arbiters doesn't open.
    let arbiters = (1...17).map { ", { name: 'b\($0):1', stateStr: 'ARBITER' }" }.joined()
    screen.paste("{ members: [{ name: 'a:1', stateStr: 'PRIMARY' }\(arbiters)] }\n")
    screen.wait("'17' is not valid")
    #expect(screen.folder.read(Self.file) == remembered)
    screen.key("C-c")
    screen.wait("READY.")

    let picture = Program.shell(
      "HOME='\(screen.folder.path)' \"$CT\" picture --format text --keys '+1 O'")
    #expect(picture.output.contains("my-cluster.yaml") && !picture.output.contains("My last"))

    screen.start("--paused")
    screen.wait("8 of 8")
    screen.key("O")
    screen.wait("My last cluster")
    screen.key("Down Enter")
    screen.wait("db2")
    screen.key("O Down DC")
    screen.wait("is forgotten")
    #expect(!FileSystem.exists(path) && !screen.text.contains("My last cluster"))
  }
}
