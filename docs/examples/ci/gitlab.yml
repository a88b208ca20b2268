# Runs your scenarios, audits your configuration, and tests your application in GitLab CI. Copy this
# file to .gitlab-ci.yml in your repository, set the two variables, and delete the jobs that you do
# not need. The nightly hunt needs a pipeline schedule. The guide is docs/guides/ci.md in Assize.
stages: [build, test, report]

variables:
  ASSIZE_REPOSITORY: REPLACE-WITH-THE-URL-OF-ASSIZE
  # A commit or a tag. Do not use a branch, because the cache would not follow it.
  ASSIZE_REVISION: REPLACE-WITH-A-COMMIT

# This job builds the Debian package unless the cache has it, and passes it to the other jobs.
assize-package:
  stage: build
  image: debian:12
  timeout: 2h
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" || $CI_PIPELINE_SOURCE == "schedule"
  cache:
    key: assize-debian12-$ASSIZE_REVISION
    paths: [.assize-package]
  script:
    - |
      if ! ls .assize-package/assize_*.deb; then
        apt-get update
        apt-get install --yes ca-certificates git
        clone=$(mktemp -d)
        git clone "$ASSIZE_REPOSITORY" "$clone"
        (cd "$clone" && git checkout --detach "$ASSIZE_REVISION" && ./assize package --quick)
        mkdir -p .assize-package
        cp "$clone"/build/packages/assize_*.deb .assize-package/
      fi
  artifacts:
    paths: [.assize-package]
    expire_in: 1 day

.assize:
  stage: test
  image: debian:12
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  before_script:
    - apt-get update
    - apt-get install --yes git ./.assize-package/assize_*.deb
    - git config --global --add safe.directory "$CI_PROJECT_DIR"
    - mkdir -p out
  artifacts:
    when: always
    paths:
      - out/**/report.html
      - out/**/timeline.svg
      - out/**/verdict.json
      - out/**/hunt.html
      - out/**/hunt.json
      - out/**/fault-map.svg
      - out/**/audit.html
      - out/**/audit.json
      - out/summary.md
    reports:
      junit: out/*.xml

# The seeds are derived from the commit, so the same commit always has the same result.
scenarios:
  extends: .assize
  script:
    - |
      status=0
      for scenario in kafka/scenarios/*.toml; do
        assize run "$scenario" --summary out/summary.md || status=$?
      done
      test "$status" = 0
    - assize hunt kafka/scenarios/*.toml --seed commit --runs 200
      --corpus kafka/corpus --new-to out/found --junit out/hunt.xml --summary out/summary.md

# With --runs and without --budget, the result is the same on every machine.
audit:
  extends: .assize
  script:
    - assize audit kafka/server.properties kafka/producer.properties --runs 20
      --junit out/audit.xml --summary out/summary.md

# Replace the first command, and the command after "--", with those for your application.
application:
  extends: .assize
  timeout: 2h
  script:
    - apt-get install --yes python3-confluent-kafka
    - assize serve kafka/application.toml --port 0 --summary out/summary.md
      -- /usr/bin/python3 app.py
    - assize hunt kafka/application.toml --seed commit --junit out/hunt.xml
      --summary out/summary.md -- /usr/bin/python3 app.py

# Every night, four machines run new seeds for an hour. "auto" is the shard in CI_NODE_INDEX.
# A hunt uses consecutive seeds, so the zeros keep the seeds of two pipelines apart.
night:
  extends: .assize
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  parallel: 4
  timeout: 2h
  script:
    - assize hunt kafka/scenarios/*.toml --seed "${CI_PIPELINE_ID}000000" --budget 1h
      --shard auto --corpus kafka/corpus
      --new-to "out/part-$CI_NODE_INDEX/corpus" --out "out/part-$CI_NODE_INDEX"

# This job merges the four shards into one report. It fails if one of the shards failed.
report:
  extends: .assize
  stage: report
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  script:
    - assize hunt --merge out/part-* --out out/merged --junit out/hunt.xml --summary out/summary.md
