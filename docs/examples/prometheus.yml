# Scrapes `assize serve --http 9404`: see docs/reference/sessions.md#testing-your-alerts.
global:
  scrape_interval: 1s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: kafka
    honor_labels: true  # Keeps the label `instance`, which names the simulated node.
    static_configs:
      - targets: ["127.0.0.1:9404"]
