# shellcheck shell=bash
# Runs tests with short output. Sourced after set-up.bash.

readonly closing_line='^[^ ]* Test run with'

# Keeps failures and whatever tests print.
condense() {
  # The arguments in the announcement of a test can span lines, and so can the details of a known issue.
  stdbuf -oL sed -E -e ':next' -e '/^[^ ]*◇/{:more;/ started\.$/!{N;bmore};d}' \
    -e '/^[^ ]*━ (Test|Suite) /{:known;$ d;N;s/^[^\n]*\n//;/^[^ ]*↳|^  /bknown;bnext}' -e "/$closing_line/d" \
    -e '/^[^ ]* (Testing Library Version|Target Platform):|^\[[0-9]+\/[0-9]+\] |^[^ ]*(➜|✔)/d'
}

# count_ended LOG…: how many tests have passed, failed or been skipped.
count_ended() {
  grep -ahsE '^[^ ]* Test .* ((passed|failed) after [0-9.]+ seconds|skipped[.:])' "$@" |
    grep -acvE '^[^ ]* Test (run|case) ' || true
}

# selected ARGUMENT…: the names of tests on stdin that --filter and --skip leave. The runner's --list-tests ignores both.
selected() {
  local argument previous='' filter='' skip='^$'
  for argument in "$@"; do
    case $previous in
      --filter) filter+=${filter:+|}$argument ;;
      --skip) skip+="|$argument" ;;
    esac
    previous=$argument
  done
  grep -aP -e "$filter" | grep -avP -e "$skip" || true
}

# run_tests LOG COMMAND…: succeeds if tests ran to their end, and passed. The log has the whole output.
run_tests() {
  "${@:2}" </dev/null 2>&1 | tee "$1" | condense || return
  case $(grep -a "$closing_line" "$1") in
    '') fail "no test ran to its end; see $1" ;;
    *'with 0 tests'*) fail "no test matched" ;;
  esac
}
