#include "model/controller/kraft/subjects.h"

#include "sim/simulation.h"

namespace assize::model::kraft {

namespace {

sim::NameId name_of_log(const sim::Incarnation& incarnation) {
    return incarnation.process().simulation().trace().intern("__cluster_metadata-0");
}

}  // namespace

sim::Subject epoch_subject(const sim::Incarnation& incarnation, LeaderEpoch epoch) {
    return {.kind = "leader_epoch",
            .name = name_of_log(incarnation),
            .begin = epoch.value(),
            .end = std::int64_t{epoch.value()} + 1};
}

sim::Subject records_subject(const sim::Incarnation& incarnation, Offset begin, Offset end) {
    return {.kind = "records",
            .name = name_of_log(incarnation),
            .begin = begin.value(),
            .end = end.value()};
}

}  // namespace assize::model::kraft
