#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/format/codecs.h"
#include "scenarios/plan/format/fields.h"
#include "scenarios/plan/format/parse_context.h"
#include "scenarios/plan/format/value.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/plan/target_text.h"
#include "sim/time.h"

namespace assize::scenarios::format {

/// A target such as "broker-1" or "leader(orders-0)". TargetText lists the possible forms.
struct TargetCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
};

/// A single target or an array of targets.
struct TargetsCodec : OneOrListCodec<TargetCodec> {
    static Value write(const type& targets) { return List::write(targets); }
};

/// A single target or an array of targets. An array is combined into one Target with list_of().
struct TargetListCodec : TargetsCodec {
    using type = Target;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& target);
};

/// A name that must be defined elsewhere in the scenario. The function `validate` checks the name
/// after the whole file has been read.
template <auto validate, class Codec = TextCodec>
struct KnownNameCodec : Codec {
    static std::optional<typename Codec::type> read(ParseContext& context, const Value& value) {
        auto name = Codec::read(context, value);
        if (name) context.validate_later(value.location, validate, *name);
        return name;
    }
};

/// The name of a [[topic]].
using TopicCodec = KnownNameCodec<validate_topic>;

/// The group of a [[consumer]] or a [[pipeline]].
using GroupCodec = KnownNameCodec<validate_group>;

/// A partition such as "orders-0". A scenario may also use "random partition" and "random partition
/// of orders".
struct PartitionCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
};
/// The id of a broker.
struct BrokerCodec : KnownNameCodec<validate_broker, NumberCodec<std::int32_t, 0>> {
    static Table schema(Language) { return number_schema(0, 1 << 30); }
};

/// The name of a [[security.user]], or the default user.
struct UserCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
};
/// Like UserCodec, but also requires that clients log in with SCRAM.
struct ScramUserCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
};

using PartitionCountCodec = NumberCodec<std::int32_t, 1, kMaxPartitions>;

/// The maximum number of clients in one table.
inline constexpr std::int32_t kMaxClients = 5'000;

/// The bandwidth of a host's network interface.
using HostBandwidth = BandwidthCodec<1'000'000'000'000>;

/// A [[fault]] table, which consists of an action and its timing.
struct FaultTable {
    std::optional<sim::Duration> at = std::nullopt;
    std::optional<EventPattern> when = std::nullopt;
    std::optional<EventPattern> before = std::nullopt;
    std::optional<sim::Duration> then = std::nullopt;
    std::optional<sim::Duration> since = std::nullopt;
    std::optional<FaultAction> action = std::nullopt;
    std::optional<sim::Duration> lasts = std::nullopt;
    /// True if [[random_faults]] generated the fault. Only plan files may have this key.
    std::optional<bool> drawn = std::nullopt;
    std::optional<bool> optional = std::nullopt;
    std::optional<bool> saved = std::nullopt;
    std::optional<bool> off = std::nullopt;
    std::string note = {};
};
struct FaultCodec {
    using type = FaultPlan;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& fault);
    static Table schema(Language language);
};

Fields<sim::ClockOptions> fields_of(TableOf<sim::ClockOptions>);
Fields<KafkaPlan> fields_of(TableOf<KafkaPlan>);
Fields<ShareConsumerPlan> fields_of(TableOf<ShareConsumerPlan>);
Fields<ClientHost> fields_of(TableOf<ClientHost>);
Fields<model::EnsembleConfig> fields_of(TableOf<model::EnsembleConfig>);
Fields<NodeScenario> fields_of(TableOf<NodeScenario>);
Fields<ClusterScenario> fields_of(TableOf<ClusterScenario>);
Fields<TopicPlan> fields_of(TableOf<TopicPlan>);
Fields<SendRule> fields_of(TableOf<SendRule>);
Fields<ResendPlan> fields_of(TableOf<ResendPlan>);
Fields<ProducerScenario> fields_of(TableOf<ProducerScenario>);
Fields<ConsumerScenario> fields_of(TableOf<ConsumerScenario>);
Fields<PipelinePlan> fields_of(TableOf<PipelinePlan>);
Fields<PhaseScenario> fields_of(TableOf<PhaseScenario>);
Fields<ReseedPlan> fields_of(TableOf<ReseedPlan>);
Fields<EventPattern> fields_of(TableOf<EventPattern>);
Fields<FaultTable> fields_of(TableOf<FaultTable>);
Fields<RandomFaults> fields_of(TableOf<RandomFaults>);
Fields<SchedulePlan> fields_of(TableOf<SchedulePlan>);
Fields<HuntScenario> fields_of(TableOf<HuntScenario>);
Fields<AclPlan> fields_of(TableOf<AclPlan>);
Fields<QuotaPlan> fields_of(TableOf<QuotaPlan>);
Fields<CertificatePlan> fields_of(TableOf<CertificatePlan>);
Fields<SecurityPlan> fields_of(TableOf<SecurityPlan>);
Fields<DeliveryPlan> fields_of(TableOf<DeliveryPlan>);
Fields<ResultPlan> fields_of(TableOf<ResultPlan>);
Fields<AgreementPlan> fields_of(TableOf<AgreementPlan>);
void validate_table(ParseContext& context, const Value& value, AgreementPlan& agreement);
Fields<ReadyPlan> fields_of(TableOf<ReadyPlan>);
void validate_table(ParseContext& context, const Value& value, ReadyPlan& ready);
Fields<ServicePlan> fields_of(TableOf<ServicePlan>);
/// Checks the rules that concern several services. `list` is the value of the key `service`.
void validate_services(ParseContext& context, const Value& list, const AppPlan& app);
Fields<AppPlan> fields_of(TableOf<AppPlan>);
Fields<Scenario> fields_of(TableOf<Scenario>);

