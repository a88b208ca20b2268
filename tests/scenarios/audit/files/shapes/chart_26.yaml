# The chart from version 24, with values that only older charts read.
image:
  repository: bitnami/kafka
  tag: 3.7.0-debian-12-r1
replicaCount: 5
controller:
  controllerOnly: true
  replicaCount: 1
broker:
  replicaCount: 2
  persistence:
    enabled: false
extraConfig: |
  # For the tests of the shop.
  offsets.topic.replication.factor = 2
  ssl.key.password=hunter2
provisioning:
  enabled: true
  replicationFactor: 2
  topics:
    - name: carts
      partitions: 3
    - name: mails
      replicationFactor: 1
      config:
        flush.messages: 100
