// Tears a transaction on a real Kafka: see ../lost-decision-of-transaction.md.
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.*;

public class LostDecisionOfTransaction extends LostPartitionOfTransaction {
    /** Arguments: the address of broker 1, and the process id of broker 3. */
    public static void main(String[] args) throws Exception {
        try (var admin = Admin.create(config(args[0], "client.id", "operator"))) {
            admin.createTopics(List.of(new NewTopic("debit", Map.of(0, List.of(1, 2))),
                                       new NewTopic("credit", Map.of(0, List.of(1))))).all().get();
        }
        var producer = producer(args[0]);
        moveCoordinator(args[0], 1, 2, 3);
        producer.beginTransaction();
        for (String topic : List.of("debit", "credit")) producer.send(new ProducerRecord<>(topic, "100")).get();

        signal("-STOP", args[1]);
        // With a second replica that is not in sync, credit takes no marker.
        reassign(args[0], new TopicPartition("credit", 0), 1, 3);
        try {
            producer.commitTransaction();
        } catch (TimeoutException unknown) {
            System.out.println("the commit timed out");
        }
        producer.close(Duration.ZERO);
        moveCoordinator(args[0], 2, 1, 3);
        Thread.sleep(3000);
        moveCoordinator(args[0], 3, 1, 2);
        signal("-CONT", args[1]);

        producer(args[0]).close();
        System.out.println("the next producer has started");
        for (String topic : List.of("debit", "credit")) read(args[0], topic);
    }

    static KafkaProducer<String, String> producer(String servers) {
        var config = new HashMap<>(config(servers, "transactional.id", "transfer"));
        config.put("max.block.ms", 15000);
        config.put("transaction.timeout.ms", 300000);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }
}
