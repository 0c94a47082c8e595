package io.millrace.metadata.log;

import io.millrace.common.PartitionId;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.End;
import io.millrace.metadata.move.MoveRegistration.Result;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** Serializes the balancer's moves. Stateless. */
final class MoveFields {
    private MoveFields() {}

    static void write(DataOutput out, MoveRegistration move) throws IOException {
        Fields.writeTopicId(out, move.partition().topicId());
        out.writeInt(move.partition().partition());
        out.writeUTF(move.topic());
        Fields.writeList(out, move.from(), DataOutput::writeInt);
        Fields.writeList(out, move.to(), DataOutput::writeInt);
        out.writeUTF(move.reason());
        out.writeUTF(move.explanation());
        out.writeLong(move.sizeBytes());
        out.writeLong(move.startedMs());
        out.writeBoolean(move.end().isPresent());
        if (move.end().isPresent()) {
            End end = move.end().get();
            out.writeUTF(end.result().name());
            out.writeLong(end.timeMs());
            out.writeUTF(end.message());
        }
    }

    static MoveRegistration read(DataInput in) throws IOException {
        return new MoveRegistration(
                new PartitionId(Fields.readTopicId(in), in.readInt()),
                in.readUTF(),
                Fields.readList(in, DataInput::readInt),
                Fields.readList(in, DataInput::readInt),
                in.readUTF(),
                in.readUTF(),
                in.readLong(),
                in.readLong(),
                in.readBoolean()
                        ? Optional.of(new End(readResult(in), in.readLong(), in.readUTF()))
                        : Optional.empty());
    }

    private static Result readResult(DataInput in) throws IOException {
        String name = in.readUTF();
        return Arrays.stream(Result.values())
                .filter(result -> result.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NewerVersionException("the result " + name + " of a move was"));
    }
}
