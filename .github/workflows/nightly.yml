# Runs the program under the sanitizers every night. See docs/building.md.
name: nightly

on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:

jobs:
  sanitizers:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --cap-add SYS_PTRACE --security-opt seccomp=unconfined # For LeakSanitizer and TSan.
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        parts: [library swarm corpora serve, threads, fuzz]
    steps:
      - run: apt-get update && apt-get install --yes ca-certificates git
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: ./assize test --sanitizers ${{ matrix.parts }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: sanitizers-${{ strategy.job-index }}
          path: build/sanitizers
