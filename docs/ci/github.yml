# Hunts of Assize in GitHub Actions. Copy this file to .github/workflows/hunt.yml of a repository that
# has Assize at its top level; docs/hunt.md explains the options.
name: hunt

on:
  pull_request:
  schedule:
    - cron: "17 2 * * *" # Every night.
  workflow_dispatch:

jobs:
  # A pull request runs seeds that follow from its commit: it fails by its content, not by luck.
  pull-request:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install --yes ca-certificates git
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: ./assize hunt --seed commit --set phases.faults=5s --runs 2000 --budget 3m --corpus corpus --new-to out/found --junit out/hunt.xml
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: hunt
          path: out

  # Every night four machines run new seeds for an hour. Each takes a quarter of them.
  night:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    steps:
      - run: apt-get update && apt-get install --yes ca-certificates git
      - uses: actions/checkout@v4
      - run: ./assize hunt --seed ${{ github.run_id }} --budget 1h --shard ${{ matrix.part }}/4 --corpus corpus --new-to out/hunt/corpus --out out/hunt
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: part-${{ matrix.part }}
          path: out/hunt

  # One report of the four parts, which fails if one of them did.
  report:
    if: ${{ !cancelled() && github.event_name != 'pull_request' }}
    needs: night
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get update && apt-get install --yes ca-certificates git
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: parts
      - run: ./assize merge parts/part-* --all-probes --out out/merged --junit out/hunt.xml
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: night
          path: out
