#pragma once

#include <array>
#include <cstddef>
#include <functional>
#include <optional>

#include "model/broker/cpu.h"
#include "model/broker/node_setup.h"
#include "model/broker/request_table.h"
#include "model/delay.h"
#include "model/metadata/image.h"
#include "model/rpc/server.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Passes requests to their handlers, after their CPU time.
/// Requires: the arguments of the constructor outlive this object.
template <class Services>
class RequestDispatch {
public:
    RequestDispatch(const RequestTable<Services>& table, Services& services, Cpu& cpu)
        : table_(table), services_(services), cpu_(cpu) {
        for (const RequestRow<Services>& row : table) {
            handles_[static_cast<std::size_t>(row.range.key)] = row.handle;
        }
    }

    rpc::HandlerResult operator()(sim::Fiber& fiber, const rpc::RequestContext& context,
                                  wire::Reader& body) const {
        delay_at(fiber, DelayPoint::kRequestQueue);
        cpu_.spend(fiber, context.size_bytes);
        const auto handle = handles_[static_cast<std::size_t>(context.header.api_key)];
        rpc::HandlerResult result = handle(fiber, services_, context, body);
        delay_at(fiber, DelayPoint::kResponseQueue);
        return result;
    }

    /// Returns the security for the server of a listener. `image` returns the node's current
    /// metadata. Requires: this object outlives the result.
    std::optional<rpc::ServerSecurity> security_of(
        const NodeSetup& setup, const security::ListenerSecurity& listener,
        const std::function<const metadata::MetadataImage&()>& image) const {
        if (!setup.has_security()) return std::nullopt;
        return rpc::ServerSecurity{
            .listener = listener,
            .credentials = setup.config.credentials,
            .find_credential =
                [image](const std::string& user, security::Mechanism mechanism) {
                    const auto& users = *image().scram_users;
                    return sim::lookup(users, {user, static_cast<std::int8_t>(mechanism)});
                },
            .error_response =
                [this](const rpc::RequestContext& context, wire::ErrorCode error) {
                    for (const RequestRow<Services>& row : table_) {
                        if (row.range.key != context.header.api_key || !row.fail) continue;
                        return row.fail(context, error);
                    }
                    return rpc::HandlerResult::none();
                },
            .compute = [this](sim::Fiber& fiber, sim::Duration cost) { cpu_.compute(fiber, cost); },
            .bug = setup.config.bug};
    }

private:
    static constexpr std::size_t kKeys = 128;

    std::array<typename RequestRow<Services>::Handle, kKeys> handles_{};  // By API key.
    const RequestTable<Services>& table_;
    Services& services_;
    Cpu& cpu_;
};

}  // namespace assize::model::broker
