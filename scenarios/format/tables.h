#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/format/fields.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/plan/target_text.h"

namespace assize::scenarios::format {

/// A target such as "broker-1" or "leader(orders-0)": see TargetText.
struct TargetCodec {
    using type = Target;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& target) { return Value::of(target); }
    static Table schema(Language) { return schema_of_type("string"); }
};

/// One target or an array of them.
struct TargetsCodec {
    using type = std::vector<Target>;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& targets) { return ListCodec<TargetCodec>::write(targets); }
    static Table schema(Language language);
};

/// One target, or an array of them as a list_of().
struct TargetListCodec : TargetsCodec {
    using type = Target;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& target);
};

/// The name of a [[topic]].
struct TopicCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& topic) { return Value::of(topic); }
    static Table schema(Language) { return schema_of_type("string"); }
};

/// The group of a [[consumer]] or a [[pipeline]].
struct GroupCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& group) { return Value::of(group); }
    static Table schema(Language) { return schema_of_type("string"); }
};

/// "orders-0"; in scenarios also "random partition" and "random partition of orders".
struct PartitionCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& partition) { return Value::of(partition); }
    static Table schema(Language) { return schema_of_type("string"); }
};
/// The id of a broker.
struct BrokerCodec {
    using type = std::int32_t;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(type id) { return Value::of(std::int64_t{id}); }
    static Table schema(Language) { return number_schema(0, 1 << 30); }
};

/// The name of a [[security.user]], or the default user.
struct UserCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
};
/// The same, if clients log in with SCRAM.
struct ScramUserCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
};

using PartitionCount = NumberCodec<std::int32_t, 1, kPartitionsMost>;

/// The maximum number of clients in one table.
inline constexpr std::int32_t kClientsMost = 5'000;

/// The bandwidth of a host's network interface.
using HostBandwidth = BandwidthCodec<1'000'000'000'000>;

/// A [[fault]]: an action and its time.
struct FaultTable {
    std::optional<sim::Duration> at = std::nullopt;
    std::optional<EventPattern> when = std::nullopt;
    std::optional<EventPattern> before = std::nullopt;
    std::optional<sim::Duration> then = std::nullopt;
    std::optional<sim::Duration> since = std::nullopt;
    std::optional<FaultAction> action = std::nullopt;
    std::optional<sim::Duration> lasts = std::nullopt;
    std::optional<bool> drawn = std::nullopt;  // Only in plans.
    std::optional<bool> optional = std::nullopt;
    std::string note = {};
};
struct FaultCodec {
    using type = FaultPlan;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& fault);
    static Table schema(Language language);
};

template <>
const std::vector<Field<sim::ClockOptions>>& fields();
template <>
const std::vector<Field<ClientHost>>& fields();
template <>
const std::vector<Field<model::EnsembleConfig>>& fields();
template <>
const std::vector<Field<NodeScenario>>& fields();
template <>
const std::vector<Field<ClusterScenario>>& fields();
template <>
const std::vector<Field<TopicPlan>>& fields();
template <>
const std::vector<Field<SendRule>>& fields();
template <>
const std::vector<Field<ResendPlan>>& fields();
template <>
const std::vector<Field<ProducerScenario>>& fields();
template <>
const std::vector<Field<ConsumerScenario>>& fields();
template <>
const std::vector<Field<PipelinePlan>>& fields();
template <>
const std::vector<Field<PhaseScenario>>& fields();
template <>
const std::vector<Field<ReseedPlan>>& fields();
template <>
const std::vector<Field<EventPattern>>& fields();
template <>
const std::vector<Field<FaultTable>>& fields();
template <>
const std::vector<Field<RandomFaults>>& fields();
template <>
const std::vector<Field<SchedulePlan>>& fields();
template <>
const std::vector<Field<HuntScenario>>& fields();
template <>
const std::vector<Field<AclPlan>>& fields();
template <>
const std::vector<Field<QuotaPlan>>& fields();
template <>
const std::vector<Field<CertificatePlan>>& fields();
template <>
const std::vector<Field<SecurityPlan>>& fields();
template <>
const std::vector<Field<DeliveryPlan>>& fields();
template <>
const std::vector<Field<AppPlan>>& fields();
template <>
const std::vector<Field<Scenario>>& fields();

template <>
struct StructValidator<ClusterScenario> {
    static void validate(ParseContext& context, const Value& value, ClusterScenario& cluster);
};
template <>
struct StructValidator<TopicPlan> {
    static void validate(ParseContext& context, const Value& value, TopicPlan& topic);
};
template <>
struct StructValidator<ProducerScenario> {
    static void validate(ParseContext& context, const Value& value, ProducerScenario& producer);
};
template <>
struct StructValidator<ConsumerScenario> {
    static void validate(ParseContext& context, const Value& value, ConsumerScenario& consumer);
};
template <>
struct StructValidator<PipelinePlan> {
    static void validate(ParseContext& context, const Value& value, PipelinePlan& pipeline);
};
template <>
struct StructValidator<FaultTable> {
    static void validate(ParseContext& context, const Value& value, FaultTable& fault);
};
template <>
struct StructValidator<SchedulePlan> {
    static void validate(ParseContext& context, const Value& value, SchedulePlan& schedule);
};
template <>
struct StructValidator<RandomFaults> {
    static void validate(ParseContext& context, const Value& value, RandomFaults& faults);
};
template <>
struct StructValidator<HuntScenario> {
    static void validate(ParseContext& context, const Value& value, HuntScenario& hunt);
};
template <>
struct StructValidator<EventPattern> {
    static void validate(ParseContext& context, const Value& value, EventPattern& pattern);
};
template <>
struct StructValidator<AclPlan> {
    static void validate(ParseContext& context, const Value& value, AclPlan& acl);
};
template <>
struct StructValidator<QuotaPlan> {
    static void validate(ParseContext& context, const Value& value, QuotaPlan& quota);
};
template <>
struct StructValidator<CertificatePlan> {
    static void validate(ParseContext& context, const Value& value, CertificatePlan& certificate);
};
template <>
struct StructValidator<SecurityPlan> {
    static void validate(ParseContext& context, const Value& value, SecurityPlan& security);
};
template <>
struct StructValidator<DeliveryPlan> {
    static void validate(ParseContext& context, const Value& value, DeliveryPlan& delivery);
};
template <>
struct StructValidator<AppPlan> {
    static void validate(ParseContext& context, const Value& value, AppPlan& app);
};

/// Gives a scenario without [app] one copy if its faults name the application. With an application,
/// faults may name all that real clients make.
void add_implied_app(Scenario& scenario);
/// Reject faults that name the application and cannot affect it.
void validate_for_app(ParseContext& context, SourceLocation location, FaultAction action);
void validate_for_app(ParseContext& context, SourceLocation location, const RandomFaults& faults);

/// Returns the position of a key, or of the table if the key is missing.
SourceLocation location_of(const Value& table, std::string_view key);

/// Rejects a client in a plan without a unique name such as "producer-1".
void validate_client_name(ParseContext& context, const Value& client,
                          const std::optional<std::string>& name, std::string_view kind);

/// Check a scenario whose parts are valid: the cluster like Cluster::make(), and the keys of all
/// topics together with those of the cluster.
void validate_cluster(ParseContext& context, const Value& file, const Scenario& scenario);
void validate_topic_configs(ParseContext& context, const Value& file, const Scenario& scenario);

}  // namespace assize::scenarios::format
