// Terminal colors: our own terminfo entry for 24-bit color, and the background color query.

#include "private.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

// Debian ships its 24-bit color entries in a package that few users have, but ncurses can also read
// an entry from the TERMINFO variable. This entry has the capabilities that all such terminals
// support. It was generated with `tic -x` and `infocmp -x -q -Q2` from:
//
//     clustertop-direct|xterm with 24-bit colour,
//       am, mir, msgr, xenl, AX, RGB,
//       colors#0x1000000, cols#80, lines#24, pairs#0x10000,
//       acsc=``aaffggiijjkkllmmnnooppqqrrssttuuvvwwxxyyzz{{||}}~~,
//       bold=\E[1m, civis=\E[?25l, clear=\E[H\E[2J, cnorm=\E[?25h, cr=\r,
//       cub=\E[%p1%dD, cub1=^H, cud=\E[%p1%dB, cud1=\n,
//       cuf=\E[%p1%dC, cuf1=\E[C, cup=\E[%i%p1%d;%p2%dH,
//       cuu=\E[%p1%dA, cuu1=\E[A, dim=\E[2m, ech=\E[%p1%dX, ed=\E[J, el=\E[K,
//       home=\E[H, hpa=\E[%i%p1%dG, ind=\n, op=\E[39;49m, rev=\E[7m,
//       ritm=\E[23m, rmam=\E[?7l, rmcup=\E[?1049l, rmkx=\E[?1l\E>, rmul=\E[24m,
//       setab=\E[48;2;%p1%{65536}%/%d;%p1%{256}%/%{255}%&%d;%p1%{255}%&%dm,
//       setaf=\E[38;2;%p1%{65536}%/%d;%p1%{256}%/%{255}%&%d;%p1%{255}%&%dm,
//       sgr0=\E[m, sitm=\E[3m, smam=\E[?7h, smcup=\E[?1049h, smkx=\E[?1h\E=, smul=\E[4m,
//       vpa=\E[%i%p1%dd,
static const char direct_entry[] =
    "b64:HgIrAA8ADwBpAZMBY2x1c3RlcnRvcC1kaXJlY3R8eHRlcm0gd2l0aCAyNC1iaXQgY29sb3VyAAABAAAB"
    "AAAAAAAAAAABAVAAAAD_____GAAAAP____________________________________________________8A"
    "AAABAAABAP____8AAP____8CAAoADgASAP__HQAuADAANAA7AP__PQBEAP__SAD__________________0wA"
    "UQD__1oA________XwD__2QAaQD__3IAdgD_______9_AP______________________________________"
    "____________________________________________________________________________hQCNAP__"
    "__________________________________________-VAP_______54ApwD__7AA____________________"
    "____________uQD__8QA___________________________________________GAP__________-wABAf__"
    "____________________________________________________________________________________"
    "____________________________________________________________________________________"
    "____________________________________________________________________________________"
    "____________________________________________________________________________________"
    "_____________________________________________wcB__________________________________8Q"
    "Af_______________________xUB________________________________________________________"
    "__________________________________________8bAVcBDQAbW0gbWzJKABtbSwAbW0oAG1slaSVwMSVk"
    "RwAbWyVpJXAxJWQ7JXAyJWRIAAoAG1tIABtbPzI1bAAIABtbPzI1aAAbW0MAG1tBABtbMW0AG1s_MTA0OWgA"
    "G1sybQAbWzdtABtbNG0AG1slcDElZFgAG1ttABtbPzEwNDlsABtbMjRtABtbPzFsGz4AG1s_MWgbPQAbWyVw"
    "MSVkQgAbWyVwMSVkRAAbWyVwMSVkQwAbWyVwMSVkQQAbWyVpJXAxJWRkAAoAYGBhYWZmZ2dpaWpqa2tsbG1t"
    "bm5vb3BwcXFycnNzdHR1dXZ2d3d4eHl5enp7e3x8fX1-fgAbWz83aAAbWz83bAAbWzM5OzQ5bQAbWzNtABtb"
    "MjNtABtbMzg7MjslcDElezY1NTM2fSUvJWQ7JXAxJXsyNTZ9JS8lezI1NX0lJiVkOyVwMSV7MjU1fSUmJWRt"
    "ABtbNDg7MjslcDElezY1NTM2fSUvJWQ7JXAxJXsyNTZ9JS8lezI1NX0lJiVkOyVwMSV7MjU1fSUmJWRtAAAC"
    "AAAAAAACAAcAAQEAAAMAQVgAUkdCAA==";

SCREEN *ct_new_screen(const char *name, FILE *output) {
  if (strcmp(name, CT_DIRECT) != 0) return newterm((char *)name, output, stdin);
  const char *set = getenv("TERMINFO");
  char *kept = set == NULL ? NULL : strdup(set);
  setenv("TERMINFO", direct_entry, 1);
  SCREEN *screen = newterm((char *)name, output, stdin);
  if (kept == NULL) unsetenv("TERMINFO");
  else setenv("TERMINFO", kept, 1);
  free(kept);
  return screen;
}

/// Returns what `read` finds in a terminfo entry, or -1 if there is no such entry.
static int from_entry(const char *name, int (*read)(void)) {
  int status = 0;
  TERMINAL *kept = cur_term;
  if (setupterm((char *)name, STDOUT_FILENO, &status) != OK) return -1;
  int value = read();
  if (cur_term != NULL) del_curterm(cur_term);
  if (kept != NULL) set_curterm(kept);
  return value > 0 ? value : 0;
}

static int read_colors(void) { return tigetnum("colors"); }
static int read_mouse(void) { return tigetstr("kmous") != NULL; }

int ct_entry_colors(const char *name) {
  return strcmp(name, CT_DIRECT) == 0 ? 1 << 24 : from_entry(name, read_colors);
}

bool ct_entry_has_mouse(const char *name) { return from_entry(name, read_mouse) > 0; }

bool ct_query_background(void) {
  // Every terminal answers the second query, so there is no long wait if it ignores the first.
  static const char question[] = "\033]11;?\033\\\033[c";
  return write(STDOUT_FILENO, question, sizeof question - 1) > 0;
}
