# The settings of the site. build_site.py gives MkDocs the pages, so run `./assize docs`.
site_name: Assize
site_description: A deterministic simulator that tests the guarantees of Kafka
use_directory_urls: false # The pages can then be opened as files.

theme:
  name: material
  font: false # The theme would load its fonts from Google.
  palette:
    primary: blue grey
    accent: blue
  features: [navigation.indexes, navigation.top]
extra_css: [site.css]
extra_javascript: [sections.js, search.js]
plugins: [] # search.js replaces the default search.

markdown_extensions:
  - tables
  - fenced_code
  - sane_lists
  - codehilite: { guess_lang: false, css_class: highlight }
  - toc: { permalink: true, toc_depth: 3 }

nav:
  - Start: README.md
  - Gallery of failures: gallery.md
  - Guides:
      - Installing: guides/install.md
      - Tutorial: guides/tutorial.md
      - Writing a scenario: guides/scenarios.md
      - Faults: guides/faults.md
      - Reading a result: guides/results.md
      - Auditing a configuration: guides/audit.md
      - Checking an operation: guides/operations.md
      - Comparing settings: guides/throughput.md
      - Hunting: guides/hunt.md
      - Continuous integration: guides/ci.md
      - Testing an application: guides/applications.md
      - pytest, JUnit and Go: guides/fixtures.md
      - Testing a service: guides/services.md
      - Testing connectors: guides/connectors.md
      - Running real Kafka: guides/real-kafka.md
      - Rehearsing an upgrade: guides/upgrades.md
      - Security: guides/security.md
      - ZooKeeper: guides/zookeeper.md
      - The C++ library: guides/cpp.md
  - Reference:
      - Forty common keys: reference/common-keys.md
      - All scenario keys: reference/scenario-keys.md
      - Fault actions: reference/fault-actions.md
      - Commands: reference/commands.md
      - Verdicts and exit codes: reference/verdict.md
      - The audit: reference/audit.md
      - Sessions: reference/sessions.md
      - Real Kafka: reference/real-kafka.md
      - Guarantees: reference/guarantees.md
      - Caveats: reference/caveats.md
      - Files: reference/files.md
      - HTTP API: reference/http-api.md
      - Glossary: reference/glossary.md
  - Findings:
      - findings/README.md
      - Bugs of Kafka:
          - findings/assignment-sent-once.md
          - findings/follower-overflows-index.md
          - findings/lost-decision-of-transaction.md
          - findings/lost-partition-of-transaction.md
          - findings/marker-skipped-without-leader.md
          - findings/no-start-after-power-loss.md
          - findings/order-without-retries.md
          - findings/producer-snapshot-keeps-one-batch.md
          - findings/removed-replica-stays-eligible.md
          - findings/restarted-coordinator-writes.md
          - findings/rolled-index-not-synced.md
          - findings/stale-min-isr.md
          - findings/static-leader-misses-partitions.md
          - findings/static-member-skips-second-round.md
          - findings/tiered-replica-shows-aborted-records.md
          - findings/truncation-not-synced.md
      - findings/fidelity.md
      - findings/museum.md
      - findings/client-libraries.md
      - findings/measurements.md
  - Internals:
      - internals/README.md
      - internals/architecture.md
      - internals/building.md
      - internals/rules.md
      - internals/invariants.md
      - internals/sessions.md
      - internals/planted-bugs.md
      - internals/swarm.md
      - internals/real-kafka.md
      - internals/benchmarks.md
      - internals/releases.md
      - internals/decisions.md
