# shellcheck shell=bash
# Runs tests with short output. Sourced after set-up.bash.

readonly closing_line='^[^ ]* Test run with'

# Keeps failures and whatever tests print, and counts the tests that pass.
condense() {
  local line passed=0 shown=$SECONDS
  # The arguments in the announcement of a test can span lines.
  stdbuf -oL sed -E -e '/^[^ ]*◇/{:more;/ started\.$/!{N;bmore};d}' -e "/$closing_line/d" \
    -e '/^[^ ]* (Testing Library Version|Target Platform):|^\[[0-9]+\/[0-9]+\] |^[^ ]*➜/d' |
    while IFS= read -r line || [ -n "$line" ]; do
      if [[ ${line%% *} != *✔* ]]; then
        printf '%s\n' "$line"
      elif [[ ${line#* } = 'Test '* ]]; then
        passed=$((passed + 1))
        [ $((SECONDS - shown)) -ge 15 ] || continue
        shown=$SECONDS
        echo "$1: $passed passed"
      fi
    done
}

# run_tests NAME LOG COMMAND…: succeeds if tests ran to their end, and passed. The log has the whole output.
run_tests() {
  "${@:3}" </dev/null 2>&1 | tee "$2" | condense "$1" || return
  case $(grep -a "$closing_line" "$2") in
    '') fail "no test ran to its end; see $2" ;;
    *'with 0 tests'*) fail "no test matched" ;;
  esac
}
