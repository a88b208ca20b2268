#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "sim/fact.h"

namespace assize::model {

// Facts about the records of a real application: their identities, and the lines of its report
// (docs/applications.md). An identity is short, printable ASCII; equal texts are equal identities.

struct RecordIdentified {
    static constexpr std::string_view kName = "record_identified";
    static constexpr std::string_view kMeaning = "the identity of a record was taken from it";
    std::string_view value;
    std::optional<std::string> identity;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("value", &RecordIdentified::value, "name of its send, as in send_invoked");
        field("identity", &RecordIdentified::identity, "none if the record lacks that part");
    }
};

struct AppAccepted {
    static constexpr std::string_view kName = "app_accepted";
    static constexpr std::string_view kMeaning =
        "the application reported that it is responsible for a record";
    std::string_view identity;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("identity", &AppAccepted::identity, "identity of the record");
    }
};

/// Subject: the record (kind "records").
struct AppProcessed {
    static constexpr std::string_view kName = "app_processed";
    static constexpr std::string_view kMeaning =
        "the application reported that it has processed a record";
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &AppProcessed::group, "group.id");
        field("partition", &AppProcessed::partition, "topic-partition");
        field("offset", &AppProcessed::offset, "offset of the record");
    }
};

struct AppLineDamaged {
    static constexpr std::string_view kName = "app_line_damaged";
    static constexpr std::string_view kMeaning =
        "a line of the application's report could not be read";
    std::int64_t line;
    std::string_view why;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("line", &AppLineDamaged::line, "its number, from 1");
        field("why", &AppLineDamaged::why, "the expected text, and the one that was found");
    }
};

using AppRecordFacts = std::tuple<RecordIdentified, AppAccepted, AppProcessed, AppLineDamaged>;

}  // namespace assize::model
