package io.millrace.metadata.log;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.Message;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Set;

/** Serializes quorum messages and the entries in the head register: a kind byte, then the fields. Stateless. */
public final class QuorumCodec {
    private static final byte ENTRY = 1;
    private static final byte APPEND = 11;
    private static final byte APPENDED = 12;
    private static final byte REFUSED = 13;
    private static final byte PREPARE = 14;
    private static final byte PROMISED = 15;
    private static final byte FETCH = 16;
    private static final byte HISTORY = 17;
    private static final byte EFFECTIVE = 18;

    // These kinds are sent only to brokers that support leader election.
    private static final byte ELECTED_APPEND = 19;
    private static final byte ELECTED_PREPARE = 20;
    private static final byte ELECTED_EFFECTIVE = 21;
    private static final byte CANVASS = 22;
    private static final byte POLLED = 23;
    private static final byte BEAT = 24;
    private static final byte FOLLOWS = 25;
    private static final byte ASK = 26;
    private static final byte VOUCHED = 27;
    private static final byte PROPOSE = 28;
    private static final byte RESIGNED = 29;

    private QuorumCodec() {}

    /** Encodes an entry for the head register. */
    public static byte[] encode(Entry entry) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeByte(ENTRY);
        EntryFields.writeEntry(out, entry);
        return bytes.toByteArray();
    }

    /** Decodes the entry in the head register. */
    public static Entry decodeEntry(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        if (in.readByte() != ENTRY) {
            throw newer("the CP register value");
        }
        return EntryFields.readEntry(in);
    }

    public static byte[] encode(Message message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        write(new DataOutputStream(bytes), message);
        return bytes.toByteArray();
    }

    private static void write(DataOutputStream out, Message message) throws IOException {
        if (message instanceof Message.Append append) {
            out.writeByte(append.elected() ? ELECTED_APPEND : APPEND);
            EntryFields.writeEntry(out, append.entry());
        } else if (message instanceof Message.Appended appended) {
            out.writeByte(APPENDED);
            EntryFields.writeStamp(out, appended.last());
        } else if (message instanceof Message.Refused refused) {
            out.writeByte(REFUSED);
            out.writeLong(refused.promisedTerm());
        } else if (message instanceof Message.Prepare prepare) {
            out.writeByte(prepare.elected() ? ELECTED_PREPARE : PREPARE);
            out.writeLong(prepare.term());
        } else if (message instanceof Message.Promised promised) {
            out.writeByte(PROMISED);
            writePromised(out, promised);
        } else if (message instanceof Message.Fetch) {
            out.writeByte(FETCH);
        } else if (message instanceof Message.History history) {
            out.writeByte(HISTORY);
            writeHistory(out, history);
        } else if (message instanceof Message.Effective effective) {
            out.writeByte(effective.elected() ? ELECTED_EFFECTIVE : EFFECTIVE);
            EntryFields.writeStamp(out, effective.last());
            out.writeLong(effective.term());
        } else {
            writeOfElections(out, message);
        }
    }

    private static void writeOfElections(DataOutput out, Message message) throws IOException {
        if (message instanceof Message.Canvass) {
            out.writeByte(CANVASS);
        } else if (message instanceof Message.Polled polled) {
            out.writeByte(POLLED);
            out.writeLong(polled.term());
            writePromised(out, polled.standing());
        } else if (message instanceof Message.Beat beat) {
            out.writeByte(BEAT);
            out.writeLong(beat.term());
            out.writeLong(beat.number());
            EntryFields.writeStamp(out, beat.effective());
        } else if (message instanceof Message.Follows follows) {
            out.writeByte(FOLLOWS);
            out.writeLong(follows.term());
            out.writeLong(follows.number());
            EntryFields.writeStamp(out, follows.last());
        } else if (message instanceof Message.Ask ask) {
            out.writeByte(ASK);
            out.writeLong(ask.nonce());
        } else if (message instanceof Message.Vouched vouched) {
            out.writeByte(VOUCHED);
            out.writeLong(vouched.nonce());
            writeHistory(out, vouched.history());
        } else if (message instanceof Message.Propose propose) {
            out.writeByte(PROPOSE);
            EntryFields.writeEntry(out, propose.entry());
            out.writeBoolean(propose.passedOn());
        } else if (message instanceof Message.Resigned resigned) {
            out.writeByte(RESIGNED);
            out.writeLong(resigned.term());
        }
    }

    public static Message decodeMessage(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        return switch (in.readByte()) {
            case APPEND -> new Message.Append(EntryFields.readEntry(in), false);
            case ELECTED_APPEND -> new Message.Append(EntryFields.readEntry(in), true);
            case APPENDED -> new Message.Appended(EntryFields.readStamp(in));
            case REFUSED -> new Message.Refused(in.readLong());
            case PREPARE -> new Message.Prepare(in.readLong(), false);
            case ELECTED_PREPARE -> new Message.Prepare(in.readLong(), true);
            case PROMISED -> readPromised(in);
            case FETCH -> new Message.Fetch();
            case HISTORY -> readHistory(in);
            case EFFECTIVE -> new Message.Effective(EntryFields.readStamp(in), in.readLong(), false);
            case ELECTED_EFFECTIVE -> new Message.Effective(EntryFields.readStamp(in), in.readLong(), true);
            case CANVASS -> new Message.Canvass();
            case POLLED -> new Message.Polled(in.readLong(), readPromised(in));
            case BEAT -> new Message.Beat(in.readLong(), in.readLong(), EntryFields.readStamp(in));
            case FOLLOWS -> new Message.Follows(in.readLong(), in.readLong(), EntryFields.readStamp(in));
            case ASK -> new Message.Ask(in.readLong());
            case VOUCHED -> new Message.Vouched(in.readLong(), readHistory(in));
            case PROPOSE -> new Message.Propose(EntryFields.readEntry(in), in.readBoolean());
            case RESIGNED -> new Message.Resigned(in.readLong());
            default -> throw newer("a metadata quorum message");
        };
    }

    private static void writePromised(DataOutput out, Message.Promised promised) throws IOException {
        out.writeLong(promised.term());
        EntryFields.writeStamp(out, promised.last());
        EntryFields.writeVoters(out, promised.voters());
        out.writeUTF(promised.clusterId());
        out.writeBoolean(promised.changed());
    }

    private static Message.Promised readPromised(DataInputStream in) throws IOException {
        return new Message.Promised(
                in.readLong(), EntryFields.readStamp(in), EntryFields.readVoters(in), in.readUTF(), in.readBoolean());
    }

    private static void writeHistory(DataOutput out, Message.History history) throws IOException {
        writeJournal(out, history.journal());
        EntryFields.writeStamp(out, history.effective());
        Fields.writeList(out, history.recent(), EntryFields::writeStamp);
    }

    private static Message.History readHistory(DataInputStream in) throws IOException {
        return new Message.History(
                readJournal(in), EntryFields.readStamp(in), Fields.readList(in, EntryFields::readStamp));
    }

    private static void writeJournal(DataOutput out, MetadataLogState journal) throws IOException {
        EntryFields.writeStamp(out, journal.last());
        EntryFields.writeVoters(out, journal.voters());
        EntryFields.writeChanges(out, journal.state().toChanges());
    }

    private static MetadataLogState readJournal(DataInputStream in) throws IOException {
        EntryId last = EntryFields.readStamp(in);
        Set<Integer> voters = EntryFields.readVoters(in);
        ClusterState state = ClusterState.empty(MetadataLogState.NO_CONTROLLER).apply(EntryFields.readChanges(in));
        return new MetadataLogState(last, voters, state.at(last.version()));
    }

    private static IOException newer(String where) {
        return new NewerVersionException(where + " was");
    }
}
