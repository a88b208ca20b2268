#include "scenarios/serve/gateway/real_clients.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

#include "model/events.h"
#include "model/metadata/topic_name.h"
#include "model/zookeeper/jute.h"
#include "reports/words/sentences.h"
#include "scenarios/plan/format/fault_json.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_config.h"
#include "scenarios/run/target/recovery_check.h"
#include "scenarios/run/target/world.h"
#include "scenarios/run/workloads/workloads.h"
#include "scenarios/serve/app/app_position.h"
#include "scenarios/serve/app/record_identity.h"
#include "scenarios/serve/gateway/background_work.h"
#include "scenarios/serve/plan_with_listeners.h"

namespace assize::scenarios::serve {

namespace {

constexpr sim::Duration kObserveEvery = sim::Duration::milliseconds(500);
constexpr sim::Duration kObserveWhileWatching = sim::Duration::seconds(3);

}  // namespace

void RealClients::open(World& world, checkers::RunConfig& setup) {
    world_ = &world;
    setup_ = &setup;
    setup.date_shift = header_.date_shift;
    setup.has_real_clients = true;
    if (!has_traffic(world.plan())) {
        setup.producers.clear();
        setup.consumers.clear();
        setup.pipelines.clear();
    }
    began_ = world.simulation().now();

    std::vector<ServedListener> listeners;
    for (const std::string& name : world.brokers()) {
        const model::ClusterConfig& cluster = world.plan().cluster;
        const model::config::BrokerConfig config =
            world.plan().on ? *model::config_of(cluster, *sim::find_by(cluster.nodes, name,
                                                                       &model::NodeConfig::name))
                            : world.model_cluster().config_of(name);
        const auto external = external_listener(config);
        INVARIANT(external.has_value(), "each served broker has an external listener");
        listeners.push_back(
            {.broker = config.node_id,
             .address = {world.host(name).id(), external->port},
             .request_bytes_max = static_cast<std::size_t>(config.socket_request_max_bytes)});
        if (uses_tls(external->security.protocol)) {
            listeners.back().tls_issuers = config.credentials->trusted_issuers;
        }
    }
    for (const sim::Address& address : world.cluster().zookeeper_addresses()) {
        listeners.push_back({.broker = std::nullopt,
                             .address = address,
                             .request_bytes_max = model::zookeeper::kFrameBytesMax,
                             .is_simulated_zookeeper = !world.plan().on});
    }
    real::TopicNames names;
    if (const auto* image = world.cluster().image()) {
        for (const auto& [name, id] : image->topics.ids_by_name()) names.add(to_string(id), name);
    }
    sim::Process& process = world.add_external_clients(*this);
    recorder_ = std::make_unique<Recorder>(process.host(), setup, std::move(names), list_);
    if (world.plan().on) recorder_->infer_appends();
    evidence_ = std::make_unique<AppEvidence>(world.plan(), setup, process);
    recorder_->on_batch(std::bind_front(&AppEvidence::on_sent, evidence_.get()));
    recorder_->on_written(std::bind_front(&AppEvidence::on_written, evidence_.get()));
    recorder_->inform(evidence_->protocol());
    gateway_ = std::make_unique<Gateway>(world, process, std::move(listeners), *recorder_);
    world.simulation().trace().subscribe(*this);
    if (!world.plan().app) return;
    if (first_worker_of(*world.plan().app))
        recorder_->on_unchecked_batch(std::bind_front(&AppEvidence::on_unchecked, evidence_.get()));
    std::int32_t program = kFirstService;
    for (const ServicePlan& each : world.plan().app->services)
        recorder_->activity().add_service(each.process(), program++);
    for (const auto& each : world.plan().app->offsets)
        recorder_->activity().add_group(each.first, began_);
}

void RealClients::begin(FaultDriver& faults) {
    faults_ = &faults;
    began_ = world_->simulation().now();
    if (header_.background_work_takes_time) let_background_work_take_time(*world_);
    gateway_->on_command([this](const Input& command) { obey(command); });
    if (world_->plan().app)
        application_ = std::make_unique<Application>(*world_, faults, *gateway_);
    note_topics();
    source_.on_ready(*gateway_);
}

void RealClients::run_until(sim::Instant limit) {
    // No real client exists before begin(), so the simulation need not wait for real time.
    if (!faults_) return world_->cluster().run_until(limit);
    // First run the events that the runner has scheduled for this instant, because inputs must come
    // after them.
    gateway_->advance(world_->simulation().now());
    source_.run_until(*gateway_, limit);
    // A live source can return before `limit`, but a replay never does. Do the remaining work only
    // at `limit`, so that it happens at the same times in both cases.
    if (world_->simulation().now() < limit) return;
    if (world_->plan().on) world_->cluster().run_until(limit);
    ended_ = limit;
    if (application_ && !application_->end()) note_calm(limit);
    note_topics();
    const bool is_idle = is_only_watching_ && !application_->end() && !faults_->has_active_fault();
    if (limit - observed_at_ >= (is_idle ? kObserveWhileWatching : kObserveEvery) || !is_open()) {
        observed_at_ = limit;
        observe_activity();
        if (world_->plan().on) note_polled_settings();
    }
    if (!is_open()) recorder_->activity().finish();
    if (is_open()) return faults_->tend_session();
    last_faults_ = faults();
    faults_ = nullptr;
}

void RealClients::close() {
    source_.on_end();
    // Save the status of the faults, because the fault driver does not outlive the run. The status
    // is normally saved when the session ends, but a limit can end the run before that.
    last_faults_ = faults();
    faults_ = nullptr;
}

// --- The application.

bool RealClients::has_fed_all() const {
    return workloads_ && workloads_->sends_have_ended() && !evidence_->awaits_load();
}

void RealClients::note_calm(sim::Instant now) {
    const std::int64_t count = faults_->begun() + evidence_->inputs();
    if (std::exchange(disturbances_, count) != count || faults_->has_active_fault() ||
        !has_fed_all())
        disturbed_at_ = now;
    calm_for_ = now - std::max(disturbed_at_, application_->started_at());
}

// --- Faults.

/// Applies an input that concerns faults, the application or the stopping of clients. An invalid
/// input is ignored. Such an input can only come from a damaged recording, because a live session
/// records only valid inputs.
void RealClients::obey(const Input& command) {
    if (command.kind == Input::Kind::kStop) {
        using enum ClientProgress::Command;
        observe_activity();
        return recorder_->activity().progress().stop(command.at,
                                                     sim::Duration::milliseconds(command.socket),
                                                     command.detail == 1 ? kRuns : kNone);
    }
    if (command.kind == Input::Kind::kOnlyWatching) {
        is_only_watching_ = application_ != nullptr;
        return;
    }
    if (command.kind == Input::Kind::kCommandEnded)
        return evidence_->on_command_ended(CommandOutcome::of(command));
    if (command.kind == Input::Kind::kReferences)
        return evidence_->on_references(command.frame.text());
    if (command.kind == Input::Kind::kStopServices)
        return application_ ? application_->stop_services() : void();
    if (command.kind == Input::Kind::kAppExit || command.kind == Input::Kind::kAppEnd) {
        if (application_) application_->apply(command);
        if (!application_ || !application_->end()) return;
        if (application_->end()->reason != model::AppEnd::kNoProgress) return;
        if (const auto* failure = evidence_->connect().failure()) {
            return recorder_->activity().progress().on_failed_part(failure->what, failure->reason,
                                                                   failure->event);
        }
        return recorder_->activity().progress().give_up(lack_of_app(*this));
    }
    if (command.kind == Input::Kind::kReport) {
        if (!command.frame.empty()) recorder_->activity().progress().on_progress(command.at);
        return evidence_->on_report(command);
    }
    if (command.kind == Input::Kind::kHeal) {
        if (command.detail == 1) faults_->withdraw_untriggered();
        return faults_->end_all();
    }
    if (command.kind == Input::Kind::kEndFault) {
        if (command.socket < faults_->size()) faults_->withdraw(command.socket);
        return;
    }
    auto fault = read_fault_text(command.frame.text(), scenario_for_faults());
    if (fault) faults_->add(std::move(*fault));
}

Scenario RealClients::scenario_for_faults() const {
    Scenario scenario = as_scenario(world_->plan());
    scenario.real_clients = RealClientsRole::kInstead;
    scenario.phases.faults = sim::Duration::max();
    scenario.topics.clear();
    for (const auto& [name, topic] : topics_) {
        if (!is_checked_topic(name)) continue;
        scenario.topics.push_back({.name = name,
                                   .partitions = topic.partitions,
                                   .replication_factor = topic.replication_factor});
    }
    return scenario;
}

std::vector<FaultStatus> RealClients::faults() const {
    if (!faults_) return last_faults_;
    std::vector<FaultStatus> all;
    for (std::size_t i = 0; i < faults_->size(); ++i) all.push_back(faults_->status(i));
    return all;
}

// --- Records, topics and names of real clients.

void RealClients::on_consume(const model::TopicPartition& partition,
                             std::vector<model::wire::Record>& records) const {
    for (model::wire::Record& record : records) {
        model::wire::Record label = labelled(partition, record);
        record.key = std::move(label.key);
        record.value = std::move(label.value);
        record.headers = std::move(label.headers);
    }
}

void RealClients::on_event(const sim::Event& event) {
    if (const auto* group = event.as<model::GroupStateChanged>()) {
        state_topics_.emplace(group->group, model::metadata::kOffsetsTopic);
    } else if (const auto* transaction = event.as<model::TransactionStateChanged>()) {
        state_topics_.emplace(transaction->transactional_id, model::metadata::kTransactionsTopic);
    } else if (const auto* message = event.as<model::ServiceMessage>()) {
        constexpr std::size_t kMaxNamed = 12;
        std::set<std::string>& commands = service_commands_[std::string(message->service)];
        if (commands.size() < kMaxNamed && !message->command.empty())
            commands.emplace(message->command);
    }
}

std::string_view RealClients::state_topic_of(std::string_view name) const {
    return sim::value_or_empty(state_topics_, name);
}

const TopicPlan* RealClients::topic_as_created(const std::string& name) const {
    return sim::lookup(topics_, name);
}

/// Adds the topics and partitions that clients have created to the setup of the checkers.
void RealClients::note_topics() {
    const auto* image = world_->cluster().image();
    if (!image || (image->end_offset() == metadata_end_ && !world_->plan().on)) return;
    metadata_end_ = image->end_offset();
    for (const auto& [name, id] : image->topics.ids_by_name()) {
        const auto& partitions = image->topics.find(id)->partitions;
        if (partitions.empty()) continue;
        const auto [entry, is_new] = topics_.try_emplace(name, TopicPlan{.name = name});
        TopicPlan& topic = entry->second;
        if (!is_new && topic.partitions >= std::ssize(partitions)) continue;
        topic.partitions = static_cast<std::int32_t>(partitions.size());
        for (std::size_t i = topic.assignment.size(); i < partitions.size(); ++i) {
            topic.assignment.push_back(model::metadata::to_wire(partitions[i]->replicas));
        }
        if (is_new) {
            topic.replication_factor = static_cast<std::int16_t>(partitions[0]->replicas.size());
            topic.config = image->configs_of({model::metadata::ConfigResourceType::kTopic, name});
        }
        const auto known = std::ranges::find(setup_->topics, name, &checkers::TopicSetup::name);
        if (known == setup_->topics.end()) {
            setup_->topics.push_back(setup_of_topic(world_->plan(), topic));
        } else {
            known->partitions = std::max(known->partitions, topic.partitions);
        }
    }
}

/// Gives the checkers the settings of the clients' topics, which real nodes report later.
void RealClients::note_polled_settings() {
    for (const monitor::TopicStatus& each : observation().status.topics) {
        const auto topic = topics_.find(each.name);
        if (topic == topics_.end() || each.settings.empty() || !topic->second.config.empty())
            continue;
        topic->second.config = each.settings;
        if (sim::find_by(world_->plan().topics, each.name, &TopicPlan::name)) continue;
        *std::ranges::find(setup_->topics, each.name, &checkers::TopicSetup::name) =
            setup_of_topic(world_->plan(), topic->second);
    }
}

std::optional<std::string> RealClients::address_of(const std::string& node) const {
    if (!world_) return std::nullopt;
    auto port = header_.ports.begin();
    for (const auto* servers : {&world_->brokers(), &world_->zookeepers()}) {
        for (const std::string& name : *servers) {
            if (name == node) return host_and_port(header_.host, *port);
            ++port;
        }
    }
    return std::nullopt;
}

const ClusterObservation& RealClients::observation() const {
    const sim::Instant now = world_->simulation().now();
    const sim::EventId event(world_->simulation().trace().size());
    if (!observation_ || observation_->status.now != now || observation_->event != event) {
        const RecoveryCheck recovery(*world_, {world_->nodes().begin(), world_->nodes().end()});
        observation_ =
            ClusterObservation{monitor::read_status(*world_), recovery.is_whole(), event};
    }
    return *observation_;
}

void RealClients::observe_activity() {
    if (recorder_->activity().is_finished()) return;
    const ClusterObservation& seen = observation();
    recorder_->activity().observe({.nodes = seen.status.nodes,
                                   .topics = seen.status.topics,
                                   .groups = seen.status.groups,
                                   .is_whole = seen.is_whole,
                                   .is_polled = world_->plan().on.has_value()},
                                  world_->simulation().now());
}

void RealClients::check_requests(checkers::OutsideEvidence& outside) const {
    if (!gateway_) return;
    outside.findings.push_back(rejected().findings());
    // At the end of the run, check() adds the rest.
    if (!faults_) return;
    recorder_->activity().add_so_far(outside, checkers::Guaranteed{application_ != nullptr},
                                     ended(), source_.patience());
    outside.is_app_unchecked = evidence_->declares_nothing();
}

void RealClients::check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside) const {
    if (!gateway_) return;
    add_activity(outside);
    const bool was_stopped = application_ && !(application_->end() && application_->end()->reason ==
                                                                          model::AppEnd::kExited);
    evidence_->check(checked, outside, header_.usual_within,
                     was_stopped ? std::optional(calm_for_) : std::nullopt);
    add_unreached_app(outside);
    add_bypassed_services(outside);
    outside.party_for = [this, party_for = outside.party_for](const auto& property) {
        checkers::Responsibility found = party_for(property);
        if (found.party != checkers::Party::kCluster)
            found.library = recorder_->processes().library_of(found.client, header_.library);
        return found;
    };
}

