# No node pools, one ephemeral disk among two, racks, and topics.
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: old
spec:
  kafka:
    version: 3.5.1
    replicas: 3
    rack:
      topologyKey: topology.kubernetes.io/zone
    storage:
      type: jbod
      volumes:
      - id: 0
        type: persistent-claim
        size: 1Ti
      - id: 1
        type: ephemeral
        sizeLimit: 5Gi
  zookeeper:
    replicas: 1
    storage: {type: ephemeral}
---
apiVersion: v1
kind: Secret
stringData:
  password: hunter2
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: bills-resource
  labels:
    strimzi.io/cluster: old
spec:
  topicName: bills
  partitions: 6
  replicas: 2
  config:
    min.insync.replicas: 1
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: plain
spec: {}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: foreign
  labels:
    strimzi.io/cluster: other
spec:
  replicas: 1
