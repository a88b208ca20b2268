# Tests your application against a simulated Kafka cluster in GitHub Actions. Copy this file to
# .github/workflows/kafka-application.yml in your repository, and replace OWNER.
# The guide is docs/guides/ci.md in Assize.
name: kafka-application

on:
  pull_request:
  push:
    branches: [main]

jobs:
  application:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/assize@v2.0.0
      # Replace this step, and the command after "--" below, with those for your application.
      - name: Install what the application needs
        run: sudo apt-get update && sudo apt-get install --yes python3-confluent-kafka
      - name: Run the application with the faults of its scenario
        run: >
          assize serve kafka/application.toml --port 0 --summary "$GITHUB_STEP_SUMMARY"
          -- /usr/bin/python3 app.py
      - name: Search for faults that break the application
        run: >
          assize hunt kafka/application.toml --seed commit --junit out/hunt.xml
          --summary "$GITHUB_STEP_SUMMARY" -- /usr/bin/python3 app.py
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: application
          path: |
            out/**/report.html
            out/**/timeline.svg
            out/**/verdict.json
            out/**/hunt.html
            out/**/hunt.json
            out/**/fault-map.svg
            out/*.xml
