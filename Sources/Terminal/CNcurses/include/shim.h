// Wide-character ncurses for Swift, and the one thing Swift cannot do: put the terminal back inside a signal handler.
// Macros and C globals do not import, so each one in use has an inline function here.
#ifndef HEADWAY_CNCURSES_SHIM_H
#define HEADWAY_CNCURSES_SHIM_H
#define _XOPEN_SOURCE_EXTENDED 1
#define NCURSES_WIDECHAR 1
#include <fcntl.h>
#include <langinfo.h>
#include <ncurses.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <term.h>
#include <unistd.h>

// What a restore needs: written before the handlers are installed, then only read. A pipe is [read end, write end].
struct lab_state {
  struct termios saved;
  char restore[256], signal_stack[65536];
  int terminal, streams[2], messages[2], wake[2];
  void (*on_resize)(int);
  // By signal: what the program did before the lab was opened.
  struct sigaction former[32];
  bool has_former;
  volatile sig_atomic_t stop_asked, resumed, guarded;
};
struct lab_state *lab(void);

// Async-signal-safe: only write, tcsetattr, dup2 and read. Safe to call twice.
static inline void lab_put_back(void) {
  if (!lab()->guarded) return;
  lab()->guarded = 0;
  (void)!write(lab()->terminal, lab()->restore, strlen(lab()->restore));
  tcsetattr(lab()->terminal, TCSANOW, &lab()->saved);
  for (int stream = 0; stream < 2; stream++) dup2(lab()->streams[stream], stream + 1);
  // What was printed meanwhile, a trap's message above all, comes out where it does no harm.
  char buffer[512];
  for (ssize_t count; (count = read(lab()->messages[0], buffer, sizeof buffer)) > 0;) (void)!write(2, buffer, count);
}

static inline void lab_on_fatal(int number) {
  lab_put_back();
  // An interrupt and a termination are exits with a code by contract; everything else dies of its signal, a crash
  // after the program's own handler has reported it.
  if (number == SIGINT || number == SIGTERM) _exit(128 + number);
  if (lab()->former[number].sa_handler == SIG_IGN) signal(number, SIG_DFL);
  else sigaction(number, &lab()->former[number], NULL);
  raise(number);
}

static inline void lab_on_job_control(int number) {
  if (number == SIGTSTP) lab()->stop_asked = 1; else lab()->resumed = 1;
  (void)!write(lab()->wake[1], "", 1);
}

// Curses only sets a flag, which a poll that begins after the signal would sleep through.
static inline void lab_on_resize(int number) {
  lab()->on_resize(number);
  (void)!write(lab()->wake[1], "", 1);
}

static inline void lab_handle(int number, void (*handler)(int)) {
  struct sigaction action = {.sa_handler = handler, .sa_flags = SA_ONSTACK};
  sigaction(number, &action, NULL);
}

// Opens the screen under this terminal name, on a private copy of the descriptor; NULL if the name is unknown.
static inline SCREEN *lab_open(const char *name) {
  if (lab()->terminal == 0) lab()->terminal = fcntl(1, F_DUPFD_CLOEXEC, 10);
  if (tcgetattr(lab()->terminal, &lab()->saved) != 0) return NULL;
  // If curses finds the default action, it takes SIGTSTP over and ignores it during each refresh, which loses Ctrl-Z.
  signal(SIGTSTP, SIG_IGN);
  FILE *out = fdopen(fcntl(lab()->terminal, F_DUPFD_CLOEXEC, 10), "w");
  return out == NULL ? NULL : newterm(name, out, stdin);
}

