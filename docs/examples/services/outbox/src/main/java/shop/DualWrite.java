package shop;

import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The faulty version. After a crash between its two writes, the order is never published. */
@RestController
@Profile("dual-write")
class DualWrite {
    private final JdbcTemplate database;
    private final KafkaTemplate<String, String> kafka;

    DualWrite(JdbcTemplate database, KafkaTemplate<String, String> kafka) {
        this.database = database;
        this.kafka = kafka;
    }

    @PostMapping("/orders")
    void place(@RequestParam int id, @RequestParam String item) {
        database.update("insert into orders values (?, ?)", id, item);
        kafka.send("orders", String.valueOf(id), item).join();
    }
}
