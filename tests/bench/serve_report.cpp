#include <fmt/format.h>
#include <librdkafka/rdkafka.h>
#include <unistd.h>
#include <fstream>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "scenarios/serve/http/client.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"
#include "tests/bench/reports.h"

namespace assize::bench {

namespace {

constexpr int kServedRecords = 200'000;
constexpr int kClientPatienceMs = 60'000;

double seconds_on(const os::Stopwatch& stopwatch) {
    return static_cast<double>(stopwatch.elapsed_ns()) / 1e9;
}

/// `assize serve` in another process, with a temporary run folder.
class ServeProcess {
public:
    explicit ServeProcess(std::string_view options)
        : out_(std::filesystem::temp_directory_path() / fmt::format("assize-bench-{}", getpid())) {
        setenv("ASSIZE", assize_program().c_str(), 1);
        setenv("ASSIZE_OUT", out_.c_str(), 1);
        const std::string command = fmt::format(
            R"(echo pid=$$; exec "$ASSIZE" serve --port 0 --out "$ASSIZE_OUT" {})", options);
        output_ = popen(command.c_str(), "r");
        id_ = std::stoi(text_after("pid="));
        servers_ = text_after("KAFKA_BOOTSTRAP_SERVERS=");
        if (options.find("--security") != options.npos)
            logins_ = text_after("ASSIZE_CLIENT_CONFIG=");
        url = text_after("ASSIZE_URL=");
        token = text_after("ASSIZE_TOKEN=");
    }
    ~ServeProcess() {
        kill(id_, SIGKILL);
        pclose(output_);
        std::error_code ignored;
        std::filesystem::remove_all(out_, ignored);
        if (!logins_.empty()) std::filesystem::remove_all(logins_, ignored);
    }
    ServeProcess(const ServeProcess&) = delete;
    ServeProcess& operator=(const ServeProcess&) = delete;

    /// Returns librdkafka's keys for a user that is no super user.
    std::map<std::string, std::string> client_settings() const {
        std::map<std::string, std::string> settings{{"bootstrap.servers", servers_}};
        if (logins_.empty()) return settings;
        std::ifstream file(logins_ / "users/client/librdkafka.properties");
        if (!file) throw std::runtime_error("serve wrote no settings for clients");
        for (std::string line; std::getline(file, line);) {
            const std::size_t equals = line.find('=');
            if (equals != line.npos) settings[line.substr(0, equals)] = line.substr(equals + 1);
        }
        return settings;
    }

    double cpu_seconds() const {
        clockid_t clock{};
        timespec used{};
        clock_getcpuclockid(id_, &clock);
        clock_gettime(clock, &used);
        return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
    }

    std::string url;
    std::string token;

private:
    std::string text_after(std::string_view prefix) {
        std::array<char, 512> line{};
        const bool is_read = output_ && std::fgets(line.data(), line.size(), output_);
        const std::string text = line.data();
        if (!is_read || !text.starts_with(prefix)) throw std::runtime_error("serve did not start");
        return text.substr(prefix.size(), text.size() - prefix.size() - 1);
    }

    std::filesystem::path out_;
    std::filesystem::path logins_;  // Empty without security.
    std::FILE* output_ = nullptr;
    pid_t id_ = 0;
    std::string servers_;
};

/// A producer or consumer of librdkafka for partition 0 of one topic.
class Rdkafka {
public:
    Rdkafka(rd_kafka_type_t type, const ServeProcess& cluster,
            std::map<std::string, std::string> settings) {
        settings.merge(cluster.client_settings());
        settings.emplace("log_level", "3");
        rd_kafka_conf_t* config = rd_kafka_conf_new();
        for (const auto& [key, value] : settings) {
            rd_kafka_conf_set(config, key.c_str(), value.c_str(), nullptr, 0);
        }
        rd_kafka_conf_set_opaque(config, this);
        rd_kafka_conf_set_dr_msg_cb(config, on_delivery);
        client_ = rd_kafka_new(type, config, nullptr, 0);
        if (!client_) throw std::runtime_error("librdkafka did not start");
        topic_ = rd_kafka_topic_new(client_, "bench", nullptr);
    }
    ~Rdkafka() {
        rd_kafka_topic_destroy(topic_);
        rd_kafka_destroy(client_);
    }
    Rdkafka(const Rdkafka&) = delete;
    Rdkafka& operator=(const Rdkafka&) = delete;

