#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gvc.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "reports/drawing/draw.h"

namespace assize::reports {

namespace {

// The buffer that collects Graphviz's warnings. It is global because Graphviz's callback has no
// context argument. A warning arrives in pieces, and ends with a newline.
std::string* reported_now = nullptr;

int take_piece(char* piece) {
    if (reported_now != nullptr && piece != nullptr) *reported_now += piece;
    return 0;
}

std::vector<std::string> lines_of(std::string_view reported) {
    std::vector<std::string> lines;
    while (!reported.empty()) {
        const std::size_t end = std::min(reported.find('\n'), reported.size());
        if (end > 0) lines.emplace_back(reported.substr(0, end));
        reported.remove_prefix(std::min(end + 1, reported.size()));
    }
    return lines;
}

// Calls gvRenderData(). The type of its length is `unsigned` before Graphviz 13, and then `size_t`.
template <class Length>
std::string render_with(int (*render_data)(GVC_t*, Agraph_t*, const char*, char**, Length*),
                        GVC_t* context, Agraph_t* graph, const char* format) {
    char* data = nullptr;
    Length length = 0;
    if (render_data(context, graph, format, &data, &length) != 0) return "";
    std::string rendered(data, length);
    gvFreeRenderData(data);
    return rendered;
}

// A parsed graph with its layout.
class Graph : sim::NonCopyable {
public:
    Graph(GVC_t* context, const std::string& dot)
        : context_(context), graph_(agmemread(dot.c_str())) {
        // The "nop2" engine keeps the given positions of nodes and edges.
        laid_out_ = graph_ != nullptr && gvLayout(context_, graph_, "nop2") == 0;
    }
    ~Graph() {
        if (laid_out_) gvFreeLayout(context_, graph_);
        if (graph_ != nullptr) agclose(graph_);
    }

    // Returns the rendered graph, or an empty string if rendering failed.
    std::string render(const char* format) {
        return laid_out_ ? render_with(gvRenderData, context_, graph_, format) : "";
    }

private:
    GVC_t* context_;
    Agraph_t* graph_;
    bool laid_out_ = false;
};

}  // namespace

tl::expected<Drawn, std::string> draw_dot(std::string dot, PictureFormat format) {
    if (format == PictureFormat::kDot) return Drawn{std::move(dot), {}};
    const std::string format_name(to_string(format));
    GVC_t* const context = gvContext();
    agseterrf(take_piece);
    agseterr(AGWARN);
    std::string reported;
    reported_now = &reported;
    std::string bytes = Graph(context, dot).render(format_name.c_str());
    reported_now = nullptr;
    gvFreeContext(context);
    agseterrf(nullptr);
    if (bytes.empty()) {
        return tl::unexpected(fmt::format("Graphviz cannot draw it as {}: {}", format_name,
                                          fmt::join(lines_of(reported), "; ")));
    }
    return Drawn{std::move(bytes), lines_of(reported)};
}

}  // namespace assize::reports