// After newterm: composes the restore text from terminfo, takes standard output and error off the screen, and installs
// the handlers. Terminfo has no name for turning the mouse off, few entries have one for the marks around pasted text, and
// not every entry can leave the second screen.
static inline void lab_guard(void) {
  const char *known[] = {tigetstr("sgr0"), tigetstr("rmkx"), tigetstr("cnorm"), tigetstr("rmcup")};
  strcpy(lab()->restore, "\033[?1003l\033[?1002l\033[?1006l\033[?1000l\033[?2004l");
  for (int at = 0; at < 4; at++) {
    const char *text = known[at] == (const char *)-1 ? NULL : known[at];
    if (text == NULL && at == 3) text = "\033[999;1H\r\n";
    if (text != NULL) strncat(lab()->restore, text, sizeof lab()->restore - 1 - strlen(lab()->restore));
  }
  int failed = pipe(lab()->messages) | pipe(lab()->wake);
  for (int end = 0; end < 2 && !failed; end++) {
    fcntl(lab()->messages[end], F_SETFL, O_NONBLOCK);
    fcntl(lab()->wake[end], F_SETFL, O_NONBLOCK);
    lab()->streams[end] = fcntl(end + 1, F_DUPFD_CLOEXEC, 10);
    dup2(lab()->messages[1], end + 1);
  }
  sigaltstack(&(stack_t){.ss_sp = lab()->signal_stack, .ss_size = sizeof lab()->signal_stack}, NULL);
  lab()->guarded = 1;
  const int fatal[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGFPE, SIGABRT};
  for (int at = 0; at < 10; at++) {
    // Only the first time: later the handler is the lab's own.
    if (!lab()->has_former) sigaction(fatal[at], NULL, &lab()->former[fatal[at]]);
    lab_handle(fatal[at], lab_on_fatal);
  }
  lab()->has_former = true;
  lab_handle(SIGTSTP, lab_on_job_control);
  lab_handle(SIGCONT, lab_on_job_control);
  struct sigaction of_curses;
  sigaction(SIGWINCH, NULL, &of_curses);
  void (*handler)(int) = of_curses.sa_handler;
  if (handler == SIG_DFL || handler == SIG_IGN || handler == lab_on_resize) return;
  lab()->on_resize = handler;
  lab_handle(SIGWINCH, lab_on_resize);
}

// Stops this process as its shell expects; returns when it goes on.
static inline void lab_stop(void) {
  lab()->stop_asked = 0;
  tcsetattr(lab()->terminal, TCSANOW, &lab()->saved);
  signal(SIGTSTP, SIG_DFL);
  raise(SIGTSTP);
  lab_handle(SIGTSTP, lab_on_job_control);
}

static inline int lab_wake_descriptor(void) { return lab()->wake[0]; }
static inline bool lab_is_stop_asked(void) { return lab()->stop_asked; }
static inline bool lab_take_resumed(void) { bool was = lab()->resumed; lab()->resumed = 0; return was; }
static inline bool lab_is_unicode(void) { return strcmp(nl_langinfo(CODESET), "UTF-8") == 0; }
static inline WINDOW *lab_screen(void) { return stdscr; }
// The marks around pasted text as keys of their own, far above those that curses gives out itself.
enum { lab_paste_begins = 0x7000, lab_paste_ends };
static inline void lab_read_keys(void) {
  cbreak(); noecho(); nonl(); curs_set(0); keypad(stdscr, TRUE); meta(stdscr, TRUE); nodelay(stdscr, TRUE);
  define_key("\033[200~", lab_paste_begins);
  define_key("\033[201~", lab_paste_ends);
}
// Asks the terminal for those marks, or no longer. One that does not know them passes over it, as it does for shells.
static inline void lab_mark_pastes(bool is_on) {
  (void)!write(lab()->terminal, is_on ? "\033[?2004h" : "\033[?2004l", 8);
}
static inline int lab_colour_count(void) { return COLORS; }
static inline void lab_redraw_all(void) { clearok(curscr, TRUE); }
static inline attr_t lab_attributes(bool bold, bool dim, bool reversed, bool underlined) {
  return (bold ? A_BOLD : 0) | (dim ? A_DIM : 0) | (reversed ? A_REVERSE : 0) | (underlined ? A_UNDERLINE : 0);
}
// The buttons in use, as bits of the mask: 1 and 3 are left and right, 4 and 5 the wheel.
static inline mmask_t lab_button(int number) { return NCURSES_MOUSE_MASK(number, NCURSES_BUTTON_PRESSED); }
static inline mmask_t lab_release(void) { return BUTTON1_RELEASED; }
static inline mmask_t lab_control(void) { return BUTTON_CTRL; }

// While another program has the terminal its interrupts are for that one, and a stop stops both.
static inline void lab_lend(void) {
  signal(SIGINT, SIG_IGN);
  signal(SIGQUIT, SIG_IGN);
  signal(SIGTSTP, SIG_DFL);
  tcsetattr(lab()->terminal, TCSANOW, &lab()->saved);
}
static inline void lab_take_back(void) {
  lab_handle(SIGINT, lab_on_fatal);
  lab_handle(SIGQUIT, lab_on_fatal);
  lab_handle(SIGTSTP, lab_on_job_control);
}
static inline int lab_terminal(void) { return lab()->terminal; }

// Takes the size that the terminal has now. While the screen opens, curses has read the size and does not hear yet of
// another one: that signal is lost.
static inline void lab_fit(void) {
  struct winsize size;
  if (ioctl(lab()->terminal, TIOCGWINSZ, &size) != 0 || size.ws_row == 0 || size.ws_col == 0) return;
  if (is_term_resized(size.ws_row, size.ws_col)) resizeterm(size.ws_row, size.ws_col);
}
#endif
