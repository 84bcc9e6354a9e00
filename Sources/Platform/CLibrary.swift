// This is the package's only import of the C library. Other modules use the C library directly for
// math functions and signal numbers. They access the operating system through this module's types.
// clustertop has been run on Linux only.
@_exported import Glibc
