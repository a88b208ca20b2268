package shop;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Tests of which some must fail. spring_test.py lists them. */
class FirstTest extends WithKafka {
    @RepeatedTest(2)
    @Order(1)
    void usesTheClients() throws Exception {
        assertClientsWork();
        assertThrows(IllegalStateException.class, () -> kafka.accepted("one coffee"));
    }

    @Test
    @Order(2)
    void leavesABrokerDown() throws Exception {
        kafka.crash("leader(payments-1)");
        assertClientsWork();
    }

    @Test
    @Order(3)
    void losesARecord() throws Exception {
        var text = new StringSerializer();
        Map<String, Object> config = Map.of("bootstrap.servers", serversOfContext, "acks", "1");
        try (var producer = new KafkaProducer<>(config, text, text)) {
            producer.partitionsFor("orders");
            kafka.fault("{\"cut\": {\"from\": \"leader(orders-0)\", \"to\": \"brokers\"}}");
            producer.send(new ProducerRecord<>("orders", "one coffee")).get(60, SECONDS);
        }
        kafka.crash("leader(orders-0)");
        template.send("orders", "two teas").get(60, SECONDS);
    }

    @Test
    @Order(4)
    void losesAsItExpects() throws Exception {
        kafka.expectLoss();
        losesARecord();
    }

    @Test
    void withdrawsAFault() {
        kafka.heal(kafka.fault("{\"at\": \"1h\", \"crash\": \"broker-1\"}"));
    }

    @Test
    void skipsARecord() throws Exception {
        var partition = new TopicPartition("skipped", 0);
        var text = new StringDeserializer();
        Map<String, Object> config = Map.of("bootstrap.servers", serversOfContext,
                "group.id", "hasty", "enable.auto.commit", "false");
        template.send("skipped", "read").get(60, SECONDS);
        try (var consumer = new KafkaConsumer<>(config, text, text)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) continue;
            consumer.commitSync();
        }
        template.send("skipped", "unread").get(60, SECONDS);
        try (var consumer = new KafkaConsumer<>(config, text, text)) {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(2)));
        }
    }

    @Test
    void expectsALossInVain() {
        kafka.expectLoss();
    }

    @RepeatedTest(2)
    void misspellsATopic() {
        kafka.crash("leader(odrers-0)");
    }

    @Test
    void failsByItself() {
        throw new ArithmeticException("its own mistake");
    }
}
