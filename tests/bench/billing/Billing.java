import java.io.FileOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Commits orders before it bills them. The argument is session.timeout.ms. */
public class Billing {
    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"), "group.id", "billing",
            "enable.auto.commit", false, "auto.offset.reset", "earliest",
            "session.timeout.ms", arguments[0], "max.poll.records", 5);
        var text = new StringDeserializer();
        var consumer = new KafkaConsumer<>(settings, text, text);
        var report = new FileOutputStream(System.getenv("ASSIZE_REPORT"), true);
        consumer.subscribe(List.of("orders"));
        while (true) {
            var orders = consumer.poll(Duration.ofSeconds(1));
            if (!orders.isEmpty()) consumer.commitSync();
            for (var order : orders) {
                Thread.sleep(100);
                report.write(("processed billing orders 0 " + order.offset() + "\n").getBytes());
                System.out.println("billed " + order.offset() + " at " + Instant.now());
            }
        }
    }
}
