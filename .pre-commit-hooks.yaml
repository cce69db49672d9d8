# Hooks for https://pre-commit.com; docs/ci.md says how to use them.
# They always run, because a design that cites code can break without changing.
- id: headway-lint
  name: headway lint
  description: Judges designs by their files alone, with the design rules.
  entry: Scripts/git-hook lint
  language: script
  always_run: true
  types: [yaml]
  files: (^|/)designs/
  require_serial: true
- id: headway-check
  name: headway check
  description: Runs the scenarios of designs, and breaks them in every single way.
  entry: Scripts/git-hook check
  language: script
  always_run: true
  types: [yaml]
  files: (^|/)designs/
  require_serial: true
