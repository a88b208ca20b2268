broker: { replicaCount: 1 }
controller: { replicaCount: 0 }
kraft: { enabled: false }
zookeeper: { enabled: true }
kafka: { interBrokerListenerName: PLAINTEXT }
