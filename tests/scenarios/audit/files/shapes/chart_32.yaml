# The chart's own three combined nodes.
listeners:
  client:
    protocol: PLAINTEXT
overrideConfiguration:
  default.replication.factor: 2
controller:
  extraEnvVars:
    - name: KAFKA_CFG_MIN_INSYNC_REPLICAS
      value: "2"
