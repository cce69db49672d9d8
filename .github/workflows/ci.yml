# Runs .ci/run for every change, and .ci/run --full every week, on request and for a release.
name: ci
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  check:
    runs-on: ubuntu-latest
    container: swift:6.3.1-bookworm
    timeout-minutes: 120
    env:
      FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag' }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The linters and the check of the git hooks read earlier commits.
          fetch-depth: 0
          persist-credentials: false
      - name: Take over the checkout, since git refuses one that another user owns
        run: |
          chown -R "$(id -u):$(id -g)" .
      - if: env.FULL != 'true'
        run: .ci/run
      - if: env.FULL == 'true'
        run: .ci/run --full