    /// Returns the seconds until so many records of 100 bytes are acknowledged.
    double write(int records) {
        const os::Stopwatch stopwatch;
        std::string value(100, 'x');
        written_ = 0;
        for (int i = 0; i < records; ++i) {
            rd_kafka_produce(topic_, 0, RD_KAFKA_MSG_F_COPY, value.data(), value.size(), nullptr, 0,
                             nullptr);
        }
        while (written_ < records) {
            if (rd_kafka_poll(client_, kClientPatienceMs) == 0)
                throw std::runtime_error("a send failed");
        }
        return seconds_on(stopwatch);
    }

    /// Returns the seconds until so many records are read.
    double read(int records) {
        const os::Stopwatch stopwatch;
        rd_kafka_consume_start(topic_, 0, 0);
        while (records > 0) {
            rd_kafka_message_t* message = rd_kafka_consume(topic_, 0, kClientPatienceMs);
            if (!message) break;
            if (message->err == RD_KAFKA_RESP_ERR_NO_ERROR) records -= 1;
            rd_kafka_message_destroy(message);
        }
        const double seconds = seconds_on(stopwatch);
        rd_kafka_consume_stop(topic_, 0);
        if (records > 0) throw std::runtime_error("records are missing");
        return seconds;
    }

    /// Returns the timestamp of the last acknowledged record.
    std::int64_t timestamp_ms() const { return timestamp_ms_; }

private:
    static void on_delivery(rd_kafka_t*, const rd_kafka_message_t* message, void* opaque) {
        auto* self = static_cast<Rdkafka*>(opaque);
        if (message->err == RD_KAFKA_RESP_ERR_NO_ERROR) self->written_ += 1;
        self->timestamp_ms_ = rd_kafka_message_timestamp(message, nullptr);
    }

