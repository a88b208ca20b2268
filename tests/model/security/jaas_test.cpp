#include "model/security/jaas.h"

#include <gtest/gtest.h>

namespace assize::model::security {
namespace {

TEST(JaasTest, options_have_either_kind_of_quotes_or_none) {
    const auto jaas = Jaas::parse("a.B REQUIRED\n a=\"x \\\";\" /* c=d */ b = 'y' c=z; // end");
    ASSERT_TRUE(jaas) << jaas.error();
    EXPECT_EQ(*jaas, (Jaas{"a.B", {{"a", "x \";"}, {"b", "y"}, {"c", "z"}}}));
    EXPECT_EQ(Jaas::parse(jaas->text()), jaas);
}

TEST(JaasTest, an_error_has_the_position_and_none_of_the_text) {
    const std::pair<const char*, const char*> errors[] = {
        {"", "expected the class of a login module at character 1"},
        {"M a=\"secret\";", "expected `required` at character 4"},
        {"M required a=\"secret\"", "expected the final `;`, or a continued line, at character 22"},
        {"M required =", "expected an option or `;` at character 12"},
        {"M required secret;", "expected `=` at character 18"},
        {"M required a=\"secret;", "expected a value in quotes at character 22"},
        {"M required; N required;", "expected the end after one login module at character 13"}};
    for (const auto& [text, error] : errors) {
        EXPECT_EQ(Jaas::parse(text), sim::Failure(std::string(error))) << text;
    }
}

}  // namespace
}  // namespace assize::model::security
