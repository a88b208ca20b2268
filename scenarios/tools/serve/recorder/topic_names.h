#pragma once

#include <map>
#include <string>

#include "model/types.h"

namespace assize::scenarios::serve {

/// The names of all topics that ever existed. Newer requests identify topics by id.
class TopicNames {
public:
    void add(const std::string& id, const std::string& name) { names_[id] = name; }

    /// Returns the topic that a message identifies by name or by id. Empty if the id is unknown.
    std::string of(const std::string& name, const model::Uuid& id) const {
        if (id.is_zero()) return name;
        const auto found = names_.find(to_string(id));
        return found == names_.end() ? std::string() : found->second;
    }

private:
    std::map<std::string, std::string> names_;
};

}  // namespace assize::scenarios::serve
