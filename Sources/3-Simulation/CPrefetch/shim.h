// Starts to load memory that is about to be written into the processor's cache. Swift has no way to
// ask for that.
static inline void prefetch_for_writing(const void *address) { __builtin_prefetch(address, 1); }