    rd_kafka_t* client_ = nullptr;
    rd_kafka_topic_t* topic_ = nullptr;
    int written_ = 0;
    std::int64_t timestamp_ms_ = 0;
};

template <std::size_t count, class Measure>
double median_ms(Measure seconds_of_one) {
    std::array<double, count> seconds{};
    for (double& each : seconds) each = seconds_of_one();
    std::ranges::sort(seconds);
    return seconds[count / 2] * 1000;
}

double round_trip_ms(const ServeProcess& cluster, const std::string& acks) {
    Rdkafka producer(RD_KAFKA_PRODUCER, cluster, {{"acks", acks}, {"linger.ms", "0"}});
    return median_ms<1001>([&] { return producer.write(1); });
}

void add_records_per_second(const ServeProcess& cluster, Figures& figures) {
    Rdkafka producer(RD_KAFKA_PRODUCER, cluster, {{"queue.buffering.max.messages", "1000000"}});
    producer.write(1);
    figures["records_in_per_s"] = kServedRecords / producer.write(kServedRecords);
    Rdkafka consumer(RD_KAFKA_CONSUMER, cluster, {{"queued.min.messages", "1000000"}});
    figures["records_out_per_s"] = kServedRecords / consumer.read(kServedRecords);
}

Figures figures_in_real_time() {
    Figures figures;
    const os::Stopwatch starting;
    const ServeProcess cluster("");
    figures["start_ms"] = seconds_on(starting) * 1000;
    const double cpu_before = cluster.cpu_seconds();
    const os::Stopwatch idling;
    sleep(3);
    figures["idle_percent"] = (cluster.cpu_seconds() - cpu_before) / seconds_on(idling) * 100;
    figures["round_trip_acks_all_ms"] = round_trip_ms(cluster, "all");
    figures["round_trip_acks_1_ms"] = round_trip_ms(cluster, "1");
    add_records_per_second(cluster, figures);
    return figures;
}

Figures figures_with_security() {
    std::string acls;
    for (int i = 0; i < 1000; ++i) {
        acls += fmt::format(R"({{user="*",allow=["Read"],topic="{}-{}{}"}},)",
                            i % 4 < 2 ? "batch" : "bill", i, i % 2 == 0 ? "" : "*");
    }
    const ServeProcess cluster(fmt::format(
        "--security sasl_ssl --set security.authorizer=true --set 'security.acl=[{}]'", acls));
    Figures figures;
    add_records_per_second(cluster, figures);
    return figures;
}

/// Reads the clock of the leader from the timestamps that it gives to records.
double speed_with_busy_producer() {
    const ServeProcess cluster(
        "--speed 10 --set cluster.config.log.message.timestamp.type=LogAppendTime");
    Rdkafka producer(RD_KAFKA_PRODUCER, cluster, {{"linger.ms", "0"}});
    producer.write(1);
    const std::int64_t first_ms = producer.timestamp_ms();
    const os::Stopwatch stopwatch;
    while (seconds_on(stopwatch) < 3) producer.write(1);
    return static_cast<double>(producer.timestamp_ms() - first_ms) / 1000 / seconds_on(stopwatch);
}

/// Returns the seconds until the reply, which must be a success with that text in it.
double seconds_of_request(scenarios::http::ApiClient& client, const std::string& method,
                          const std::string& path, const std::string& body = "",
                          std::string_view expected = "") {
    const os::Stopwatch stopwatch;
    const auto reply = client.send(method, path, body);
    if (!reply || reply->status != 200 || reply->body.find(expected) == std::string::npos)
        throw std::runtime_error(fmt::format("{} {} failed", method, path));
    return seconds_on(stopwatch);
}

void add_steering(Figures& figures) {
    const ServeProcess cluster("");
    scenarios::http::ApiClient client(cluster.url, cluster.token);
    figures["reset_ms"] =
        median_ms<11>([&] { return seconds_of_request(client, "POST", "/api/reset"); });
    // The reply says that the fault has begun, so its time is an upper bound.
    figures["fault_delay_ms"] = median_ms<101>([&] {
        seconds_of_request(client, "DELETE", "/api/faults");
        return seconds_of_request(client, "POST", "/api/faults", R"({"pause":"broker-3"})",
                                  R"("state":"active")");
    });
    figures["fault_delay_round_trips"] =
        figures["fault_delay_ms"].get<double>() / figures["round_trip_acks_all_ms"].get<double>();
}

Figures figures_of_fixture() {
    const auto script =
        std::filesystem::read_symlink("/proc/self/exe").replace_filename("assize-bench-fixture");
    const auto done = os::run_and_capture({script.string(), assize_program()});
    if (!done || done->exit_status != 0) throw std::runtime_error(script.string() + " failed");
    return Figures::parse(done->standard_output);
}

/// Makes the requests of the live page and of Prometheus each second, until the session ends.
void watch_session(const std::string& url, const std::string& token) {
    scenarios::http::ApiClient client(url, token);
    for (std::int64_t after = 0;; sleep(1)) {
        for (const char* path :
             {"/api/cluster", "/api/faults", "/api/verdict?recent=1", "/api/clock", "/metrics"}) {
            if (!client.send("GET", path)) return;
        }
        const auto timeline = client.send("GET", fmt::format("/api/timeline?after={}", after));
        if (!timeline) return;
        after = Figures::parse(timeline->body).value("next", after);
    }
}

enum class Watchers { kNone, kPageAndScrape };

double seconds_of_writing(Watchers watchers) {
    constexpr int kWatchedRounds = 10;  // Long enough for several scrapes.
    std::vector<std::jthread> threads;  // They end after the cluster.
    const ServeProcess cluster("");
    Rdkafka producer(RD_KAFKA_PRODUCER, cluster, {{"queue.buffering.max.messages", "1000000"}});
    producer.write(1);
    if (watchers == Watchers::kPageAndScrape) {
        threads.emplace_back(watch_session, cluster.url, cluster.token);
        threads.emplace_back([url = cluster.url, token = cluster.token] {
            static_cast<void>(scenarios::http::ApiClient(url, token).send("GET", "/api/events"));
        });
    }
    double seconds = 0;
    for (int round = 0; round < kWatchedRounds; ++round) seconds += producer.write(kServedRecords);
    return seconds;
}

/// Returns the records a second with watchers, divided by those without: the best of three each.
double share_when_watched() {
    std::signal(SIGPIPE, SIG_IGN);  // The session ends while a watcher writes.
    std::array<double, 3> alone{};
    std::array<double, 3> watched{};
    for (std::size_t i = 0; i < alone.size(); ++i) {
        alone[i] = seconds_of_writing(Watchers::kNone);
        watched[i] = seconds_of_writing(Watchers::kPageAndScrape);
    }
    return std::ranges::min(alone) / std::ranges::min(watched);
}

}  // namespace

std::optional<Figures> measure_serve() {
    try {
        Figures figures = figures_in_real_time();
        figures["secure"] = figures_with_security();
        figures["speed_of_10"] = speed_with_busy_producer();
        add_steering(figures);
        figures.update(figures_of_fixture());
        figures["share_when_watched"] = share_when_watched();
        return figures;
    } catch (const std::runtime_error& error) {
        fmt::print(stderr, "assize-bench: {}\n", error.what());
        return std::nullopt;
    }
}

void print_serve(const Figures& figures) {
    const auto line = [&](const char* what, const char* key, int digits, const char* unit) {
        fmt::print("{:<50}{:>10.{}f} {}\n", what, figures[key].get<double>(), digits, unit);
    };
    fmt::print("assize serve and librdkafka over loopback, one partition on 3 replicas\n\n");
    line("Start of the cluster", "start_ms", 0, "ms");
    line("CPU of an idle cluster", "idle_percent", 2, "%");
    line("Round trip with acks=all, median", "round_trip_acks_all_ms", 2, "ms");
    line("Round trip with acks=1, median", "round_trip_acks_1_ms", 2, "ms");
    line("Records of 100 bytes, written", "records_in_per_s", 0, "/s");
    line("Records of 100 bytes, read", "records_out_per_s", 0, "/s");
    line("Speed with --speed 10 and a busy producer", "speed_of_10", 1, "x");
    line("From the request of a fault to its reply, median", "fault_delay_ms", 2, "ms");
    line("The same in round trips with acks=all", "fault_delay_round_trips", 1, "x");
    line("Reset of the cluster, median", "reset_ms", 0, "ms");
    line("The pytest fixture, for each test, median", "fixture_ms", 0, "ms");
    line("The same when it needs a new server", "fixture_new_server_ms", 0, "ms");
    if (figures.contains("kafka_start_ms")) {
        line("Start of a real Kafka of three nodes", "kafka_start_ms", 0, "ms");
        line("That start, divided by the fixture (aim: 100)", "kafka_start_to_fixture", 0, "x");
    } else {
        fmt::print(
            "No real Kafka to compare with: set ASSIZE_KAFKA_JARS to a folder of its jars\n");
    }
    line("Records written with the page and a scrape", "share_when_watched", 2, "x");
    print_cost_of_security(figures, {{"Records of 100 bytes, written", "records_in_per_s"},
                                     {"Records of 100 bytes, read", "records_out_per_s"}});
}

}  // namespace assize::bench
