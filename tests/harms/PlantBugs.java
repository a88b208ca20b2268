import javassist.ClassPool;
import javassist.CtClass;

/**
 * Writes classes of Kafka 4.4.0 with planted bugs into the folder of its argument. Kafka's jars,
 * which include Javassist, must be on the class path.
 *
 * <p>Each bug affects only the topic, group or transactional id that has the name of its harm. So
 * one distribution has all the bugs, and Assize needs to warm up only one JVM.
 */
public class PlantBugs {
    static final String LOG = "org.apache.kafka.storage.internals.log.";
    static final String PARTITION = "kafka.cluster.Partition";
    static final String OFFSETS = "org.apache.kafka.coordinator.group.OffsetMetadataManager";
    static final String IGNORES_SEQUENCES =
        "if (topicPartition.topic().matches(\"duplicate|reordering\")) return;";

    /** A class, a method, and the code to run at its start. $1 is the first parameter. */
    static final String[][] BUGS = {
        {PARTITION, "checkEnoughReplicasReachOffset", """
            if (topic().equals("loss")) return new scala.Tuple2(Boolean.TRUE, Errors.NONE);"""},
        {LOG + "UnifiedLog", "lambda$deleteRetentionMsBreachedSegments$0", """
            if (topicPartition().topic().equals("early-deletion")) return true;"""},
        {OFFSETS, "replay", """
            if ($3.group().equals("skip") && $4 != null) $4.setOffset($4.offset() + 1L);"""},
        {LOG + "ProducerAppendInfo", "checkSequence", IGNORES_SEQUENCES},
        {LOG + "ProducerAppendInfo", "appendDataBatch", IGNORES_SEQUENCES},
        {PARTITION, "appendRecordsToLeader", """
            RecordBatch batch = $1.firstBatch();
            if (topic().equals("torn-transaction") && partitionId() == 1 && batch.isControlBatch())
                $1 = MemoryRecords.withEndTransactionMarker(
                    batch.producerId(), batch.producerEpoch(),
                    new EndTransactionMarker(ControlRecordType.ABORT, 0));"""},
        {LOG + "LocalLog", "addAbortedTransactions", """
            if (topicPartition.topic().equals("aborted-read") && $1 > 0L) return $3;"""},
        {OFFSETS, "replay", """
            if ($3.group().equals("lost-commit") && $4 != null && $4.offset() > 3L) return;"""},
        {"org.apache.kafka.coordinator.transaction.TransactionMetadata", "txnTimeoutMs", """
            if (transactionalId.equals("stall")) return Integer.MAX_VALUE;"""},
    };

    public static void main(String[] arguments) throws Exception {
        ClassPool pool = ClassPool.getDefault();
        pool.importPackage("org.apache.kafka.common.protocol");
        pool.importPackage("org.apache.kafka.common.record.internal");
        for (String[] bug : BUGS) {
            CtClass planted = pool.get(bug[0]);
            planted.getDeclaredMethod(bug[1]).insertBefore("{" + bug[2] + "}");
            planted.writeFile(arguments[0]);
            planted.defrost();
        }
    }
}
