#include "model/metadata/loader.h"

#include <fmt/format.h>

#include <utility>
#include <variant>

#include "model/events/metadata.h"
#include "model/events/security.h"
#include "model/planted_bug_list.h"
#include "sim/invariant.h"
#include "sim/simulation.h"

namespace assize::model::metadata {

namespace {

SecurityLoaded security_loaded(BrokerId node, const MetadataImage& image) {
    SecurityLoaded loaded{
        .node = node.value(), .end = image.end_offset().value(), .acls = 0, .credentials = 0};
    for (const auto& acl : image.acls->entries()) loaded.acls += fingerprint(to_string(acl->id));
    for (const auto& [user, credential] : *image.scram_users) {
        loaded.credentials += fingerprint(credential.stored_key);
    }
    return loaded;
}

}  // namespace

sim::Result<void, ReplayError> MetadataLoader::add(const CommittedRecords& batch) {
    // A voter that lost its disk can vote twice, and then committed records can be lost.
    if (const Offset end = delta_.image().end_offset(); batch.base_offset != end) {
        return sim::Failure(ReplayError{fmt::format("the next committed record is {}, not {}",
                                                    batch.base_offset.value(), end.value())});
    }
    if (epochs_.empty() || epochs_.back() != batch.epoch.value()) {
        epochs_.push_back(batch.epoch.value());
        epoch_begins_.push_back(batch.base_offset.value());
    }
    for (const wire::Bytes& bytes : batch.records) {
        const auto record = TRY(decode(bytes));
        if (auto added = add(record); !added) return added;
    }
    delta_.advance_to({.epoch = batch.epoch, .offset = batch.last_offset});
    return {};
}

sim::Result<void, ReplayError> MetadataLoader::add(const MetadataRecord& record) {
    if (std::holds_alternative<wire::BeginTransactionRecord>(record)) {
        before_transaction_ = delta_;
    } else if (std::holds_alternative<wire::EndTransactionRecord>(record)) {
        before_transaction_.reset();
    } else if (std::holds_alternative<wire::AbortTransactionRecord>(record)) {
        if (before_transaction_) delta_ = std::move(*before_transaction_);
        before_transaction_.reset();
    }
    const auto* removal = std::get_if<wire::RemoveAccessControlEntryRecord>(&record);
    if (removal && bug_ == PlantedBug::kAclRemovalWithoutCreation &&
        !image().acls->contains(removal->id)) {
        return sim::Failure(ReplayError{"ACL " + to_string(removal->id) + " is not loaded", true});
    }
    return delta_.apply(record);
}

sim::Result<void, ReplayError> MetadataLoader::load(LogPosition position,
                                                    std::span<const wire::Bytes> records) {
    MetadataDelta loaded{MetadataImage()};
    for (const wire::Bytes& bytes : records) {
        const auto record = TRY(decode(bytes));
        if (auto applied = loaded.apply(record); !applied) return applied;
    }
    loaded.advance_to(position);
    before_transaction_.reset();
    delta_.replace_by(loaded.image());
    from_snapshot_ = true;
    epochs_.assign(1, position.epoch.value());
    epoch_begins_.assign(1, position.offset.value());  // Unknown for earlier records.
    return {};
}

bool MetadataLoader::has_step() const {
    return !in_transaction() && delta_.image().applied != delta_.before().applied;
}

MetadataDelta MetadataLoader::take_step(const sim::Incarnation& incarnation) {
    INVARIANT(has_step(), "a step is taken when there is one");
    MetadataDelta next_step(delta_.image());
    MetadataDelta step = std::exchange(delta_, std::move(next_step));

    if (!log_name_) {
        sim::Trace& trace = incarnation.process().simulation().trace();
        log_name_ = trace.intern("__cluster_metadata-0");
    }
    const LogPosition applied = *step.image().applied;
    const std::int64_t from = from_snapshot_ ? 0 : step.before().end_offset().value();
    const std::int64_t end = step.image().end_offset().value();
    incarnation.emit(
        MetadataApplied{
            .node = node_.value(),
            .from = from,
            .end = end,
            .epoch = applied.epoch.value(),
            .snapshot = std::exchange(from_snapshot_, false),
            .epochs = std::exchange(epochs_, {}),
            .epoch_begins = std::exchange(epoch_begins_, {}),
            .digest = digest(step.image()),
        },
        {.changed = step.is_empty() ? sim::Changed::kNo : sim::Changed::kYes,
         .subjects = {{"records", *log_name_, from, end}}});
    if (step.image().acls != step.before().acls ||
        step.image().scram_users != step.before().scram_users) {
        incarnation.emit(security_loaded(node_, step.image()), {.changed = sim::Changed::kYes});
    }
    return step;
}

}  // namespace assize::model::metadata
