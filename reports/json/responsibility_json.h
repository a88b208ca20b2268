#pragma once

#include "checkers/verdict.h"
#include "reports/json/json_members.h"

namespace assize::reports {

/// Defines the JSON fields of a responsible party, for verdict.json and hunt.json.
inline void members(JsonMembers& json, checkers::Responsibility& responsible) {
    json.required("party", responsible.party);
    json.required("client", responsible.client);
    json.required("library", responsible.library);
    json.required("evidence", responsible.evidence);
}

}  // namespace assize::reports
