#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sim/containers.h"

namespace assize::model::group {

/// Returns the member ids in the order of the range and round-robin assignors: static members by
/// instance id, then the others by member id. So a static member gets the same partitions when it
/// returns with another member id.
/// `members` is a map by member id of structs with an `instance_id`.
template <class Members>
std::vector<std::string> in_assignment_order(const Members& members) {
    std::vector<std::string> ids = sim::keys_of(members);
    std::ranges::sort(ids, [&](const std::string& left, const std::string& right) {
        const auto& left_instance = members.at(left).instance_id;
        const auto& right_instance = members.at(right).instance_id;
        if (left_instance && right_instance) return *left_instance < *right_instance;
        if (left_instance || right_instance) return left_instance.has_value();
        return left < right;
    });
    return ids;
}

}  // namespace assize::model::group
