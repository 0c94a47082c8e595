package io.millrace.cluster.rpc;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes and reads the values of one type in a {@link WireFormat}. The input must be a whole message in memory. Immutable. */
record PeerCodec(Writer writer, Reader reader) {
    interface Writer {
        void write(DataOutputStream out, Object value) throws IOException;
    }

    interface Reader {
        Object read(DataInputStream in) throws IOException;
    }

    void write(DataOutputStream out, Object value) throws IOException {
        writer.write(out, value);
    }

    Object read(DataInputStream in) throws IOException {
        return reader.read(in);
    }

    /**
     * Derives the codec of a type.
     *
     * @throws IllegalArgumentException if the format has no mapping for a part of it
     */
    static PeerCodec of(Type type, WireFormat format) {
        if (type instanceof ParameterizedType generic) {
            return ofContainer(generic, format);
        }
        if (!(type instanceof Class<?> plain)) {
            throw unsupported(type);
        }
        return format.rules(WireFormat.Converted.class, plain)
                .map(rule -> converted((WireFormat.Converted<?, ?>) rule, format))
                .findFirst()
                .or(() -> format.rules(WireFormat.Variants.class, plain)
                        .map(rule -> variants(rule.subtypes(), format))
                        .findFirst())
                .orElseGet(() -> plain.isRecord()
                        ? RecordCodec.of(plain, format)
                        : plain.isEnum() ? ofEnum(plain, format) : ofScalar(plain, format));
    }

    private static IllegalArgumentException unsupported(Type type) {
        return new IllegalArgumentException(
                type.getTypeName() + " cannot be part of an inter-broker message; see WireFormat");
    }

    private static PeerCodec ofScalar(Class<?> type, WireFormat format) {
        return switch (type.getName()) {
            case "boolean", "java.lang.Boolean" ->
                new PeerCodec((out, value) -> out.writeBoolean((Boolean) value), DataInputStream::readBoolean);
            case "byte", "java.lang.Byte" ->
                new PeerCodec((out, value) -> out.writeByte((Byte) value), DataInputStream::readByte);
            case "short", "java.lang.Short" ->
                new PeerCodec((out, value) -> out.writeShort((Short) value), DataInputStream::readShort);
            case "int", "java.lang.Integer" ->
                new PeerCodec((out, value) -> out.writeInt((Integer) value), DataInputStream::readInt);
            case "long", "java.lang.Long" ->
                new PeerCodec((out, value) -> out.writeLong((Long) value), DataInputStream::readLong);
            case "double", "java.lang.Double" ->
                new PeerCodec((out, value) -> out.writeDouble((Double) value), DataInputStream::readDouble);
            case "java.nio.ByteBuffer" ->
                new PeerCodec(
                        (out, value) -> writeBytes(out, (ByteBuffer) value), in -> ByteBuffer.wrap(readBytes(in)));
            case "java.lang.String" ->
                format.hasShortStrings()
                        ? new PeerCodec((out, value) -> out.writeUTF((String) value), in -> in.readUTF())
                        : new PeerCodec(
                                (out, value) -> writeBytes(
                                        out, ByteBuffer.wrap(((String) value).getBytes(StandardCharsets.UTF_8))),
                                in -> new String(readBytes(in), StandardCharsets.UTF_8));
            default -> throw unsupported(type);
        };
    }

    private static void writeBytes(DataOutputStream out, ByteBuffer bytes) throws IOException {
        out.writeInt(bytes.remaining());
        if (bytes.hasArray()) {
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        } else {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(bytes.position(), copy);
            out.write(copy);
        }
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[readCount(in)];
        in.readFully(bytes);
        return bytes;
    }

