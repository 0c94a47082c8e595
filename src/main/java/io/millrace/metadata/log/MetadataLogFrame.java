package io.millrace.metadata.log;

import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * One atomic unit of the metadata log. Immutable.
 *
 * <pre>
 * length  int   number of bytes after the crc
 * crc     int   CRC32C of those bytes
 * kind    byte  1 snapshot part, 2 standalone commit, 3 quorum entry, 4 vote, 5 summary
 * fields  1 and 2: resulting image version long (shared by the parts of a snapshot), changes
 *         3: log position, log position of the previous entry, voters, changes
 *         4: term long
 *         5: log position of the last entry, voters, voted term long; ends the snapshot of a cluster member
 * changes int count, then for each a length int and the bytes from {@link MetadataChangeCodec}
 * </pre>
 */
sealed interface MetadataLogFrame {
    /** Length and checksum. */
    int HEADER_BYTES = 8;

    /** The kind byte plus the smallest possible fields. */
    int MIN_BODY_BYTES = 9;

    /** Part of a snapshot. */
    record Snapshot(long version, List<MetadataChange> changes) implements MetadataLogFrame {}

    /** A commit by a standalone broker. */
    record Commit(long version, List<MetadataChange> changes) implements MetadataLogFrame {}

    /** An entry replicated by the metadata quorum. */
    record Replicated(Entry entry) implements MetadataLogFrame {}

    /** This broker's vote in a term. */
    record Vote(long term) implements MetadataLogFrame {}

    /** The quorum state, which the image in a snapshot does not include. */
    record Summary(EntryId last, Set<Integer> voters, long votedTerm) implements MetadataLogFrame {}

    /** A decoded frame and the file position of the next one. */
    record Located(MetadataLogFrame frame, int nextPosition) {}

    default ByteBuffer encode() throws IOException {
        return ByteBuffer.wrap(toBytes());
    }

    default byte[] toBytes() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        writeTo(new DataOutputStream(body));
        byte[] bytes = body.toByteArray();
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + bytes.length);
        frame.putInt(bytes.length).putInt(crcOf(bytes, 0, bytes.length)).put(bytes);
        return frame.array();
    }

    private void writeTo(DataOutputStream out) throws IOException {
        switch (this) {
            case Snapshot part -> {
                out.writeByte(1);
                out.writeLong(part.version());
                EntryFields.writeChanges(out, part.changes());
            }
            case Commit commit -> {
                out.writeByte(2);
                out.writeLong(commit.version());
                EntryFields.writeChanges(out, commit.changes());
            }
            case Replicated replicated -> {
                out.writeByte(3);
                EntryFields.writeEntry(out, replicated.entry());
            }
            case Vote vote -> {
                out.writeByte(4);
                out.writeLong(vote.term());
            }
            case Summary summary -> {
                out.writeByte(5);
                EntryFields.writeEntryId(out, summary.last());
                EntryFields.writeVoters(out, summary.voters());
                out.writeLong(summary.votedTerm());
            }
        }
    }

    private static MetadataLogFrame readFrom(DataInputStream in) throws IOException {
        byte kind = in.readByte();
        return switch (kind) {
            case 1 -> new Snapshot(in.readLong(), EntryFields.readChanges(in));
            case 2 -> new Commit(in.readLong(), EntryFields.readChanges(in));
            case 3 -> new Replicated(EntryFields.readEntry(in));
            case 4 -> new Vote(in.readLong());
            case 5 -> new Summary(EntryFields.readEntryId(in), EntryFields.readVoters(in), in.readLong());
            default -> throw new NewerVersionException("a frame of type " + kind + " was");
        };
    }

    /**
     * Decodes the frame at a position; empty if there is no frame with a valid checksum.
     *
     * @throws IOException if the checksum is valid but the content cannot be parsed
     */
    static Optional<Located> decode(byte[] file, int position) throws IOException {
        if (file.length - position < HEADER_BYTES + MIN_BODY_BYTES) {
            return Optional.empty();
        }
        ByteBuffer header = ByteBuffer.wrap(file, position, HEADER_BYTES);
        int length = header.getInt();
        int crc = header.getInt();
        int body = position + HEADER_BYTES;
        if (length < MIN_BODY_BYTES || length > file.length - body || crc != crcOf(file, body, length)) {
            return Optional.empty();
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(file, body, length));
        return Optional.of(new Located(Fields.decode(() -> readFrom(in)), body + length));
    }

    private static int crcOf(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
