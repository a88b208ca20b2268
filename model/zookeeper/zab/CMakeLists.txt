# ZAB, which replicates the transactions of a ZooKeeper ensemble.
assize_sources(model HEADERS options.h peer.h state_machine.h types.h)
