# Runs your scenarios in GitHub Actions. Copy this file to .github/workflows/kafka-scenarios.yml in
# your repository, and replace OWNER. The guide is docs/guides/ci.md in Assize.
name: kafka-scenarios

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 2 * * *" # Every night.
  workflow_dispatch:

jobs:
  # The seeds are derived from the commit, so the same commit always has the same result.
  scenarios:
    if: github.event_name == 'pull_request' || github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/assize@v2.0.0
      - name: Run each scenario
        run: |
          status=0
          for scenario in kafka/scenarios/*.toml; do
            assize run "$scenario" --summary "$GITHUB_STEP_SUMMARY" || status=$?
          done
          exit "$status"
      - name: Run the scenarios with more seeds
        run: >
          assize hunt kafka/scenarios/*.toml --seed commit --runs 200
          --corpus kafka/corpus --new-to out/found --junit out/hunt.xml
          --summary "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: scenarios
          path: |
            out/**/report.html
            out/**/timeline.svg
            out/**/verdict.json
            out/**/hunt.html
            out/**/hunt.json
            out/**/fault-map.svg
            out/*.xml

  # Every night, four machines run new seeds for an hour. Each machine takes a quarter of the seeds.
  night:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/assize@v2.0.0
      - run: >
          assize hunt kafka/scenarios/*.toml --seed ${{ github.run_id }} --budget 1h
          --shard ${{ matrix.part }}/4 --corpus kafka/corpus --new-to out/hunt/corpus --out out/hunt
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: part-${{ matrix.part }}
          path: |
            out/hunt/hunt.html
            out/hunt/hunt.json

  # This job merges the four shards into one report. It fails if one of the shards failed.
  report:
    if: ${{ !cancelled() && needs.night.result != 'skipped' }}
    needs: night
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/assize@v2.0.0
      - uses: actions/download-artifact@v4
        with:
          path: parts
      - run: >
          assize hunt --merge parts/part-* --out out/merged --junit out/hunt.xml
          --summary "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: night
          path: |
            out/merged/hunt.html
            out/merged/hunt.json
            out/*.xml
