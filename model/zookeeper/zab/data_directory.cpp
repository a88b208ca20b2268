#include "model/zookeeper/zab/data_directory.h"

#include <fmt/format.h>

#include <vector>

#include "model/log/disk_files.h"
#include "model/zookeeper/zab/record.h"
#include "sim/numbers.h"

namespace assize::model::zookeeper::zab {

void DataDirectory::create(sim::Fiber& fiber) {
    check(fiber, disk_.create_directory(fiber, path_), "");
    sync(fiber);
}

void DataDirectory::sync(sim::Fiber& fiber) {
    check(fiber, disk_.sync_directory(fiber, path_), "");
}

std::set<Zxid> DataDirectory::list(sim::Fiber& fiber, std::string_view kind) {
    std::set<Zxid> zxids;
    for (const std::string& name : check(fiber, disk_.list(fiber, path_), "")) {
        const auto zxid = sim::parse_number<std::int64_t>(name.substr(name.find('.') + 1), 16);
        if (zxid && name == file_name(kind, Zxid(*zxid))) zxids.emplace(*zxid);
    }
    return zxids;
}

sim::File DataDirectory::open(sim::Fiber& fiber, const std::string& name) {
    return check(fiber, disk_.open(fiber, path_of(name), sim::OpenMode::kCreateIfMissing), name);
}

wire::Bytes DataDirectory::read(sim::Fiber& fiber, const std::string& name) {
    return wire::Bytes(check(fiber, log::read_file(fiber, disk_, path_of(name)), name));
}

void DataDirectory::remove(sim::Fiber& fiber, const std::string& name) {
    check(fiber, log::unlink_if_there(fiber, disk_, path_of(name)), name);
}

void DataDirectory::store(sim::Fiber& fiber, const std::string& name, const Content& content) {
    std::vector<std::byte> record;
    append_record(record, {content.number}, content.bytes.span());
    check(fiber, log::replace_file(fiber, disk_, path_of(name), record, log::Durability::kSynced),
          name);
}

std::optional<DataDirectory::Content> DataDirectory::load(sim::Fiber& fiber,
                                                          const std::string& name) {
    const wire::Bytes file = read(fiber, name);
    if (record_length(file.span()) != file.size()) return std::nullopt;
    std::int64_t number = 0;
    const auto bytes = open_record(file.slice(kRecordSizeBytes), {&number, 1});
    if (!bytes) return std::nullopt;
    return Content{number, *bytes};
}

void DataDirectory::fail(sim::Fiber& fiber, const std::string& name, std::string_view error) {
    if (!failure_) failure_ = fmt::format("{}: {}", path_of(name), error);
    failed_.notify_all();
    for (;;) fiber.wait(nullptr, sim::Deadline::never());
}

std::string DataDirectory::wait_for_failure(sim::Fiber& fiber) {
    while (!failure_) failed_.wait(fiber);
    return *failure_;
}

std::string file_name(std::string_view kind, Zxid zxid) {
    return fmt::format("{}.{:x}", kind, zxid.value());
}

}  // namespace assize::model::zookeeper::zab
