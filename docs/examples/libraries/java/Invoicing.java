import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Invoicing: writes an invoice for each order, in the transaction that commits the order's offset.
 *
 * <p>The program exits after any error. At the next start, initTransactions() completes or aborts
 * the last transaction, and the consumer continues at the committed offsets.
 */
public class Invoicing {
    public static void main(String[] arguments) {
        var common = new Properties();
        common.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        common.put("client.id", "invoicing");
        common.put("request.timeout.ms", 2000);

        var writing = (Properties) common.clone();
        writing.put("transactional.id", "invoicing-" + System.getenv("ASSIZE_COPY"));
        writing.put("transaction.timeout.ms", 6000);

        var reading = (Properties) common.clone();
        reading.put("group.id", "invoicing");
        reading.put("isolation.level", "read_committed");
        reading.put("enable.auto.commit", false);
        reading.put("auto.offset.reset", "earliest");
        reading.put("max.poll.records", 10);
        reading.put("session.timeout.ms", 3000);
        reading.put("heartbeat.interval.ms", 300);
        reading.put("max.poll.interval.ms", 6000);

        var out = new StringSerializer();
        var in = new StringDeserializer();
        try (var producer = new KafkaProducer<>(writing, out, out);
                var consumer = new KafkaConsumer<>(reading, in, in)) {
            producer.initTransactions();
            consumer.subscribe(List.of("orders"));
            while (true) {
                var orders = consumer.poll(Duration.ofSeconds(1));
                if (orders.isEmpty()) continue;
                producer.beginTransaction();
                var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
                for (var order : orders) {
                    producer.send(new ProducerRecord<>("invoices", order.key(), order.value()));
                    offsets.put(new TopicPartition(order.topic(), order.partition()),
                            new OffsetAndMetadata(order.offset() + 1, order.leaderEpoch(), ""));
                }
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                producer.commitTransaction(); // Throws if one of the sends has failed.
            }
        }
    }
}
