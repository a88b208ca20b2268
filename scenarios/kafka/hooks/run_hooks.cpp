#include "scenarios/kafka/hooks/run_hooks.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "reports/words/sentences.h"

namespace assize::scenarios::real {

/// One trap in each release that has the place.
class RunHooks::Trap final : public ThreadTrap {
public:
    explicit Trap(std::int32_t visit) : visit_(visit) {}
    ~Trap() override { remove_all_but(nullptr); }

    sim::Result<Held, std::string> held() override {
        std::int32_t visits = 0;
        for (const auto& [release, number] : parts) {
            if (const auto caught = release->file->catch_of(number)) {
                const std::string place = release->places.at(caught->place).in_words();
                remove_all_but(release);
                return Held{caught->process, caught->thread, place};
            }
            visits = std::max(visits, visit_ - release->file->visits_left(number));
        }
        return sim::Failure(visits == 0
                                ? "no thread has reached the place"
                                : "the place had only " + reports::count_of(visits, "visit"));
    }

    std::vector<std::pair<Release*, std::size_t>> parts;

private:
    void remove_all_but(const Release* kept) {
        for (const auto& [release, number] : parts) {
            if (release != kept) release->file->remove_trap(number);
        }
        std::erase_if(parts, [&](const auto& each) { return each.first != kept; });
    }

    std::int32_t visit_;
};

sim::Result<void, std::string> RunHooks::connect(const Distribution& release,
                                                 supervisor::Sandbox& jvm,
                                                 const std::filesystem::path& folder) {
    if (release.rewritten.empty()) return {};
    if (!releases_.contains(release.sha256)) {
        auto file = TRY(HookFile::create(folder / fmt::format("{}.hooks", releases_.size() + 1)));
        releases_[release.sha256] = {places_of(release), std::move(file)};
    }
    releases_.at(release.sha256).file->show_to(jvm);
    return {};
}

sim::Result<std::unique_ptr<ThreadTrap>, std::string> RunHooks::set(
    const fault::StallThread& fault, const std::vector<std::string>& processes) {
    auto trap = std::make_unique<Trap>(fault.visit);
    std::string why_not;
    for (auto& [sum, release] : releases_) {
        const auto places = find_places(release.places, fault);
        if (!places) {
            why_not = places.error();
            continue;
        }
        const std::size_t number = TRY(release.file->set_trap(*places, processes, fault.visit));
        trap->parts.emplace_back(&release, number);
    }
    if (trap->parts.empty()) return sim::Failure(why_not);
    return trap;
}

std::string RunHooks::probes_of(const std::string& sha256) const {
    const Release* release = sim::lookup(releases_, sha256);
    return release ? release->file->probes() : "";
}

}  // namespace assize::scenarios::real
