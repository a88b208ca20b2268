#include "model/controller/kraft/snapshot_store.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "model/controller/kraft/subjects.h"
#include "model/events/kraft.h"
#include "model/wire/control_batch.h"
#include "model/wire/messages/snapshot_footer_record.h"
#include "model/wire/messages/snapshot_header_record.h"
#include "model/wire/record_batch.h"
#include "sim/invariant.h"
#include "sim/numbers.h"

namespace assize::model::kraft {

namespace {

constexpr std::string_view kSuffix = ".checkpoint";
constexpr std::string_view kUnfinishedSuffixes[] = {".checkpoint.part", ".checkpoint.tmp"};

bool is_unfinished(std::string_view name) {
    return std::any_of(std::begin(kUnfinishedSuffixes), std::end(kUnfinishedSuffixes),
                       [&](std::string_view suffix) { return name.ends_with(suffix); });
}

using wire::BatchError;
using wire::RecordBatchBuilder;
using wire::RecordBatchView;

void add(std::vector<std::byte>& file, std::span<const std::byte> batch) {
    file.insert(file.end(), batch.begin(), batch.end());
}

/// Returns the message of a batch with one control record, if it has that type.
template <class Message>
std::optional<Message> message_in(const RecordBatchView& batch) {
    const auto records = wire::control_records(batch);
    if (!records || records->size() != 1) return std::nullopt;
    const auto message = wire::control_message(records->front());
    if (!message || !std::holds_alternative<Message>(*message)) return std::nullopt;
    return std::get<Message>(*message);
}

std::vector<RecordBatchView> all_batches(std::span<const std::byte> file) {
    std::vector<RecordBatchView> batches;
    for (const RecordBatchView batch : wire::BatchRange(file)) batches.push_back(batch);
    return batches;
}

}  // namespace

std::string snapshot_file_name(const LogPosition& id) {
    return fmt::format("{:020}-{:010}{}", id.offset.value(), id.epoch.value(), kSuffix);
}

std::optional<LogPosition> snapshot_of_file_name(std::string_view name) {
    constexpr std::size_t kOffsetDigits = 20;
    constexpr std::size_t kEpochDigits = 10;
    if (name.size() != kOffsetDigits + 1 + kEpochDigits + kSuffix.size()) return std::nullopt;
    if (!name.ends_with(kSuffix) || name[kOffsetDigits] != '-') return std::nullopt;
    const auto offset = sim::parse_number<std::int64_t>(name.substr(0, kOffsetDigits));
    const auto epoch =
        sim::parse_number<std::int32_t>(name.substr(kOffsetDigits + 1, kEpochDigits));
    if (!offset || !epoch || *offset < 0 || *epoch < 0) return std::nullopt;
    return LogPosition{.epoch = LeaderEpoch(*epoch), .offset = Offset(*offset)};
}

SnapshotStore::Result<SnapshotStore> SnapshotStore::open(sim::Fiber& fiber,
                                                         log::LogDirectory& directory,
                                                         std::string folder) {
    SnapshotStore store(directory, std::move(folder));
    const auto names = directory.disk().list(fiber, store.folder_);
    if (!names) return sim::Failure(directory.fail(names.error(), "list " + store.folder_));
    for (const std::string& name : *names) {
        const std::string path = store.folder_ + "/" + name;
        if (is_unfinished(name)) {
            TRY(directory.checked(log::unlink_if_there(fiber, directory.disk(), path),
                                  "unlink " + path));
        } else if (const auto id = snapshot_of_file_name(name)) {
            const auto status = directory.disk().stat(path);
            if (status) store.sizes_.emplace(*id, status->size);
        }
    }
    return store;
}

std::optional<LogPosition> SnapshotStore::latest() const {
    if (sizes_.empty()) return std::nullopt;
    return sizes_.rbegin()->first;
}

std::optional<LogPosition> SnapshotStore::earliest() const {
    if (sizes_.empty()) return std::nullopt;
    return sizes_.begin()->first;
}

std::int64_t SnapshotStore::total_bytes() const {
    std::int64_t total = 0;
    for (const auto& [id, size] : sizes_) total += size;
    return total;
}

SnapshotStore::Result<void> SnapshotStore::store(sim::Fiber& fiber, const LogPosition& id,
                                                 std::span<const std::byte> file,
                                                 const Context& context,
                                                 log::Durability durability) {
    TRY(directory_->checked(
        log::replace_file(fiber, directory_->disk(), path(id), file, durability),
        "write " + path(id)));
    added(id, static_cast<std::int64_t>(file.size()), /*fetched=*/false, context);
    return {};
}

SnapshotStore::Result<SnapshotDownload> SnapshotStore::begin_download(sim::Fiber& fiber,
                                                                      const LogPosition& id) {
    const std::string part = path(id) + ".part";
    sim::Disk& disk = directory_->disk();
    TRY(directory_->checked(log::unlink_if_there(fiber, disk, part), "unlink " + part));
    auto file = disk.open(fiber, part, sim::OpenMode::kCreateNew);
    if (!file) return sim::Failure(directory_->fail(file.error(), "create " + part));
    return SnapshotDownload(id, part, std::move(*file));
}

SnapshotStore::Result<void> SnapshotStore::append(sim::Fiber& fiber, SnapshotDownload& download,
                                                  std::span<const std::byte> bytes) {
    TRY(directory_->checked(download.file_.append(fiber, bytes), "write " + download.path_));
    download.size_ += static_cast<std::int64_t>(bytes.size());
    return {};
}

SnapshotStore::Result<wire::Bytes> SnapshotStore::read_back(sim::Fiber& fiber,
                                                            SnapshotDownload& download) const {
    std::vector<std::byte> bytes(static_cast<std::size_t>(download.size_));
    const auto count = download.file_.pread(fiber, 0, bytes);
    if (!count) return sim::Failure(directory_->fail(count.error(), "read " + download.path_));
    bytes.resize(*count);
    return wire::Bytes(std::move(bytes));
}

SnapshotStore::Result<void> SnapshotStore::finish(sim::Fiber& fiber, SnapshotDownload download,
                                                  const Context& context) {
    const std::string whole = path(download.id_);
    sim::Disk& disk = directory_->disk();
    TRY(directory_->checked(download.file_.sync(fiber), "sync " + download.path_));
    TRY(directory_->checked(disk.rename(fiber, download.path_, whole), "rename " + download.path_));
    TRY(directory_->checked(disk.sync_directory(fiber, folder_), "sync " + folder_));
    added(download.id_, download.size_, /*fetched=*/true, context);
    return {};
}

SnapshotStore::Result<wire::Bytes> SnapshotStore::read(sim::Fiber& fiber,
                                                       const LogPosition& id) const {
    return read_part(fiber, id, 0, sizes_.at(id));
}

SnapshotStore::Result<wire::Bytes> SnapshotStore::read_part(sim::Fiber& fiber,
                                                            const LogPosition& id,
                                                            std::int64_t position,
                                                            std::int64_t limit) const {
    const std::int64_t size = sizes_.at(id);
    INVARIANT(0 <= position && position <= size, "a snapshot is read from within");
    auto file = directory_->disk().open(fiber, path(id), sim::OpenMode::kExisting);
    if (!file) return sim::Failure(directory_->fail(file.error(), "open " + path(id)));
    std::vector<std::byte> bytes(static_cast<std::size_t>(std::min(limit, size - position)));
    const auto count = file->pread(fiber, position, bytes);
    if (!count) return sim::Failure(directory_->fail(count.error(), "read " + path(id)));
    bytes.resize(*count);
    return wire::Bytes(std::move(bytes));
}

SnapshotStore::Result<void> SnapshotStore::remove_below(sim::Fiber& fiber, Offset offset) {
    while (!sizes_.empty() && sizes_.begin()->first.offset < offset) {
        const LogPosition id = sizes_.begin()->first;
        sizes_.erase(sizes_.begin());
        directory_->incarnation().emit(
            KraftSnapshotDeleted{.node = directory_->broker().value(),
                                 .end = id.offset.value(),
                                 .epoch = id.epoch.value()},
            {.changed = sim::Changed::kYes,
             .subjects = {epoch_subject(directory_->incarnation(), id.epoch)}});
        TRY(directory_->checked(log::unlink_if_there(fiber, directory_->disk(), path(id)),
                                "unlink " + path(id)));
    }
    return {};
}

std::string SnapshotStore::path(const LogPosition& id) const {
    return folder_ + "/" + snapshot_file_name(id);
}

void SnapshotStore::added(const LogPosition& id, std::int64_t size, bool fetched,
                          const Context& context) {
    sizes_[id] = size;
    const auto& high_watermark = context.high_watermark;
    directory_->incarnation().emit(
        KraftSnapshotCreated{
            .node = directory_->broker().value(),
            .end = id.offset.value(),
            .epoch = id.epoch.value(),
            .bytes = size,
            .fetched = fetched,
            .high_watermark =
                high_watermark ? std::optional(high_watermark->value()) : std::nullopt,
            .log_end = context.log_end.value(),
        },
        {.changed = sim::Changed::kYes,
         .subjects = {records_subject(directory_->incarnation(), Offset(0), id.offset),
                      epoch_subject(directory_->incarnation(), id.epoch)}});
}

std::vector<std::byte> encode_snapshot(const SnapshotContents& contents, std::int64_t now_ms,
                                       std::int32_t batch_bytes_max) {
    const LeaderEpoch epoch = contents.id.epoch;
    std::vector<std::byte> file;
    const wire::SnapshotHeaderRecord header{.last_contained_log_timestamp =
                                                contents.last_contained_log_timestamp_ms};
    add(file, wire::control_batch({.leader_epoch = epoch, .timestamp_ms = now_ms}, header));

    Offset next_offset(1);
    std::optional<RecordBatchBuilder> builder;
    const auto finish = [&] {
        if (!builder) return;
        next_offset = builder->next_offset();
        add(file, builder->build());
        builder.reset();
    };
    for (const wire::Bytes& record : contents.records) {
        const auto bound = RecordBatchBuilder::record_size_bound(std::nullopt, record.span());
        const auto most = static_cast<std::size_t>(batch_bytes_max);
        if (builder && builder->estimated_size() + bound > most) finish();
        if (!builder)
            builder.emplace(wire::BatchOptions{.base_offset = next_offset, .leader_epoch = epoch});
        builder->append(now_ms, std::nullopt, record.span());
    }
    finish();

    add(file, wire::control_batch(
                  {.base_offset = next_offset, .leader_epoch = epoch, .timestamp_ms = now_ms},
                  wire::SnapshotFooterRecord{}));
    return file;
}

sim::Result<SnapshotContents, BatchError> decode_snapshot(const LogPosition& id,
                                                          std::span<const std::byte> file) {
    const std::vector<RecordBatchView> batches = all_batches(file);
    if (wire::BatchRange(file).whole_bytes() != file.size()) {
        return sim::Failure(BatchError::kPartial);
    }
    if (batches.size() < 2) return sim::Failure(BatchError::kBadControl);
    for (const RecordBatchView& batch : batches) {
        if (!wire::check_crc(batch)) return sim::Failure(BatchError::kBadCrc);
    }
    const auto header = message_in<wire::SnapshotHeaderRecord>(batches.front());
    const auto footer = message_in<wire::SnapshotFooterRecord>(batches.back());
    if (!header || !footer) return sim::Failure(BatchError::kBadControl);

    SnapshotContents contents{
        .id = id,
        .last_contained_log_timestamp_ms = header->last_contained_log_timestamp,
        .records = {}};
    for (std::size_t n = 1; n + 1 < batches.size(); ++n) {
        if (batches[n].is_control()) continue;
        auto records = TRY(batches[n].records());
        for (wire::Record& record : records) {
            contents.records.push_back(std::move(record.value).value_or(wire::Bytes()));
        }
    }
    return contents;
}

}  // namespace assize::model::kraft
