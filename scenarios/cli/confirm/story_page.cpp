#include "scenarios/cli/confirm/story_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/html/page.h"

namespace assize::scenarios::confirm {

namespace {

/// Leaves single underscores as they are: inside a word they are no markup.
std::string for_markdown(std::string_view text) {
    std::string escaped;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool is_markup = std::string_view("\\`*[<|").find(text[i]) != std::string_view::npos;
        if (is_markup || text.substr(i, 2) == "__") escaped += '\\';
        escaped += text[i] == '\n' ? ' ' : text[i];
    }
    return escaped;
}

std::string for_markdown(const StoryPage::Linked& cell) {
    const std::string text = for_markdown(cell.text);
    return cell.link.empty() ? text : fmt::format("[{}](<{}>)", text, cell.link);
}

}  // namespace

StoryPage::StoryPage(std::string_view label, std::string_view tone, const std::string& title)
    : markdown_(fmt::format("# {}: {}\n", label, for_markdown(title))) {
    html_.put(R"(<header><div class="bar"><span class="badge {}">{}</span>)"
              R"(<span class="what">assize confirm</span><nav>)"
              R"(<button id="theme" type="button" title="Light or dark">◐</button></nav></div>)"
              R"(</header><main><section><h1>{}</h1>)",
              tone, label, title);
}

void StoryPage::heading(std::string_view text) {
    markdown_ += fmt::format("\n## {}\n", for_markdown(text));
    html_.put("</section>\n<section><h2>{}</h2>", text);
}

void StoryPage::paragraph(std::string_view text) {
    markdown_ += fmt::format("\n{}\n", for_markdown(text));
    html_.put("<p>{}</p>", text);
}

void StoryPage::warning(std::string_view text) {
    markdown_ += fmt::format("\n**{}**\n", for_markdown(text));
    html_.put(R"(<p class="also">{}</p>)", text);
}

void StoryPage::table(const std::vector<Row>& rows) {
    markdown_ += "\n";
    html_.put(R"(<table class="narrow">)");
    for (const Row& row : rows) {
        const bool is_head = &row == &rows.front();
        html_.put("<tr>");
        for (const Linked& cell : row) {
            markdown_ += fmt::format("| {} ", for_markdown(cell));
            if (cell.link.empty()) {
                html_.put(is_head ? "<th>{}</th>" : "<td>{}</td>", cell.text);
            } else {
                html_.put(R"(<td><a href="{}">{}</a></td>)", cell.link, cell.text);
            }
        }
        markdown_ += "|\n";
        if (is_head) {
            markdown_ +=
                fmt::format("|{}\n", fmt::join(std::vector<std::string>(row.size(), "---|"), ""));
        }
        html_.put("</tr>\n");
    }
    html_.put("</table>");
}

void StoryPage::code(const std::string& text) {
    markdown_ += fmt::format("\n```\n{}{}```\n", text, text.ends_with('\n') ? "" : "\n");
    html_.write_command(text);
}

void StoryPage::pictures(const Row& files) {
    std::string titles = "|";
    std::string rule = "|";
    std::string images = "|";
    html_.put(R"(<div class="sides">)");
    for (const Linked& file : files) {
        titles += fmt::format(" {} |", for_markdown(file.text));
        rule += "---|";
        images += fmt::format(" ![]({}) |", file.link);
        html_.put(R"(<div><h3>{0}</h3><a href="{1}"><img src="{1}" alt="{0}"></a></div>)",
                  file.text, file.link);
    }
    markdown_ += fmt::format("\n{}\n{}\n{}\n", titles, rule, images);
    html_.put("</div>");
}

std::string StoryPage::html() const {
    return fmt::format("{}{}</section></main>\n{}", fmt::join(reports::confirm_before_data(), ""),
                       html_.html(), fmt::join(reports::confirm_after_data(), ""));
}

}  // namespace assize::scenarios::confirm
