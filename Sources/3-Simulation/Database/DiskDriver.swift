import CSQLite
import Platform

/// Lets SQLite use a `Disk` instead of the system's files (https://www.sqlite.org/vfs.html).
///
/// SQLite also gets a fixed clock instead of the real one. Each file's path starts with its
/// driver's address, which is how the C callbacks find the driver.
final class DiskDriver {
  var disk: Disk

  init(_ disk: Disk) {
    self.disk = disk
    _ = Self.isRegistered
  }

  static let name = "simulated"

  func path(_ name: String) -> String {
    "/\(UInt(bitPattern: Unmanaged.passUnretained(self).toOpaque()))/\(name)"
  }

  private static func file(_ path: UnsafePointer<CChar>?) -> (driver: DiskDriver, name: String)? {
    guard let path else { return nil }
    let parts = String(cString: path).split(separator: "/")
    guard parts.count == 2, let address = UInt(parts[0]),
      let pointer = UnsafeRawPointer(bitPattern: address)
    else { return nil }
    return (Unmanaged<DiskDriver>.fromOpaque(pointer).takeUnretainedValue(), String(parts[1]))
  }

  /// The state of a file that SQLite has open. `base` must be the first field, because SQLite
  /// treats a pointer to this struct as a pointer to `sqlite3_file`.
  private struct OpenFile {
    var base = sqlite3_file()
    var driver: Unmanaged<DiskDriver>
    var file: Int
    /// Whether the file owns its driver, which closing it releases.
    var isTemporary = false
  }

  private static func open(_ pointer: UnsafeMutablePointer<sqlite3_file>?) -> OpenFile {
    UnsafeRawPointer(pointer!).load(as: OpenFile.self)
  }

  private static func code(_ outcome: Disk.Outcome) -> Int32 {
    switch outcome {
    case .done: SQLITE_OK
    case .failed: SQLITE_IOERR
    case .full: SQLITE_FULL
    }
  }

  private static let isRegistered: Bool = {
    let vfs = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
    vfs.initialize(to: sqlite3_vfs())
    vfs.pointee.iVersion = 1
    vfs.pointee.szOsFile = Int32(MemoryLayout<OpenFile>.size)
    vfs.pointee.mxPathname = 100
    vfs.pointee.zName = UnsafePointer(strdup(name))
    vfs.pointee.xOpen = { _, path, file, flags, outFlags in
      // SQLite closes a file whose `pMethods` is set, even if opening it failed.
      file!.pointee.pMethods = nil
      // A temporary file has no path that could name a driver, so it gets a disk of its own.
      let found = path == nil ? (DiskDriver(Disk()), "temporary") : DiskDriver.file(path)
      guard let (driver, name) = found else { return SQLITE_CANTOPEN }
      let number = driver.disk.create(name)
      var open = OpenFile(
        driver: path == nil ? .passRetained(driver) : .passUnretained(driver), file: number,
        isTemporary: path == nil)
      open.base.pMethods = DiskDriver.methods
      UnsafeMutableRawPointer(file!).storeBytes(of: open, as: OpenFile.self)
      outFlags?.pointee = flags
      return SQLITE_OK
    }
    vfs.pointee.xDelete = { _, path, syncsDirectory in
      guard let (driver, name) = DiskDriver.file(path) else { return SQLITE_IOERR }
      if driver.disk.stepsUntilFailure == 0 { return SQLITE_IOERR }
      driver.disk.delete(name, syncsDirectory: syncsDirectory != 0)
      return SQLITE_OK
    }
    vfs.pointee.xAccess = { _, path, _, result in
      let found = DiskDriver.file(path).map { $0.driver.disk.file($0.name) != nil } ?? false
      result?.pointee = found ? 1 : 0
      return SQLITE_OK
    }
    vfs.pointee.xFullPathname = { _, path, size, result in
      strncpy(result!, path!, Int(size))
      return SQLITE_OK
    }
    vfs.pointee.xSleep = { _, time in time }
    vfs.pointee.xCurrentTime = { _, time in
      time?.pointee = 2_460_000
      return SQLITE_OK
    }
    vfs.pointee.xGetLastError = { _, _, _ in 0 }
    return sqlite3_vfs_register(vfs, 0) == SQLITE_OK
  }()

  private nonisolated(unsafe) static let methods: UnsafePointer<sqlite3_io_methods> = {
    let methods = UnsafeMutablePointer<sqlite3_io_methods>.allocate(capacity: 1)
    methods.initialize(to: sqlite3_io_methods())
    methods.pointee.iVersion = 1
    methods.pointee.xClose = { file in
      let open = DiskDriver.open(file)
      if open.isTemporary { open.driver.release() }
      return SQLITE_OK
    }
    methods.pointee.xRead = { file, buffer, count, offset in
      let open = DiskDriver.open(file)
      let all = UnsafeMutableRawBufferPointer(start: buffer, count: Int(count))
      let read = open.driver.takeUnretainedValue().disk.read(open.file, Int(offset), into: all)
      if read == Int(count) { return SQLITE_OK }
      memset(buffer! + read, 0, Int(count) - read)
      return SQLITE_IOERR | 2 << 8
    }
    methods.pointee.xWrite = { file, buffer, count, offset in
      let open = DiskDriver.open(file)
      let bytes = UnsafeRawBufferPointer(start: buffer, count: Int(count))
      return DiskDriver.code(
        open.driver.takeUnretainedValue().disk.write(open.file, Int(offset), bytes))
    }
    methods.pointee.xTruncate = { file, size in
      let open = DiskDriver.open(file)
      return DiskDriver.code(
        open.driver.takeUnretainedValue().disk.truncate(open.file, at: Int(size)))
    }
    methods.pointee.xSync = { file, _ in
      let open = DiskDriver.open(file)
      return DiskDriver.code(open.driver.takeUnretainedValue().disk.sync(open.file))
    }
    methods.pointee.xFileSize = { file, size in
      let open = DiskDriver.open(file)
      size?.pointee = Int64(open.driver.takeUnretainedValue().disk.size(of: open.file))
      return SQLITE_OK
    }
    // There is only one connection, so locks do nothing.
    methods.pointee.xLock = { _, _ in SQLITE_OK }
    methods.pointee.xUnlock = { _, _ in SQLITE_OK }
    methods.pointee.xCheckReservedLock = { _, result in
      result?.pointee = 0
      return SQLITE_OK
    }
    methods.pointee.xFileControl = { _, _, _ in SQLITE_NOTFOUND }
    methods.pointee.xSectorSize = { _ in 512 }
    methods.pointee.xDeviceCharacteristics = { _ in 0 }
    return UnsafePointer(methods)
  }()
}
