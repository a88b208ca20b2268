package shop;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A class that must fail, although the verdict so far shows no harm after its test. */
class LateLossTest extends WithKafka {
    @Test
    void losesARecordWithoutAcks() throws Exception {
        var text = new StringSerializer();
        Map<String, Object> config = Map.of("bootstrap.servers", serversOfContext, "acks", "0");
        try (var producer = new KafkaProducer<>(config, text, text)) {
            producer.partitionsFor("orders");
            kafka.fault("{\"cut\": {\"from\": \"leader(orders-0)\", \"to\": \"brokers\"}}");
            producer.send(new ProducerRecord<>("orders", "one coffee")).get(60, SECONDS);
        }
        kafka.crash("leader(orders-0)");
        template.send("orders", "two teas").get(60, SECONDS);
    }
}
