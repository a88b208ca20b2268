// Reorders two records with retries=0 on a real Kafka: see ../order-without-retries.md.
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

public class OrderWithoutRetries extends LostPartitionOfTransaction {
    /** Arguments: the address of broker 1, and the process id of broker 3. */
    public static void main(String[] args) throws Exception {
        try (var admin = Admin.create(config(args[0], "client.id", "operator"))) {
            admin.createTopics(List.of(new NewTopic("slow", Map.of(0, List.of(1, 3))),
                                       new NewTopic("orders", Map.of(0, List.of(1, 2))),
                                       new NewTopic("other", Map.of(0, List.of(2))))).all().get();
        }
        Thread.sleep(3000);
        var config = new HashMap<>(config(args[0], "retries", "0"));
        config.putAll(Map.of("enable.idempotence", false, "metadata.max.age.ms", 1000,
                             "request.timeout.ms", 110000, "delivery.timeout.ms", 200000));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            // A connection to broker 2 lets the producer get metadata while broker 3 is paused.
            for (String topic : List.of("slow", "orders", "other")) producer.send(new ProducerRecord<>(topic, "0")).get();

            signal("-STOP", args[1]);
            producer.send(new ProducerRecord<>("slow", "waits for broker 3"));
            Thread.sleep(500);
            var first = producer.send(new ProducerRecord<>("orders", "first"));
            Thread.sleep(500);
            var orders = new TopicPartition("orders", 0);
            reassign(args[0], orders, 2, 1);
            Thread.sleep(4000);
            System.out.println("second at " + producer.send(new ProducerRecord<>("orders", "second")).get().offset());
            reassign(args[0], orders, 1, 2);
            Thread.sleep(2000);
            signal("-CONT", args[1]);
            System.out.println("first at " + first.get().offset());
        }
    }
}
