#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_log.h"
#include "reports/trace/producer_ids.h"

namespace assize::reports {

/// Returns the property that the timelines of a run explain: the one that leads the verdict. Null
/// if there is none, or if it has neither witness nor subjects.
const checkers::PropertyVerdict* shown_property(const checkers::Verdict& verdict);

/// Returns the subjects of a property, and the groups and transactions that its witness mentions.
std::vector<checkers::SubjectRange> shown_subjects(const EventLog& log,
                                                   const checkers::PropertyVerdict& property);

/// The subject of a timeline: a few records or sends, the partitions they belong to, consumer
/// groups, and the transactions of transactional ids.
/// Requires: the log is complete; log and producers outlive it.
class Focus {
public:
    /// Focuses on these subjects and on those that belong to them: the records of a send, the sends
    /// of a record. An epoch stands for its partition, and so do more records than fit in a
    /// picture. Without subjects the focus is the partition that changed most, and all groups and
    /// transactions.
    Focus(const EventLog& log, const ProducerIds& producers,
          const std::vector<checkers::SubjectRange>& subjects);

    /// Returns the topic-partitions, those that were named first.
    const std::vector<std::string>& partitions() const { return partitions_; }
    /// Returns "orders-0@41", "orders-0", or an empty text.
    const std::string& name() const { return name_; }
    /// Returns true if the focus has records or sends, not only partitions.
    bool has_records() const { return !subjects_.empty(); }

    /// Returns true if groups were named.
    bool names_groups() const { return !groups_.empty(); }
    /// Returns true if transactional ids were named.
    bool names_transactions() const { return !transactional_ids_.empty(); }

    bool has_group(std::string_view group) const;
    bool has_transaction(std::string_view transactional_id) const;
    bool is_about_partition(std::size_t index) const;
    bool is_about_records(std::size_t index) const;
    bool is_about_group(std::size_t index) const;
    bool is_about_transaction(std::size_t index) const;
    /// Returns true if the event is about a partition and a group in focus. If all groups are in
    /// focus, so are all of their partitions.
    bool is_about_ownership(std::size_t index) const;

private:
    void add(const checkers::SubjectRange& range);
    void add_partition(const std::string& partition);
    void add_counterparts();
    void add_partition_that_changed_most();
    void learn_names();

    const EventLog& log_;
    const ProducerIds& producers_;
    std::vector<EventLog::Subject> subjects_;
    std::vector<std::string> partitions_;
    std::vector<std::string> groups_;
    std::vector<std::string> transactional_ids_;
    bool is_about_all_;  // Groups and transactions.
    std::vector<EventLog::Name> partition_names_;
    std::string name_;
};

}  // namespace assize::reports
