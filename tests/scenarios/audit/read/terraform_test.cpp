#include "scenarios/audit/report/audit_words.h"
#include "tests/scenarios/audit/read/readings.h"

namespace assize::scenarios::audit::read_files_test {
namespace {

using testing::HasSubstr;

FileText msk_state(std::string_view old = "", std::string_view text = "") {
    return replaced(stored("shapes/msk_state.json"), old, text);
}

FileText msk_plan(std::string_view old = "", std::string_view text = "") {
    return replaced(stored("shapes/msk_plan.json"), old, text);
}

TEST(ReadTerraform, a_state_gives_the_configuration_on_top_of_the_defaults_of_msk) {
    const Deployment deployment = understood({msk_state()});
    EXPECT_EQ(wording::cluster_text(deployment),
              "Kafka 3.6, 6 brokers, 3 racks, 3 ZooKeeper servers");
    EXPECT_THAT(settings_in(deployment), HasSubstr("factor=3 min.insync.replicas=1"));
    EXPECT_THAT(settings_in(deployment), HasSubstr("unclean.leader.election.enable=true"));
    EXPECT_THAT(settings_in(understood({msk_state("LOCAL", "TIERED")})),
                HasSubstr("unclean.leader.election.enable=false"));
    for (const char* none : {"", R"({"arn":"","revision":0})"}) {
        EXPECT_THAT(settings_in(understood({msk_state(R"({"arn":"arn:own","revision":2})", none)})),
                    HasSubstr("min.insync.replicas=2"));
    }
    const Change change{model::config::Scope::kBroker, "min.insync.replicas", "1", "2"};
    EXPECT_THAT(edits_of({&change, 1}, deployment).at(0).text,
                HasSubstr("min.insync.replicas=2 in server_properties"));
}

TEST(ReadTerraform, a_plan_is_read_although_its_arns_and_subnets_are_unknown) {
    const Deployment deployment = understood({msk_plan()});
    EXPECT_EQ(wording::cluster_text(deployment), "Kafka 3.7, 6 brokers, 3 controllers, 2 racks");
    EXPECT_THAT(settings_in(deployment),
                HasSubstr("factor=2 min.insync.replicas=1 num.partitions=4"));
    EXPECT_THAT(notes_in(understood({msk_plan("[true,true]", "true")})),
                HasSubstr("loss: The brokers are in 3 zones, judging by their number"));
}

TEST(ReadTerraform, a_cluster_whose_settings_are_unknown_is_rejected) {
    const std::pair<FileText, std::string> cases[] = {
        {msk_plan("server_properties", "name"), "server_properties is not known until apply"},
        {msk_plan("kafka_version", "name"), "kafka_version is not known"},
        {msk_plan("number_of_broker_nodes", "name"), "number_of_broker_nodes is not known"},
        {msk_state("arn:own", "arn:other"), "cannot find the aws_msk_configuration"},
        {msk_state("\"revision\":2", "\"revision\":1"), "an earlier revision"},
        {msk_state("msk_cluster\"", "msk_serverless_cluster\""), "MSK Serverless"},
        {msk_state("msk_configuration\"", "msk_cluster\""), "there are 2 aws_msk_cluster"},
        {msk_state("kafka.m5", "express.m7g"), "MSK Express"},
        {{"f", R"({"terraform_version":"1.9.5","resources":[]})"}, "a raw state file"},
        {{"f", R"({"terraform_version":"1.9.5","resource_changes":[]})"}, "planned_values"},
        {{"f", R"({"resource_changes":[]})"}, "planned_values"},
        {{"f", R"({"example":{"resource_changes":[]}})"}, "planned_values"},
        {{"main.tf", "locals {\n}\n"}, "`terraform show -json`"},
        {{"f", "Resources:\n  Log:\n    Type: AWS::MSK::Cluster\n"}, "f:3:1: CloudFormation"},
    };
    for (const auto& [file, error] : cases) EXPECT_THAT(rejection({file}), HasSubstr(error));
}

}  // namespace
}  // namespace assize::scenarios::audit::read_files_test
