import CellUI
import CommandSupport

// Switches themes.
extension DashboardSession {
  /// The themes in the order in which `T` goes through them.
  private var themeNames: [String] {
    let own = ThemeStore.userThemeNames
    return ThemeStore.bundledNames.filter { !own.contains($0) } + own
  }

  /// Switches to the next theme. After the last one, the theme follows the terminal again.
  func nextTheme() {
    let names = themeNames
    // The automatic theme stands before the first one, so that T reaches every theme from it.
    let index =
      followsBackground
      ? names.firstIndex { $0 != theme.name } ?? 0
      : names.firstIndex(of: theme.name).map { $0 + 1 } ?? 0
    guard index < names.count else { return chooseTheme(ThemeStore.automatic) }
    chooseTheme(names[index])
    guard theme.name != names[index] else { return }
    // Mark the theme that failed to load as the current one, but keep the old colors. The next
    // key press then selects the following theme instead of retrying this one.
    followsBackground = false
    show(ThemeStore.Entry(name: names[index], path: nil, theme: theme.theme))
  }

  /// Switches to a theme, and says how to get the present one back. A theme that has a name is
  /// remembered for later sessions.
  func chooseTheme(_ choice: String) {
    let names = themeNames
    let present = names.contains(theme.name) ? theme.name : theme.path ?? theme.name
    let way = "type :theme \(followsBackground ? ThemeStore.automatic : present) to go back"
    let isAutomatic = ThemeStore.isAutomatic(choice)
    do throws(Failure) {
      let next = try ThemeStore.find(isAutomatic ? ThemeStore.name(for: background) : choice)
      let name = isAutomatic ? ThemeStore.automatic : next.name
      let note = isAutomatic ? "follows the background" : next.notes.first
      say(.done, "theme \(name)\(note.map { " (\($0))" } ?? ""); \(way)")
      followsBackground = isAutomatic
      show(next)
      if keepsProgress, isAutomatic || names.contains(name) {
        try StateFolder.write(ThemeStore.stateFile, name + "\n")
      }
    } catch { say(.error, error.message) }
  }

  /// Switches to the default light or dark theme, if the terminal reports its background too late
  /// for the first frame.
  func follow(isLight: Bool) {
    background = isLight ? .light : .dark
    let name = ThemeStore.name(for: background)
    guard followsBackground, name != theme.name, let other = try? ThemeStore.find(name) else {
      return
    }
    show(other)
  }

  private func show(_ next: ThemeStore.Entry) {
    theme = next
    terminal.setTheme(next.theme)
  }
}
