# The chart before version 24, as a dependency of another.
kafka:
  replicaCount: 2
  defaultReplicationFactor: 2
  logRetentionBytes: _2000000000
  persistence:
    enabled: false
  auth:
    sasl:
      jaas:
        clientPasswords: [hunter2]
  zookeeper:
    persistence:
      enabled: false
