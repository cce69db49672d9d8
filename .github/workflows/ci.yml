# Runs .ci/run for every change, and .ci/run --full every week, on request and for a release.
# Only the weekly run adds fresh seeds and builds the benchmarks.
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
    timeout-minutes: 180
    env:
      FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag' }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The linters read earlier commits, and the check of the git hooks fetches from this clone.
          fetch-depth: 0
          persist-credentials: false
      - name: Take over the checkout, since git refuses one that another user owns
        run: |
          chown -R "$(id -u):$(id -g)" .
      - name: Choose fresh seeds, which a failing test prints
        if: github.event_name == 'schedule'
        run: |
          echo "HEADWAY_FRESH_SEED=$(shuf -i 1000000-999999999 -n 1)" >>"$GITHUB_ENV"
      - if: env.FULL != 'true'
        run: .ci/run
      - if: env.FULL == 'true'
        run: .ci/run --full
      - name: Build the benchmarks
        if: ${{ !cancelled() && github.event_name == 'schedule' }}
        run: HEADWAY_BUILD=full swift build --package-path Benchmarks -c release -debug-info-format none