/// COMMAND may only ask a daemon, such as Docker's, to start the program. No fault reaches it then.
void RealClients::add_unreached_app(checkers::OutsideEvidence& outside) const {
    const std::set<std::int32_t>& active = recorder_->activity().programs_with_steps();
    const auto is_copy = [](std::int32_t each) { return each > 0 && each < kFirstService; };
    const auto names_copy = [](const FaultStatus& each) {
        return std::ranges::any_of(each.targets, is_name_of_copy);
    };
    if (active.contains(0) && std::ranges::none_of(active, is_copy) &&
        std::ranges::any_of(faults(), names_copy))
        outside.unknowns.emplace_back(
            "the faults did not reach the application, because the program that used Kafka is no "
            "descendant of COMMAND; it must not run in a container or as a daemon");
}

/// In real time, a program can connect to a service's own port, where no network fault reaches it.
void RealClients::add_bypassed_services(checkers::OutsideEvidence& outside) const {
    for (const FaultStatus& fault : faults()) {
        if (kind_of(fault.plan.action).area != model::FaultArea::kNetwork) continue;
        for (const std::string& target : fault.targets) {
            const ServicePlan* service = find_service(world_->plan().app, target);
            if (!service || !service->has_port() || gateway_->services().was_used(target)) continue;
            // The fault may concern the requests that the service itself sends.
            const auto program = static_cast<std::int32_t>(
                kFirstService + (service - world_->plan().app->services.data()));
            if (recorder_->activity().programs_with_steps().contains(program) &&
                std::ranges::none_of(fault.targets, is_name_of_copy))
                continue;
            return outside.unknowns.push_back(fmt::format(
                "a network fault names the service {}, but the application never connected to it "
                "at the port in {}",
                service->name, variable_of(*service, "PORT")));
        }
    }
}

