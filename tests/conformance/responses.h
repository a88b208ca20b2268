#pragma once

#include <set>
#include <string>
#include <vector>

#include "tests/conformance/json.h"
#include "tests/conformance/values.h"

namespace assize::conformance {

/// Makes an answer comparable with that of another cluster: replaces bound values by their names
/// and values that differ in each run by "*", decodes records, and sorts lists without an order.
/// Leaves out the fields of `left_out`.
Json comparable(const Json& response, const Bindings& bindings,
                const std::set<std::string>& left_out);

/// A difference between two answers.
struct Difference {
    std::string path;  // The JSON pointer in Kafka's answer: "/topics/0/errorCode".
    std::string expected;
    std::string actual;

    bool operator==(const Difference&) const = default;
};

/// Compares Kafka's answer with ours, both from comparable(). Ignores the order of members, and
/// that of elements in lists without an order.
std::vector<Difference> differences(const Json& expected, const Json& actual);

}  // namespace assize::conformance
