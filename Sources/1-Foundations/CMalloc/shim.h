// What the Glibc module lacks: this header, which declares malloc_trim, and a GNU extension.
#include <malloc.h>

int sched_getaffinity(int pid, size_t size, unsigned long *mask);
