#include "model/broker/loggers.h"

#include <algorithm>
#include <sstream>

namespace assize::model::broker {

namespace {

/// A word that ends with a dot is the package of the words after it.
constexpr const char* kLoggerWords = R"(
    LogFutureTimestampLogger kafka root com.yammer.metrics.reporting. JmxReporter kafka.
    controller kafka.authorizer. logger kafka.coordinator.transaction. TransactionCoordinator
    TransactionMarkerChannelManager kafka.log. LogCleaner kafka.network. ConnectionQuotas
    DataPlaneAcceptor Processor RequestChannel$ SocketServer kafka.request. logger kafka.server.
    BrokerServer ConfigAdminManager ControllerApis ControllerServer KafkaApis KafkaRaftServer
    KafkaRequestHandler ReplicaManager ReplicaManager$LogDirFailureHandler SharedServer
    kafka.server.metadata. BrokerMetadataPublisher DynamicConfigPublisher kafka.server.share.
    ReplicaManagerLogReader ReplicaManagerPartitionMetadataProvider
    ShareCoordinatorMetadataCacheHelperImpl SharePartitionManager org.apache. kafka
    org.apache.kafka. controller org.apache.kafka.clients. ClientUtils ClusterConnectionStates
    CommonClientConfigs NetworkClient org.apache.kafka.common.config. AbstractConfig ConfigDef
    org.apache.kafka.common.metrics. JmxReporter Metrics org.apache.kafka.common.metrics.stats.
    Percentiles org.apache.kafka.common.network. ChannelBuilders NetworkReceive Selector
    org.apache.kafka.common.protocol. Errors org.apache.kafka.common.record.internal.
    ControlRecordType org.apache.kafka.common.security.oauthbearer. DefaultJwtRetriever
    org.apache.kafka.common.utils. Utils org.apache.kafka.common.utils.internals. AppInfoParser
    KafkaThread LoggingSignalHandler ThreadUtils org.apache.kafka.controller. AclControlManager
    BrokerHeartbeatManager ClientQuotaControlManager ClusterControlManager
    ConfigurationControlManager DelegationTokenControlManager EventPerformanceMonitor
    FeatureControlManager OffsetControlManager PeriodicTaskControlManager
    ProducerIdControlManager QuorumController ReplicationControlManager ScramControlManager
    org.apache.kafka.coordinator.common.runtime. CoordinatorLoaderImpl CoordinatorRuntime
    MultiThreadedEventProcessor MultiThreadedEventProcessor$EventProcessorThread
    org.apache.kafka.coordinator.group. GroupConfig GroupCoordinatorConfig
    GroupCoordinatorService org.apache.kafka.coordinator.group.assignor. SimpleAssignor
    UniformAssignor org.apache.kafka.coordinator.group.streams.
    StreamsGroupTopologyDescriptionManager org.apache.kafka.coordinator.group.streams.assignor.
    StickyTaskAssignor org.apache.kafka.coordinator.share. ShareCoordinatorService
    org.apache.kafka.coordinator.transaction. RPCProducerIdManager TxnMarkerQueue
    org.apache.kafka.deferred. DeferredEventQueue org.apache.kafka.image.loader.
    MetadataBatchLoader MetadataLoader org.apache.kafka.image.publisher.
    BrokerRegistrationTracker SnapshotEmitter SnapshotGenerator org.apache.kafka.metadata.
    KRaftMetadataCache ListenerInfo org.apache.kafka.metadata.properties. MetaPropertiesEnsemble
    org.apache.kafka.metadata.publisher. AclPublisher FeaturesPublisher
    org.apache.kafka.network. Request org.apache.kafka.queue. KafkaEventQueue
    org.apache.kafka.raft. CandidateState FileQuorumStateStore KafkaNetworkChannel
    KafkaNetworkChannel$SendThread KafkaRaftClient KafkaRaftClientDriver LeaderState
    ProspectiveState QuorumState TimingWheelExpirationService$ExpiredOperationReaper
    UnattachedState org.apache.kafka.raft.internals. AddVoterHandler DefaultRequestSender
    KRaftControlRecordStateMachine KafkaRaftLog RecordsIterator RemoveVoterHandler
    UpdateVoterHandler VoterSetHistory org.apache.kafka.server. AssignmentsManager
    BrokerFeatures BrokerLifecycleManager ClientMetricsManager DefaultAutoTopicCreationManager
    DelayedActionQueue FetchManager FetchSessionCacheShard ForwardingManagerImpl
    NodeToControllerChannelManagerImpl NodeToControllerRequestThread
    org.apache.kafka.server.config. ConfigSynonym DynamicProducerStateManagerConfig
    org.apache.kafka.server.controller. ControllerRegistrationManager
    org.apache.kafka.server.fault. LoggingFaultHandler ProcessTerminatingFaultHandler
    org.apache.kafka.server.logger. Log4jControllerRegistration LoggingController
    org.apache.kafka.server.metrics. LinuxIoMetricsCollector org.apache.kafka.server.network.
    EndpointReadyFutures org.apache.kafka.server.partition. DefaultAlterPartitionManager
    org.apache.kafka.server.purgatory. DelayedOperationPurgatory
    DelayedOperationPurgatory$ExpiredOperationReaper org.apache.kafka.server.quota.
    ClientQuotaManager ClientQuotaManager$ThrottledChannelReaper ControllerMutationQuotaManager
    ReplicationQuotaManager org.apache.kafka.server.share.dlq. DefaultShareGroupDLQManager
    ShareGroupDLQStateManager ShareGroupDLQStateManager$SendThread
    org.apache.kafka.server.share.persister. DefaultStatePersister
    PersisterStateManager$SendThread org.apache.kafka.server.transaction.
    AddPartitionsToTxnManager org.apache.kafka.server.util. FileLock KafkaScheduler
    NetworkPartitionMetadataClient org.apache.kafka.server.util.timer. SystemTimerReaper$Reaper
    org.apache.kafka.snapshot. Snapshots org.apache.kafka.storage.internals.checkpoint.
    CheckpointFileWithFailureHandler CleanShutdownFileHandler
    org.apache.kafka.storage.internals.epoch. LeaderEpochFileCache
    org.apache.kafka.storage.internals.log. AbstractIndex Cleaner LocalLog LogCleaner
    LogCleaner$CleanerThread LogDirFailureChannel LogLoader LogManager LogSegment OffsetIndex
    ProducerStateManager TimeIndex UnifiedLog org.apache.kafka.storage.internals.utils.
    Throttler org.apache.kafka.storage.log.metrics. BrokerTopicStats org.apache.kafka.timeline.
    SnapshotRegistry state.change. logger)";

}  // namespace

const std::vector<std::string>& Loggers::names() {
    static const std::vector<std::string> kNames = [] {
        std::vector<std::string> all;
        std::istringstream words(kLoggerWords);
        for (std::string word, package; words >> word;) {
            if (word.ends_with('.')) {
                package = word;
            } else {
                all.push_back(package + word);
            }
        }
        std::ranges::sort(all);
        return all;
    }();
    return kNames;
}

std::string Loggers::level_of(std::string_view name) const {
    while (!levels_.contains(name)) {
        const std::size_t dot = name.rfind('.');
        name = dot == std::string_view::npos ? kRootLogger : name.substr(0, dot);
    }
    return levels_.find(name)->second;
}

}  // namespace assize::model::broker
