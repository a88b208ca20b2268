#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "model/wire/record.h"
#include "scenarios/plan/app_plan.h"

namespace assize::scenarios::serve {

/// Converts the bytes that identify a record to a short text in printable ASCII. Unprintable bytes
/// are escaped. A long text is shortened and gets a 64-bit hash as its suffix, so that different
/// records still get different texts.
std::string printable_identity(std::string_view bytes);

/// Returns the part of a record that `plan` names, or std::nullopt if that part is missing or null.
/// If several headers have the name, the last header
/// is used. A JSON field must be a string, a number or a boolean. It is compared as text, so "41"
/// equals 41 but not 41.0.
std::optional<std::string> part_of(const model::wire::Record& record, const IdentityPlan& plan);
inline std::optional<std::string> identity_in(const model::wire::Record& record,
                                              const IdentityPlan& plan) {
    return part_of(record, plan).transform(printable_identity);
}

/// Returns true if `plan` names an object or an array of JSON, for which part_of() has no text.
bool is_json_container(const model::wire::Record& record, const IdentityPlan& plan);

/// Returns true for a tombstone, and for a delete event of Debezium in JSON. Such an event has a
/// null in "after", or it is unwrapped and has "__deleted". It may be inside the "payload" of a
/// converter with schemas.
bool is_deletion(const model::wire::Record& record);

/// Returns the printable form of a key or a value for the comparison of results. A null gives
/// "(null)". The usual serializers of integers give a text such as "20 (int64)".
std::string printable_content(const std::optional<model::wire::Bytes>& bytes);

}  // namespace assize::scenarios::serve
