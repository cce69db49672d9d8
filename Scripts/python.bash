# One Python environment for all checks, with the packages of requirements.txt. Sourced after set-up.bash.

# Sets `python`, and installs the environment first if it is missing or out of date.
use_python() {
  local folder=$root/.build/python wanted=$root/Scripts/requirements.txt
  python=$folder/bin/python
  # Modules are compiled when they are first used, and nothing of a run stays beside the scripts.
  export PYTHONPYCACHEPREFIX=$folder/cache
  mkdir -p "$folder"
  {
    flock 8 2>/dev/null || true
    cmp -s "$wanted" "$folder/installed.txt" && return
    need_tool python3 python3
    python3 -m venv "$folder" >/dev/null 2>&1 || { install_package python3-venv && python3 -m venv "$folder" >&2; } ||
      not_checked "python3 has no venv"
    "$python" -m pip install --quiet --disable-pip-version-check --no-compile -r "$wanted" >&2 </dev/null ||
      not_checked "pip cannot install $wanted"
    cp "$wanted" "$folder/installed.txt"
  } 8<"$folder"
}
