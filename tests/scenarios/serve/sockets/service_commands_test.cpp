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
    EXPECT_EQ(commands.on_response(postgres_frame("C", "INSERT 0 1\0"s)), insert);
    EXPECT_EQ(commands.on_response(postgres_frame("Z", "I")), ServiceCommand());
}

TEST(ServiceCommands, a_notice_or_a_row_is_not_the_response_of_postgres) {
    ServiceCommands commands = logged_in_to_postgres();
    commands.on_request(postgres_frame("Q", "COMMIT\0"s));
    const std::string end = postgres_frame("C", "COMMIT\0"s) + postgres_frame("Z", "I");
    EXPECT_EQ(commands.on_response(postgres_frame("2", "") + postgres_frame("N", "ZCZC")).command,
              "");
    EXPECT_EQ(commands.on_response(postgres_frame("D", "Z") + end.substr(0, 3)).command, "");
    EXPECT_EQ(commands.on_response(end.substr(3) + postgres_frame("A", "")).command, "COMMIT");
}

std::string mysql_packet(char number, const std::string& body) {
    return static_cast<char>(body.size()) + "\0\0"s + number + body;
}

const std::string kOk = "\0\xfc\x08\x08\0\2\0\0\0"s;

ServiceCommands logged_in_to_mysql(char capabilities = 3) {
    ServiceCommands commands(ServiceProtocol::kMySql);
    EXPECT_EQ(commands
                  .on_response(mysql_packet(0,
                                            "\x0a"
                                            "greeting"))
                  .command,
              "");
    EXPECT_EQ(commands.on_request(mysql_packet(1, capabilities + "root\0secret"s)).text, "connect");
    EXPECT_EQ(commands.on_response(mysql_packet(2, kOk)).command, "CONNECT");
    return commands;
}

TEST(ServiceCommands, a_query_of_mysql_shows_nothing_behind_its_first_quote) {
    ServiceCommands commands = logged_in_to_mysql();
    for (const char* value : {R"('it\'s secret')", R"("secret")", R"('\', 'secret')"}) {
        const std::string query =
            mysql_packet(0, "\3# orm\ninsert into `t` values (7, "s + value + ")");
        EXPECT_EQ(commands.on_request(query.substr(0, 9)), ServiceCommand());
        EXPECT_EQ(commands.on_request(query.substr(9)).text, "insert into t values (***, ***");
        EXPECT_EQ(commands.on_response(mysql_packet(1, kOk)).command, "INSERT");
    }
}

TEST(ServiceCommands, the_response_of_mysql_is_the_last_of_its_results) {
    ServiceCommands commands = logged_in_to_mysql();
    EXPECT_EQ(commands.on_request(mysql_packet(0, "\3/*/ secret */ call p()")).text, "call p()");
    const std::string rows = mysql_packet(1, "\1") + mysql_packet(2, "column");
    EXPECT_EQ(commands.on_response(rows + mysql_packet(3, "\xfe\0\0\x0a\0"s)).command, "");
    EXPECT_EQ(commands.on_response(mysql_packet(4, kOk)).command, "CALL");
}

TEST(ServiceCommands, a_file_and_a_compressed_packet_of_mysql_are_not_read_as_sql) {
    ServiceCommands commands = logged_in_to_mysql();
    commands.on_request(mysql_packet(0, "\3LOAD DATA LOCAL"));
    EXPECT_EQ(commands.on_response(mysql_packet(1, "\xfb/file")).command, "");
    EXPECT_EQ(commands.on_request(mysql_packet(0, "\3secret") + mysql_packet(1, "")).command, "");
    EXPECT_EQ(commands.on_response(mysql_packet(2, kOk)).command, "LOAD");

    ServiceCommands compressed = logged_in_to_mysql(0x20);
    EXPECT_EQ(compressed.on_request("anything").command, "REQUEST");
    EXPECT_EQ(compressed.on_response("anything").command, "REQUEST");
}

TEST(ServiceCommands, a_prepared_statement_of_mysql_is_found_by_its_id) {
    ServiceCommands commands = logged_in_to_mysql();
    const auto prepared = [](char id) {
        return mysql_packet(1, "\0"s + id + std::string(10, '\0'));
    };
    EXPECT_EQ(commands
                  .on_request(mysql_packet(0,
                                           "\x16"
                                           "DELETE FROM t"))
                  .command,
              "");
    EXPECT_EQ(commands.on_response(prepared(5)).command, "");
    // MariaDB's clients execute the latest statement without waiting for its id.
    const std::string both = mysql_packet(0,
                                          "\x16"
                                          "UPDATE t") +
                             mysql_packet(0, "\x17\xff\xff\xff\xff");
    EXPECT_EQ(commands.on_request(both).command, "UPDATE");
    EXPECT_EQ(commands.on_response(prepared(6)).command, "");
    EXPECT_EQ(commands.on_response(mysql_packet(1, kOk)).command, "UPDATE");
    EXPECT_EQ(commands.on_request(mysql_packet(0, "\x17\5\0\0\0"s)).command, "DELETE");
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
    EXPECT_EQ(commands.on_response("+OK").command, "AUTH");
    EXPECT_EQ(commands.on_request("\x01\x02secret").text, "REQUEST");
}

}  // namespace
}  // namespace assize::scenarios::serve