void validate_table(ParseContext& context, const Value& value, ClusterScenario& cluster);
void validate_table(ParseContext& context, const Value& value, TopicPlan& topic);
void validate_table(ParseContext& context, const Value& value, ProducerScenario& producer);
void validate_table(ParseContext& context, const Value& value, ConsumerScenario& consumer);
void validate_table(ParseContext& context, const Value& value, PipelinePlan& pipeline);
void validate_table(ParseContext& context, const Value& value, FaultTable& fault);
void validate_table(ParseContext& context, const Value& value, PhaseScenario& phases);
void validate_table(ParseContext& context, const Value& value, SchedulePlan& schedule);
void validate_table(ParseContext& context, const Value& value, RandomFaults& faults);
void validate_table(ParseContext& context, const Value& value, HuntScenario& hunt);
void validate_table(ParseContext& context, const Value& value, EventPattern& pattern);
void validate_table(ParseContext& context, const Value& value, AclPlan& acl);
void validate_table(ParseContext& context, const Value& value, QuotaPlan& quota);
void validate_table(ParseContext& context, const Value& value, CertificatePlan& certificate);
void validate_table(ParseContext& context, const Value& value, SecurityPlan& security);
void validate_table(ParseContext& context, const Value& value, DeliveryPlan& delivery);
void validate_table(ParseContext& context, const Value& value, ServicePlan& service);
void validate_table(ParseContext& context, const Value& value, AppPlan& app);
/// Checks that `service` exists and has a port, and that `command` is one word or is empty.
void validate_service_message(ParseContext& context, SourceLocation location,
                              const std::string& service, const std::string& command);

/// A fault may target the user's application although the scenario has no [app] table. In that
/// case, this function adds an application with one instance.
///
/// For every scenario with an application, the function also sets `real_clients`. Faults may then
/// name the topics, groups and transactional ids that real clients create.
void add_implied_app(Scenario& scenario);
/// These functions reject a fault that targets the application if that kind of fault cannot affect
/// an application.
void validate_for_app(ParseContext& context, SourceLocation location, FaultAction action);
void validate_for_app(ParseContext& context, SourceLocation location, const RandomFaults& faults);

/// Returns the position of a key, or of the table if the key is missing.
SourceLocation location_of(const Value& table, std::string_view key);

/// Rejects a client in a plan unless the client has a unique name, such as "producer-1".
void validate_client_name(ParseContext& context, const Value& client,
                          const std::optional<std::string>& name, std::string_view kind);

/// These functions validate a scenario whose individual tables are valid. The first one checks the
/// cluster as Cluster::make() does. The second one checks the settings of each topic in combination
/// with the cluster's settings.
void validate_cluster(ParseContext& context, const Value& file, const Scenario& scenario);
void validate_topic_configs(ParseContext& context, const Value& file, const Scenario& scenario);

/// Returns the keys that select the action of a [[fault]] table, such as `crash`. They are in the
/// order of the alternatives of FaultAction.
Fields<FaultTable> action_fields();

// TOML converters (codecs) and checks shared by [[consumer]], [[producer]] and [[pipeline]].

/// A non-empty string. Error messages use `what` to describe the expected value.
template <const std::string_view& what>
struct FilledCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && !text->empty()) return *text;
        return context.expect(value, fmt::format("{} in quotes", what));
    }
};

inline constexpr std::string_view kGroupNameInMessages = "the name of a group";
using GroupNameCodec = FilledCodec<kGroupNameInMessages>;

inline constexpr std::string_view kTransactionalIdInMessages = "a transactional id";
using TransactionalIdCodec = FilledCodec<kTransactionalIdInMessages>;

/// A single time or an array of times.
using TimesCodec = OneOrListCodec<DurationCodec<0>>;

/// Rejects a time that is after the end of the faults phase. `time` is measured from the start of
/// that phase.
void validate_time(ParseContext& context, SourceLocation location, sim::Duration time);

/// The clients that a table defines.
struct ClientCount {
    std::int32_t count;
    std::string_view noun;  // The word for one client in messages, such as "consumer".
    std::string_view key;   // The key that sets the number of clients.
};
/// Validates the keys `joins` and `leaves`. Each key must have either a single time or one time for
/// each client. All times must be within the faults phase, and a client must join before it leaves.
void validate_joins_and_leaves(ParseContext& context, const Value& table,
                               const std::vector<sim::Duration>& joins,
                               const std::vector<sim::Duration>& leaves,
                               const ClientCount& clients);

/// Rejects a transactional producer whose settings prevent idempotence. The error points to the
/// responsible setting. `config` is the key of `table` that contains the Kafka settings.
void validate_idempotence(ParseContext& context, const Value& table, std::string_view config,
                          const model::config::Settings& settings);

}  // namespace assize::scenarios::format