    /** Every element takes at least one byte, so a corrupt count cannot cause a large allocation. */
    private static int readCount(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > in.available()) {
            throw new IOException("invalid count " + count);
        }
        return count;
    }

    private static PeerCodec ofEnum(Class<?> type, WireFormat format) {
        PeerCodec text = of(String.class, format);
        return new PeerCodec((out, value) -> text.write(out, ((Enum<?>) value).name()), in -> {
            Object name = text.read(in);
            return Stream.of(type.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException("unknown " + type.getSimpleName() + " " + name));
        });
    }

    private static <T, W> PeerCodec converted(WireFormat.Converted<T, W> rule, WireFormat format) {
        PeerCodec wire = of(rule.wireType(), format);
        return new PeerCodec(
                (out, value) -> wire.write(out, rule.toWire().apply(rule.type().cast(value))), in -> {
                    W value = rule.wireType().cast(wire.read(in));
                    try {
                        return rule.fromWire().apply(value);
                    } catch (RuntimeException invalid) {
                        throw new IOException(
                                "invalid " + rule.type().getSimpleName() + ": " + invalid.getMessage(), invalid);
                    }
                });
    }

    private static PeerCodec variants(List<Class<?>> subtypes, WireFormat format) {
        List<PeerCodec> codecs =
                subtypes.stream().map(subtype -> of(subtype, format)).toList();
        return new PeerCodec(
                (out, value) -> {
                    int index = subtypes.indexOf(value.getClass());
                    if (index < 0) {
                        throw new IOException(value + " cannot be sent to another broker");
                    }
                    out.writeByte(index);
                    codecs.get(index).write(out, value);
                },
                in -> {
                    int index = in.readUnsignedByte();
                    if (index >= codecs.size()) {
                        throw new IOException("unknown variant " + index);
                    }
                    return codecs.get(index).read(in);
                });
    }

    private static PeerCodec ofContainer(ParameterizedType type, WireFormat format) {
        Type container = type.getRawType();
        PeerCodec first = of(type.getActualTypeArguments()[0], format);
        if (container == List.class) {
            return collection(first, ArrayList::new);
        }
        if (container == Set.class) {
            return collection(first, LinkedHashSet::new);
        }
        if (container == Map.class) {
            return map(first, of(type.getActualTypeArguments()[1], format));
        }
        if (container == Optional.class) {
            return optional(first);
        }
        if (container == Outcome.class) {
            return outcome(first, of(OperationError.class, format));
        }
        throw unsupported(type);
    }

    private static PeerCodec collection(PeerCodec element, Supplier<Collection<Object>> empty) {
        return new PeerCodec(
                (out, value) -> {
                    out.writeInt(((Collection<?>) value).size());
                    for (Object each : (Collection<?>) value) {
                        element.write(out, each);
                    }
                },
                in -> {
                    Collection<Object> elements = empty.get();
                    for (int left = readCount(in); left > 0; left--) {
                        elements.add(element.read(in));
                    }
                    return elements;
                });
    }

    private static PeerCodec map(PeerCodec keys, PeerCodec values) {
        return new PeerCodec(
                (out, value) -> {
                    out.writeInt(((Map<?, ?>) value).size());
                    for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                        keys.write(out, entry.getKey());
                        values.write(out, entry.getValue());
                    }
                },
                in -> {
                    Map<Object, Object> entries = new LinkedHashMap<>();
                    for (int left = readCount(in); left > 0; left--) {
                        entries.put(keys.read(in), values.read(in));
                    }
                    return entries;
                });
    }

    private static PeerCodec optional(PeerCodec present) {
        return new PeerCodec(
                (out, value) -> {
                    Optional<?> optional = (Optional<?>) value;
                    out.writeBoolean(optional.isPresent());
                    if (optional.isPresent()) {
                        present.write(out, optional.get());
                    }
                },
                in -> in.readBoolean() ? Optional.of(present.read(in)) : Optional.empty());
    }

    private static PeerCodec outcome(PeerCodec result, PeerCodec error) {
        return new PeerCodec(
                (out, value) -> {
                    out.writeBoolean(value instanceof Outcome.Done);
                    if (value instanceof Outcome.Done<?> done) {
                        result.write(out, done.value());
                    } else {
                        error.write(out, ((Outcome<?>) value).error());
                    }
                },
                in -> in.readBoolean()
                        ? Outcome.done(result.read(in))
                        : new Outcome.Refused<>((OperationError) error.read(in)));
    }
}
