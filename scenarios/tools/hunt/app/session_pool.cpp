#include "scenarios/tools/hunt/app/session_pool.h"

#include <fmt/format.h>
#include <poll.h>

#include <algorithm>
#include <fstream>
#include <utility>

#include "checkers/caveat_list.h"
#include "reports/json/verdict_json.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/input_file.h"
#include "scenarios/os/output_file.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/run/run_folder.h"

namespace assize::scenarios {

namespace {

constexpr std::string_view kSessionOutput = "output.txt";
constexpr std::int64_t kBetweenStartsNs = 150'000'000;
constexpr int kSessionPollMs = 20;

void read_results(HuntedSession& session) {
    std::error_code error;
    const auto name = std::filesystem::read_symlink(session.out / "latest", error);
    if (error) return;
    session.run = session.out / name;
    std::filesystem::rename(session.out / kSessionOutput, session.run / kSessionOutput, error);
    const auto text = read_whole_file((session.run / kVerdictFile).string());
    if (!text) return;
    auto summary = reports::read_verdict_json(*text, kVerdictFile, checkers::list_caveats());
    if (summary) session.summary = std::move(*summary);
}

}  // namespace

HuntedSession::~HuntedSession() {
    std::error_code ignored;
    if (!is_kept) std::filesystem::remove_all(out, ignored);
}

std::string HuntedSession::end_of_output() const {
    constexpr std::streamoff kBytes = 1'500;
    std::ifstream file(run / kSessionOutput, std::ios::ate);
    const std::streamoff size = file.tellg();
    file.seekg(std::max<std::streamoff>(size - kBytes, 0));
    std::string text;
    if (size > kBytes) std::getline(file, text);  // The rest of a line.
    std::getline(file, text, '\0');
    return text;
}

SessionPool::SessionPool(Options options) : options_(std::move(options)) {
    std::error_code ignored;
    std::filesystem::remove_all(options_.folder, ignored);
}

SessionPool::~SessionPool() {
    cancel();
    std::error_code unless_empty;
    std::filesystem::remove(options_.folder, unless_empty);
}

bool SessionPool::has_room() const {
    if (running_.empty()) return true;
    return std::ssize(running_) < options_.size &&
           running_.back().clock.elapsed_ns() > kBetweenStartsNs;
}

sim::Result<void, std::string> SessionPool::start(std::uint64_t job, Plan plan,
                                                  std::int64_t limit_ns) {
    const auto session = std::make_shared<HuntedSession>();
    session->job = job;
    session->plan = std::move(plan);
    session->run = session->out = options_.folder / std::to_string(++started_);
    const std::filesystem::path file = session->out / kPlanFile;
    if (auto written = write_whole_file(file, to_toml(session->plan)); !written) return written;

    std::vector<std::string> words = options_.serve;
    words.insert(words.end(), {file.string(), "--port", "0", "--out", session->out.string(), "--"});
    words.insert(words.end(), options_.command.begin(), options_.command.end());
    Running& running = running_.emplace_back();
    running.session = session;
    running.limit_ns = limit_ns;
    ChildOptions child{.file = (session->out / kSessionOutput).string()};
    // A session that is killed cannot remove the keys that it has made up.
    if (is_secure(completed(session->plan.security, session->plan.cluster))) {
        child.environment["TMPDIR"] = std::filesystem::absolute(session->out).string();
    }
    const auto started = running.child.start(words, child);
    if (started) return {};
    running_.pop_back();
    return sim::Failure(fmt::format("cannot start {}: {}", words.front(), started.error()));
}

std::shared_ptr<HuntedSession> SessionPool::take() {
    for (auto each = running_.begin(); each != running_.end(); ++each) {
        const std::shared_ptr<HuntedSession> session = each->session;
        session->exit_status = each->child.exit_status();
        session->wall_ns = each->clock.elapsed_ns();
        if (!session->exit_status && session->wall_ns < each->limit_ns) continue;
        running_.erase(each);
        read_results(*session);
        return session;
    }
    poll(nullptr, 0, kSessionPollMs);
    return nullptr;
}

std::vector<std::uint64_t> SessionPool::cancel() {
    std::vector<std::uint64_t> jobs;
    for (const Running& each : running_) jobs.push_back(each.session->job);
    running_.clear();
    return jobs;
}

}  // namespace assize::scenarios
