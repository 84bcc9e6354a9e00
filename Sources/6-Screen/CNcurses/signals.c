// Signal handlers, and restoring the terminal when the process dies.
//
// endwin() of ncurses is not safe in a signal handler, and Swift's crash reporter waits for a key
// while the terminal is still in our mode. So everything that a handler needs is prepared
// beforehand: a string, the saved line settings and a pipe.

#include "private.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <termios.h>
#include <unistd.h>

static const int other[] = {SIGWINCH, SIGTSTP, SIGCONT};
static const int fatal[] = {SIGILL, SIGTRAP, SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGSYS};
#define LENGTH(array) (sizeof(array) / sizeof(array)[0])

/// Whether a signal terminates the process by default. For these, the screen is closed first.
static bool is_termination_signal(int number) {
  switch (number) {
    case SIGINT: case SIGTERM: case SIGHUP: case SIGQUIT: case SIGUSR1: case SIGUSR2:
    case SIGALRM: case SIGVTALRM: case SIGPROF: case SIGXCPU: case SIGIO: case SIGPWR:
    case SIGSTKFLT:
      return true;
    default: return number >= SIGRTMIN && number <= SIGRTMAX;
  }
}

static int (*stop_policy)(int);
static void (*crash_notice)(void);
static volatile sig_atomic_t flags;
static volatile sig_atomic_t is_terminating;
static volatile sig_atomic_t installed;
static int wake[2] = {-1, -1};

static char restore[512];
static size_t restore_length;
static struct termios saved_line;
static bool line_saved;

/// Set while bytes are sent to the terminal.
static volatile sig_atomic_t is_writing;
/// The terminal's file descriptor once it has hung and our output is being discarded, or else -1.
static int hung_output = -1;
static int output_files[2] = {STDOUT_FILENO, -1};

static int caught_file = -1;  // what was written to stderr while the screen was up
static int real_stderr = -1;

static char alternate_stack[64 * 1024];
static struct sigaction before[NSIG];

void ct_write(int file, const char *bytes, size_t length) {
  int kept = is_writing;
  is_writing = 1;
  while (length > 0) {
    ssize_t written = write(file, bytes, length);
    if (written < 0 && errno == EINTR) continue;
    if (written < 0 && errno == EAGAIN) {
      struct pollfd ready = {.fd = file, .events = POLLOUT};
      if (poll(&ready, 1, 200) > 0) continue;
    }
    if (written <= 0) break;
    bytes += written;
    length -= (size_t)written;
  }
  is_writing = kept;
}

void ct_writing(bool on) { is_writing = on; }
void ct_signals_output(int file) { output_files[1] = file; }

/// Like `ct_write`, but gives up instead of blocking if nobody reads.
static void write_at_once(int file, const char *bytes, size_t length) {
  int modes = fcntl(file, F_GETFL);
  if (modes < 0) return;
  // The shell shares this open file, so O_NONBLOCK must be cleared again.
  fcntl(file, F_SETFL, modes | O_NONBLOCK);
  ct_write(file, bytes, length);
  fcntl(file, F_SETFL, modes);
}

/// Redirects output to /dev/null when nobody reads the terminal, as after a lost connection. A
/// blocked write then completes, and the program can save its files and exit.
static void drop_output(void) {
  int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
  if (nowhere < 0) return;
  hung_output = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3);
  for (int i = 0; i < 2; i++) {
    if (output_files[i] >= 0) dup2(nowhere, output_files[i]);
  }
  if (real_stderr >= 0) dup2(nowhere, real_stderr);
  close(nowhere);
}

static void print_caught(void) {
  if (caught_file < 0 || real_stderr < 0) return;
  dup2(real_stderr, STDERR_FILENO);
  char part[4096];
  ssize_t count;
  lseek(caught_file, 0, SEEK_SET);
  while ((count = read(caught_file, part, sizeof part)) > 0) {
    write_at_once(STDERR_FILENO, part, (size_t)count);
  }
}

/// Restores the terminal with async-signal-safe calls only.
static void restore_terminal(void) {
  write_at_once(hung_output >= 0 ? hung_output : STDOUT_FILENO, restore, restore_length);
  if (line_saved) tcsetattr(STDIN_FILENO, TCSANOW, &saved_line);
  print_caught();
}

static void die(int number) {
  signal(number, SIG_DFL);
  sigset_t only;
  sigemptyset(&only);
  sigaddset(&only, number);
  raise(number);
  sigprocmask(SIG_UNBLOCK, &only, NULL);
}

static void on_fatal(int number) {
  restore_terminal();
  if (crash_notice != NULL) crash_notice();
  die(number);
}

static void on_signal(int number) {
  int kept = errno;
  switch (number) {
    case SIGWINCH: flags |= CT_RESIZED; break;
    case SIGTSTP: flags |= CT_STOP; break;
    case SIGCONT: flags |= CT_CONTINUED; break;
    default: {
      int ending = stop_policy == NULL ? number : stop_policy(number);
      is_terminating = 1;
      if (ending != 0) {
        restore_terminal();
        die(ending);
      }
      // The policy's alarm fires if the program has not exited, as when the terminal blocks it.
      if (number == SIGALRM && is_writing && hung_output < 0) drop_output();
    }
  }
  if (wake[1] >= 0) {
    ssize_t ignored = write(wake[1], "!", 1);
    (void)ignored;
  }
  errno = kept;
}