void RealClients::add_activity(checkers::OutsideEvidence& outside) const {
    const auto guaranteed =
        world_->plan().app ? checkers::Guaranteed::kYes : checkers::Guaranteed::kNo;
    recorder_->activity().add_to(outside, guaranteed, setup_->cluster.transaction_max_timeout);
    outside.clients->began = began_;
    std::erase_if(outside.clients->groups,
                  [](const auto& each) { return each.group == kConnectGroup; });
    outside.clients->ended = ended();
    outside.clients->ids = recorder_->processes().changed_ids();
    const bool limits_waits = std::ranges::any_of(setup_->limits, [](const auto& each) {
        return each.measure != checkers::Measure::kRebalances;
    });
    for (const std::string& topic : recorder_->activity().needed_topics()) {
        if (!limits_waits || !is_checked_topic(topic) || setup_->topic(topic)) continue;
        outside.unknowns.push_back(
            fmt::format("a client asked for the topic {}, which never existed, and the limits do "
                        "not cover its wait",
                        printable_identity(topic)));
    }
    if (!world_->plan().on) return;
    // These accounts follow the events of the coordinators, which real nodes do not emit.
    outside.clients->groups.clear();
    outside.clients->transactions.clear();
    outside.missing_checks.push_back(
        {"whether a group committed past its last fetch, or a transaction was stuck, because the "
         "nodes are real"});
}

