# shellcheck shell=bash
# Shows how far a long command is, on stderr. Sourced after set-up.bash.

progress_seconds=${HEADWAY_PROGRESS_SECONDS:-15}

has_terminal() { [ -t 2 ] && [ "${TERM:-dumb}" != dumb ]; }

clear_progress() { if has_terminal; then printf '\r\033[K' >&2; fi; }

# print_line TEXT: to stdout, without mixing it with the line of progress.
print_line() {
  clear_progress
  printf '%s\n' "$1"
}

# follow_progress TAKE DESCRIBE: calls TAKE with each line of stdin, and shows what DESCRIBE prints.
#
# The clock drives it, not the input, because one target or test can take minutes. A terminal gets one line that is
# rewritten every second; anything else gets a new line every `progress_seconds`.
follow_progress() {
  local line='' part status clock start=$SECONDS shown=$SECONDS interval=$progress_seconds
  if has_terminal; then interval=1; fi
  while :; do
    status=0
    IFS= read -r -t 1 part || status=$?
    # A read that times out can have half a line.
    line+=$part
    if [ "$status" = 0 ]; then
      "$1" "$line"
      line=''
    elif [ "$status" -le 128 ]; then
      break
    fi
    [ $((SECONDS - shown)) -ge "$interval" ] || continue
    shown=$SECONDS
    printf -v clock '%d:%02d' $(((shown - start) / 60)) $(((shown - start) % 60))
    if has_terminal; then printf '\r\033[Kheadway: %s %s' "$clock" "$("$2")" >&2; else say "$clock $("$2")"; fi
  done
  [ -z "$line" ] || "$1" "$line"
  clear_progress
}
