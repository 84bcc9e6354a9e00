// This is the package's only import of the C library, and it is re-exported. Other modules call the
// C library directly only for math functions and signal numbers. For everything else, they use this
// module's types. clustertop has been run only on Linux.
@_exported import Glibc
