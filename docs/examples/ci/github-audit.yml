# Audits your Kafka configuration in GitHub Actions. Copy this file to
# .github/workflows/kafka-audit.yml in your repository, and replace OWNER.
# The guide is docs/guides/ci.md in Assize.
name: kafka-audit

on:
  pull_request:
  push:
    branches: [main]

jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/assize@v2.0.0
        with:
          command: audit
          # With --runs and without --budget, the result is the same on every machine.
          arguments: >
            kafka/server.properties kafka/producer.properties --runs 20
            --junit out/audit.xml
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: audit
          path: |
            out/**/audit.html
            out/**/audit.json
            out/**/report.html
            out/**/timeline.svg
            out/*.xml
