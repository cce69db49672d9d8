# shellcheck shell=bash
# Builds the package, and knows whether the program is up to date. Sourced after set-up.bash, with `root` set.
# Sets `build_folder` and `program`.

: "${root:?}"
# shellcheck source=Scripts/progress.bash
. "$root/Scripts/progress.bash"

# The two builds differ in their flags, so in one folder each would undo the other.
case ${HEADWAY_BUILD:-quick} in
  quick) build_folder=$root/.build ;;
  full) build_folder=$root/.build-full ;;
  *) fail "HEADWAY_BUILD is '$HEADWAY_BUILD'; it can be quick or full" ;;
esac
program=$build_folder/release/headway
stamp=$build_folder/headway.stamp

# The example designs, the lessons, the stories and the guide of the skill are embedded in the program.
readonly inputs=(Package.swift Sources Graphs Tutorials docs/stories docs/model.md)

sum_of_inputs() {
  (cd "$root" && find "${inputs[@]}" -type f -exec cksum {} + | LC_ALL=C sort | cksum | sed 's/ .*//')
}

is_current() {
  local sum place
  [ -x "$program" ] && [ -e "$stamp" ] || return 1
  if read -r sum place <"$stamp" && [ "$place" != "$root" ]; then
    # In a copy the times of files tell only in which order they were copied.
    [ "$sum" = "$(sum_of_inputs)" ]
  else
    # A plain `swift build` has linked it since, and against the toolchain's libraries.
    [ ! "$program" -nt "$stamp.linked" ] || return 1
    # A deleted file changes its folder, and find sees folders too.
    [ -z "$(find "${inputs[@]/#/$root/}" -newer "$stamp" -print -quit)" ]
  fi
}

# Every call of SwiftPM needs the same answer, or it links the program again.
choose_linking() {
  local shared
  shared=$(swift -print-target-info 2>/dev/null </dev/null | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p' || true)
  if [ -d "${shared}_static" ]; then export HEADWAY_STATIC=1; else unset HEADWAY_STATIC; fi
}

# Waits for other builds in the same folder, where the file system has locks. The lock ends with the (sub)shell.
lock_build_folder() {
  mkdir -p "$build_folder"
  exec 9<"$build_folder"
  flock 9 2>/dev/null || true
}

# targets_of LIST: the names of the Swift targets in that list of Package.swift.
targets_of() {
  sed -n "/^let $1: /,/^]/p" "$root/Package.swift" | tr -d ' \n' |
    { grep -oE '(hot|warm|cold|executable|test)\("[^"]+' || true; } | sed 's|.*["/]||'
}

# targets_to_build ARGUMENT…: what this build compiles at most. SwiftPM's own total grows with each target that it ends.
targets_to_build() {
  is_current || targets_of layers
  [[ " $* " != *' --build-tests '* ]] || targets_of tests
}

# show_build_progress TARGET…: reads the output of `swift build`, which names a target when it or a batch of it is
# compiled.
show_build_progress() {
  local pending=" $* " total=$# count=0 latest=''
  follow_progress count_target describe_build
}

count_target() {
  local compiled='^\[[0-9]+/[0-9]+\] Compiling ([A-Za-z0-9_]+) '
  [[ $1 =~ $compiled && $pending = *" ${BASH_REMATCH[1]} "* ]] || return 0
  latest=${BASH_REMATCH[1]} count=$((count + 1))
  pending=${pending/ $latest / }
}

describe_build() { echo "compiled $count of $total targets${latest:+, last $latest}"; }

swift_build() {
  local cores targets
  mapfile -t targets < <(targets_to_build "$@")
  cores=$(nproc)
  # The optimizer spends a sixth of its time in malloc, less with larger caches and huge pages.
  local -x GLIBC_TUNABLES=${GLIBC_TUNABLES-glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=4096}
  if [ "${HEADWAY_BUILD:-quick}" != full ]; then
    # Only this variable can leave dependencies unoptimized without changing the commands that SwiftPM compares.
    local -x ADDITIONAL_SWIFT_DRIVER_FLAGS='-Onone -gnone -no-emit-module-separately-wmo'
    # Each batch of a target repeats some work, so one core gets none, and many cores get only three.
    local -x HEADWAY_PARALLEL=$((cores > 1))
    ADDITIONAL_SWIFT_DRIVER_FLAGS+=" -j$((cores < 3 ? cores : 3))"
    # The first build has no object files to reuse, so it need not hash the code of each target.
    [ -e "$program" ] || ADDITIONAL_SWIFT_DRIVER_FLAGS+=' -Xfrontend -disable-incremental-llvm-codegen'
  fi
  swift build --package-path "$root" --scratch-path "$build_folder" -c release "$@" </dev/null 2>&1 9<&- |
    tee "$build_folder/build.log" | show_build_progress "${targets[@]}"
}

# Precompiled modules hold the path at which they were made.
recover_from_move() {
  grep -q -e 'compiled with module cache path' -e 'is defined in both .*ModuleCache' "$build_folder/build.log" || return
  say "this folder was moved or copied after a build; building again without the old module cache"
  find "$build_folder/" -name ModuleCache -prune -exec rm -rf {} +
  swift_build "$@" && return
  say "if the errors are about the old place, remove $build_folder"
  return 1
}

# build ARGUMENT…: a release build that includes the program. Needs the lock; writes to stderr only.
build() {
  # Taken before the build, so that a file saved while it runs is newer than the stamp.
  printf '%s %s\n' "$(sum_of_inputs)" "$root" | tee "$stamp.$$" >/dev/null ||
    fail "cannot write in $build_folder: look at its permissions, the free space, and ulimit -f"
  if swift_build "$@" || recover_from_move "$@"; then
    mv "$stamp.$$" "$stamp"
    touch "$stamp.linked"
    return
  fi
  rm -f "$stamp.$$"
  grep -av -e '^\[[0-9]*/[0-9]*\] ' -e '^warning: ignoring -num-threads' "$build_folder/build.log" >&2 || true
  require_proc
  [ "$(ulimit -f)" = unlimited ] || say "files may have $(ulimit -f) KiB here; a build needs more: ulimit -f unlimited"
  fail "the build failed"
}
