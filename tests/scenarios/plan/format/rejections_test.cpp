#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <string>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "tests/scenarios/plan/format/files.h"

namespace assize::scenarios {

namespace {

/// Returns all errors of a text, one per line; empty if it is valid.
std::string rejection(std::string_view text, std::span<const std::string> settings = {}) {
    const auto scenario = read_scenario(text, "s.toml", settings);
    return scenario ? "" : to_string(scenario.error());
}

/// Returns the small scenario with one more line, or with another first line.
std::string with(const std::string& line) {
    return small_scenario() + line;
}
std::string with(const std::string& line, const std::string& instead) {
    std::string text = small_scenario();
    const auto at = text.find(line);
    EXPECT_NE(at, std::string::npos) << line;
    return text.replace(at, line.size(), instead);
}

std::string plan_rejection(std::string_view text) {
    const auto plan = read_plan(text, "plan.toml");
    return plan ? "" : to_string(plan.error());
}

TEST(Rejections, are_none_for_a_scenario_that_is_fine) {
    EXPECT_EQ(rejection(small_scenario()), "");
}

TEST(Rejections, give_javas_name_for_a_key_of_librdkafka) {
    const auto of_key = [](const std::string& key) {
        return rejection(small_scenario(), std::vector{"producer.0.config." + key + "=1"});
    };
    EXPECT_TRUE(of_key("message.timeout.ms")
                    .ends_with("is a key of librdkafka; scenarios have Java's: did you mean "
                               "delivery.timeout.ms?\n"));
    EXPECT_TRUE(of_key("queue.buffering.max.kbytes")
                    .ends_with("did you mean buffer.memory, with 1024 times the value?\n"));
}

TEST(Rejections, name_the_place_of_a_syntax_error) {
    EXPECT_EQ(rejection("title = \"a\nseed = 1\n"),
              "s.toml:1:11: Error while parsing string: unescaped control characters other than "
              "TAB (U+0009) are explicitly prohibited\n");
    EXPECT_EQ(rejection("title = \"a\"\nseed = = 1\n"),
              "s.toml:2:8: Error while parsing value: could not determine value type\n");
    EXPECT_EQ(rejection("seed = 1\nseed = 2\n"),
              "s.toml:2:8: Error while parsing key-value pair: cannot redefine existing integer "
              "'seed'\n");
    EXPECT_EQ(rejection(with("faults = \"5s\"", "faults = \"5s\"\n[[fault]\nat = 1")),
              "s.toml:17:9: Error while parsing table header: expected ']', saw '\\n'\n");
}

TEST(Rejections, say_which_features_and_levels_there_are) {
    const auto with_feature = [](const std::string& line) {
        return rejection("[cluster.features]\n" + line + "\n" + small_scenario());
    };
    EXPECT_EQ(
        with_feature("eligible.leader.replicas.version = 2"),
        "s.toml:2:26: Invalid value 2 for feature eligible.leader.replicas.version: allowed is "
        "[0, 1]\n");
    EXPECT_EQ(with_feature("eligible.leader.replicas.version = \"on\""),
              "s.toml:2:26: expected a level of 'eligible.leader.replicas.version', found 'on'\n");
    EXPECT_EQ(
        with_feature("group.version = 1"),
        "s.toml:2:7: 'group.version' cannot be set, since it has no effect in the simulation; a "
        "scenario can set eligible.leader.replicas.version, transaction.version\n");
    EXPECT_EQ(with_feature("elr.version = 1"),
              "s.toml:2:5: Kafka has no feature 'elr.version'; a scenario can set "
              "eligible.leader.replicas.version, transaction.version\n");
}

TEST(Rejections, are_texts_that_say_nothing) {
    EXPECT_EQ(rejection(""),
              "s.toml:1:1: the file says nothing; expected a scenario: [cluster], [[topic]], "
              "[[producer]], [[fault]] and so on\n");
    EXPECT_EQ(rejection("# nothing\n"),
              "s.toml:1:1: the file says nothing; expected a scenario: [cluster], [[topic]], "
              "[[producer]], [[fault]] and so on\n");
    EXPECT_EQ(plan_rejection(""), "plan.toml:1:1: the file is empty; expected a plan\n");
}

TEST(Rejections, are_texts_that_are_not_utf8) {
    EXPECT_EQ(rejection("title = \"\xC3\x28\"\n"),
              "s.toml:1:9: Encountered invalid utf-8 sequence\n");
    EXPECT_EQ(rejection("\xFF\xFE[\0"), "s.toml:1:1: Encountered invalid utf-8 sequence\n");
}

TEST(Rejections, suggest_the_key_that_was_meant) {
    EXPECT_EQ(rejection(with("[cluster]\nbrokrs = 3\n")),
              "s.toml:23:1: unknown key 'brokrs' (did you mean brokers?)\n");
    EXPECT_EQ(rejection(with("[phasis]\n")),
              "s.toml:22:2: unknown key 'phasis' (did you mean phases?)\n");
    EXPECT_EQ(rejection(with("crash =", "crush =")),
              "s.toml:20:1: unknown key 'crush' (did you mean crash?)\n");
    EXPECT_EQ(rejection(with("keys = 5", "colour = 5")),
              "s.toml:9:1: unknown key 'colour'; the allowed keys are count, topic, rate, every, "
              "records, keys, value_bytes, tombstones, key, value, headers, file, lines, "
              "binary_file, binary_records, partition, config, host, user, starts, "
              "transactional_id, records_per_transaction, abort_ratio, flush_before_abort, "
              "restart_when_fenced, timestamps, sends, resend\n");
}

TEST(Rejections, come_all_at_once_in_the_order_of_the_file) {
    EXPECT_EQ(rejection(R"(titel = "x"
[cluster]
brokers = 0
[[topic]]
name = "orders"
partitions = "many"
[[producer]]
topic = "orders"
rate = 5
config = { acks = "some", "linger.sm" = 5 }
[[fault]]
at = "5 parsecs"
crash = "leader"
)"),
              "s.toml:1:1: unknown key 'titel' (did you mean title?)\n"
              "s.toml:3:11: expected a whole number from 1 to 100, found 0\n"
              "s.toml:6:14: expected a whole number from 1 to 1000000, found 'many'\n"
              "s.toml:10:12: Invalid value some for configuration acks: allowed is one of \"all\", "
              "\"-1\", \"0\", \"1\"\n"
              "s.toml:10:27: Unknown producer config name: linger.sm; did you mean linger.ms?\n"
              "s.toml:12:6: expected a duration in quotes with a unit (ns us ms s m h d), such as "
              "\"250ms\", found '5 parsecs'\n");
}

TEST(Rejections, of_a_key_of_kafka_hide_nothing_else) {
    EXPECT_EQ(rejection(R"([cluster.config]
broker.sesion.timeout.ms = 2000
[[topic]]
name = "orders"
config = { "min.insync.replica" = 1 }
[[producer]]
topic = "order"
rate = 5
[[fault]]
at = "1s"
crash = "broker-4"
)"),
              "s.toml:2:23: Unknown broker config name: broker.sesion.timeout.ms; did you mean "
              "broker.session.timeout.ms?\n"
              "s.toml:5:12: Unknown topic config name: min.insync.replica; did you mean "
              "min.insync.replicas?\n"
              "s.toml:7:9: there is no topic 'order' (did you mean orders?)\n"
              "s.toml:11:9: there is no target 'broker-4'; there are broker-1, broker-2, "
              "broker-3\n");
}

TEST(Rejections, say_what_is_expected_instead_of_a_wrong_type) {
    EXPECT_EQ(rejection(with("rate = 20", "rate = \"20\"")),
              "s.toml:8:8: expected a whole number from 1 to 10000000, found '20'\n");
    EXPECT_EQ(rejection(with("rate = 20", "rate = 2.5")),
              "s.toml:8:8: expected a whole number from 1 to 10000000, found 2.5\n");
    EXPECT_EQ(rejection(with("topics = [\"orders\"]", "topics = \"orders\"")),
              "s.toml:12:10: expected an array, found 'orders'\n");
    EXPECT_EQ(rejection("cluster = 3\n" + small_scenario()),
              "s.toml:1:11: expected a table, found 3\n");
    EXPECT_EQ(rejection(with("[[fault]]", "[fault]")),
              "s.toml:18:1: expected an array of tables: [[...]], not [...], found a table\n");
    EXPECT_EQ(rejection("title = 1979-05-27\n" + small_scenario()),
              "s.toml:1:9: expected a text in quotes, found a date or time\n");
}

TEST(Rejections, are_durations_and_sizes_that_are_none) {
    EXPECT_EQ(rejection(with("\"2s\"", "\"2 sec\"")),
              "s.toml:21:7: expected a duration in quotes with a unit (ns us ms s m h d), such as "
              "\"250ms\", found '2 sec'\n");
    EXPECT_EQ(rejection(with("\"2s\"", "2")),
              "s.toml:21:7: expected a duration in quotes with a unit (ns us ms s m h d), such as "
              "\"250ms\", found 2\n");
    EXPECT_EQ(rejection(with("\"2s\"", "\"-2s\"")),
              "s.toml:21:7: expected a duration from 1us to 1000d, found '-2s'\n");
    EXPECT_EQ(rejection(with("\"2s\"", "\"99999999999999999999s\"")),
              "s.toml:21:7: expected a duration in quotes with a unit (ns us ms s m h d), such as "
              "\"250ms\", found '99999999999999999999s'\n");
    EXPECT_EQ(rejection(with("[cluster.link]\nbuffer = \"256 kib\"\n")),
              "s.toml:23:10: expected a size: a number of bytes, or with a unit such as "
              "\"256KiB\", found '256 kib'\n");
    EXPECT_EQ(rejection(with("[cluster.disk]\nbandwidth = \"100MB\"\n")),
              "s.toml:23:13: expected a bandwidth such as \"100MB/s\", from 1B/s to 9GB/s, found "
              "'100MB'\n");
    EXPECT_EQ(rejection(with("[cluster.disk]\npage_torn = 101\n")),
              "s.toml:23:13: expected a chance in per cent, from 0 to 100, such as 15 or \"0.5%\", "
              "found 101\n");
    EXPECT_EQ(rejection(with("[cluster.link]\nlatency = [\"3ms\", \"1ms\"]\n")),
              "s.toml:23:11: expected [minimum, maximum], found 3ms before 1ms\n");
}

TEST(Rejections, are_numbers_that_are_too_large) {
    EXPECT_EQ(
        rejection(with("rate = 20", "rate = 1000000000000000000")),
        "s.toml:8:8: expected a whole number from 1 to 10000000, found 1000000000000000000\n");
    EXPECT_EQ(rejection(with("rate = 20", "rate = 99999999999999999999")),
              "s.toml:8:28: Error while parsing decimal integer: '99999999999999999999' is not "
              "representable in 64 bits\n");
    EXPECT_EQ(rejection(with("[[topic]]\nname = \"t\"\npartitions = 2000000000\n")),
              "s.toml:24:14: expected a whole number from 1 to 1000000, found 2000000000\n");
    EXPECT_EQ(rejection(with("[cluster]\nbrokers = 1000000\n")),
              "s.toml:23:11: expected a whole number from 1 to 100, found 1000000\n");
    EXPECT_EQ(rejection(with("[[random_faults]]\nevery = \"10ms\"\nkinds = [\"crash\"]\n") +
                            "[cluster]\nbrokers = 3\n",
                        std::vector<std::string>{"phases.faults=24h"}),
              "s.toml:23:9: these would be 8640000 faults; a run has at most 10000\n");
}

TEST(Rejections, are_contradictions_of_a_fault) {
    EXPECT_EQ(rejection(with("crash = \"leader(orders-0)\"", "note = \"nothing\"")),
              fmt::format("s.toml:18:1: the fault has no action; expected one of {}\n",
                          fmt::join(sim::collect<std::string_view>(fault_kinds(), &FaultKind::name),
                                    ", ")));
    EXPECT_EQ(rejection(with("for = \"2s\"", "pause = \"broker-1\"")),
              "s.toml:21:9: a fault has one action, and this one already has 'crash'\n");
    EXPECT_EQ(rejection(with("at = \"1s\"", "at = \"1s\"\nwhen = { event = \"host_booted\" }")),
              "s.toml:18:1: 'at' and 'when' contradict each other: a fault begins once\n");
    EXPECT_EQ(rejection(with("at = \"1s\"\n", "")),
              "s.toml:18:1: a fault needs 'at' (a time) or 'when' (an event)\n");
    EXPECT_EQ(rejection(with("at = \"1s\"", "at = \"1s\"\nthen = \"1s\"")),
              "s.toml:20:8: 'then' is only allowed with 'when'\n");
    EXPECT_EQ(rejection(with("at = \"1s\"", "at = \"5s\"")),
              "s.toml:19:6: the faults phase lasts 5s: a fault at 5s would never begin\n");
    EXPECT_EQ(rejection(with("crash = \"leader(orders-0)\"",
                             "reset = { from = \"broker-1\", to = \"broker-2\" }")),
              "s.toml:21:7: 'reset' ends at once: 'for' is not allowed\n");
    EXPECT_EQ(rejection(with("crash = \"leader(orders-0)\"", "cut = \"broker-1\"")),
              "s.toml:20:7: expected a table with 'from' and 'to', found 'broker-1'\n");
    EXPECT_EQ(rejection(with("crash = \"leader(orders-0)\"",
                             "slow_link = { from = \"broker-1\", to = \"broker-2\" }")),
              "s.toml:20:13: a slow link needs 'by' or 'bandwidth_divisor', or both\n");
}

TEST(Rejections, are_targets_that_there_are_not) {
    const auto crash = [](const std::string& target) {
        return rejection(with("\"leader(orders-0)\"", "\"" + target + "\""));
    };
    EXPECT_EQ(
        crash("broker-4"),
        "s.toml:20:9: there is no target 'broker-4'; there are broker-1, broker-2, broker-3\n");
    EXPECT_EQ(crash("leader(order-0)"),
              "s.toml:20:9: there is no topic 'order' (did you mean orders?)\n");
    EXPECT_EQ(crash("leader(orders-3)"),
              "s.toml:20:9: there is no partition orders-3: orders has 3, counted from 0\n");
    EXPECT_EQ(crash("follower(orders-0, 2)"),
              "s.toml:20:9: there is no follower 2 of orders-0: it has 2, counted from 0\n");
    EXPECT_EQ(crash("somebody else"),
              "s.toml:20:9: there is no target 'somebody else'; targets are names (broker-1, "
              "broker-2, broker-3, controller-101, controller-102, controller-103, producer-1, "
              "producer-2, consumer-1), brokers, controllers, nodes, clients, controller, "
              "zookeepers, zookeeper leader, "
              "leader(PARTITION), followers(PARTITION), follower(PARTITION, N), rack(NAME), "
              "client(CLIENT.ID), "
              "isr(PARTITION), "
              "coordinator(GROUP or TRANSACTIONAL-ID), member(GROUP, N), and in scenarios 'random "
              "broker' and the like\n");
    EXPECT_EQ(crash("random brokr"),
              "s.toml:20:9: there is no target 'random brokr' (did you mean random broker?)\n");
    EXPECT_EQ(crash("producer-3"),
              "s.toml:20:9: there is no target 'producer-3'; there are producer-1, producer-2\n");
}

TEST(Rejections, are_topics_that_there_are_not) {
    EXPECT_EQ(rejection(with("topic = \"orders\"", "topic = \"order\"")),
              "s.toml:7:9: there is no topic 'order' (did you mean orders?)\n");
    EXPECT_EQ(rejection(with("topics = [\"orders\"]", "topics = [\"payments\"]")),
              "s.toml:12:11: there is no topic 'payments'; there are orders\n");
    EXPECT_EQ(rejection(with("keys = 5", "partition = 3")),
              "s.toml:9:13: there is no partition orders-3: orders has 3, counted from 0\n");
    EXPECT_EQ(rejection(with("partitions = 3", "partitions = 3\nreplication_factor = 4")),
              "s.toml:4:22: a replication factor of 4 needs as many brokers, but there are 3\n");
    EXPECT_EQ(rejection(with("partitions = 3", "partitions = 3\nassignment = [[1, 2]]")),
              "s.toml:4:14: 'assignment' has 1 partitions, but there are 3\n");
    EXPECT_EQ(rejection(with("partitions = 3", "assignment = [[1, 2, 9]]")),
              "s.toml:3:22: there is no broker 9; there are broker-1, broker-2, broker-3\n");
    EXPECT_EQ(rejection(with("partitions = 3", "assignment = [[1, 1, 2]]")),
              "s.toml:3:14: a partition is assigned to a broker twice: [1, 1, 2]\n");
    EXPECT_EQ(rejection(with("name = \"orders\"", "name = \"or/ders\"")),
              "s.toml:2:8: 'or/ders' is not a valid topic name: expected 1 to 249 letters, digits, "
              "'.', '_' and '-', and no internal topic of Kafka\n");
    EXPECT_EQ(rejection(with("[[topic]]\nname = \"orders\"\n")),
              "s.toml:2:8: the topic 'orders' is defined 2 times\ns.toml:23:8: the topic 'orders' "
              "is defined 2 times\n");
}

TEST(Rejections, list_the_names_of_timeouts) {
    EXPECT_EQ(rejection(with("[cluster]\ntimeouts = \"tiny\"\n")),
              "s.toml:23:12: expected one of default, short, found 'tiny'\n");
}

TEST(Rejections, are_kafkas_keys_that_there_are_not) {
    EXPECT_EQ(rejection(with("[cluster.config]\n\"broker.sesion.timeout.ms\" = 2000\n")),
              "s.toml:23:1: Unknown broker config name: broker.sesion.timeout.ms; did you mean "
              "broker.session.timeout.ms?\n");
    EXPECT_EQ(rejection(with("[cluster.config]\nreplica.lag.time.max.ms = 0\n")),
              "s.toml:23:22: Invalid value 0 for configuration replica.lag.time.max.ms: allowed is "
              "at least 1\n");
    EXPECT_EQ(rejection(with("[cluster.nodes.broker-7]\nrack = \"a\"\n")),
              "s.toml:22:16: there is no node 'broker-7'; there are broker-1, broker-2, broker-3, "
              "controller-101, controller-102, controller-103\n");
    EXPECT_EQ(rejection(with("[cluster.nodes.broker-2.config]\n\"log.dirs\" = 3\n"
                             "\"num.replica.fetchers\" = \"few\"\n")),
              "s.toml:24:1: Invalid value few for configuration num.replica.fetchers: allowed is "
              "at least 1\n");
    EXPECT_EQ(
        rejection(with("partitions = 3",
                       "config = { \"min.insync.replicas\" = 0, \"segment.bytes\" = 1 }")),
        "s.toml:3:12: Invalid value 0 for configuration min.insync.replicas: allowed is at least "
        "1\n"
        "s.toml:3:39: Invalid value 1 for configuration segment.bytes: allowed is at least "
        "1048576\n");
    EXPECT_EQ(rejection(with("keys = 5", "config = { \"delivery.timeout.ms\" = 5 }")),
              "s.toml:9:12: delivery.timeout.ms should be equal to or larger than linger.ms + "
              "request.timeout.ms\n");
    EXPECT_EQ(rejection(with("[cluster]\nroles = \"combined\"\ncontrollers = 3\n")),
              "s.toml:24:15: 'controllers' and roles = \"combined\" contradict each other: there "
              "each broker is a controller\n");
}

TEST(Rejections, are_keys_of_kafka_that_the_scenario_decides) {
    EXPECT_EQ(rejection(with("keys = 5", "config = { \"transactional.id\" = \"t\" }")),
              "s.toml:9:12: 'transactional.id' cannot be set: `transactional_id` in [[producer]] "
              "or [[pipeline]] sets it\n");
    EXPECT_EQ(rejection(with("topics = [\"orders\"]",
                             "topics = [\"orders\"]\nconfig = { \"group.id\" = \"g\" }")),
              "s.toml:13:12: 'group.id' cannot be set: `group` in [[consumer]] or [[pipeline]] "
              "sets it\n");
}

TEST(Rejections, are_events_that_there_are_not) {
    const auto when = [](const std::string& pattern) {
        return rejection(with("at = \"1s\"", "when = { " + pattern + " }"));
    };
    EXPECT_EQ(when("event = \"high_watermark_advanced\""),
              "s.toml:19:18: there is no event 'high_watermark_advanced' (did you mean "
              "high_watermark_moved?)\n");
    EXPECT_EQ(
        when("event = \"batch_appended\", fields = { basis_offset = 3 }"),
        "s.toml:19:47: the event batch_appended has no field 'basis_offset'; its fields are "
        "broker, topic_id, base, end, leader_epoch, crc, bytes, origin, producer_id, "
        "producer_epoch, base_sequence, transactional, control, sent_crc, max_timestamp_ms\n");
    EXPECT_EQ(when("event = \"batch_appended\", partition = \"order-0\""),
              "s.toml:19:48: there is no topic 'order' (did you mean orders?)\n");
    EXPECT_EQ(when("event = \"batch_appended\", nth = 0"),
              "s.toml:19:42: expected a whole number from 1 to 1000000000, found 0\n");
    EXPECT_EQ(when("by = \"broker-1\""),
              "s.toml:19:8: the key 'event' is missing, or 'request' or 'response'\n");
}

TEST(Rejections, are_rules_for_messages_and_disks_that_make_no_sense) {
    const auto fault = [](const std::string& action) {
        return rejection(with("crash = \"leader(orders-0)\"", action));
    };
    EXPECT_EQ(fault("message = { api = \"Produces\", fate = \"drop\" }"),
              "s.toml:20:19: expected one of Kafka's requests, such as \"Produce\", found "
              "'Produces' (did you mean Produce?)\n");
    EXPECT_EQ(fault("message = { api = \"Fetch\", fate = \"delay\" }"),
              "s.toml:20:11: the key 'by' is missing: the duration of the delay\n");
    EXPECT_EQ(fault("message = { api = \"Fetch\", fate = \"drop\", by = \"1s\" }"),
              "s.toml:20:48: 'by' is only allowed with fate = \"delay\" or \"throttle\"\n");
    EXPECT_EQ(fault("message = { api = \"Fetch\", fate = \"drop\", nth = 0 }"),
              "s.toml:20:49: expected a whole number from 1 to 1000000000, found 0\n");
    EXPECT_EQ(fault("disk = { target = \"broker-1\", operation = \"read\", effect = \"lies\" }"),
              "s.toml:20:60: the effect 'lies' is not possible for the operation 'read'\n");
    EXPECT_EQ(fault("disk = { target = \"broker-1\", operation = \"write\", effect = \"slow\" }"),
              "s.toml:20:8: the key 'by' is missing: the additional time\n");
    EXPECT_EQ(fault("disk = { target = \"broker-1\", operation = \"sync\", nth = 1, chance = 5 }"),
              "s.toml:20:69: 'nth' and 'chance' contradict each other\n");
}

TEST(Rejections, are_short_when_a_word_is_long) {
    const std::string word(1'000'000, 'x');
    EXPECT_EQ(rejection(with("partitions = 3", "config = { " + word + " = 1 }")),
              "s.toml:3:12: expected a text of at most 16 KiB\n"
              "s.toml:3:12: Kafka has no key that long\n");
    EXPECT_FALSE(rejection(with("crash =", word + " =")).empty());
}

TEST(Rejections, are_properties_that_there_are_not) {
    EXPECT_EQ(rejection(with("[expect]\n\"durability.acked-survive\" = \"violated\"\n")),
              "s.toml:23:1: there is no guarantee 'durability.acked-survive' (did you mean "
              "durability.acked-survives?); assize list guarantees names all\n");
    EXPECT_EQ(rejection(with("[expect]\n\"order.key\" = \"broken\"\n")),
              "s.toml:23:15: expected one of held, violated, vacuous, undecided, found 'broken'\n");
}

TEST(Rejections, are_caveats_that_there_are_not) {
    EXPECT_EQ(rejection(with("[expect]\ncaveats = [\"stale-min-is\"]\n")),
              "s.toml:23:12: there is no caveat 'stale-min-is' (did you mean stale-min-isr?); "
              "assize list caveats names all\n");
}

TEST(Rejections, name_the_option_that_is_wrong) {
    const auto set = [](const std::string& setting) {
        return rejection(small_scenario(), std::vector<std::string>{setting});
    };
    EXPECT_EQ(set("cluster.brokers=5"), "");
    EXPECT_EQ(set("cluster.brokers=0"),
              "--set cluster.brokers=0: expected a whole number from 1 to 100, found 0\n");
    EXPECT_EQ(set("cluster.brokrs=5"),
              "--set cluster.brokrs=5: unknown key 'brokrs' (did you mean brokers?)\n");
    EXPECT_EQ(set("topic.1.partitions=5"),
              "--set topic.1.partitions=5: the key 'name' is missing: the name, such as orders\n");
    EXPECT_EQ(
        set("topic.5.partitions=5"),
        "--set topic.5.partitions=5: 'topic' has 1 elements, counted from 0: there is no '5'\n");
    EXPECT_EQ(set("topic.0.partitions.more=5"),
              "--set topic.0.partitions.more=5: 'topic.0.partitions' is 3, and has no 'more'\n");
    EXPECT_EQ(set("cluster.brokers"),
              "--set cluster.brokers: expected key=value, such as cluster.brokers=5 or "
              "topic.0.config.min.insync.replicas=1\n");
    EXPECT_EQ(set("producer.0.config.acks=some"),
              "--set producer.0.config.acks=some: Invalid value some for configuration acks: "
              "allowed is one of \"all\", \"-1\", \"0\", \"1\"\n");
}

TEST(Rejections, are_plans_of_another_version_and_what_is_no_plan) {
    EXPECT_EQ(plan_rejection("plan = 2\n"),
              "plan.toml:1:8: this plan has version 2, but this program reads version 1; generate "
              "it again from its scenario and seed\n");
    EXPECT_EQ(plan_rejection("plan = \"x\"\n"),
              "plan.toml:1:8: this plan has version 'x', but this program reads version 1; "
              "generate it again from its scenario and seed\n");
    EXPECT_EQ(plan_rejection(small_scenario()),
              "plan.toml:1:1: this is not a plan: the line 'plan = 1' is missing\n");
    EXPECT_EQ(rejection("plan = 1\n" + small_scenario()),
              "s.toml:1:1: this is a plan, not a scenario\n");
    EXPECT_EQ(plan_rejection("plan = 1\nscenario = \"x\"\n[[fault]]\nat = \"1s\"\n"
                             "crash = \"random broker\"\n"),
              "plan.toml: the key 'nodes' is missing: a plan lists all nodes\nplan.toml:5:9: "
              "'random broker' is only allowed in scenarios\n");
}

TEST(Rejections, are_timestamps_and_hosts_that_cannot_be) {
    EXPECT_EQ(rejection(with("keys = 5", "timestamps = [\"-2h\", 1500000000000]")), "");
    EXPECT_EQ(rejection(with("keys = 5", "timestamps = true")),
              "s.toml:9:14: expected a distance from the producer's clock such as \"-2h\", or a "
              "number of milliseconds since 1970, found true\n");
    EXPECT_EQ(rejection(with("keys = 5", "timestamps = [\"yesterday\"]")),
              "s.toml:9:15: expected a duration in quotes with a unit (ns us ms s m h d), such as "
              "\"250ms\", found 'yesterday'\n");
    EXPECT_EQ(rejection(with("keys = 5", "host = { clock = { ahead = \"2h\" } }")), "");
    EXPECT_EQ(rejection(with("keys = 5", "host.bandwith = \"1MB/s\"")),
              "s.toml:9:6: unknown key 'bandwith' (did you mean bandwidth?)\n");
}

TEST(Rejections, are_topics_that_nobody_ever_makes) {
    const std::string create = "create_topic = { name = \"payments\", partitions = 2 }";
    const std::string other = "\n[[fault]]\nat = \"1s\"\n";
    EXPECT_EQ(rejection(with("topic = \"orders\"", "topic = \"payments\"") + other + create), "");
    EXPECT_EQ(rejection(with(other + "delete_topic = \"payments\"\n")),
              "s.toml:25:16: there is no topic 'payments'; there are orders\n");
    EXPECT_EQ(rejection(with(other + "add_partitions = { topic = \"orders\", count = 6 }" + other +
                             "elect_leader = \"orders-5\"\n")),
              "");
    EXPECT_EQ(rejection(with(other + "add_partitions = { topic = \"orders\" }\n")),
              "s.toml:25:18: the key 'count' is missing: the new number of partitions\n");
}

}  // namespace

}  // namespace assize::scenarios
