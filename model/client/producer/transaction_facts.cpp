#include "model/client/producer/transaction_facts.h"

#include <variant>

#include "model/facts/transaction_client.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::client {

sim::Subject transaction_subject(sim::Fiber& fiber, std::string_view transactional_id,
                                 const ProducerIdentity& identity) {
    sim::Trace& trace = fiber.process().simulation().trace();
    const std::int64_t epoch = identity.epoch.value();
    return {"transaction", trace.intern(transactional_id), epoch, epoch + 1};
}

void emit_change(sim::Fiber& fiber, std::string_view transactional_id,
                 const ProducerChange& change) {
    sim::About about{.changed = sim::Changed::kYes};
    if (const auto* failure = std::get_if<TransactionError>(&change)) {
        fiber.incarnation().emit(
            ProducerFailed{.transactional_id = transactional_id,
                           .fatal = failure->kind == TransactionError::Kind::kFatal,
                           .error = to_string(failure->code)},
            about);
        return;
    }
    const auto& obtained = std::get<IdentityObtained>(change);
    const ProducerIdObtained fact{.transactional_id = transactional_id,
                                  .producer_id = obtained.identity.id.value(),
                                  .producer_epoch = obtained.identity.epoch.value(),
                                  .reason = obtained.reason};
    if (transactional_id.empty()) {
        fiber.incarnation().emit(fact, about);
        return;
    }
    const sim::Subject subject = transaction_subject(fiber, transactional_id, obtained.identity);
    fiber.incarnation().emit(fact, {.changed = sim::Changed::kYes, .subjects = {subject}});
}

}  // namespace assize::model::client
