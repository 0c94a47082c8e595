package io.millrace.metadata.log;

import io.millrace.metadata.quorum.Message.Entries;
import io.millrace.metadata.quorum.Message.SnapshotChunk;
import io.millrace.metadata.quorum.Message.SnapshotHeader;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.OptionalLong;

/** Serializes the quorum messages that bring a lagging broker up to date. Stateless. */
final class CatchUpFields {
    private CatchUpFields() {}

    static void writeEntries(DataOutput out, Entries response) throws IOException {
        Fields.writeList(out, response.entries(), EntryFields::writeEntry);
        EntryFields.writeEntryId(out, response.committed());
    }

    static Entries readEntries(DataInputStream in) throws IOException {
        return new Entries(Fields.readList(in, source -> EntryFields.readEntry(in)), EntryFields.readEntryId(in));
    }

    static void writeChunk(DataOutput out, SnapshotChunk chunk) throws IOException {
        SnapshotHeader header = chunk.header();
        out.writeLong(header.transferId());
        out.writeInt(header.recordCount());
        EntryFields.writeEntryId(out, header.last());
        EntryFields.writeVoters(out, header.voters());
        EntryFields.writeEntryId(out, header.committed());
        Fields.writeList(out, header.recent(), EntryFields::writeEntryId);
        out.writeBoolean(header.nonce().isPresent());
        if (header.nonce().isPresent()) {
            out.writeLong(header.nonce().getAsLong());
        }
        out.writeInt(chunk.offset());
        EntryFields.writeChanges(out, chunk.records());
    }

    static SnapshotChunk readChunk(DataInputStream in) throws IOException {
        SnapshotHeader header = new SnapshotHeader(
                in.readLong(),
                in.readInt(),
                EntryFields.readEntryId(in),
                EntryFields.readVoters(in),
                EntryFields.readEntryId(in),
                Fields.readList(in, EntryFields::readEntryId),
                in.readBoolean() ? OptionalLong.of(in.readLong()) : OptionalLong.empty());
        return new SnapshotChunk(header, in.readInt(), EntryFields.readChanges(in));
    }
}
