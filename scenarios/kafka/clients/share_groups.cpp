#include "scenarios/kafka/clients/share_groups.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "checkers/check.h"
#include "checkers/core/property_table.h"
#include "checkers/core/run_config.h"
#include "checkers/core/witness.h"
#include "scenarios/kafka/clients/client_jvm.h"
#include "scenarios/plan/real_node_events.h"
#include "scenarios/run/target/operator.h"

namespace assize::scenarios::real {

using namespace sim::literals;
using checkers::share::Acknowledgement;

namespace {

class ShareObserver final : public sim::TraceSubscriber {
public:
    ShareObserver(sim::Trace& trace, checkers::share::ShareGroupHistory& history)
        : trace_(trace), history_(history) {
        trace.subscribe(*this);
    }
    ~ShareObserver() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        if (const auto* send = event.as<model::SendInvoked>())
            sends_.emplace(send->value, event.id);
        if (event.as<model::FaultEnded>()) history_.fault_ends.push_back(event.id);
        const auto* read = event.as<model::RecordDelivered>();
        if (!read) return;
        const std::string_view reader = trace_.name(event.emitter->process);
        const checkers::share::Position position{std::string(read->partition), read->offset};
        if (reader == checkers::kCommittedReader) history_.committed->insert(position);
        if (reader != checkers::kFinalReader) return;
        history_.log.insert(
            {position,
             {sim::value_or(sends_, std::string(read->value), sim::EventId(0)), event.id}});
    }

private:
    sim::Trace& trace_;
    checkers::share::ShareGroupHistory& history_;
    std::map<std::string, sim::EventId> sends_;
};

}  // namespace

/// The application of one share consumer. It acknowledges the records of each poll together.
class ShareGroups::Member final : public Workload {
public:
    Member(ShareGroups& groups, const ShareConsumerPlan& plan, sim::Random random)
        : groups_(groups),
          plan_(plan),
          group_(groups.history_.groups.at(plan.group)),
          random_(random) {}

    void run(sim::Fiber& fiber) override {
        stops_ = false;
        while (!groups_.configured_) fiber.sleep(50_ms);
        const auto jvm = groups_.clients_.jvm_of(fiber, groups_.world_->bootstrap());
        if (!groups_.configured_->empty()) return jvm->give_up(*groups_.configured_);
        DriverLink link(fiber, jvm->loop, jvm->driver, [](auto&...) {});
        jvm->insist(fiber, link, creation(fiber));
        jvm->insist(fiber, link,
                    DriverMessage("subscribe", fmt::to_string(fmt::join(plan_.topics, ","))));
        while (!stops_) {
            auto polled = link.call(fiber, DriverMessage("poll"));
            polled ? process(fiber, link, *polled) : fiber.sleep(100_ms);
        }
        std::ignore = link.call(fiber, DriverMessage("close"));
    }
    bool shut_down() override { return stops_ = true; }

private:
    DriverMessage creation(sim::Fiber& fiber) const {
        auto settings = settings_for_java(fiber, model::config::Scope::kConsumer, plan_.config,
                                          groups_.world_->bootstrap());
        if (const auto mode = plan_.config.find("share.acquire.mode"); mode != plan_.config.end())
            settings.insert(*mode);
        settings["group.id"] = plan_.group;
        settings["share.acknowledgement.mode"] = "explicit";
        DriverMessage message("share");
        for (const auto& [key, value] : settings) {
            message.add(key);
            message.add(value);
        }
        return message;
    }

    void process(sim::Fiber& fiber, DriverLink& link, DriverMessage& polled) {
        const sim::About about{.changed = sim::Changed::kYes};
        if (*polled.number() > 0 && !group_.began)
            group_.began = sim::EventId(groups_.world_->simulation().trace().size());
        std::vector<checkers::share::ShareDelivery*> held;
        while (!polled.is_empty()) {
            const ShareRecordDelivered got{plan_.group, *polled.text(), *polled.number(),
                                           *polled.number()};
            group_.deliveries.push_back(
                {{got.partition, got.offset}, got.count, *fiber.incarnation().emit(got, about)});
            held.push_back(&group_.deliveries.back());
        }
        if (held.empty()) return;
        // The pause lets a fault occur while the member holds the records.
        fiber.sleep(plan_.processing * std::ssize(held) + 1_us);
        DriverMessage request("acknowledge");
        for (checkers::share::ShareDelivery* each : held) {
            each->type = random_.happens(plan_.release)  ? Acknowledgement::kRelease
                         : random_.happens(plan_.reject) ? Acknowledgement::kReject
                                                         : Acknowledgement::kAccept;
            request.add(to_string(with_defect(*each->type)));
        }
        std::map<std::string, std::string> errors;
        for (auto results = link.call(fiber, request); results && !results->is_empty();) {
            const std::string partition = *results->text();
            errors[partition] = *results->text();
        }
        for (checkers::share::ShareDelivery* each : held) {
            const auto& [partition, offset] = each->position;
            const ShareRecordAcknowledged result{
                plan_.group, partition, offset, to_string(*each->type),
                sim::value_or(errors, partition, std::string("no result"))};
            const auto event = fiber.incarnation().emit(result, about);
            if (result.error.empty()) each->confirmed = event;
        }
    }

