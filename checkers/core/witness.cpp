#include "checkers/core/witness.h"

#include <algorithm>

#include "sim/stable_sort.h"

namespace assize::checkers {

void keep_few(std::vector<WitnessStep>& witness) {
    std::erase_if(witness, [](const WitnessStep& step) { return step.event.value() == 0; });
    sim::stable_sort(witness, {}, &WitnessStep::event);
    const auto same = [](const WitnessStep& a, const WitnessStep& b) { return a.event == b.event; };
    witness.erase(std::unique(witness.begin(), witness.end(), same), witness.end());
    if (witness.size() <= kMaxWitness) return;
    witness[kMaxWitness - 1] = std::move(witness.back());
    witness.erase(witness.begin() + kMaxWitness, witness.end());
}

std::function<void(PropertyVerdict&)> describe_as(PropertyVerdict description) {
    keep_few(description.witness);
    return [description = std::move(description)](PropertyVerdict& verdict) {
        verdict.summary = description.summary;
        verdict.expected = description.expected;
        verdict.observed = description.observed;
        verdict.witness = description.witness;
        verdict.subjects = description.subjects;
        verdict.responsible = description.responsible;
    };
}

std::vector<SubjectRange> subjects_of(const sim::Event& event, const sim::Trace& trace) {
    std::vector<SubjectRange> subjects;
    for (const sim::Subject& subject : event.about.subjects) {
        subjects.push_back({.kind = std::string(subject.kind),
                            .name = std::string(trace.name(subject.name)),
                            .begin = subject.begin,
                            .end = subject.end});
    }
    return subjects;
}

std::string_view topic_of(std::string_view partition) {
    return partition.substr(0, partition.rfind('-'));
}

std::optional<sim::NameId> partition_of(const sim::Event& event) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind == "records" || subject.kind == "leader_epoch") return subject.name;
    }
    return std::nullopt;
}

}  // namespace assize::checkers
