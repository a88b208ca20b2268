// Writes 20 orders and reads them, with the settings in the folder that is its argument.

import java.io.FileInputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class SecureClient {
    public static void main(String[] arguments) throws Exception {
        var settings = new Properties();
        settings.load(new FileInputStream(arguments[0] + "/java.properties"));
        var writer = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, writer, writer)) {
            for (int i = 0; i < 20; ++i) {
                producer.send(new ProducerRecord<>("orders", "order " + i)).get();
            }
        }
        settings.put("group.id", "billing");
        settings.put("auto.offset.reset", "earliest");
        var reader = new StringDeserializer();
        var seen = new HashSet<String>();
        try (var consumer = new KafkaConsumer<>(settings, reader, reader)) {
            consumer.subscribe(List.of("orders"));
            while (seen.size() < 20) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> seen.add(each.value()));
            }
        }
        System.out.println("read 20 orders");
    }
}
