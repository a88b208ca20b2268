// Tables of actions on consumer groups.

#include "scenarios/format/fault_tables.h"

namespace assize::scenarios::file {

template <>
const std::vector<Field<fault::SlowProcessing>>& fields() {
    using S = fault::SlowProcessing;
    static const std::vector<Field<S>> kFields{
        field<&S::target, TargetForm>("target", "a member of a group", Presence::kRequired),
        field<&S::by, DurationForm<1'000>>("by", "the additional time for each record",
                                           Presence::kRequired)};
    return kFields;
}

template <>
const std::vector<Field<fault::ReadOffsets>>& fields() {
    using R = fault::ReadOffsets;
    static const std::vector<Field<R>> kFields{
        field<&R::group, GroupForm>("group", "the group of a [[consumer]]", Presence::kRequired),
        field<&R::every, DurationForm<1'000'000>>("every",
                                                  "the interval between two reads; default: 1s"),
        field<&R::require_stable, FlagForm>(
            "require_stable",
            "waits for open transactions, like consumers; default: false, like Kafka's tools")};
    return kFields;
}

}  // namespace assize::scenarios::file
