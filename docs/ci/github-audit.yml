# Audits your Kafka configuration in GitHub Actions. Copy this file to
# .github/workflows/kafka-audit.yml in your repository. It needs the action in install-assize.yml.
# The guide is docs/ci/README.md in Assize.
name: kafka-audit

on:
  pull_request:
  push:
    branches: [main] # A run on the default branch fills the cache for all pull requests.

jobs:
  audit:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 120
    steps:
      - run: apt-get update && apt-get install --yes ca-certificates git
      - uses: actions/checkout@v4
      - uses: ./.github/actions/install-assize
      # With --runs and without --budget, the result is the same on every machine.
      - run: >
          assize audit kafka/server.properties kafka/producer.properties --runs 20
          --fail-on lost,skipped --junit out/audit.xml --summary "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: audit
          path: out
