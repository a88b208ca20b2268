#include "scenarios/serve/control_text.h"

#include <fmt/format.h>

#include <algorithm>

#include "reports/words/quoting.h"

namespace assize::scenarios {

namespace {

/// Returns a member of a JSON object as text, without quotes. Returns "none" if the member is null.
std::string member_text(const nlohmann::ordered_json& object, const char* name) {
    const auto& value = object.at(name);
    if (value.is_string()) return reports::on_one_line(value.get<std::string>());
    return value.is_null() ? "none" : value.dump();
}

}  // namespace

std::string cluster_text(const nlohmann::ordered_json& cluster) {
    const auto& nodes = cluster.at("nodes");
    const auto is_up = [](const auto& node) { return node.at("state") == "up"; };
    std::string text = fmt::format("{} of {} nodes are up.\n",
                                   std::count_if(nodes.begin(), nodes.end(), is_up), nodes.size());
    for (const auto& node : nodes) {
        text += fmt::format("{:<24} {}{}{}{}\n", member_text(node, "name"),
                            member_text(node, "state"), node.at("fenced") == true ? ", fenced" : "",
                            node.at("active_controller") == true ? ", active controller" : "",
                            node.at("zookeeper_leader") == true ? ", leader" : "");
    }
    for (const auto& topic : cluster.at("topics")) {
        if (topic.at("internal") == true) continue;
        for (const auto& each : topic.at("partitions")) {
            text += fmt::format("{:<24} leader {}, replicas {}, ISR {}, high watermark {}\n",
                                member_text(topic, "name") + "-" + member_text(each, "partition"),
                                member_text(each, "leader"), member_text(each, "replicas"),
                                member_text(each, "isr"), member_text(each, "high_watermark"));
        }
    }
    for (const auto& group : cluster.at("groups")) {
        if (const std::string kind = member_text(group, "protocol");
            kind == "share" || kind == "streams") {
            text += fmt::format("{:<24} {}\n", kind + " group " + member_text(group, "name"),
                                member_text(group, "state"));
            continue;
        }
        text += fmt::format("{:<24} {}, members {}, lag {}\n",
                            "group " + member_text(group, "name"), member_text(group, "state"),
                            group.at("members").size(), member_text(group, "lag"));
    }
    return text;
}

std::string fault_line(const nlohmann::ordered_json& fault) {
    std::string text = fmt::format("{:<24} {}: {}", "fault " + member_text(fault, "id"),
                                   member_text(fault, "state"), member_text(fault, "what"));
    const auto& plan = fault.at("fault");
    if (plan.contains("message")) text += "; hits: " + member_text(fault, "hits");
    if (plan.contains("delete_topic") && fault.at("hits") == 1)
        text += "; with auto.create.topics.enable, its producers create it again";
    for (const char* name : {"reason", "error"}) {
        if (!fault.at(name).is_null()) text += "; " + member_text(fault, name);
    }
    return text + "\n";
}

std::string fault_lines(const nlohmann::ordered_json& faults) {
    std::string text;
    for (const auto& fault : faults) {
        if (fault.at("state") != "over") text += fault_line(fault);
    }
    return text;
}

std::string healing_text(const nlohmann::ordered_json& faults) {
    const std::string left = fault_lines(faults);
    if (left.empty()) return "All faults have ended.\n";
    return "All faults have ended, except these, which wait for a response from the cluster:\n" +
           left;
}

std::string verdict_so_far_text(const nlohmann::ordered_json& verdict) {
    const auto& headline = verdict.at("report").at("headline");
    std::string text =
        fmt::format("{}: {}\n", member_text(headline, "label"), member_text(headline, "sentence"));
    for (const auto& each : verdict.at("properties")) {
        if (each.at("status") != "violated") continue;
        text += fmt::format(
            "\n{} is violated{}: {}\n", member_text(each, "name"),
            each.at("promised") == true ? "" : ", which Kafka allows with these settings",
            member_text(each, "summary"));
        for (const char* name : {"expected", "observed"})
            text += fmt::format("  {}: {}\n", name, member_text(each, name));
    }
    return text;
}

std::string reset_text(const nlohmann::ordered_json& reset) {
    return fmt::format("The cluster was reset. The result of the previous cluster is in {}:\n{}\n",
                       member_text(reset, "folder"), member_text(reset, "headline"));
}

}  // namespace assize::scenarios
