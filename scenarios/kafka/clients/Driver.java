import java.io.*;
import java.lang.reflect.Field;
import java.net.*;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.*;
import java.util.function.*;
import java.util.jar.JarFile;
import java.util.regex.*;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.*;

/**
 * Lets Assize call Kafka's producer and consumer. Each connection to this program is one client,
 * and has its own thread. driver_link.h describes the messages.
 *
 * <p>The driver changes a client only through its public API. It reads a few private fields and
 * log messages, because the API does not report everything that the checkers need.
 */
public final class Driver implements Runnable, ConsumerRebalanceListener {
    /** Log messages about a change of the consumer's position, by the reason for the change. */
    private static final Map<String, Pattern> MOVES = new TreeMap<>(Map.of(
        "reset", move("Resetting offset for partition (\\S+) to position"),
        "committed", move("Setting offset for partition (\\S+) to the committed offset"),
        "truncation", move("Truncation detected for partition (\\S+) .* known to diverge")));
    private static volatile Driver latestConsumer;

    private final DataInputStream in;
    private final OutputStream out;
    private Deque<byte[]> request;  // The fields of the current request that are still unread.
    private KafkaProducer<byte[], byte[]> producer;
    private KafkaConsumer<byte[], byte[]> consumer;
    private BiConsumer<String, List<Object>> shareCalls;
    private String lastState = "";

    private Driver(Socket socket) throws IOException {
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = socket.getOutputStream();
    }

