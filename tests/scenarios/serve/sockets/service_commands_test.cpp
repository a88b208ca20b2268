#include "scenarios/serve/sockets/service_commands.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace assize::scenarios::serve {
namespace {

using namespace std::string_literals;

std::string postgres_frame(std::string_view type, const std::string& body) {
    return std::string(type) + "\0\0\0"s + static_cast<char>(body.size() + 4) + body;
}

ServiceCommands logged_in_to_postgres() {
    ServiceCommands commands(ServiceProtocol::kPostgres);
    EXPECT_EQ(commands.on_request(postgres_frame("", "\x04\xd2\x16\x2f")).command,
              "");  // SSLRequest
    EXPECT_EQ(commands.on_request(postgres_frame("", "\0\3\0\0user\0me\0\0"s)).command, "CONNECT");
    return commands;
}

TEST(ServiceCommands,
     a_query_is_named_when_it_is_complete_and_names_only_the_start_of_its_response) {
    ServiceCommands commands = logged_in_to_postgres();
    const std::string query = postgres_frame("Q", "/* orm */ insert  into\n t values (1)\0"s);
    const ServiceCommand insert{"INSERT", "insert into t values (***)"};
    EXPECT_EQ(commands.on_request(query.substr(0, 9)), ServiceCommand());
    EXPECT_EQ(commands.on_request(query.substr(9)), insert);
    EXPECT_EQ(commands.on_response(), insert);
    EXPECT_EQ(commands.on_response(), ServiceCommand());
}

TEST(ServiceCommands, a_prepared_statement_is_named_each_time_that_it_is_executed) {
    ServiceCommands commands = logged_in_to_postgres();
    const std::string execute = postgres_frame("B", "\0S_1\0"s) + postgres_frame("E", "\0"s);
    EXPECT_EQ(commands.on_request(postgres_frame("P", "S_1\0COMMIT\0"s)).command, "");
    EXPECT_EQ(commands.on_request(execute).command, "COMMIT");
    EXPECT_EQ(commands.on_request(postgres_frame("P", "\0SELECT 1\0"s) + execute).command,
              "COMMIT");
}

TEST(ServiceCommands, another_protocol_shows_only_a_leading_word) {
    ServiceCommands commands(ServiceProtocol::kUnknown);
    EXPECT_EQ(commands.on_request("*2\r\n$4\r\nauth\r\n$6\r\nsecret\r\n").text, "AUTH");
    EXPECT_EQ(commands.on_request("more of it").command, "");
    EXPECT_EQ(commands.on_response().command, "AUTH");
    EXPECT_EQ(commands.on_request("\x01\x02secret").text, "REQUEST");
}

}  // namespace
}  // namespace assize::scenarios::serve
