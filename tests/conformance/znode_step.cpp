#include "tests/conformance/znode_step.h"

#include <cstdint>
#include <string>

namespace assize::conformance {

namespace zookeeper = model::zookeeper;

namespace {

Json comparable_data(const zookeeper::Data& data) {
    if (!data) return nullptr;
    Json object = Json::parse(*data, nullptr, /*allow_exceptions=*/false);
    if (!object.is_object()) return *data;
    for (const char* field : {"timestamp", "host", "port", "endpoints", "id", "topic_id"}) {
        if (object.contains(field)) object[field] = "*";
    }
    return object;
}

}  // namespace

std::optional<zookeeper::Request> znode_request(std::string_view command, const Json& data) {
    using zookeeper::Request;
    const std::size_t space = command.find(" /");
    if (space == std::string_view::npos) return std::nullopt;
    const std::string_view verb = command.substr(0, space);
    const std::string path(command.substr(space + 1));
    const std::string text = data.is_object() ? to_line(data) : data.is_null() ? "" : as_text(data);
    if (verb == "get") return Request::get_data(path);
    if (verb == "ls") return Request::get_children(path);
    if (verb == "set") return Request::set_data(path, text);
    if (verb == "delete") return Request::remove(path);
    if (verb == "create") return Request::create(path, text);
    if (verb != "create-sequential") return std::nullopt;
    return Request::create(path, text, zookeeper::CreateMode::kPersistentSequential);
}

Json znode_response(const zookeeper::Request& request, const zookeeper::Reply& reply) {
    using zookeeper::OpCode;
    Json response = {{"error", static_cast<std::int32_t>(reply.error)}};
    if (!reply.ok()) return response;
    if (request.op == OpCode::kCreate) response["path"] = reply.path;
    if (request.op == OpCode::kGetChildren || request.op == OpCode::kGetChildren2) {
        response["children"] = reply.children;
    }
    if (request.op == OpCode::kGetData) {
        response["data"] = comparable_data(reply.data);
        response["version"] = reply.stat.version;
        response["ephemeral"] = reply.stat.ephemeral_owner != 0;
    }
    return response;
}

}  // namespace assize::conformance
