// The Glibc module does not include this header, which declares malloc_trim.
#include <malloc.h>
