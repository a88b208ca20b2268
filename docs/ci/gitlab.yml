# Hunts of Assize in GitLab CI. Copy this file to .gitlab-ci.yml of a repository that has Assize at its
# top level, or include it there; docs/hunt.md explains the options. For the nightly hunt create a
# pipeline schedule.
stages: [hunt, report]

.assize:
  image: debian:12
  before_script:
    - apt-get update && apt-get install --yes ca-certificates git
    - git config --global --add safe.directory "$CI_PROJECT_DIR"

# A merge request runs seeds that follow from its commit: it fails by its content, not by luck.
merge-request:
  extends: .assize
  stage: hunt
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - ./assize hunt --seed commit --set phases.faults=5s --runs 2000 --budget 3m
      --corpus corpus --new-to out/found --junit out/hunt.xml
  artifacts:
    when: always
    paths: [out]
    reports:
      junit: out/hunt.xml

# Every night four machines run new seeds for an hour. Each takes its part of them from CI_NODE_INDEX.
night:
  extends: .assize
  stage: hunt
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  parallel: 4
  timeout: 2h
  script:
    - ./assize hunt --seed "$CI_PIPELINE_ID" --budget 1h
      --corpus corpus --new-to "out/part-$CI_NODE_INDEX/corpus" --out "out/part-$CI_NODE_INDEX"
  artifacts:
    when: always
    paths: [out]

# One report of the four parts, which fails if one of them did.
report:
  extends: .assize
  stage: report
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  script:
    - ./assize merge out/part-* --all-probes --out out/merged --junit out/hunt.xml
  artifacts:
    when: always
    paths: [out]
    reports:
      junit: out/hunt.xml