    /// Applies the planted defect once. The client requires a type for each record, so a dropped
    /// acceptance becomes a release. A repeated acceptance takes the place of the next release.
    Acknowledgement with_defect(Acknowledgement type) {
        using enum ShareConsumerPlan::Defect;
        const bool follows_acceptance = std::exchange(last_, type) == Acknowledgement::kAccept;
        const bool drops = defect_ == kDropsAcknowledgement && type == Acknowledgement::kAccept;
        const bool repeats = defect_ == kRepeatsAcknowledgement &&
                             type == Acknowledgement::kRelease && follows_acceptance;
        if (!drops && !repeats) return type;
        defect_ = kNone;
        return drops ? Acknowledgement::kRelease : Acknowledgement::kAccept;
    }

    ShareGroups& groups_;
    const ShareConsumerPlan& plan_;
    checkers::share::Group& group_;
    sim::Random random_;
    ShareConsumerPlan::Defect defect_ = plan_.defect;
    Acknowledgement last_ = Acknowledgement::kRelease;
    bool stops_ = false;
};

ShareGroups::ShareGroups(const Plan& plan, JavaClients& clients) : plan_(plan), clients_(clients) {
    if (has_transactions(plan)) history_.committed.emplace();
    const std::string limit =
        sim::value_or(plan.cluster.settings, "group.share.delivery.count.limit", std::string("5"));
    for (const ShareConsumerPlan& each : plan.share_consumers) {
        model::config::Settings& config = group_configs_[each.group];
        config.insert(each.group_config.begin(), each.group_config.end());
        checkers::share::Group& group = history_.groups[each.group];
        group.topics.insert(each.topics.begin(), each.topics.end());
        group.starts_at_earliest =
            sim::optional_at(config, "share.auto.offset.reset") == "earliest";
        group.reads_committed =
            sim::optional_at(config, "share.isolation.level") == "read_committed";
        group.delivery_limit =
            std::atoll(sim::value_or(config, "share.delivery.count.limit", limit).c_str());
    }
}

std::unique_ptr<sim::TraceSubscriber> ShareGroups::observe(sim::Trace& trace) {
    return std::make_unique<ShareObserver>(trace, history_);
}

void ShareGroups::start(World& world, Operator& by) {
    world_ = &world;
    by.begin([this](sim::Fiber& fiber, model::client::Admin& admin) {
        constexpr model::client::ConfigTarget kGroup{32};
        std::string error;
        for (const auto& [group, config] : group_configs_) {
            for (const auto& [key, value] : config) {
                const auto set = admin.alter_config(fiber, kGroup, group, key, value);
                if (!set)
                    error = fmt::format("cannot have {}={}: {}", key, value, set.error().message);
            }
        }
        fiber.sleep(600_ms);  // Each broker fetches metadata within this time.
        configured_ = error;
    });
    const std::vector<std::string> names = names_of(plan_.share_consumers);
    for (const ShareConsumerPlan& each : plan_.share_consumers) {
        for (std::int32_t i = 0; i < each.count; ++i) {
            const std::string& name = names[members_.size()];
            members_.push_back(
                std::make_unique<Member>(*this, each, world.simulation().random(name)));
            world.add_client(name, {}, *members_.back());
        }
    }
}

bool ShareGroups::has_caught_up() {
    if (world_->simulation().now() < next_look_) return false;
    next_look_ = world_->simulation().now() + 1_s;
    return checkers::share::is_complete(history_);
}

void ShareGroups::check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside) {
    const auto* durability = sim::find_by(checked.findings(), checkers::Property::kAckedSurvives,
                                          &checkers::Findings::property);
    history_.has_lost_data = std::ranges::any_of(durability->violations, [&](const auto& loss) {
        // A loss despite acks=all may also have hit the topic with the state of the groups.
        return loss.acks < 0 ||
               std::ranges::any_of(
                   history_.groups,
                   [&](const auto& each) {
                       return each.second.topics.contains(checkers::topic_of(loss.scope.partition));
                   });
    });
    const checkers::RunState& run = checked.run_state();
    for (const std::string& name : run.partitions()) {
        history_.deletable_below[name] =
            run.deletions().first_to_keep(run.ledger().find_partition(name)).value_or(INT64_MAX);
    }
    std::ranges::move(checkers::share::check(history_), std::back_inserter(outside.findings));
    outside.readers = accounts_of(history_, run);
    for (const auto& [name, group] : history_.groups) {
        if (group.deliveries.empty())
            outside.unknowns.push_back("share group " + name + " received no record");
        const auto count = [&all = group.deliveries](Acknowledgement type) {
            return std::ranges::count_if(
                all, [&](auto& each) { return each.confirmed && each.type == type; });
        };
        notes_.push_back(
            fmt::format("share group {} had {} deliveries. Kafka confirmed {} as accepted, {} as "
                        "released and {} as rejected",
                        name, group.deliveries.size(), count(Acknowledgement::kAccept),
                        count(Acknowledgement::kRelease), count(Acknowledgement::kReject)));
    }
}

}  // namespace assize::scenarios::real
