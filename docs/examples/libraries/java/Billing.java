import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Billing: processes orders, and then commits their offsets. */
public class Billing {
    public static void main(String[] arguments) throws Exception {
        var report = new PrintStream(new FileOutputStream(System.getenv("ASSIZE_REPORT"), true));
        var config = new Properties();
        config.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        config.put("client.id", "billing");
        config.put("group.id", "billing");
        config.put("enable.auto.commit", false);
        config.put("auto.offset.reset", "earliest");
        config.put("max.poll.records", 10);
        config.put("request.timeout.ms", 2000);
        config.put("session.timeout.ms", 3000);
        config.put("heartbeat.interval.ms", 300);
        config.put("max.poll.interval.ms", 6000);

        var text = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(config, text, text)) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                var orders = consumer.poll(Duration.ofSeconds(1));
                if (orders.isEmpty()) continue;
                for (var order : orders) {
                    report.print("processed billing orders " + order.partition() + " "
                            + order.offset() + "\n");
                }
                try {
                    consumer.commitSync();
                } catch (CommitFailedException | RebalanceInProgressException error) {
                    System.err.println("The next owner repeats these orders: " + error);
                }
            }
        }
    }
}