static void install(int number, void (*handler)(int), int more) {
  struct sigaction action;
  memset(&action, 0, sizeof action);
  action.sa_handler = handler;
  action.sa_flags = more;
  sigemptyset(&action.sa_mask);
  sigaction(number, &action, &before[number]);
}

void ct_signals_install(const char *string, size_t length) {
  // A signal may arrive between these lines. It must never write half a string.
  restore_length = 0;
  __atomic_signal_fence(__ATOMIC_SEQ_CST);
  if (length > sizeof restore) length = sizeof restore;
  memcpy(restore, string, length);
  __atomic_signal_fence(__ATOMIC_SEQ_CST);
  restore_length = length;
  if (installed) return;
  line_saved = tcgetattr(STDIN_FILENO, &saved_line) == 0;
  if (wake[0] < 0 && pipe2(wake, O_NONBLOCK | O_CLOEXEC) != 0) wake[0] = wake[1] = -1;
  stack_t stack;
  memset(&stack, 0, sizeof stack);
  stack.ss_sp = alternate_stack;
  stack.ss_size = sizeof alternate_stack;
  sigaltstack(&stack, NULL);
  for (int number = 1; number < NSIG; number++) {
    // Signals already ignored stay so, as under nohup or in background jobs of simple shells.
    struct sigaction now;
    if (!is_termination_signal(number) || sigaction(number, NULL, &now) != 0) continue;
    if (now.sa_handler == SIG_IGN) {
      before[number] = now;
    } else {
      install(number, on_signal, SA_RESTART);
    }
  }
  for (size_t i = 0; i < LENGTH(other); i++) install(other[i], on_signal, SA_RESTART);
  for (size_t i = 0; i < LENGTH(fatal); i++) {
    install(fatal[i], on_fatal, (int)(SA_ONSTACK | SA_RESETHAND | SA_NODEFER));
  }
  installed = 1;
}

void ct_signals_remove(void) {
  if (!installed) return;
  installed = 0;
  alarm(0);
  if (hung_output >= 0) {
    // ncurses could not reach the terminal any more.
    write_at_once(hung_output, restore, restore_length);
    if (line_saved) tcsetattr(STDIN_FILENO, TCSANOW, &saved_line);
  }
  for (int number = 1; number < NSIG; number++) {
    if (is_termination_signal(number)) sigaction(number, &before[number], NULL);
  }
  for (size_t i = 0; i < LENGTH(other); i++) sigaction(other[i], &before[other[i]], NULL);
  // Keep our handlers for fatal signals: Swift's would wait for a key.
  restore_length = 0;
}

int ct_signals_pipe(void) { return wake[0]; }

static bool is_in_background(void) {
  pid_t foreground = tcgetpgrp(STDIN_FILENO);
  return foreground > 0 && foreground != getpgrp();
}

bool ct_signals_stop(void) {
  struct sigaction kept;
  struct sigaction standard;
  memset(&standard, 0, sizeof standard);
  standard.sa_handler = SIG_DFL;
  sigemptyset(&standard.sa_mask);
  sigaction(SIGTSTP, &standard, &kept);
  // After `bg`, stop again here: ncurses would be stopped where no signal can end its wait. An
  // orphaned process can't be stopped, so it gets no SIGCONT and leaves the loop.
  do {
    flags &= ~CT_CONTINUED;
    raise(SIGTSTP);
  } while ((flags & CT_CONTINUED) && !is_terminating && is_in_background());
  sigaction(SIGTSTP, &kept, NULL);
  // No second redraw for the SIGCONT that ended this stop.
  flags &= ~(CT_CONTINUED | CT_STOP);
  return !is_terminating;
}

void ct_set_stop_policy(int (*policy)(int)) { stop_policy = policy; }
void ct_set_crash_notice(void (*notice)(void)) { crash_notice = notice; }

int ct_take_flags(void) {
  if (flags == 0) return 0;
  sigset_t all;
  sigset_t kept;
  sigfillset(&all);
  sigprocmask(SIG_BLOCK, &all, &kept);
  int taken = flags;
  flags = 0;
  sigprocmask(SIG_SETMASK, &kept, NULL);
  return taken;
}

void ct_stderr_catch(void) {
  // If stderr is redirected, it cannot disturb the screen.
  if (caught_file >= 0 || !isatty(STDERR_FILENO)) return;
  caught_file = memfd_create("clustertop-stderr", MFD_CLOEXEC);
  if (caught_file < 0) return;
  real_stderr = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3);
  dup2(caught_file, STDERR_FILENO);
}

void ct_stderr_release(void) {
  if (caught_file < 0) return;
  print_caught();
  close(caught_file);
  close(real_stderr);
  caught_file = real_stderr = -1;
}
