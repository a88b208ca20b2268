#include "model/controller/decisions.h"

#include <cstddef>
#include <cstdint>
#include <set>

#include "model/metadata/acls.h"
#include "model/metadata/delta.h"

namespace assize::model::controller {

namespace {

constexpr std::size_t kAclRecordsMax = 10'000;  // For one request.

auto too_many_acls() {
    return reject(ErrorCode::kPolicyViolation, "Cannot change more than 10000 ACLs at once.");
}

}  // namespace

Decision<ControllerResult<wire::CreateAclsResponse>> create_acls(
    const ClusterView& view, const wire::CreateAclsRequest& request, sim::Random& random) {
    if (!view.config.has_authorizer()) return sim::Failure(metadata::no_authorizer());
    ControllerResult<wire::CreateAclsResponse> result;
    std::set<security::AclBinding> added;
    for (const auto& creation : request.creations) {
        const auto acl = metadata::to_binding(creation, creation.resource_pattern_type);
        auto& response = result.response.results.emplace_back();
        if (const auto checked = metadata::check_new_acl(acl); !checked) {
            const Rejection& rejection = checked.error();
            if (rejection.code != ErrorCode::kInvalidRequest) return sim::Failure(rejection);
            response = {rejection.code, rejection.message};
        } else if (!view.image.acls->contains(acl) && added.insert(acl).second) {
            const std::uint64_t most_significant = random.next();
            const Uuid id(most_significant, random.next());
            result.records.emplace_back(metadata::to_record(security::StandardAcl{acl, id}));
        }
        if (added.size() > kAclRecordsMax) return too_many_acls();
    }
    return result;
}

Decision<ControllerResult<wire::DeleteAclsResponse>> delete_acls(
    const ClusterView& view, const wire::DeleteAclsRequest& request) {
    using MatchingAcl = wire::DeleteAclsResponse::FilterResult::MatchingAcl;
    if (!view.config.has_authorizer()) return sim::Failure(metadata::no_authorizer());
    ControllerResult<wire::DeleteAclsResponse> result;
    std::set<Uuid> removed;
    for (const auto& each : request.filters) {
        const security::AclBindingFilter filter = metadata::to_filter(each);
        auto& matches = result.response.filter_results.emplace_back().matching_acls;
        for (const auto& acl : view.image.acls->entries()) {
            if (!filter.matches(acl->binding)) continue;
            matches.push_back(metadata::from_binding<MatchingAcl>(acl->binding));
            if (!removed.insert(acl->id).second) continue;
            result.records.emplace_back(wire::RemoveAccessControlEntryRecord{.id = acl->id});
        }
        if (removed.size() > kAclRecordsMax) return too_many_acls();
    }
    return result;
}

}  // namespace assize::model::controller
