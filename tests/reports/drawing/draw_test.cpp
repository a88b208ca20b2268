#include "reports/drawing/draw.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "tests/reports/drawing/sample_timeline.h"

namespace assize::reports {
namespace {

std::string drawn(PictureFormat format) {
    auto picture = draw(sample_timeline(), format);
    EXPECT_TRUE(picture.has_value()) << picture.error();
    return picture ? picture->bytes : "";
}

TEST(Draw, writes_each_format) {
    EXPECT_TRUE(drawn(PictureFormat::kSvg).starts_with("<?xml version=\"1.0\""));
    EXPECT_TRUE(drawn(PictureFormat::kPng).starts_with("\x89PNG\r\n\x1a\n"));
    EXPECT_TRUE(drawn(PictureFormat::kPdf).starts_with("%PDF-"));
    EXPECT_TRUE(drawn(PictureFormat::kDot).starts_with("digraph timeline {"));
}

TEST(Draw, takes_the_format_from_a_files_name) {
    EXPECT_EQ(picture_format_of("out/x.svg"), PictureFormat::kSvg);
    EXPECT_EQ(picture_format_of("x.png"), PictureFormat::kPng);
    EXPECT_EQ(picture_format_of("x.pdf"), PictureFormat::kPdf);
    EXPECT_EQ(picture_format_of("x.dot"), PictureFormat::kDot);
    EXPECT_EQ(picture_format_of("x.jpeg"), std::nullopt);
    EXPECT_EQ(picture_format_of("svg"), std::nullopt);
}

Timeline of_rows(std::size_t rows) {
    Timeline timeline;
    timeline.title = "long";
    timeline.lanes = {{"broker-1", "broker-1", Timeline::Role::kBroker}};
    for (std::size_t row = 0; row < rows; ++row) {
        timeline.rows.push_back({.at = sim::Instant::origin(), .event = sim::EventId(row + 1)});
    }
    return timeline;
}

TEST(Draw, rejects_what_a_format_cannot_hold_and_says_what_to_do) {
    const auto png = draw(of_rows(600), PictureFormat::kPng);
    ASSERT_FALSE(png.has_value());
    EXPECT_NE(png.error().find("more than 16000 cannot be drawn: write an SVG"), std::string::npos)
        << png.error();
    const auto pdf = draw(of_rows(800), PictureFormat::kPdf);
    ASSERT_FALSE(pdf.has_value());
    EXPECT_NE(pdf.error().find("200 is the most"), std::string::npos) << pdf.error();
    EXPECT_TRUE(draw(of_rows(800), PictureFormat::kSvg).has_value());
}

TEST(Draw, draws_nothing_at_all) {
    for (const auto format : {PictureFormat::kSvg, PictureFormat::kPng, PictureFormat::kPdf}) {
        EXPECT_TRUE(draw(Timeline{}, format).has_value());
    }
}

// --- What Python reads as XML is well-formed.

void expect_xml(const std::string& svg) {
    const auto path = std::filesystem::temp_directory_path() / "assize-drawing-test.svg";
    std::ofstream(path, std::ios::binary) << svg;
    const std::string command =
        "python3 -c 'import sys, xml.dom.minidom; "
        "xml.dom.minidom.parse(sys.argv[1])' " +
        path.string();
    EXPECT_EQ(std::system(command.c_str()), 0) << svg.substr(0, 4000);
    std::filesystem::remove(path);
}

TEST(Draw, writes_xml_whatever_the_texts) {
    Timeline timeline = sample_timeline();
    for (const std::string nasty :
         {"<b>&lt; &nasty; &#0; \"q\" 'q' \\N \\", "]]> <!-- --> \x01\xff é 漢", ""}) {
        timeline.title = nasty;
        timeline.about = nasty;
        timeline.command = nasty;
        timeline.omitted = {nasty};
        for (auto& lane : timeline.lanes) lane.name = nasty;
        for (auto& row : timeline.rows) row.note = nasty;
        for (auto& mark : timeline.marks) mark.text = nasty;
        for (auto& arrow : timeline.arrows) arrow.label = nasty;
        for (auto& band : timeline.bands) band.text = nasty;
        const auto svg = draw(timeline, PictureFormat::kSvg);
        ASSERT_TRUE(svg.has_value()) << svg.error();
        expect_xml(svg->bytes);
        const auto dot = draw(timeline, PictureFormat::kDot);
        expect_xml(draw_dot(dot.value().bytes, PictureFormat::kSvg).value().bytes);
    }
}

}  // namespace
}  // namespace assize::reports
