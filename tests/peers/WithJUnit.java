import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import assize.AssizeExtension;
import java.net.Socket;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests with the extension, some of which must fail. junit_test.py runs them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WithJUnit {
    @RegisterExtension
    static AssizeExtension kafka = new AssizeExtension("small.toml");
    static String servers;
    static Socket leftOpen;

    static long send(String acks) throws Exception {
        Map<String, Object> config =
                Map.of("bootstrap.servers", kafka.bootstrapServers(), "acks", acks);
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(config, text, text)) {
            return producer.send(new ProducerRecord<>("orders", "one coffee")).get().offset();
        }
    }

    @RepeatedTest(2)
    @Order(1)
    void isClean() throws Exception {
        if (servers == null) servers = kafka.bootstrapServers();
        assertEquals(servers, kafka.bootstrapServers());
        assertEquals(0, send("all"));
    }

    @Test
    @Order(2)
    void leavesAClientOpen() throws Exception {
        leftOpen = new Socket("127.0.0.1", Integer.parseInt(servers.split("[:,]")[1]));
    }

    @Test
    @Order(3)
    void steersOutOfReachOfThatClient() {
        assertNotEquals(servers, kafka.bootstrapServers());
        int crash = kafka.crash("leader(orders-0)");
        var late = assertThrows(IllegalStateException.class, () -> kafka.await("healthy", "10ms"));
        assertEquals("timeout: after 10ms: broker-1 is down", late.getMessage());
        var refused = assertThrows(IllegalStateException.class, () -> kafka.crash("\"brok\\er"));
        assertTrue(refused.getMessage().contains("\"brok\\er"), refused.getMessage());
        kafka.heal(crash);
        kafka.await("{\"fault\": " + kafka.crash("broker-2", "10ms") + ", \"state\": \"over\"}");
        assertFalse(kafka.cluster().contains("\"down\""));
        assertTrue(kafka.verdict().contains("\"provisional\""));
    }

    @Test
    void violates() throws Exception {
        kafka.fault("{\"cut\": {\"from\": \"broker-1\", \"to\": [\"broker-2\", \"broker-3\"]}}");
        send("1");
        kafka.crash("broker-1");
        send("all");
    }

    @Test
    void losesAsItExpects() throws Exception {
        kafka.expectLoss();
        violates();
    }

    @Test
    void acceptsTooMuch() throws Exception {
        kafka.accepted("one coffee");
        kafka.accepted("two teas");
        send("all");
    }

    @Test
    void failsByItself() {
        throw new ArithmeticException("its own mistake");
    }

    static class WithoutScenario {
        @RegisterExtension
        AssizeExtension kafka = new AssizeExtension("no_such_scenario");

        @Test
        void namesNoScenario() {}
    }

    /** Runs one case of result_cases.py, whose arguments and end are system properties. */
    static class WithCase {
        @RegisterExtension
        AssizeExtension kafka = new AssizeExtension(System.getProperty("arguments").split(" "));

        @Test
        void waitsForTheEndOfThePlan() throws Exception {
            while (now() < Long.getLong("end")) Thread.sleep(50);
        }

        long now() {
            String clock = kafka.request("GET", "/api/clock", "");
            return Long.parseLong(clock.replaceAll("(?s).*\"now_ns\": *(\\d+).*", "$1"));
        }
    }

    /** Its subclasses share one server, and junit_test.py runs them at the same time. */
    abstract static class Inherited {
        @RegisterExtension
        static final AssizeExtension kafka = new AssizeExtension();

        @Test
        void usesTheClusterAfterASecond() throws Exception {
            Thread.sleep(1000);
            kafka.await("healthy");
        }
    }

    static class FirstHeir extends Inherited {}

    static class SecondHeir extends Inherited {}

    static class ThirdHeir extends Inherited {}

    static class WithOwnServer {
        @RegisterExtension
        AssizeExtension kafka = new AssizeExtension();

        @Test
        void hasItsOwnServer() {
            kafka.await("healthy");
        }
    }
}
