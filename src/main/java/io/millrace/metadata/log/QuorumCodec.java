package io.millrace.metadata.log;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.Message;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Serializes quorum messages : a kind byte, then the fields. Stateless. */
public final class QuorumCodec {
    // Kinds 1, 11, 14 and 18 were used before version 0.2. Do not reuse them.
    private static final byte APPEND_RESPONSE = 12;
    private static final byte REJECTED = 13;

    private static final byte VOTE_RESPONSE = 15;
    private static final byte FETCH_SNAPSHOT = 16;
    private static final byte SNAPSHOT = 17;

    private static final byte APPEND_REQUEST = 19;
    private static final byte VOTE_REQUEST = 20;
    private static final byte COMMIT_NOTICE = 21;
    private static final byte PRE_VOTE_REQUEST = 22;
    private static final byte PRE_VOTE_RESPONSE = 23;
    private static final byte HEARTBEAT = 24;
    private static final byte HEARTBEAT_RESPONSE = 25;
    private static final byte BOOTSTRAP_REQUEST = 26;
    private static final byte BOOTSTRAP_RESPONSE = 27;
    private static final byte PROPOSE = 28;
    private static final byte RESIGNED = 29;
    private static final byte FETCH_ENTRIES = 30;
    private static final byte ENTRIES = 31;
    private static final byte FETCH_SNAPSHOT_CHUNK = 32;
    private static final byte SNAPSHOT_CHUNK = 33;

    private QuorumCodec() {}

    public static byte[] encode(Message message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        write(new DataOutputStream(bytes), message);
        return bytes.toByteArray();
    }

    private static void write(DataOutputStream out, Message message) throws IOException {
        switch (message) {
            case Message.AppendRequest append -> {
                out.writeByte(APPEND_REQUEST);
                EntryFields.writeEntry(out, append.entry());
            }
            case Message.AppendResponse appended -> {
                out.writeByte(APPEND_RESPONSE);
                EntryFields.writeEntryId(out, appended.last());
            }
            case Message.Rejected rejected -> {
                out.writeByte(REJECTED);
                out.writeLong(rejected.votedTerm());
            }
            case Message.VoteRequest request -> {
                out.writeByte(VOTE_REQUEST);
                out.writeLong(request.term());
            }
            case Message.VoteResponse vote -> {
                out.writeByte(VOTE_RESPONSE);
                writeVoteResponse(out, vote);
            }
            case Message.CatchUp catchUp -> writeCatchUp(out, catchUp);
            case Message.CommitNotice notice -> {
                out.writeByte(COMMIT_NOTICE);
                EntryFields.writeEntryId(out, notice.last());
                out.writeLong(notice.term());
            }
            case Message.PreVoteRequest _ -> out.writeByte(PRE_VOTE_REQUEST);
            case Message.PreVoteResponse response -> {
                out.writeByte(PRE_VOTE_RESPONSE);
                out.writeLong(response.term());
                writeVoteResponse(out, response.logStatus());
            }
            case Message.Heartbeat heartbeat -> {
                out.writeByte(HEARTBEAT);
                out.writeLong(heartbeat.term());
                out.writeLong(heartbeat.number());
                EntryFields.writeEntryId(out, heartbeat.committed());
            }
            case Message.HeartbeatResponse response -> {
                out.writeByte(HEARTBEAT_RESPONSE);
                out.writeLong(response.term());
                out.writeLong(response.number());
                EntryFields.writeEntryId(out, response.last());
            }
            case Message.BootstrapRequest request -> {
                out.writeByte(BOOTSTRAP_REQUEST);
                out.writeLong(request.nonce());
            }
            case Message.Propose propose -> {
                out.writeByte(PROPOSE);
                EntryFields.writeEntry(out, propose.entry());
                out.writeBoolean(propose.forwarded());
            }
            case Message.Resigned resigned -> {
                out.writeByte(RESIGNED);
                out.writeLong(resigned.term());
            }
        }
    }

    private static void writeCatchUp(DataOutput out, Message.CatchUp message) throws IOException {
        switch (message) {
            case Message.FetchEntries request -> {
                out.writeByte(FETCH_ENTRIES);
                EntryFields.writeEntryId(out, request.after());
            }
            case Message.Entries response -> {
                out.writeByte(ENTRIES);
                CatchUpFields.writeEntries(out, response);
            }
            case Message.FetchSnapshot _ -> out.writeByte(FETCH_SNAPSHOT);
            case Message.FetchSnapshotChunk request -> {
                out.writeByte(FETCH_SNAPSHOT_CHUNK);
                out.writeLong(request.transferId());
                out.writeInt(request.offset());
            }
            case Message.SnapshotChunk chunk -> {
                out.writeByte(SNAPSHOT_CHUNK);
                CatchUpFields.writeChunk(out, chunk);
            }
            case Message.Snapshot snapshot -> {
                out.writeByte(SNAPSHOT);
                writeSnapshot(out, snapshot);
            }
            case Message.BootstrapResponse response -> {
                out.writeByte(BOOTSTRAP_RESPONSE);
                out.writeLong(response.nonce());
                writeSnapshot(out, response.snapshot());
            }
        }
    }

