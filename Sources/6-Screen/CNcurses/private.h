#ifndef CT_PRIVATE_H
#define CT_PRIVATE_H

#ifndef _GNU_SOURCE
#define _GNU_SOURCE 1
#endif
#define NCURSES_WIDECHAR 1

#include <curses.h>
#include <stddef.h>
#include <stdio.h>
#include <term.h>

#include "CNcurses.h"

/// Installs the signal handlers. `restore` has `length` bytes that undo every mode we switched on.
void ct_signals_install(const char *restore, size_t length);
void ct_signals_remove(void);
/// The read end of the pipe that handlers write to.
int ct_signals_pipe(void);
/// Stops the process until it continues in the foreground. Returns false if a termination signal
/// has arrived instead.
bool ct_signals_stop(void);
/// stderr goes to a file in memory until `ct_stderr_release` prints it.
void ct_stderr_catch(void);
void ct_stderr_release(void);
/// Like newterm, but also accepts `CT_DIRECT`.
SCREEN *ct_new_screen(const char *name, FILE *output);
/// Records the file descriptor that ncurses writes to.
void ct_signals_output(int file);
/// Call around all ncurses output, so that a terminal that nobody reads can't block our exit.
void ct_writing(bool on);
/// Writes all bytes. Signal handlers may call it.
void ct_write(int file, const char *bytes, size_t length);

#endif
