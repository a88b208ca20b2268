assize_test(
  model_test
  LABEL model
  SOURCES
  types_test.cpp
  planted_bug_test.cpp
  DEPENDS
  assize::model)

add_subdirectory(wire)
add_subdirectory(config)
add_subdirectory(rpc)
add_subdirectory(metadata)
add_subdirectory(log)
add_subdirectory(replication)
add_subdirectory(coordinator)
add_subdirectory(group)
add_subdirectory(group/assignors)
add_subdirectory(group/classic)
add_subdirectory(group/modern)
add_subdirectory(transaction)
add_subdirectory(controller)
add_subdirectory(controller/kraft)
add_subdirectory(broker)
add_subdirectory(client)
add_subdirectory(client/groups)
add_subdirectory(cluster)
add_subdirectory(cluster/trials)
