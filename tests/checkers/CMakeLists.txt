assize_test(
  checkers_test
  LABEL checkers
  SOURCES
  white_box/controller_checker_test.cpp
  white_box/coordinator_records_test.cpp
  white_box/directory_checker_test.cpp
  white_box/epoch_runs_test.cpp
  white_box/forgotten_records_test.cpp
  white_box/group_checker_test.cpp
  white_box/index_checker_test.cpp
  white_box/kraft_checker_test.cpp
  white_box/log_checker_test.cpp
  white_box/log_damage_test.cpp
  white_box/producer_checker_test.cpp
  white_box/producer_fold_test.cpp
  white_box/removed_offsets_test.cpp
  white_box/replication_checker_test.cpp
  white_box/retention_checker_test.cpp
  white_box/transaction_checker_test.cpp
  DEPENDS
  assize::checkers)

assize_test(
  checkers_properties_test
  LABEL checkers
  SOURCES
  contract_faults_test.cpp
  account/outages_test.cpp
  causes/causes_test.cpp
  contract_test.cpp
  liveness/stuck_clients_test.cpp
  liveness/stuck_cluster_test.cpp
  judge_test.cpp
  losses/compacted_epoch_test.cpp
  losses/loss_oracle_test.cpp
  losses/lost_metadata_test.cpp
  properties/acked_survives_test.cpp
  properties/cluster_recovers_test.cpp
  properties/consumers_catch_up_test.cpp
  properties/control_property_test.cpp
  properties/producer_sequence_test.cpp
  properties/sends_end_test.cpp
  properties/told_trial.cpp
  properties/white_box_property_test.cpp
  retention_settings_test.cpp
  router_test.cpp
  unread_test.cpp
  verdict_test.cpp
  DEPENDS
  assize::checkers)

# Runs of whole clusters, judged.
assize_test(
  checkers_runs_test
  LABEL checkers
  SOURCES
  ../scenarios/run/plans.cpp
  runs/judged_run_test.cpp
  DEPENDS
  assize::checkers
  assize::scenarios)

# What a correct run is in facts: for the tests, and for assize-bench.
add_library(assize_legal_run STATIC ledger/legal_pipeline.cpp ledger/legal_run.cpp)
assize_hold_to_house_rules(assize_legal_run)
target_include_directories(assize_legal_run PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(assize_legal_run PUBLIC assize::checkers)

# The ledger, and the properties that it decides.
assize_test(
  checkers_ledger_test
  LABEL checkers
  SOURCES
  account/account_test.cpp
  groups/delivery_test.cpp
  groups/group_script.cpp
  groups/properties_test.cpp
  ledger/commits_test.cpp
  ledger/ledger_test.cpp
  ledger/lost_markers_test.cpp
  ledger/planted_test.cpp
  ledger/script.cpp
  properties/at_least_once_test.cpp
  properties/at_most_once_test.cpp
  properties/compaction_test.cpp
  properties/exactly_once_test.cpp
  properties/key_order_test.cpp
  properties/no_phantom_test.cpp
  properties/no_skip_test.cpp
  properties/offset_stable_test.cpp
  properties/partition_order_test.cpp
  properties/producer_order_test.cpp
  DEPENDS
  assize_legal_run)

# Transactions, and the pipelines that stand on them.
assize_test(
  checkers_transactions_test
  LABEL checkers
  SOURCES
  ledger/script.cpp
  properties/reused_sequences_test.cpp
  transactions/atomicity_test.cpp
  transactions/damaged_marker_test.cpp
  transactions/pipeline_script.cpp
  transactions/pipeline_test.cpp
  transactions/read_committed_test.cpp
  transactions/transaction_script.cpp
  DEPENDS
  assize_legal_run
  GTest::gmock)

add_subdirectory(history)
add_subdirectory(jepsen)