    public static Message decodeMessage(byte[] bytes) throws IOException {
        return Fields.decode(() -> read(new DataInputStream(new ByteArrayInputStream(bytes))));
    }

    private static Message read(DataInputStream in) throws IOException {
        return switch (in.readByte()) {
            case APPEND_REQUEST -> new Message.AppendRequest(EntryFields.readEntry(in));
            case APPEND_RESPONSE -> new Message.AppendResponse(EntryFields.readEntryId(in));
            case REJECTED -> new Message.Rejected(in.readLong());

            case VOTE_REQUEST -> new Message.VoteRequest(in.readLong());
            case VOTE_RESPONSE -> readVoteResponse(in);
            case FETCH_SNAPSHOT -> new Message.FetchSnapshot();
            case SNAPSHOT -> readSnapshot(in);

            case COMMIT_NOTICE -> new Message.CommitNotice(EntryFields.readEntryId(in), in.readLong());
            case PRE_VOTE_REQUEST -> new Message.PreVoteRequest();
            case PRE_VOTE_RESPONSE -> new Message.PreVoteResponse(in.readLong(), readVoteResponse(in));
            case HEARTBEAT -> new Message.Heartbeat(in.readLong(), in.readLong(), EntryFields.readEntryId(in));
            case HEARTBEAT_RESPONSE ->
                new Message.HeartbeatResponse(in.readLong(), in.readLong(), EntryFields.readEntryId(in));
            case BOOTSTRAP_REQUEST -> new Message.BootstrapRequest(in.readLong());
            case BOOTSTRAP_RESPONSE -> new Message.BootstrapResponse(in.readLong(), readSnapshot(in));
            case PROPOSE -> new Message.Propose(EntryFields.readEntry(in), in.readBoolean());
            case RESIGNED -> new Message.Resigned(in.readLong());
            case FETCH_ENTRIES -> new Message.FetchEntries(EntryFields.readEntryId(in));
            case ENTRIES -> CatchUpFields.readEntries(in);
            case FETCH_SNAPSHOT_CHUNK -> new Message.FetchSnapshotChunk(in.readLong(), in.readInt());
            case SNAPSHOT_CHUNK -> CatchUpFields.readChunk(in);
            default -> throw newerVersionError("a metadata quorum message");
        };
    }

    private static void writeVoteResponse(DataOutput out, Message.VoteResponse vote) throws IOException {
        out.writeLong(vote.term());
        EntryFields.writeEntryId(out, vote.last());
        EntryFields.writeVoters(out, vote.voters());
        out.writeUTF(vote.clusterId());
        out.writeBoolean(vote.changed());
    }

    private static Message.VoteResponse readVoteResponse(DataInputStream in) throws IOException {
        return new Message.VoteResponse(
                in.readLong(), EntryFields.readEntryId(in), EntryFields.readVoters(in), in.readUTF(), in.readBoolean());
    }

    private static void writeSnapshot(DataOutput out, Message.Snapshot snapshot) throws IOException {
        writeLogState(out, snapshot.logState());
        EntryFields.writeEntryId(out, snapshot.committed());
        Fields.writeList(out, snapshot.recent(), EntryFields::writeEntryId);
    }

    private static Message.Snapshot readSnapshot(DataInputStream in) throws IOException {
        return new Message.Snapshot(
                readLogState(in), EntryFields.readEntryId(in), Fields.readList(in, EntryFields::readEntryId));
    }

    private static void writeLogState(DataOutput out, MetadataLogState logState) throws IOException {
        EntryFields.writeEntryId(out, logState.last());
        EntryFields.writeVoters(out, logState.voters());
        EntryFields.writeChanges(out, logState.state().toChanges());
    }

    private static MetadataLogState readLogState(DataInputStream in) throws IOException {
        EntryId last = EntryFields.readEntryId(in);
        Set<Integer> voters = EntryFields.readVoters(in);
        List<MetadataChange> changes = EntryFields.readChanges(in);
        rejectDuplicates(changes);
        ClusterState state = ClusterState.empty(MetadataLogState.NO_CONTROLLER).apply(changes);
        return new MetadataLogState(last, voters, state.withVersion(last.version()));
    }

    /** A second definition would replace only part of the first, which leaves a state that no snapshot can represent. */
    private static void rejectDuplicates(List<MetadataChange> snapshot) throws IOException {
        Set<String> seen = new HashSet<>();
        for (MetadataChange change : snapshot) {
            for (String name : definedBy(change)) {
                if (!seen.add(name)) {
                    throw new IOException("a metadata snapshot contains " + name + " twice");
                }
            }
        }
    }

    private static List<String> definedBy(MetadataChange change) {
        return switch (change) {
            case MetadataChange.TopicCreated created ->
                List.of(
                        "topic " + created.topic().name(),
                        "topic ID " + created.topic().id());
            case MetadataChange.ViewChanged changed ->
                changed.view()
                        .map(view -> List.of("view " + view.name(), "view ID " + view.id()))
                        .orElse(List.of());
            case MetadataChange.KafkaImported _ -> List.of("imported Kafka metadata");
            default -> List.of();
        };
    }

    private static IOException newerVersionError(String where) {
        return new NewerVersionException(where + " was");
    }
}
