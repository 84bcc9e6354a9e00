import CSQLite
import Testing

@testable import Database

/// Checks the contract of `xOpen` in sqlite3.h.
@Suite struct DiskDriverTests {
  /// Opens a file in memory that is not zeroed, and passes the result code and the file to `body`.
  private func open(
    _ path: UnsafePointer<CChar>?, _ body: (Int32, UnsafeMutablePointer<sqlite3_file>) -> Void
  ) throws {
    _ = DiskDriver(Disk())
    let vfs = try #require(sqlite3_vfs_find(DiskDriver.name))
    let size = Int(vfs.pointee.szOsFile)
    let memory = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 8)
    defer { memory.deallocate() }
    memory.initializeMemory(as: UInt8.self, repeating: 0xff, count: size)
    let file = memory.bindMemory(to: sqlite3_file.self, capacity: 1)
    body(vfs.pointee.xOpen(vfs, path, file, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, nil), file)
  }

  @Test func failedOpen_leavesNoMethods() throws {
    try "elsewhere".withCString { path in
      try open(path) { code, file in
        #expect(code == SQLITE_CANTOPEN && file.pointee.pMethods == nil)
      }
    }
  }

  @Test func openWithoutName_makesATemporaryFile() throws {
    try open(nil) { code, file in
      #expect(code == SQLITE_OK)
      guard let methods = file.pointee.pMethods?.pointee else { return }
      var byte: UInt8 = 0
      let codes = [
        methods.xWrite(file, "x", 1, 0), methods.xRead(file, &byte, 1, 0), methods.xClose(file),
      ]
      #expect(codes.allSatisfy { $0 == SQLITE_OK } && byte == UInt8(ascii: "x"))
    }
  }
}
