from kafka import KafkaProducer


def test_orders_survive_a_crash_of_the_leader(kafka):
    producer = KafkaProducer(bootstrap_servers=kafka.bootstrap_servers, acks="all", retries=100)
    producer.send("orders", b"one coffee", partition=0).get(timeout=60)
    kafka.crash("leader(orders-0)", duration="1s")
    second = producer.send("orders", b"two teas", partition=0)
    kafka.wait("healthy")
    assert second.get(timeout=60).offset == 1
    producer.close()
