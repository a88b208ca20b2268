#include "scenarios/kafka/nodes/java_root.h"

#include <fmt/format.h>

#include <sstream>
#include <system_error>

#include "model/config/words.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios::real {

namespace {

/// The sum of the sources of Assize that influence what a supervised JVM writes to the cache.
constexpr const char* kSumOfSupervisor =
#include "scenarios/kafka/nodes/sum_of_supervisor.inc"
    ;

// These lists leave out the files for desktops and for certificates, which other packages change.
// They also leave out the JDK's class archive, which Debian generates on each machine.
constexpr std::string_view kFilesOfJdk =
    "bin/java lib/classlist lib/jli/libjli.so lib/jspawnhelper lib/libextnet.so lib/libjaas.so "
    "lib/libjava.so lib/libjimage.so lib/libjli.so lib/libjsvml.so lib/libmanagement.so "
    "lib/libmanagement_ext.so lib/libnet.so lib/libnio.so lib/libsimdsort.so lib/libsunec.so "
    "lib/libsyslookup.so lib/libverify.so lib/libzip.so lib/modules lib/server/libjvm.so "
    "lib/tzdb.dat release";
constexpr std::string_view kSettingsOfJdk =
    "conf/logging.properties conf/net.properties conf/security/java.security "
    "conf/security/policy/unlimited/default_US_export.policy "
    "conf/security/policy/unlimited/default_local.policy lib/jvm.cfg";
constexpr std::string_view kSystemLibraries =
    "ld-linux-x86-64.so.2 libc.so.6 libdl.so.2 libgcc_s.so.1 libm.so.6 libpthread.so.0 librt.so.1 "
    "libstdc++.so.6 libz.so.1";
constexpr std::string_view kFoldersOfLibraries =
    "/usr/lib/x86_64-linux-gnu /lib/x86_64-linux-gnu /usr/lib64 /lib64 /usr/lib";
constexpr const char* kCharacterSet = "usr/lib/locale/C.utf8/LC_CTYPE";

using model::config::Words;

void add_if_present(NamedFiles& files, const std::string& name, const std::filesystem::path& file) {
    std::error_code ignored;
    if (std::filesystem::is_regular_file(file, ignored)) files.emplace(name, file);
}

NamedFiles system_libraries() {
    NamedFiles found;
    for (const std::string_view folder : Words(kFoldersOfLibraries, ' ')) {
        for (const std::string_view name : Words(kSystemLibraries, ' '))
            add_if_present(found, fmt::format("lib64/{}", name),
                           std::filesystem::path(folder) / name);
    }
    add_if_present(found, kCharacterSet, std::filesystem::path("/") / kCharacterSet);
    return found;
}

std::string without_comments(const std::string& text) {
    std::string kept;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
        const std::size_t first = line.find_first_not_of(" \t");
        if (kept.ends_with("\\\n") || (first != line.npos && line[first] != '#'))
            kept += line + "\n";
    }
    return kept;
}

std::string sum_of_texts(const std::map<std::string, std::string>& texts) {
    std::string all;
    for (const auto& [name, text] : texts) all += fmt::format("{}\n{}\n", name, text);
    return sha256_in_hex(all);
}

std::string version_in(const std::string& release_file) {
    constexpr std::string_view kKey = "JAVA_VERSION=\"";
    const std::size_t found = release_file.find(kKey);
    if (found == std::string::npos) return "";
    const std::size_t begin = found + kKey.size();
    return release_file.substr(begin, release_file.find('"', begin) - begin);
}

}  // namespace

std::optional<Jdk> find_jdk(const std::filesystem::path& java) {
    std::error_code ignored;
    const auto home = std::filesystem::canonical(java, ignored).parent_path().parent_path();
    Jdk jdk{};
    for (const std::string_view name : Words(kFilesOfJdk, ' '))
        add_if_present(jdk.files, fmt::format("jdk/{}", name), home / name);
    if (!jdk.files.contains("jdk/lib/modules")) return std::nullopt;
    jdk.version = version_in(os::read_whole_file(home / "release").value_or(""));
    jdk.texts = {{"etc/nsswitch.conf", "passwd: files\n"},
                 {"etc/passwd", "root:x:0:0::/:/bin/false\n"}};
    for (const std::string_view name : Words(kSettingsOfJdk, ' ')) {
        if (const auto text = os::read_whole_file(home / name))
            jdk.texts[fmt::format("jdk/{}", name)] = without_comments(*text);
    }
    NamedFiles libraries = system_libraries();
    jdk.sums = {{"jdk", sum_of(jdk.files)},
                {"jdk_settings", sum_of_texts(jdk.texts)},
                {"system_libraries", sum_of(libraries)}};
    jdk.files.merge(libraries);
    jdk.root =
        cache_folder() / fmt::format("java-{}-{:.16}", jdk.version,
                                     sha256_in_hex(sum_of_texts(jdk.sums) + kSumOfSupervisor));
    return jdk;
}

sim::Result<void, std::string> fill_root(const Jdk& jdk, const std::filesystem::path& folder) {
    TRY(copy_without_dates(jdk.files, folder));
    for (const auto& [name, text] : jdk.texts) TRY(os::write_whole_file(folder / name, text));
    std::error_code ignored;  // The sandbox reports a folder that is missing.
    for (const char* name : {"dev", "proc", "srv"})
        std::filesystem::create_directory(folder / name, ignored);
    return {};
}

}  // namespace assize::scenarios::real
