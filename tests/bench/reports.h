#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace assize::bench {

using Figures = nlohmann::ordered_json;

/// Returns none if the figures would be invalid, and prints the reason on standard error.
std::optional<Figures> measure_kernel();
void print_kernel(const Figures& figures);

std::optional<Figures> measure_cluster();
void print_cluster(const Figures& figures);

std::optional<Figures> measure_checkers();
void print_checkers(const Figures& figures);

std::optional<Figures> measure_timeline();
void print_timeline(const Figures& figures);

std::optional<Figures> measure_serve();
void print_serve(const Figures& figures);

std::optional<Figures> measure_audit();
void print_audit(const Figures& figures);

std::optional<Figures> measure_systematic();
void print_systematic(const Figures& figures);

std::optional<Figures> measure_proxy();
void print_proxy(const Figures& figures);

std::optional<Figures> measure_kafka();
void print_kafka(const Figures& figures);

/// Returns the path of `assize`: beside this program in a build tree, and in bin/ after an
/// installation.
std::string assize_program();

/// Pairs of a description and the key of a figure.
using Rates = std::vector<std::pair<const char*, const char*>>;
/// Prints each of these figures beside the one in `figures["secure"]`, with their ratio.
void print_cost_of_security(const Figures& figures, const Rates& rates);

}  // namespace assize::bench
