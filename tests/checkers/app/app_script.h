#pragma once

#include <fmt/format.h>

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/app/app_verdict.h"
#include "checkers/core/property_table.h"
#include "tests/checkers/properties/transaction/transaction_script.h"

namespace assize::checkers::app {

using Ids = std::vector<std::optional<std::string>>;

inline const DeliveryRule kPipeline{.from = "orders", .to = "invoices"};
inline const DeliveryRule kOfGroup{.from = "orders", .to = "", .group = "billing"};
inline const DeliveryRule kOfAccepted{.from = "", .to = "invoices"};

/// The real clients "shop" and "billing" of an application. Each topic has one partition.
class AppScript : public TransactionScript, private sim::TraceSubscriber {
public:
    explicit AppScript(std::vector<DeliveryRule> deliveries)
        : TransactionScript(session()), setup_{std::move(deliveries)} {
        trace().subscribe(*this);
    }
    ~AppScript() override { trace().unsubscribe(*this); }

    /// Writes records to the end of a topic, which are acknowledged.
    void add(const std::string& topic, const Ids& ids) {
        for (const auto& id : ids) {
            const std::int64_t send = begin_send(topic, id);
            whole(send, next_offset(topic, send));
        }
    }
    /// Returns the number of the next send, which has that identity.
    std::int64_t begin_send(const std::string& topic, const std::optional<std::string>& id) {
        producer(topic == "invoices" ? "shop" : "producer-1").partition(topic + "-0");
        tell("outside", model::RecordIdentified{value_of(sends_), id}, {});
        return sends_++;
    }
    std::int64_t next_offset(const std::string& topic, std::optional<std::int64_t> send) {
        if (send) logs_[topic].push_back({ends_[topic], *send});
        return ends_[topic]++;
    }
    void fetch(std::size_t from, std::size_t end) {
        producer("producer-1").partition("orders-0");
        assign("billing", static_cast<std::int64_t>(from));
        for (std::size_t i = from; i < end; ++i) read("billing", {logs_["orders"][i]});
    }
    void commit(std::int64_t offset) {
        tell("broker-1",
             model::OffsetCommitted{"billing", "orders-0", offset, "", -1, 0, commits_++}, {});
    }
    void accept(std::string_view id) { tell("outside", model::AppAccepted{id}, {}); }
    void process(std::initializer_list<std::int64_t> offsets) {
        for (const std::int64_t each : offsets)
            tell("outside", model::AppProcessed{"billing", "orders-0", each}, {});
    }
    void crash() { tell("app-1", sim::ProcessDied{sim::Death::kCrash}, {}); }
    void complete() { tell("outside", model::AppEnded{model::AppEnd::kExited, true}, {}); }
    /// Stops the application before it has finished.
    void interrupt() { tell("outside", model::AppEnded{model::AppEnd::kInterrupted, false}, {}); }
    /// Runs the listing with the number 0.
    void list(const std::vector<std::string>& lines, std::optional<std::int32_t> status = 0) {
        for (const std::string& each : lines) tell("outside", model::AppListed{0, each}, {});
        end_command(model::AppCommand::kListing, status);
    }
    void end_command(model::AppCommand role, std::optional<std::int32_t> status) {
        tell("outside", model::AppCommandEnded{role, 0, status, "its message"}, {});
    }
    void execute(std::string_view sql) {
        tell("service-db",
             model::ServiceMessage{"app-1", "service-db", model::MessageSide::kResponse, "", sql},
             {});
    }
    AppSetup& app() { return setup_; }
    void expire(const std::string& topic, std::int64_t below) {
        partition(topic + "-0").delete_below(starts_[topic] = below);
        std::erase_if(logs_[topic], [&](const Read& each) { return each.offset < below; });
    }

    /// Reads all topics. Returns the status of both properties, and the counts of a delivery.
    std::string judge(std::size_t delivery = 0) {
        heal();
        for (const auto& [topic, end] : ends_) {
            producer(topic == "invoices" ? "shop" : "producer-1").partition(topic + "-0");
            final_read(starts_[topic], end, logs_[topic]);
        }
        OutsideEvidence outside;
        check_application(setup_, history_, judge_, outside);
        judged = finish({}, std::move(outside));
        note_fired(least());
        note_fired(most());
        note_fired(order());
        note_fired(*judged.find(Property::kAppCheck));
        note_fired(*judged.find(Property::kAppResult));
        std::string text =
            fmt::format("{} {}", to_string(least().status), to_string(most().status));
        if (delivery >= judged.deliveries.size()) return text;
        const DeliverySummary& sum = judged.deliveries[delivery];
        const std::pair<const char*, std::int64_t> counts[] = {{"once", sum.once},
                                                               {"repeated", sum.repeated},
                                                               {"lost", sum.lost},
                                                               {"by cluster", sum.lost_by_cluster},
                                                               {"behind", sum.behind},
                                                               {"unchecked", sum.unchecked},
                                                               {"strangers", sum.without_input}};
        for (const auto& [name, count] : counts) {
            if (count > 0) text += fmt::format(", {} {}", count, name);
        }
        return text;
    }
    const PropertyVerdict& least() const { return *judged.find(Property::kAppAtLeastOnce); }
    const PropertyVerdict& most() const { return *judged.find(Property::kAppAtMostOnce); }
    const PropertyVerdict& order() const { return *judged.find(Property::kAppOrder); }
    const PropertyVerdict& protocol() const { return *judged.find(Property::kClientProtocol); }
    /// Returns the status of client.protocol, and the party that is responsible for a loss.
    std::string judge_protocol() {
        judge();
        note_fired(protocol());
        return fmt::format("{} {}", to_string(protocol().status),
                           least().responsible ? to_string(least().responsible->party) : "nobody");
    }
    void tell_client(ProtocolHistory::Reported kind, const std::string& client,
                     const std::string& partition, std::int64_t value) {
        history_.protocol.on_reported(kind, client, partition, {value, last_});
    }
    /// Makes shop send a batch with one record. The batch has the number of the send.
    std::uint64_t attempt(const std::string& id, std::int64_t sequence) {
        const std::int64_t number = begin_send("invoices", id);
        const auto as_batch = static_cast<std::uint64_t>(number);
        send(number);
        set_sequence(as_batch, sequence);
        batch(as_batch, {number});
        return as_batch;
    }
    std::int64_t store(std::uint64_t number) {
        const std::int64_t offset = next_offset("invoices", static_cast<std::int64_t>(number));
        write(number, offset);
        return offset;
    }
    void fail(std::uint64_t number, std::string_view error) {
        tell("shop", model::ProducerBatchRetried{"invoices-0", number, error, 1}, {});
    }
    const std::string& cause() const { return judged.deliveries.at(0).causes.at(0); }

    Verdict judged;

private:
    static RunConfig session() {
        RunConfig config = usual();
        config.has_real_clients = true;
        config.topics.push_back({.name = "invoices", .retention_bytes = 0});
        config.topics.push_back({.name = "refunds"});
        config.producers.push_back({.name = "shop", .is_real = true});
        config.consumers = {{.name = "billing", .topics = {"orders"}}};
        return config;
    }
    void on_event(const sim::Event& event) override {
        last_ = {event.at, event.id};
        history_.on_event(event);
        history_.protocol.on_event(event);
    }

    Moment last_;
    AppSetup setup_;
    AppHistory history_{trace()};
    std::int64_t sends_ = 0;
    std::int64_t commits_ = 0;
    std::map<std::string, Reads> logs_;
    std::map<std::string, std::int64_t> starts_;
    std::map<std::string, std::int64_t> ends_;
};

}  // namespace assize::checkers::app
