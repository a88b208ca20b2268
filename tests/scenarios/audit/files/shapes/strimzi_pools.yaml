# The output of kubectl get, with two pools of brokers.
apiVersion: v1
kind: List
items:
- apiVersion: kafka.strimzi.io/v1beta2
  kind: Kafka
  metadata:
    name: new
  spec:
    kafka:
      config: {}
- apiVersion: kafka.strimzi.io/v1beta2
  kind: KafkaNodePool
  spec:
    replicas: 1
    roles:
    - controller
    storage:
      type: persistent-claim
- apiVersion: kafka.strimzi.io/v1beta2
  kind: KafkaNodePool
  spec:
    replicas: 2
    roles: [broker]
    storage:
      type: persistent-claim
- apiVersion: kafka.strimzi.io/v1beta2
  kind: KafkaNodePool
  spec:
    replicas: 1
    roles: [broker]
    storage:
      type: ephemeral
