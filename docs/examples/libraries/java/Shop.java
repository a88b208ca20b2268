import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A shop: sends orders without waiting, and confirms each order that Kafka has acknowledged. */
public class Shop {
    public static void main(String[] arguments) throws Exception {
        var report = new PrintStream(new FileOutputStream(System.getenv("ASSIZE_REPORT"), true));
        var config = new Properties();
        config.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        config.put("client.id", "shop");
        config.put("enable.idempotence", true);
        config.put("request.timeout.ms", 2000);

        String run = UUID.randomUUID().toString().substring(0, 8);
        var text = new StringSerializer();
        // close() waits for the sends that have not ended.
        try (var producer = new KafkaProducer<>(config, text, text)) {
            for (int n = 0; n < 120; n++) {
                Thread.sleep(20); // The next customer.
                String order = run + "-" + n;
                report.print("sending " + order + "\n");
                producer.send(new ProducerRecord<>("orders", order, "1 book"), (stored, error) -> {
                    if (error == null) {
                        report.print("accepted " + order + "\n");
                    } else {
                        // The producer has retried already. Another send could write a duplicate.
                        System.err.println(order + " is not confirmed: " + error);
                    }
                });
            }
        }
    }
}
