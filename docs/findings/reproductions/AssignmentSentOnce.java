// With group.protocol=consumer, one late heartbeat leaves a partition assigned but never read.
// See ../assignment-sent-once.md. All timeouts have their default values.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' AssignmentSentOnce.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: A late ConsumerGroupHeartbeat can leave a partition assigned but never read
// Affected versions: 4.4.0 (we did not test other releases)
// Component: group-coordinator
//
// Guarantee: The Javadoc of KafkaConsumer says that "each partition is assigned to exactly one
// consumer in the group".
//
// Steps: Two consumers use group.protocol=consumer and default timeouts. The attached
// AssignmentSentOnce.java runs these steps and a control.
// 1. Member b joins, and waits for a partition that member a still has to revoke.
// 2. Delay one heartbeat of b until its request has timed out and b has reconnected.
// 3. Let a revoke the partition.
// 4. Deliver the delayed heartbeat before the next heartbeat of b.
//
// Expected: A later response tells b its assignment, and b reads the partition.
// Observed: The group is Stable with a=[0] and b=[1], but b does not read partition 1 during the 60
// s that the program waits.
//
// Cause: GroupMetadataManager.consumerGroupHeartbeat returns the assignment only if the member
// joins, if the request is a full request, or if this request has changed the assignment. The only
// such response goes to the closed connection. The member epoch does not change, so the coordinator
// accepts the later heartbeats of b.
import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class AssignmentSentOnce {
    enum Heartbeat { LATE, LOST }

    /** A heartbeat that the proxy has not forwarded, and its open connection to the broker. */
    record Held(byte[] request, Socket broker) {}

    /** Longer than the session timeout, and twelve times as long as the heartbeat interval. */
    static final Duration WATCH = Duration.ofSeconds(60);
    static final int BROKER = freePort(), CONTROLLER = freePort(), PROXY = freePort();
    static final String SERVERS = "127.0.0.1:" + PROXY;
    static Admin admin;

    // The proxy applies these fields only to the heartbeats of member b.
    static final AtomicBoolean holdsNextHeartbeat = new AtomicBoolean();
    static final AtomicInteger heartbeatResponses = new AtomicInteger();
    static final Object heartbeatOrder = new Object();
    static volatile Held held;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        startProxy(PROXY, BROKER);
        startNode();
        admin = Admin.create(Map.of("bootstrap.servers", SERVERS));

        System.out.println("Control: a heartbeat is lost");
        boolean controlHolds = !leavesPartitionUnread("control", Heartbeat.LOST);
        System.out.println("Test: a heartbeat is late");
        boolean shown = leavesPartitionUnread("test", Heartbeat.LATE);
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** The topic and the group have the same name. */
    static boolean leavesPartitionUnread(String topic, Heartbeat heartbeat) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
        var read = new ConcurrentSkipListSet<Integer>();
        var a = new Member("a", topic, read);
        await("a owns both partitions", () -> a.owned.size() == 2);
        a.isSlowToRevoke = true;
        var b = new Member("b", topic, read);
        await("b waits for a partition of a", () -> a.isRevoking && hasTargetEpoch(topic, "b"));

        held = null;
        holdsNextHeartbeat.set(true);
        await("b sends a heartbeat", () -> held != null);
        System.out.println("  b waits for a partition of a, and the proxy holds a heartbeat of b");
        // After request.timeout.ms, b reconnects and sends a full heartbeat, and then short ones.
        heartbeatResponses.set(0);
        await("b gets responses again", () -> heartbeatResponses.get() >= 2);
        System.out.println("  the heartbeat has timed out, and b has reconnected");

        // The lock keeps the next heartbeat of b from overtaking these steps on a slow machine.
        synchronized (heartbeatOrder) {
            a.isSlowToRevoke = false;
            await("a has revoked a partition", () -> owners(topic).get("a").size() == 1);
            System.out.println("  a has revoked the partition");
            if (heartbeat == Heartbeat.LATE) deliver(held);
            held.broker().close();
        }
        boolean isUnread = writeAndWatch(topic, read).size() < 2;
        if (isUnread && owners(topic).get("b").isEmpty()) {
            throw new IllegalStateException("The coordinator has not assigned a partition to b");
        }
        a.close();
        b.close();
        return isUnread;
    }

    static boolean hasTargetEpoch(String group, String name) throws Exception {
        var description = describe(group);
        return description.members().stream().anyMatch(member -> member.clientId().equals(name)
                && member.memberEpoch().equals(description.targetAssignmentEpoch()));
    }

    static void deliver(Held heartbeat) throws IOException {
        send(heartbeat.broker(), heartbeat.request());
        var header = RequestHeader.parse(ByteBuffer.wrap(heartbeat.request()));
        var response = (ConsumerGroupHeartbeatResponseData) AbstractResponse
                .parseResponse(ByteBuffer.wrap(receive(heartbeat.broker())), header).data();
        var partitions = response.assignment() == null ? List.of() : response.assignment()
                .topicPartitions().stream().flatMap(each -> each.partitions().stream()).toList();
        System.out.println("  the heartbeat arrives; its response, which b cannot receive, assigns "
                + partitions);
    }

    /** Forwards the requests of one connection, until it holds a heartbeat. */
    static void forward(Socket client, Socket broker) throws Exception {
        for (;;) {
            byte[] request = receive(client);
            var header = RequestHeader.parse(ByteBuffer.wrap(request));
            if (header.apiKey() != ApiKeys.CONSUMER_GROUP_HEARTBEAT
                    || !header.clientId().equals("b")) {
                send(broker, request);
                send(client, receive(broker));
            } else if (holdsNextHeartbeat.getAndSet(false)) {
                held = new Held(request, broker);
                while (!broker.isClosed()) Thread.sleep(250);
                return;
            } else {
                synchronized (heartbeatOrder) {
                    send(broker, request);
                    send(client, receive(broker));
                    heartbeatResponses.incrementAndGet();
                }
            }
        }
    }

    /** A consumer that polls in its own thread. */
    static class Member implements ConsumerRebalanceListener {
        final Set<TopicPartition> owned = ConcurrentHashMap.newKeySet();
        final Thread thread;
        volatile boolean isSlowToRevoke = false, isRevoking = false, stops = false;

        Member(String name, String topic, Set<Integer> read) {
            Map<String, Object> config = Map.of("bootstrap.servers", SERVERS,
                    "group.id", topic, "group.protocol", "consumer", "client.id", name,
                    "auto.offset.reset", "earliest");
            thread = inBackground(() -> {
                try (var consumer = new KafkaConsumer<>(
                        config, new StringDeserializer(), new StringDeserializer())) {
                    consumer.subscribe(List.of(topic), this);
                    while (!stops) {
                        consumer.poll(Duration.ofSeconds(1)).forEach(r -> read.add(r.partition()));
                    }
                }
                return null;
            });
        }

        void close() throws InterruptedException {
            stops = true;
            thread.join();
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            owned.addAll(partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            isRevoking = true;
            while (isSlowToRevoke) Time.SYSTEM.sleep(50);
            owned.removeAll(partitions);
            isRevoking = false;
        }
    }

    static ConsumerGroupDescription describe(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
    }

    /** Returns the partitions of each member, according to the coordinator. */
    static Map<String, List<Integer>> owners(String group) throws Exception {
        var owners = new TreeMap<String, List<Integer>>();
        for (var member : describe(group).members()) {
            owners.put(member.clientId(), member.assignment().topicPartitions().stream()
                    .map(TopicPartition::partition).sorted().toList());
        }
        return owners;
    }

    /** Writes a record to both partitions, and returns the partitions that the members read. */
    static Set<Integer> writeAndWatch(String topic, Set<Integer> read) throws Exception {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", SERVERS),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, null, "record")).get();
            producer.send(new ProducerRecord<>(topic, 1, null, "record")).get();
        }
        await("a member reads a record", () -> !read.isEmpty());
        boolean readsAll = becomesTrue(WATCH, () -> read.size() == 2);
        System.out.println("  partitions read" + (readsAll ? "" : " in " + WATCH.toSeconds() + " s")
                + ": " + read);
        System.out.println("  the coordinator reports: " + describe(topic).groupState() + " "
                + owners(topic));
        return Set.copyOf(read);
    }

    /** Starts a node that is both the broker and the controller. */
    static void startNode() throws Exception {
        String folder = Files.createTempDirectory("kafka").toString();
        System.out.println("Kafka stores its data in " + folder);
        var config = new Properties();
        config.put("process.roles", "broker,controller");
        config.put("node.id", "1");
        config.put("log.dirs", folder);
        config.put("listeners",
                "PLAINTEXT://127.0.0.1:" + BROKER + ",CONTROLLER://127.0.0.1:" + CONTROLLER);
        config.put("advertised.listeners", "PLAINTEXT://" + SERVERS);
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", "1@127.0.0.1:" + CONTROLLER);
        config.put("offsets.topic.replication.factor", "1");
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(Uuid.randomUuid().toString()).setNodeId(1)
                .setControllerListenerName("CONTROLLER")
                .addDirectory(folder).setMetadataLogDirectory(folder).run();
        new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM).startup();
    }

    static void startProxy(int port, int nodePort) throws IOException {
        var server = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.1"));
        inBackground(() -> {
            for (;;) {
                Socket client = server.accept();
                inBackground(() -> {
                    try (client; var node = new Socket("127.0.0.1", nodePort)) {
                        forward(client, node);
                    } catch (IOException closed) {
                        // When one side closes its connection, the proxy closes the other one.
                    }
                    return null;
                });
            }
        });
    }

    static byte[] receive(Socket from) throws IOException {
        var in = new DataInputStream(from.getInputStream());
        byte[] message = new byte[in.readInt()];
        in.readFully(message);
        return message;
    }

    static void send(Socket to, byte[] message) throws IOException {
        var framed = ByteBuffer.allocate(4 + message.length).putInt(message.length).put(message);
        to.getOutputStream().write(framed.array());
    }

    static void await(String event, Callable<Boolean> condition) throws Exception {
        if (!becomesTrue(Duration.ofMinutes(2), condition)) {
            throw new IllegalStateException("Timed out while waiting until " + event);
        }
    }

    static boolean becomesTrue(Duration limit, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (System.nanoTime() - start < limit.toNanos()) {
            try {
                if (condition.call()) return true;
            } catch (ExecutionException failure) {
                // For example, a broker does not know a new topic yet.
                if (!(failure.getCause() instanceof RetriableException)) throw failure;
            }
            Thread.sleep(250);
        }
        return false;
    }

    static Thread inBackground(Callable<?> work) {
        var thread = new Thread(() -> {
            try {
                work.call();
            } catch (Exception failure) {
                abort(failure);
            }
        });
        thread.start();
        return thread;
    }

    static void abort(Throwable failure) {
        failure.printStackTrace();
        System.out.println("RESULT: unknown, because a step failed");
        System.exit(2);
    }

    static int freePort() {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
