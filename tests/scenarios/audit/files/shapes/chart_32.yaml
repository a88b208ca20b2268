# The chart's own three combined nodes.
listeners:
  client:
    protocol: PLAINTEXT
overrideConfiguration:
  default.replication.factor: 2
controller:
  overrideConfiguration:
    min.insync.replicas: "2"
