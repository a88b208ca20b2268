package shop;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import assize.AssizeExtension;
import java.util.UUID;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The base of two test classes, which share one cached Spring context. */
@SpringBootTest(properties = "logging.level.root=error")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class WithKafka {
    @RegisterExtension
    static AssizeExtension kafka = new AssizeExtension("small.toml");

    @Autowired
    KafkaTemplate<String, String> template;

    @Value("${spring.kafka.bootstrap-servers}")
    String serversOfContext;

    @DynamicPropertySource
    static void properties(DynamicPropertyRegistry registry) {
        registry.add("spring.kafka.bootstrap-servers", kafka::bootstrapServers);
    }

    /** Sends a record to the second partition, which exists only if KafkaAdmin created it. */
    void assertClientsWork() throws Exception {
        assertEquals(serversOfContext, kafka.bootstrapServers());
        String payment = UUID.randomUUID().toString();
        template.send("payments", 1, null, payment).get(60, SECONDS);
        assertEquals(payment, Shop.BILLED.poll(60, SECONDS));
    }
}
