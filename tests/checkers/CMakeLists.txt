assize_test(
  checkers_test
  LABEL checkers
  SOURCES
  invariants/kraft/controller_checker_test.cpp
  state/cluster/cluster_history_test.cpp
  state/cluster/coordinator_records_test.cpp
  invariants/replication/directory_checker_test.cpp
  state/cluster/epoch_runs_test.cpp
  caveats/forgotten_records_test.cpp
  invariants/group/group_checker_test.cpp
  invariants/guards/guards_test.cpp
  invariants/log/index_checker_test.cpp
  invariants/kraft/kraft_checker_test.cpp
  invariants/log/log_checker_test.cpp
  invariants/log/log_damage_test.cpp
  invariants/producer/producer_checker_test.cpp
  invariants/producer/producer_fold_test.cpp
  state/cluster/removed_offsets_test.cpp
  invariants/replication/replication_checker_test.cpp
  invariants/log/retention_checker_test.cpp
  invariants/timeouts/early_expiry_checker_test.cpp
  invariants/timeouts/timeout_checker_test.cpp
  invariants/transaction/transaction_checker_test.cpp
  DEPENDS
  assize::checkers)

assize_test(
  checkers_properties_test
  LABEL checkers
  SOURCES
  explain/impact/outages_test.cpp
  explain/causes/causes_test.cpp
  explain/sufficiency/sufficient_causes_test.cpp
  contract/contract_test.cpp
  check_test.cpp
  invariants/replication/compacted_epoch_test.cpp
  invariants/replication/eligible_replicas_test.cpp
  invariants/replication/loss_oracle_test.cpp
  invariants/replication/lost_metadata_test.cpp
  properties/delivery/acked_survives_test.cpp
  properties/liveness/cluster_recovers_test.cpp
  properties/liveness/consumers_catch_up_test.cpp
  properties/control_property_test.cpp
  properties/order/producer_sequence_test.cpp
  properties/liveness/sends_end_test.cpp
  properties/quota/quota_respected_test.cpp
  properties/security/security_test.cpp
  properties/told_trial.cpp
  properties/white_box_property_test.cpp
  invariants/log/retention_settings_test.cpp
  core/router_test.cpp
  core/send_value_test.cpp
  properties/unchecked_records_test.cpp
  verdict_test.cpp
  DEPENDS
  assize::checkers)

# ZooKeeper, and Kafka's metadata in it.
assize_test(
  checkers_zookeeper_test
  LABEL checkers
  SOURCES
  caveats/zookeeper_test.cpp
  invariants/zookeeper/kafka_znodes_test.cpp
  invariants/zookeeper/linearizability_test.cpp
  invariants/zookeeper/zab_checker_test.cpp
  properties/told_trial.cpp
  DEPENDS
  assize::checkers)

# Runs of whole clusters, judged.
assize_test(
  checkers_runs_test
  LABEL checkers
  SOURCES
  ../scenarios/run/plans.cpp
  runs/group_accounts_test.cpp
  runs/judged_run_test.cpp
  DEPENDS
  assize::checkers
  assize::scenarios)

# What a correct run is in facts: for the tests, and for assize-bench.
add_library(assize_legal_run STATIC state/legal_pipeline.cpp state/legal_run.cpp)
assize_hold_to_house_rules(assize_legal_run)
target_compile_options(assize_legal_run PRIVATE "$<$<CONFIG:Release>:-O3>") # Benchmarks use it.
target_include_directories(assize_legal_run PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(assize_legal_run PUBLIC assize::checkers)

# The ledger, and the properties that it decides.
assize_test(
  checkers_ledger_test
  LABEL checkers
  SOURCES
  explain/impact/impact_collector_test.cpp
  properties/group/delivery_test.cpp
  properties/group/group_script.cpp
  properties/group/orderly_handover_test.cpp
  properties/group/offsets_seen_test.cpp
  properties/group/properties_test.cpp
  properties/group/single_owner_test.cpp
  state/clients/commits_test.cpp
  state/ledger_test.cpp
  state/cluster/lost_markers_test.cpp
  state/long_run_test.cpp
  state/packed_vector_test.cpp
  state/planted_test.cpp
  state/script.cpp
  properties/delivery/at_least_once_test.cpp
  properties/delivery/at_most_once_test.cpp
  properties/delivery/compaction_test.cpp
  properties/delivery/exactly_once_test.cpp
  properties/order/key_order_test.cpp
  properties/delivery/no_phantom_test.cpp
  properties/order/no_skip_test.cpp
  properties/order/offset_stable_test.cpp
  properties/order/partition_order_test.cpp
  properties/order/producer_order_test.cpp
  DEPENDS
  assize_legal_run)

# Transactions, and the pipelines that stand on them.
assize_test(
  checkers_transactions_test
  LABEL checkers
  SOURCES
  app/app_verdict_test.cpp
  app/client_progress_test.cpp
  app/story_test.cpp
  share/share_groups_test.cpp
  state/script.cpp
  properties/transaction/atomicity_test.cpp
  properties/transaction/pipeline_script.cpp
  properties/transaction/pipeline_test.cpp
  properties/transaction/read_committed_test.cpp
  properties/transaction/transaction_script.cpp
  DEPENDS
  assize_legal_run
  GTest::gmock)

# The known causes of violations, and the verdict that follows from them.
assize_test(
  checkers_caveats_test
  LABEL checkers
  SOURCES
  caveats/matching/losses_test.cpp
  caveats/matching/occurrence_test.cpp
  caveats/matching/trackers_test.cpp
  caveats/corrupt_record_test.cpp
  caveats/damaged_messages_test.cpp
  caveats/invented_answer_test.cpp
  caveats/groups_test.cpp
  caveats/producers_test.cpp
  caveats/reused_sequences_test.cpp
  caveats/stuck_clients_test.cpp
  caveats/stuck_cluster_test.cpp
  caveats/transactions_test.cpp
  decision_test.cpp
  properties/group/group_script.cpp
  properties/told_trial.cpp
  properties/transaction/pipeline_script.cpp
  properties/transaction/transaction_script.cpp
  state/script.cpp
  DEPENDS
  assize::checkers
  GTest::gmock)

add_subdirectory(jepsen/history)
add_subdirectory(jepsen)

# Runs the programs above again, except the one with whole clusters, and collects what fires.
get_directory_property(programs BUILDSYSTEM_TARGETS)
list(FILTER programs INCLUDE REGEX "_test$")
list(REMOVE_ITEM programs checkers_runs_test)
list(TRANSFORM programs REPLACE ".+" "$<TARGET_FILE:\\0>")
assize_script_test(every_check_fires SCRIPT fired_test.py LABEL checkers ARGUMENTS ${programs})
