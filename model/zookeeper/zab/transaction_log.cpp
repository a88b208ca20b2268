#include "model/zookeeper/zab/transaction_log.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "model/zookeeper/zab/record.h"

namespace assize::model::zookeeper::zab {

namespace {

constexpr std::size_t kSectorBytes = 512;

std::string log_name(Zxid zxid) {
    return file_name("log", zxid);
}

struct LogRecord {
    Zxid previous;
    Transaction transaction;
    std::size_t end;  // Position after it in the file.
};

std::optional<LogRecord> log_record_at(const wire::Bytes& file, std::size_t at) {
    const auto length = record_length(file.span().subspan(at));
    if (!length || *length > file.size() - at) return std::nullopt;
    std::array<std::int64_t, 2> zxids{};
    const auto bytes =
        open_record(file.slice(at + kRecordSizeBytes, *length - kRecordSizeBytes), zxids);
    if (!bytes) return std::nullopt;
    return LogRecord{Zxid(zxids[0]), {Zxid(zxids[1]), *bytes}, at + *length};
}

// Returns true if a power loss explains the invalid record at `at`: the file ends within it, or
// one of its sectors was not written.
bool is_torn(std::span<const std::byte> file, std::size_t at) {
    const std::size_t end = at + record_length(file.subspan(at)).value_or(kRecordHeaderBytes);
    if (end > file.size()) return true;
    while (at < end) {
        const std::size_t next = std::min((at / kSectorBytes + 1) * kSectorBytes, file.size());
        const auto is_zero = [](std::byte byte) { return byte == std::byte{0}; };
        if (std::ranges::all_of(file.subspan(at, next - at), is_zero)) return true;
        at = next;
    }
    return false;
}

}  // namespace

std::vector<Transaction> TransactionLog::load(sim::Fiber& fiber, Zxid snapshot) {
    files_ = directory_.list(fiber, "log");
    last_ = snapshot;
    std::vector<Transaction> transactions;
    auto file = files_.upper_bound(Zxid(snapshot.value() + 1));
    if (file != files_.begin()) --file;
    for (; file != files_.end(); ++file) {
        const std::string name = log_name(*file);
        const wire::Bytes bytes = directory_.read(fiber, name);
        std::size_t at = 0;
        while (const auto record = log_record_at(bytes, at)) {
            at = record->end;
            if (record->transaction.zxid <= snapshot) continue;
            if (record->previous != last_) directory_.fail(fiber, name, "transactions are missing");
            last_ = record->transaction.zxid;
            transactions.push_back(record->transaction);
        }
        const bool newest = std::next(file) == files_.end();
        if (at < bytes.size() && !(newest && is_torn(bytes.span(), at))) {
            directory_.fail(fiber, name, "CRC check failed");
        }
        // This also syncs what the last process wrote just before it crashed.
        if (newest) continue_at(fiber, at);
    }
    return transactions;
}

void TransactionLog::append(sim::Fiber& fiber, std::span<const Transaction> transactions) {
    if (!file_) {
        files_.emplace(last_.value() + 1);
        file_ = directory_.open(fiber, log_name(*files_.rbegin()));
        directory_.sync(fiber);
    }
    std::vector<std::byte> records;
    for (const Transaction& transaction : transactions) {
        append_record(records, {last_.value(), transaction.zxid.value()}, transaction.bytes.span());
        last_ = transaction.zxid;
    }
    const std::string name = log_name(*files_.rbegin());
    directory_.check(fiber, file_->append(fiber, records), name);
    directory_.check(fiber, file_->sync(fiber), name);
}

void TransactionLog::truncate(sim::Fiber& fiber, Zxid last) {
    roll();
    last_ = last;
    // The newest goes first, so that a crash leaves no gap.
    while (!files_.empty() && *files_.rbegin() > last) {
        directory_.remove(fiber, log_name(*files_.rbegin()));
        files_.erase(std::prev(files_.end()));
    }
    directory_.sync(fiber);
    if (files_.empty()) return;
    const std::string name = log_name(*files_.rbegin());
    const wire::Bytes bytes = directory_.read(fiber, name);
    std::size_t at = 0;
    while (at < bytes.size()) {
        const auto record = log_record_at(bytes, at);
        if (!record) directory_.fail(fiber, name, "CRC check failed");
        if (record->transaction.zxid > last) break;
        at = record->end;
    }
    continue_at(fiber, at);
}

void TransactionLog::purge(sim::Fiber& fiber, Zxid snapshot) {
    while (files_.size() > (file_ ? 1 : 0)) {
        const auto next = std::next(files_.begin());
        const std::int64_t last = next == files_.end() ? last_.value() : next->value() - 1;
        if (last > snapshot.value()) return;
        directory_.remove(fiber, log_name(*files_.begin()));
        files_.erase(files_.begin());
    }
}

void TransactionLog::continue_at(sim::Fiber& fiber, std::size_t size) {
    const std::string name = log_name(*files_.rbegin());
    file_ = directory_.open(fiber, name);
    directory_.check(fiber, file_->truncate(fiber, static_cast<std::int64_t>(size)), name);
    directory_.check(fiber, file_->sync(fiber), name);
}

}  // namespace assize::model::zookeeper::zab
