#ifndef CNCURSES_H
#define CNCURSES_H

// The parts of ncurses that Swift cannot use directly: globals, macros and signal handlers. One
// terminal per process, used by one thread.

#include <stdbool.h>
#include <stdint.h>

/// One character to show. `pair` comes from `ct_pair`; `span` is its width in columns.
typedef struct {
  uint32_t scalar;
  uint32_t marks[3];  // Combining marks, followed by zeros.
  int32_t pair;
  uint8_t attributes;  // Bits as in CellUI's Attributes.
  uint8_t span;  // columns: 1 or 2
  uint16_t unused;
} ct_cell;

/// Bits of ct_take_flags.
enum { CT_RESIZED = 1, CT_STOP = 2, CT_CONTINUED = 4 };

// --- The screen (screen.c) ---

/// Sets the character set from the environment. True if it is UTF-8.
bool ct_locale(void);
/// The width of a scalar in columns according to the C library; -1 if unknown.
int ct_width(uint32_t scalar);
/// Our own entry for xterm-like terminals with 24-bit color. It needs no terminfo database.
#define CT_DIRECT "clustertop-direct"
/// The number of colors in a terminfo entry, or -1 if there is no such entry. Does not open the
/// screen.
int ct_entry_colors(const char *name);
/// Whether a terminfo entry says that the terminal reports the mouse (`kmous`).
bool ct_entry_has_mouse(const char *name);
/// Takes over the screen with this terminfo entry. False if ncurses cannot use it.
bool ct_open(const char *name, bool colors, bool xterm_modes);
/// Restores the terminal and prints what was written to stderr meanwhile. May be called twice.
void ct_close(void);
int ct_columns(void);
int ct_rows(void);
/// The number of colors in use: 0 (none), 8, 16, 256, ..., 1 << 24.
int ct_colors(void);
/// The ncurses pair for two colors, where -1 means the terminal's default.
int ct_pair(int foreground, int background);
/// Writes `count` characters from column `x` of row `y`; nothing is sent before `ct_flush`.
void ct_draw(int y, int x, const ct_cell *cells, int count);
/// Sends the changes and leaves the cursor at this position.
void ct_flush(int y, int x, bool visible);
/// Sends everything again at the next flush.
void ct_forget(void);
/// Reads the terminal's size. True if it has changed.
bool ct_resize(void);
/// Asks for the terminal's background color and then for its device attributes. The replies arrive
/// as input.
bool ct_query_background(void);
void ct_mouse(bool on);
/// Stops the process as ^Z does; returns when it has continued and the screen is ours again. After
/// a termination signal, as from `kill %1`, it returns at once and leaves the screen to the shell.
void ct_suspend(void);
/// Takes over the screen again after the process was stopped from outside.
void ct_resume(void);

// --- Keys (keys.c) ---

/// The bytes that the terminfo entry lists for a key, such as `kcuu1`, or NULL.
const char *ct_key_sequence(const char *capability);
/// Reads the input that has arrived, without waiting. Returns the number of bytes.
int ct_read(uint8_t *bytes, int size);
/// Waits for input or a signal for at most `milliseconds` (-1 is forever). Returns false at the end
/// of input.
bool ct_wait(int milliseconds);

// --- Signals (signals.c) ---

/// Sets the function that handles termination signals (such as INT, TERM, HUP or QUIT) while the
/// screen is open. It returns the signal that must end the process at once, or 0.
void ct_set_stop_policy(int (*policy)(int));
/// Sets the function that a crash calls once the terminal is restored.
void ct_set_crash_notice(void (*notice)(void));
/// Returns the flags set since the last call, and clears them.
int ct_take_flags(void);

#endif
