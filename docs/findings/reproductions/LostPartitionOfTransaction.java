// Tears a transaction on a real Kafka: see ../lost-partition-of-transaction.md.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.*;

public class LostPartitionOfTransaction {
    static final TopicPartition STATE = new TopicPartition("__transaction_state", 0);

    /** Arguments: the address of broker 1, and the process id of broker 3. */
    public static void main(String[] args) throws Exception {
        try (var admin = Admin.create(config(args[0], "client.id", "operator"));
             var producer = new KafkaProducer<>(config(args[0], "transactional.id", "transfer"),
                     new StringSerializer(), new StringSerializer())) {
            for (String topic : List.of("debit", "credit")) {
                admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2))))).all().get();
                producer.partitionsFor(topic);
            }
            producer.initTransactions();
            moveCoordinator(args[0], 1, 2, 3);
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("debit", "100")).get();

            signal("-STOP", args[1]);
            var credit = producer.send(new ProducerRecord<>("credit", "100"));
            Thread.sleep(1000);
            System.out.println("acknowledged with the first coordinator: " + credit.isDone());
            moveCoordinator(args[0], 2, 1, 3);
            System.out.println("acknowledged with the second coordinator: " + credit.get());
            moveCoordinator(args[0], 3, 1, 2);
            signal("-CONT", args[1]);

            producer.commitTransaction();
            System.out.println("committed");
        }
        for (String topic : List.of("debit", "credit")) read(args[0], topic);
    }

    static Map<String, Object> config(String servers, String key, String value) {
        return Map.of("bootstrap.servers", servers, "request.timeout.ms", 2000, key, value);
    }

    static void signal(String signal, String pid) throws Exception {
        new ProcessBuilder("kill", signal, pid).start().waitFor();
        Thread.sleep(5000);
    }

    /** A clean election of the first replica. */
    static void moveCoordinator(String servers, Integer... replicas) throws Exception {
        reassign(servers, STATE, replicas);
    }

    static void reassign(String servers, TopicPartition partition, Integer... replicas) throws Exception {
        var order = Optional.of(new NewPartitionReassignment(List.of(replicas)));
        for (;;) {
            try (var admin = Admin.create(config(servers, "default.api.timeout.ms", "2000"))) {
                admin.alterPartitionReassignments(Map.of(partition, order)).all().get();
                admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
                Thread.sleep(1000);
                return;
            } catch (ExecutionException failure) {
                // The client may have chosen the broker that is paused.
                if (!(failure.getCause() instanceof TimeoutException)) throw failure;
            }
        }
    }

    static void read(String servers, String topic) {
        try (var consumer = new KafkaConsumer<>(config(servers, "isolation.level", "read_committed"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(consumer.assignment());
            int records = consumer.poll(Duration.ofSeconds(15)).count();
            System.out.println("committed records in " + topic + ": " + records);
        }
    }
}
