// The terminal's input, as bytes. ncurses doesn't read it, because it has only one timeout for both
// the Esc key and a sequence that a slow link has split.

#include "private.h"

#include <poll.h>
#include <unistd.h>

const char *ct_key_sequence(const char *capability) {
  const char *value = tigetstr((char *)capability);
  return value == (char *)-1 ? NULL : value;
}

int ct_read(uint8_t *bytes, int size) {
  struct pollfd file = {STDIN_FILENO, POLLIN, 0};
  if (poll(&file, 1, 0) <= 0 || (file.revents & POLLIN) == 0) return 0;
  ssize_t count = read(STDIN_FILENO, bytes, (size_t)size);
  return count > 0 ? (int)count : 0;
}

bool ct_wait(int milliseconds) {
  struct pollfd files[2] = {
      {STDIN_FILENO, POLLIN, 0},
      {ct_signals_pipe(), POLLIN, 0},
  };
  int count = poll(files, files[1].fd >= 0 ? 2 : 1, milliseconds);
  if (count <= 0) return true;
  if (files[1].revents & POLLIN) {
    char drained[64];
    while (read(files[1].fd, drained, sizeof drained) > 0) {}
  }
  // A closed terminal keeps reporting the end of input.
  return (files[0].revents & (POLLHUP | POLLERR | POLLNVAL)) == 0;
}
