#include "scenarios/kafka/inside/unusual_errors.h"

#include <re2/re2.h>

#include <utility>

namespace assize::scenarios::real {

void UnusualErrors::on_line(std::string_view line) {
    static const RE2 kException(
        R"((?:Caused by: |Exception in thread ".*" )?((?:[a-z]\w*\.)+)([A-Z][\w$]*)(?:: .*)?)");
    static const RE2 kExpected(
        R"((org\.apache\.(kafka|zookeeper)|kafka|javax|java\.(io|net|nio\.channels|nio\.file)))"
        R"(\..*|java\.lang\.InterruptedException|java\.util\.concurrent\.\w+)");
    // A class loader or a module can come before the name.
    static const RE2 kFrame(R"(\tat (?:\S*/)?((?:org\.apache\.)?kafka\.[^(]+)\(.*)");
    const re2::StringPiece text(line.data(), line.size());
    std::string package, name;
    if (line.starts_with('[')) {
        exception_.clear();
    } else if (line.starts_with('\t')) {
        if (exception_.empty() || !RE2::FullMatch(text, kFrame, &name)) return;
        counts_[std::exchange(exception_, {}) + " in " + name] += 1;
    } else if (RE2::FullMatch(text, kException, &package, &name)) {
        exception_ = RE2::FullMatch(package + name, kExpected) ? "" : name;
    }
}

}  // namespace assize::scenarios::real
