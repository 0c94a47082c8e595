package io.millrace.metadata.log;

import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;

/**
 * Serializes entries and their components, in the format shared by the metadata log and the quorum messages.
 * Stateless.
 */
final class EntryFields {
    private EntryFields() {}

    static void writeEntryId(DataOutput out, EntryId entryId) throws IOException {
        out.writeLong(entryId.term());
        out.writeLong(entryId.version());
        out.writeInt(entryId.proposer());
        out.writeLong(entryId.sequence());
    }

    static EntryId readEntryId(DataInput in) throws IOException {
        return new EntryId(in.readLong(), in.readLong(), in.readInt(), in.readLong());
    }

    static void writeVoters(DataOutput out, Set<Integer> voters) throws IOException {
        Fields.writeList(out, voters.stream().sorted().toList(), DataOutput::writeInt);
    }

    static Set<Integer> readVoters(DataInput in) throws IOException {
        return Set.copyOf(Fields.readList(in, DataInput::readInt));
    }

    /** Prefixes each change with its length, so that readers can skip fields appended by a newer version. */
    static void writeChanges(DataOutput out, List<MetadataChange> changes) throws IOException {
        ByteArrayOutputStream one = new ByteArrayOutputStream();
        out.writeInt(changes.size());
        for (MetadataChange change : changes) {
            one.reset();
            MetadataChangeCodec.write(new DataOutputStream(one), change);
            out.writeInt(one.size());
            out.write(one.toByteArray());
        }
    }

    /** Returns how many bytes {@link #writeChanges} writes for one change. */
    static int encodedBytes(MetadataChange change) {
        DataOutputStream counter = new DataOutputStream(OutputStream.nullOutputStream());
        try {
            MetadataChangeCodec.write(counter, change);
        } catch (IOException unencodable) {
            throw new IllegalStateException("unexpected I/O error while encoding a record in memory", unencodable);
        }
        return Integer.BYTES + counter.size();
    }

    static List<MetadataChange> readChanges(DataInputStream in) throws IOException {
        return Fields.readList(in, source -> readChange(in));
    }

    private static MetadataChange readChange(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] change = in.readNBytes(length);
        return MetadataChangeCodec.read(new DataInputStream(new ByteArrayInputStream(change)));
    }

    static void writeEntry(DataOutput out, Entry entry) throws IOException {
        writeEntryId(out, entry.id());
        writeEntryId(out, entry.base());
        writeVoters(out, entry.voters());
        writeChanges(out, entry.changes());
    }

    static Entry readEntry(DataInputStream in) throws IOException {
        return new Entry(readEntryId(in), readEntryId(in), readVoters(in), readChanges(in));
    }
}
