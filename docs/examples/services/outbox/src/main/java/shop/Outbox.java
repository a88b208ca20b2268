package shop;

import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The correct version. One database transaction stores both the order and its event. */
@RestController
@Profile("outbox")
class Outbox {
    private final JdbcTemplate database;
    private final KafkaTemplate<String, String> kafka;

    Outbox(JdbcTemplate database, KafkaTemplate<String, String> kafka) {
        this.database = database;
        this.kafka = kafka;
    }

    @PostMapping("/orders")
    @Transactional
    public void place(@RequestParam int id, @RequestParam String item) {
        database.update("insert into orders values (?, ?)", id, item);
        database.update("insert into outbox values (?, ?)", id, item);
    }

    /** Publishes the stored events. A crash can repeat an event, but cannot lose it. */
    @Scheduled(fixedDelay = 1000)
    public void publish() {
        for (var event : database.queryForList("select id, item from outbox order by id")) {
            kafka.send("orders", event.get("id").toString(), event.get("item").toString()).join();
            database.update("delete from outbox where id = ?", event.get("id"));
        }
    }
}
