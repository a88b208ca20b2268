#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_log.h"
#include "reports/trace/producer_ids.h"

namespace assize::reports {

/// Returns the guarantee that the run's timelines explain, which is the verdict's main guarantee.
/// Returns null if no such guarantee exists, or if it has neither a witness nor subjects.
const checkers::PropertyVerdict* shown_property(const checkers::Verdict& verdict);

/// Returns the subjects of a guarantee, plus the groups and transactions that its witness mentions.
std::vector<checkers::SubjectRange> shown_subjects(const EventLog& log,
                                                   const checkers::PropertyVerdict& property);

/// What a timeline is about. The focus can contain a few records or sends, their partitions,
/// consumer groups, and transactional ids.
/// Requires: the log is complete. The log and `producers` outlive this object.
class Focus {
public:
    /// Focuses on `subjects` and on related subjects. For example, a send is related to the record
    /// that it wrote. If a subject is a leader epoch or a large range of records, the focus gets
    /// the subject's partition instead. If `subjects` is empty, the focus is the partition with the
    /// most changes, plus all groups and transactions.
    Focus(const EventLog& log, const ProducerIds& producers,
          const std::vector<checkers::SubjectRange>& subjects);

    /// Returns the partitions in focus. The explicitly named partitions come first.
    const std::vector<std::string>& partitions() const { return partitions_; }
    /// Returns a name for the focus, such as "orders-0@41" or "orders-0". The name can be empty.
    const std::string& name() const { return name_; }
    /// Returns true if the focus has records or sends, not only partitions.
    bool has_records() const { return !subjects_.empty(); }

    /// Returns true if the subjects explicitly name a group.
    bool names_groups() const { return !groups_.empty(); }
    /// Returns true if the subjects explicitly name a transactional id.
    bool names_transactions() const { return !transactional_ids_.empty(); }

    bool has_group(std::string_view group) const;
    bool has_transaction(std::string_view transactional_id) const;
    bool is_about_partition(std::size_t index) const;
    bool is_about_records(std::size_t index) const;
    bool is_about_group(std::size_t index) const;
    bool is_about_transaction(std::size_t index) const;
    /// Returns true if both the event's group and the event's partition are in focus. If all groups
    /// are in focus, any partition is accepted.
    bool is_about_ownership(std::size_t index) const;

private:
    void add(const checkers::SubjectRange& range);
    void add_partition(const std::string& partition);
    void add_counterparts();
    void add_partition_that_changed_most();

    const EventLog& log_;
    const ProducerIds& producers_;
    std::vector<EventLog::Subject> subjects_;
    std::vector<std::string> partitions_;
    std::vector<std::string> groups_;
    std::vector<std::string> transactional_ids_;
    bool is_about_all_;  // True if all groups and transactions are in focus.
    std::string name_;
};

}  // namespace assize::reports