    /** The arguments are the address and the port to listen on, or none for loadClasses(). */
    public static void main(String[] arguments) throws Exception {
        System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.out)) {
            @Override public void write(byte[] bytes, int from, int length) {
                super.write(bytes, from, length);
                onLogMessage(new String(bytes, from, length, StandardCharsets.UTF_8));
            }
        });
        if (arguments.length == 0) loadClasses();
        try (ServerSocket server = new ServerSocket(
                Integer.parseInt(arguments[1]), 8, InetAddress.getByName(arguments[0]))) {
            while (true) new Thread(new Driver(server.accept()), "application").start();
        }
    }

    /** Loads the classes of the clients and exits, so that Java can archive these classes. */
    private static void loadClasses() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", "127.0.0.1:1", "group.id", "g");
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()).flush();
        var reader = new KafkaConsumer<>(
            settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        reader.subscribe(List.of("t"));
        reader.poll(Duration.ofMillis(100));
        URL jar = Metadata.class.getProtectionDomain().getCodeSource().getLocation();
        for (var entry : Collections.list(new JarFile(jar.getPath()).entries())) {
            String name = entry.getName().replace('/', '.');
            if (!name.endsWith(".class") || name.matches(".*\\.(shaded|admin|security)\\..*"))
                continue;
            try {
                Class.forName(name.replace(".class", ""), false, Driver.class.getClassLoader());
            } catch (LinkageError | ClassNotFoundException needsAnotherJar) {
                continue;
            }
        }
        System.exit(0);
    }

    private static Pattern move(String words) {
        return Pattern.compile(words + " FetchPosition\\{offset=(\\d+)");
    }

    private static void onLogMessage(String message) {
        Driver driver = latestConsumer;
        if (driver == null) return;
        if (message.contains("poll timeout has expired")) driver.write("!poll_timeout");
        MOVES.forEach((reason, pattern) -> {
            Matcher found = pattern.matcher(message);
            if (found.find()) driver.write("!moved", found.group(1), found.group(2), reason);
        });
    }

    @Override public void run() {
        try {
            serve();
        } catch (UncheckedIOException ended) {
            if (producer != null) producer.close(Duration.ZERO);
        } catch (Throwable failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    /** Executes requests until Assize lets the current rebalance callback return. */
    private void serve() {
        while (true) {
            read();
            String name = text();
            if (name.equals("resume")) return;
            List<Object> response = new ArrayList<>(List.of("return"));
            try {
                if (producer != null) callProducer(name, response);
                else if (consumer != null) callConsumer(name, response);
                else if (shareCalls != null) shareCalls.accept(name, response);
                else open(name);
            } catch (KafkaException | IllegalStateException | IllegalArgumentException thrown) {
                System.out.println(name + " threw " + thrown);
                response = Arrays.asList("throw", codeOf(thrown), partitionOf(thrown), thrown);
            } catch (ReflectiveOperationException missing) {
                throw new AssertionError("The driver does not support this release", missing);
            }
            reportState();
            write(response.toArray());
        }
    }

    @SuppressWarnings("unchecked")
    private void open(String kind) throws ReflectiveOperationException {
        Map<String, Object> settings = new TreeMap<>();
        while (!request.isEmpty()) settings.put(text(), text());
        if (kind.equals("share")) {  // Only releases that have share groups get this class.
            Supplier<String> fields = this::text;
            shareCalls = (BiConsumer<String, List<Object>>)
                Class.forName("ShareCalls").getConstructors()[0].newInstance(settings, fields);
            return;
        }
        if (kind.equals("producer")) {
            producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
            return;
        }
        consumer =
            new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        latestConsumer = this;
    }

    // --- The producer.

    @SuppressWarnings("removal")  // Some scenarios send offsets without the consumer's metadata.
    private void callProducer(String name, List<Object> response) {
        switch (name) {
            case "send" -> send();
            case "flush" -> producer.flush();
            case "initTransactions" -> producer.initTransactions();
            case "beginTransaction" -> producer.beginTransaction();
            case "commitTransaction" -> producer.commitTransaction();
            case "abortTransaction" -> producer.abortTransaction();
            case "sendOffsetsToTransaction" -> {
                var group = new ConsumerGroupMetadata(
                    text(), integer(), text(), Optional.ofNullable(text()));
                producer.sendOffsetsToTransaction(offsets(), group);
            }
            case "leaderEpochs" -> {
                Metadata metadata = (Metadata) field(producer, "metadata");
                String topic = text();
                for (int i = 0; i < metadata.fetch().partitionsForTopic(topic).size(); i++) {
                    var partition = new TopicPartition(topic, i);
                    response.add(metadata.lastSeenLeaderEpoch(partition).orElse(null));
                }
            }
            default -> throw new AssertionError("Unknown request " + name);
        }
    }

    private void send() {
        long number = number();
        var record = new ProducerRecord<>(text(), integer(), number(), bytes(), bytes());
        while (!request.isEmpty()) record.headers().add(text(), bytes());
        Thread caller = Thread.currentThread();
        Exception[] rejected = {null};
        producer.send(record, (written, error) -> {
            if (error != null && Thread.currentThread() == caller) {
                rejected[0] = error;
                return;
            }
            reportState();
            if (error != null) write("!failed", number, codeOf(error));
            else write("!written", number, written.topic() + "-" + written.partition(),
                       written.hasOffset() ? written.offset() : null, written.timestamp());
        });
        if (rejected[0] != null) throw new KafkaException(rejected[0]);
    }

    /** Reports the producer id, the epoch and the error state if one of them has changed. */
    private synchronized void reportState() {
        Object manager = producer == null ? null : field(producer, "transactionManager");
        if (manager == null) return;
        Object identity = field(manager, "producerIdAndEpoch");
        String state = field(manager, "currentState").toString();
        Object[] notice = {"!state", field(identity, "producerId"), field(identity, "epoch"),
            state.equals("FATAL_ERROR") ? 1 : 0,
            state.endsWith("ERROR") ? codeOf((Throwable) field(manager, "lastError")) : null};
        if (!lastState.equals(Arrays.toString(notice))) write(notice);
        lastState = Arrays.toString(notice);
    }

    // --- The consumer.

    private void callConsumer(String name, List<Object> response)
            throws ReflectiveOperationException {
        switch (name) {
            case "assign" -> {
                List<TopicPartition> partitions = new ArrayList<>();
                while (!request.isEmpty()) partitions.add(partition());
                consumer.assign(partitions);
            }
            case "subscribe" -> {
                List<String> topics = new ArrayList<>();
                while (!request.isEmpty()) topics.add(text());
                consumer.subscribe(topics, this);
            }
            case "subscribeToPattern" -> consumer.subscribe(Pattern.compile(text()), this);
            case "subscribeToPatternOfBroker" -> {  // This API exists since Kafka 4.0.
                Class<?> type = Class.forName("org.apache.kafka.clients.consumer.SubscriptionPattern");
                KafkaConsumer.class.getMethod("subscribe", type, ConsumerRebalanceListener.class)
                    .invoke(consumer, type.getConstructor(String.class).newInstance(text()), this);
            }
            case "poll" -> poll(response);
            case "seek" -> offsets().forEach(consumer::seek);
            case "commitSync" -> consumer.commitSync(offsets());
            case "commitAsync" -> consumer.commitAsync(offsets(), (offsets, error) -> { });
            case "committed" -> {
                TopicPartition partition = partition();
                OffsetAndMetadata offset = consumer.committed(Set.of(partition)).get(partition);
                response.add(offset == null ? "" : offset.metadata());
            }
            case "groupMetadata" -> addMembership(response);
            case "close" -> consumer.close();
            default -> throw new AssertionError("Unknown request " + name);
        }
    }

    /** Returns the number of records, the records, and then the position in each partition. */
    private void poll(List<Object> response) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(number()));
        response.add(records.count());
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Header[] headers = record.headers().toArray();
            Collections.addAll(response, record.topic() + "-" + record.partition(), record.offset(),
                record.leaderEpoch().orElse(null), record.timestamp(), record.key(), record.value(),
                headers.length);
            for (Header header : headers) Collections.addAll(response, header.key(), header.value());
        }
        // The method position() would send requests that the application does not ask for.
        boolean hasDelegate = Arrays.stream(KafkaConsumer.class.getDeclaredFields())
            .anyMatch(each -> each.getName().equals("delegate"));
        var state = (SubscriptionState)
            field(hasDelegate ? field(consumer, "delegate") : consumer, "subscriptions");
        synchronized (state) {
            for (TopicPartition partition : state.assignedPartitions()) {
                var position = state.validPosition(partition);
                if (position != null) Collections.addAll(response, partition, position.offset);
            }
        }
    }

    private void addMembership(List<Object> message) {
        ConsumerGroupMetadata group = consumer.groupMetadata();
        Collections.addAll(message, group.generationId(), group.memberId());
    }

    @Override public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        callBack("assigned", partitions);
    }

    @Override public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        callBack("revoked", partitions);
    }

    @Override public void onPartitionsLost(Collection<TopicPartition> partitions) {
        callBack("lost", partitions);
    }

    private void callBack(String name, Collection<TopicPartition> partitions) {
        List<Object> message = new ArrayList<>(List.of(name));
        addMembership(message);
        message.addAll(partitions);
        write(message.toArray());
        serve();
    }

    // --- Errors.

    /** Returns the code of the protocol that is closest to the exception. */
    private static short codeOf(Throwable thrown) {
        Errors error = Errors.UNKNOWN_SERVER_ERROR;
        for (; thrown != null && error == Errors.UNKNOWN_SERVER_ERROR; thrown = thrown.getCause()) {
            if (thrown instanceof TransactionAbortedException) return 120;  // TRANSACTION_ABORTABLE
            if (thrown instanceof org.apache.kafka.clients.consumer.InvalidOffsetException)
                error = Errors.OFFSET_OUT_OF_RANGE;
            else if (thrown instanceof CommitFailedException) error = Errors.UNKNOWN_MEMBER_ID;
            else if (thrown instanceof DisconnectException) error = Errors.NETWORK_EXCEPTION;
            else if (thrown instanceof IllegalStateException) error = Errors.INVALID_TXN_STATE;
            else if (String.valueOf(thrown.getMessage()).contains("is corrupt"))
                error = Errors.CORRUPT_MESSAGE;
            else error = Errors.forException(thrown);
        }
        return error.code();
    }

    /** Returns the partition that an exception of the consumer is about, or null. */
    private static Object partitionOf(Throwable thrown) {
        if (thrown instanceof org.apache.kafka.clients.consumer.InvalidOffsetException invalid)
            return invalid.partitions().iterator().next();
        Matcher named = Pattern.compile("(?:partition|record from) ([\\w.-]+-\\d+)")
            .matcher(String.valueOf(thrown.getMessage()));
        return named.find() ? named.group(1) : null;
    }

    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException missing) {
            throw new AssertionError("The driver does not support this release", missing);
        }
    }

    // --- Messages.

    private void read() {
        request = new LinkedList<>();
        try {
            for (int left = in.readInt(); left > 0; ) {
                int size = in.readInt();
                request.add(size < 0 ? null : in.readNBytes(size));
                left -= 4 + Math.max(size, 0);
            }
        } catch (IOException ended) {
            throw new UncheckedIOException(ended);
        }
    }

    private synchronized void write(Object... fields) {
        var buffer = new ByteArrayOutputStream();
        try (var body = new DataOutputStream(buffer)) {
            body.writeInt(0);
            for (Object field : fields) {
                byte[] bytes = field == null || field instanceof byte[] ? (byte[]) field
                    : field.toString().getBytes(StandardCharsets.UTF_8);
                body.writeInt(bytes == null ? -1 : bytes.length);
                if (bytes != null) body.write(bytes);
            }
            byte[] frame = buffer.toByteArray();
            java.nio.ByteBuffer.wrap(frame).putInt(frame.length - 4);
            out.write(frame);
        } catch (IOException ended) {
            return;  // Assize has dropped this client, which the next read() notices.
        }
    }

    private byte[] bytes() {
        return request.remove();
    }

    private String text() {
        byte[] bytes = bytes();
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    private Long number() {
        String text = text();
        return text == null ? null : Long.valueOf(text);
    }

    private Integer integer() {
        String text = text();
        return text == null ? null : Integer.valueOf(text);
    }

    private TopicPartition partition() {
        String name = text();
        int dash = name.lastIndexOf('-');
        return new TopicPartition(
            name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new LinkedHashMap<>();
        while (!request.isEmpty()) {
            offsets.put(partition(),
                new OffsetAndMetadata(number(), Optional.ofNullable(integer()), text()));
        }
        return offsets;
    }
}
