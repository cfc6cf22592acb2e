import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.server.log.remote.storage.*;

/**
 * A plugin for tiered storage whose "object storage" is the folder rsm.config.folder, for a single partition. A segment is stored as
 * OFFSET.log, and a read of it leaves the empty file OFFSET.read.
 */
public class FolderStorage implements RemoteStorageManager {
    private Path folder;

    @Override public void configure(Map<String, ?> settings) {
        folder = Path.of((String) settings.get("folder"));
    }

    @Override public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
            RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
        try {
            Files.write(file(segment, IndexType.OFFSET), Files.readAllBytes(data.offsetIndex()));
            Files.write(file(segment, IndexType.TIMESTAMP), Files.readAllBytes(data.timeIndex()));
            Files.write(file(segment, "log"), Files.readAllBytes(data.logSegment()));
            return Optional.empty();
        } catch (IOException failed) {
            throw new RemoteStorageException(failed);
        }
    }

    @Override public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        return fetchLogSegment(segment, start, segment.segmentSizeInBytes() - 1);
    }

    @Override public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int last) throws RemoteStorageException {
        try {
            Files.write(file(segment, "read"), new byte[0]);
            return new ByteArrayInputStream(Files.readAllBytes(file(segment, "log")), start, last + 1 - start);
        } catch (IOException failed) {
            throw new RemoteStorageException(failed);
        }
    }

    @Override public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        try {
            return Files.newInputStream(file(segment, type));
        } catch (NoSuchFileException missing) {
            throw new RemoteResourceNotFoundException(missing);
        } catch (IOException failed) {
            throw new RemoteStorageException(failed);
        }
    }

    @Override public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        try {
            Files.deleteIfExists(file(segment, "log"));
        } catch (IOException failed) {
            throw new RemoteStorageException(failed);
        }
    }

    @Override public void close() {
    }

    private Path file(RemoteLogSegmentMetadata segment, Object extension) {
        return folder.resolve(segment.startOffset() + "." + extension);
    }
}
