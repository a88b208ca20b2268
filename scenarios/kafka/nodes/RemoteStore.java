import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.server.log.remote.storage.*;

/**
 * A store for tiered storage (KIP-405) in a folder that all brokers share. The folder is not on a
 * simulated disk, so it survives the faults of the brokers. remote_store.h describes its files.
 */
public final class RemoteStore implements RemoteStorageManager {
    private interface Call<T> {
        T run() throws IOException;
    }

    private Path folder;
    private String broker;

    @Override public void configure(Map<String, ?> settings) {
        folder = Path.of(settings.get("folder").toString());
        broker = "broker-" + settings.get("broker.id");
    }

    @Override public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
            RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
        // The indexes have a call of their own, so that a fault can leave a partial copy.
        call("copy", () -> copy(data.logSegment(), segment, "log"));
        return call("indexes", () -> {
            copy(data.offsetIndex(), segment, IndexType.OFFSET);
            copy(data.timeIndex(), segment, IndexType.TIMESTAMP);
            copy(data.producerSnapshotIndex(), segment, IndexType.PRODUCER_SNAPSHOT);
            if (data.transactionIndex().isPresent())
                copy(data.transactionIndex().get(), segment, IndexType.TRANSACTION);
            byte[] epochs = new byte[data.leaderEpochIndex().remaining()];
            data.leaderEpochIndex().duplicate().get(epochs);
            Files.write(file(segment, IndexType.LEADER_EPOCH), epochs);
            return Optional.empty();
        });
    }

    @Override public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first)
            throws RemoteStorageException {
        return fetchLogSegment(segment, first, segment.segmentSizeInBytes() - 1);
    }

    @Override public InputStream fetchLogSegment(
            RemoteLogSegmentMetadata segment, int first, int last) throws RemoteStorageException {
        byte[] bytes = call("read", () -> Files.readAllBytes(file(segment, "log")));
        return new ByteArrayInputStream(bytes, first, last - first + 1);
    }

    @Override public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type)
            throws RemoteStorageException {
        return new ByteArrayInputStream(
            call("index", () -> Files.readAllBytes(file(segment, type))));
    }

    @Override public void deleteLogSegmentData(RemoteLogSegmentMetadata segment)
            throws RemoteStorageException {
        call("delete", () -> {
            for (IndexType type : IndexType.values()) Files.deleteIfExists(file(segment, type));
            return Files.deleteIfExists(file(segment, "log"));
        });
    }

    @Override public void close() { }

    private Path file(RemoteLogSegmentMetadata segment, Object part) {
        return folder.resolve(segment.remoteLogSegmentId().id() + "." + part);
    }

    private Path copy(Path from, RemoteLogSegmentMetadata segment, Object part) throws IOException {
        return Files.write(file(segment, part), Files.readAllBytes(from));
    }

    private <T> T call(String name, Call<T> call) throws RemoteStorageException {
        try {
            if (!faults().isEmpty()) count("fault");
            while (faults().contains("hangs")) Thread.sleep(100);
            for (String fault : faults()) {
                if (fault.equals("fails")) throw new IOException("A fault of the scenario");
                if (!fault.equals("hangs")) Thread.sleep(Long.parseLong(fault));
            }
            T result = call.run();
            count(name);
            return result;
        } catch (NoSuchFileException missing) {
            throw new RemoteResourceNotFoundException(missing);
        } catch (IOException | InterruptedException failure) {
            throw new RemoteStorageException(failure);
        }
    }

    private List<String> faults() throws IOException {
        return Files.readAllLines(folder.resolve("faults")).stream()
            .filter(line -> line.startsWith(broker + " "))
            .map(line -> line.substring(broker.length() + 1)).toList();
    }

    private void count(String name) throws IOException {
        try (var calls = new FileOutputStream(folder.resolve(name + ".count").toFile(), true)) {
            calls.write('.');
        }
    }
}
