#include "reports/trace/producer_ids.h"

#include <fmt/format.h>

#include "model/events.h"

namespace assize::reports {

ProducerIds::ProducerIds(const EventLog& log) : log_(log) {
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.is<model::ProducerIdObtained, model::TransactionStateChanged>(i)) learn(i);
    }
}

void ProducerIds::learn(std::size_t index) {
    const auto producer_id = log_.number(index, &model::ProducerIdObtained::producer_id);
    const std::string_view id =
        log_.text(index, &model::ProducerIdObtained::transactional_id).value_or("");
    if (!producer_id) return;
    const bool is_producer = log_.is<model::ProducerIdObtained>(index);
    const std::string_view process = log_.process_of(index);
    if (!id.empty()) transactional_ids_[*producer_id] = id;
    if (!id.empty() && is_producer) processes_[process] = id;
    if (!id.empty() || is_producer) names_[*producer_id] = id.empty() ? process : id;
}

std::string_view ProducerIds::transactional_id(std::int64_t producer_id) const {
    return sim::value_or_empty(transactional_ids_, producer_id);
}

std::string_view ProducerIds::transactional_id_in(std::string_view process) const {
    return sim::value_or_empty(processes_, process);
}

std::string_view ProducerIds::transactional_id_of(std::size_t index) const {
    if (const auto id = log_.text(index, "transactional_id")) return *id;
    const auto producer_id = log_.number(index, "producer_id");
    return producer_id ? transactional_id(*producer_id) : std::string_view();
}

std::string ProducerIds::name(std::int64_t producer_id) const {
    const auto found = names_.find(producer_id);
    return found == names_.end() ? fmt::format("producer {}", producer_id) : found->second;
}

}  // namespace assize::reports