void RealClients::report(RunResult& result) const {
    result.served = true;
    if (!gateway_) return;
    for (const FaultStatus& fault : faults()) {
        if (fault.is_added) result.steered.push_back(name_of(fault.plan.action));
    }
    for (const ObservedProducer& producer : recorder_->producers()) {
        result.stats.records_acked += producer.acknowledged();
    }
    for (const ObservedConsumer& consumer : recorder_->consumers()) {
        result.stats.records_delivered += consumer.delivered();
    }
    if (sim::find_by(result.errors, RunError::Kind::kIdleFault, &RunError::kind)) {
        for (const auto& [service, commands] : service_commands_) {
            if (commands.empty()) continue;
            result.notes.push_back(
                fmt::format("{} received commands such as {}", service, fmt::join(commands, ", ")));
        }
    }
    if (evidence_->connect().has_restarted()) {
        const auto& failures = evidence_->connect().failures();
        result.notes.push_back(
            fmt::format("Kafka Connect reported {}. In the first one, {} failed: {}",
                        reports::count_of(std::ssize(failures), "failure"), failures.front().what,
                        failures.front().reason));
    }
    result.errors.insert(result.errors.end(), evidence_->errors().begin(),
                         evidence_->errors().end());
    if (requests() == 0 && !recorder_->activity().has_requests() &&
        world_->plan().real_clients != RealClientsRole::kBeside)
        result.notes.emplace_back("no client sent a request to a broker");
    if (gateway_->dropped() == 0) return;
    result.notes.push_back(
        fmt::format("connections dropped: {}; the events client_dropped have the reasons",
                    gateway_->dropped()));
}

}  // namespace assize::scenarios::serve
