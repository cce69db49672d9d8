# What has to be there before anything is built: Swift, git, and the headers of ncurses and libyaml.
# Sourced by the other scripts.
# Says everything on stderr, reads nothing from stdin, and ends with exit code 2 where something is missing.

readonly oldest_swift=6.2

say() { printf 'headway: %s\n' "$*" >&2; }

fail() {
  say "$@"
  exit 2
}

# For a check that cannot be done on this machine. In CI that is a failure like any other.
not_checked() {
  echo "${0##*/}: not checked: $1"
  exit 3
}

# need_tool COMMAND PACKAGE: for a check. Installs the package if the command is missing.
need_tool() {
  command -v "$1" >/dev/null 2>&1 && return
  install_package "$2" && command -v "$1" >/dev/null 2>&1 && return
  not_checked "$1 is missing. Type:
  $(install_line "$2")"
}

require_swift() {
  local version
  if ! command -v swift >/dev/null 2>&1; then
    local toolchains=${SWIFTLY_BIN_DIR:-${HOME:-/root}/.local/share/swiftly/bin}
    [ -x "$toolchains/swift" ] || fail "Swift is not installed, or not on the PATH.
  Install Swift $oldest_swift or newer as https://www.swift.org/install/linux describes, then try again."
    PATH=$toolchains:$PATH
  fi
  version=$(swift --version 2>/dev/null </dev/null | sed -n 's/.*Swift version \([0-9][0-9.]*\).*/\1/p' || true)
  version=${version%%$'\n'*}
  [ -n "$version" ] || require_proc
  if [ -z "$version" ] || ! at_least "$version" "$oldest_swift"; then
    fail "Swift ${version:-of an unknown version} at $(command -v swift) is too old.
  Install Swift $oldest_swift or newer as https://www.swift.org/install/linux describes, then try again."
  fi
}

require_proc() {
  [ -e /proc/self/exe ] || fail "Swift cannot build without /proc. Mount it, as root: mount -t proc proc /proc"
}

# at_least 6.10 6.2: compares major and minor as numbers.
at_least() {
  local major=${1%%.*} rest=${1#*.}
  local minor=${rest%%.*}
  [ "$rest" = "$1" ] && minor=0
  [ "$major" -gt "${2%%.*}" ] || { [ "$major" -eq "${2%%.*}" ] && [ "$minor" -ge "${2#*.}" ]; }
}

require_git() {
  command -v git >/dev/null 2>&1 && return
  install_package git && command -v git >/dev/null 2>&1 && return
  fail "git is missing; the build fetches its dependency with it. Type:
  $(install_line git)"
}

# require_library NAME HEADER LIBRARY PACKAGE
require_library() {
  has_library "$2" "$3" && return
  say "the headers of $1 are missing; installing $4"
  install_package "$4" && has_library "$2" "$3" && return
  fail "the headers of $1 are missing. Type:
  $(install_line "$4")"
}

# Asks the compiler's preprocessor for the header and its linker for the library; compiles nothing.
has_library() {
  local compiler
  for compiler in clang cc gcc; do
    command -v "$compiler" >/dev/null 2>&1 || continue
    "$compiler" -E -x c - <<<"#include <$1>" >/dev/null 2>&1 || return 1
    case $("$compiler" -print-file-name="$2" 2>/dev/null) in
      /*) return 0 ;;
      *) return 1 ;;
    esac
  done
  [ -e "/usr/include/$1" ]
}

install_line() {
  if ! command -v apt-get >/dev/null 2>&1; then
    printf 'install the package that your system calls %s' "$1"
  elif [ "$(id -u)" = 0 ]; then
    printf 'apt-get update && apt-get install -y %s' "$1"
  else
    printf 'sudo apt-get update && sudo apt-get install -y %s' "$1"
  fi
}

# Through apt, where that is allowed without a question: as root, or through sudo without a password.
install_package() {
  local as_root=
  command -v apt-get >/dev/null 2>&1 || return 1
  if [ "$(id -u)" != 0 ]; then
    command -v sudo >/dev/null 2>&1 && sudo -n true >/dev/null 2>&1 || return 1
    as_root='sudo -n'
  fi
  unattended() { $as_root env DEBIAN_FRONTEND=noninteractive "$@" </dev/null; }
  (
    # Steps of CI run at the same time, and a second apt would fail instead of waiting.
    flock 7 2>/dev/null || true
    # CI stops all steps when one fails. If that ended dpkg halfway, apt would refuse every later installation.
    trap '' TERM
    unattended apt-get install -y -qq "$1" >/dev/null 2>&1 && exit
    # The package lists may be missing, or an earlier installation was killed.
    unattended dpkg --configure --pending >&2 || true
    unattended apt-get update -qq >&2 && unattended apt-get install -y -qq "$1" >&2
  ) 7<"$(command -v apt-get)"
}

require_everything() {
  require_swift
  require_git
  require_library 'wide-character ncurses' ncurses.h libncursesw.so libncurses-dev
  require_library libyaml yaml.h libyaml.so libyaml-dev
}
