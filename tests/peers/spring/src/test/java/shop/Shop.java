package shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;

/** An application whose topic and listener are created only once, with the Spring context. */
@SpringBootApplication
class Shop {
    static final BlockingQueue<String> BILLED = new LinkedBlockingQueue<>();

    @Bean
    NewTopic payments() {
        return new NewTopic("payments", 2, (short) 3);
    }

    @KafkaListener(topics = "payments", groupId = "billing",
            properties = "auto.offset.reset=earliest")
    void bill(String payment) {
        BILLED.add(payment);
    }
}
