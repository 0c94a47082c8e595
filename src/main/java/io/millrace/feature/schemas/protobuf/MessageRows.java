package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.RowFormat;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Converts Protobuf messages of one type to columns. */
final class MessageRows implements RowFormat {
    private final Descriptor type;
    private final FileDescriptor file;
    private final boolean hasIndexes;

    /** Initialized lazily. A race is benign, because all threads compute the same value. */
    private volatile @Nullable MessagePart root;

    /**
     * Creates the row format for a message type.
     *
     * @param hasIndexes whether message indexes precede the message bytes
     */
    MessageRows(Descriptor type, FileDescriptor file, boolean hasIndexes) {
        this.type = type;
        this.file = file;
        this.hasIndexes = hasIndexes;
    }

    private MessagePart root() throws SchemaMismatchException {
        MessagePart known = root;
        if (known == null) {
            known = new MessageShapes(file).message(type);
            root = known;
        }
        return known;
    }

    @Override
    public Shape shape() throws SchemaMismatchException {
        return root().shape();
    }

    @Override
    public void read(FramedPayload payload, Cell cell) throws SchemaMismatchException {
        ByteBuffer bytes = payload.payload().duplicate();
        if (hasIndexes && payload.headerIndexes() == null) {
            MessageIndexes.read(file, bytes);
        }
        DynamicMessage message;
        try {
            message = DynamicMessage.parseFrom(type, CodedInputStream.newInstance(bytes));
        } catch (IOException unreadable) {
            throw new SchemaMismatchException(
                    "the data is not a valid " + type.getFullName() + " message: " + unreadable.getMessage());
        }
        root().reader().read(message, cell, 0);
    }
}
