#include "scenarios/serve/recorder/library_names.h"

#include <re2/re2.h>

#include <filesystem>
#include <set>

#include "sim/native/os/input_file.h"

namespace assize::scenarios::serve {

namespace {

struct KnownLibrary {
    const char* name;               // The library's default client id starts with this name.
    const char* imports = nullptr;  // A regular expression for the line that imports the library.
};
constexpr KnownLibrary kKnownLibraries[] = {
    {"aiokafka", R"((?m)^\s*(from|import) aiokafka\b)"},
    {"kafka-python", R"((?m)^\s*(from|import) kafka\b)"},
    {"kafkajs", R"((?m)^[^/\n]*(require\(|from )['"]kafkajs['"])"},
    {"rdkafka"},
    {"sarama"},
};

}  // namespace

std::string library_by_id(const std::string& id) {
    const std::string version = id.substr(id.rfind('-') + 1);
    const bool has_version = version.find('.') != version.npos &&
                             version.find_first_not_of("0123456789.") == version.npos;
    for (const KnownLibrary& each : kKnownLibraries) {
        const std::string name = each.name;
        if (id == name || id.starts_with(name + "-"))
            return has_version ? name + " " + version : name;
    }
    return "";
}

std::string library_imported_by(const std::vector<std::string>& command) {
    std::set<std::string> found;
    for (const std::string& word : command) {
        std::error_code ignored;
        if (!RE2::PartialMatch(word, R"(\.(py|[cm]?[jt]s)$)") ||
            !std::filesystem::is_regular_file(word, ignored))
            continue;
        const std::string script = os::read_whole_file(word).value_or("");
        for (const KnownLibrary& each : kKnownLibraries) {
            if (each.imports && RE2::PartialMatch(script, each.imports)) found.insert(each.name);
        }
    }
    return found.size() == 1 ? *found.begin() : "";
}

}  // namespace assize::scenarios::serve
