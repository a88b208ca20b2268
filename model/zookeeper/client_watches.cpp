#include "model/zookeeper/client_watches.h"

namespace assize::model::zookeeper {

void ClientWatches::on_reply(const Request& request, const Reply& reply) {
    if (!sets_watch(request, reply)) return;
    (lists_children(request.op) ? children_ : reply.ok() ? data_ : exist_).insert(request.path);
}

bool ClientWatches::take(const WatchEvent& event) {
    if (event.type == EventType::kNodeChildrenChanged) return take_path(children_, event.path);
    const bool on_data = take_path(data_, event.path);
    const bool on_existence = take_path(exist_, event.path);
    const bool on_children =
        event.type == EventType::kNodeDeleted && take_path(children_, event.path);
    return on_data || on_existence || on_children;
}

std::vector<Request> ClientWatches::requests_to_restore(std::int64_t last_zxid) const {
    constexpr std::size_t kBytesMax = 128 * 1024;
    std::vector<Request> requests;
    std::size_t bytes = kBytesMax;
    const auto add = [&](const PathSet& paths, std::vector<std::string> WatchedPaths::*list) {
        for (const std::string& path : paths) {
            if (bytes >= kBytesMax) {
                requests.push_back({.op = OpCode::kSetWatches, .watched = {last_zxid}});
                bytes = 0;
            }
            (requests.back().watched.*list).push_back(path);
            bytes += path.size();
        }
    };
    add(data_, &WatchedPaths::data);
    add(exist_, &WatchedPaths::exist);
    add(children_, &WatchedPaths::children);
    return requests;
}

}  // namespace assize::model::zookeeper
