package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Checks Protobuf compatibility by the rules of Confluent Schema Registry: fields are matched by number and messages by
 * name. It also rejects changes that those rules allow but that lose data, such as a repeated numeric field becoming
 * singular or a field becoming required. Confined to one comparison.
 */
final class ProtobufCompatibility {
    private static final int MAX_PROBLEMS = 20;

    private record Pair(Descriptor reader, Descriptor writer) {}

    private final List<String> problems = new ArrayList<>();
    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();

    List<String> problems(FileDescriptor reader, FileDescriptor writer) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            problem(
                    "",
                    "the package is " + named(reader.getPackage()) + " in the reader schema, but "
                            + named(writer.getPackage()) + " in the writer schema");
        }
        messages(reader.getMessageTypes(), writer.getMessageTypes());
        while (!pending.isEmpty() && problems.size() < MAX_PROBLEMS) {
            Pair next = pending.removeFirst();
            fields(next.reader(), next.writer());
            messages(next.reader().getNestedTypes(), next.writer().getNestedTypes());
        }
        return List.copyOf(problems);
    }

    private static String named(String packageName) {
        return packageName.isEmpty() ? "none" : packageName;
    }

    private void problem(String path, String what) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add((path.isEmpty() ? "" : "at " + path + ": ") + what + ".");
        }
    }

    private void messages(List<Descriptor> reader, List<Descriptor> writer) {
        for (Descriptor written : writer) {
            if (written.getOptions().getMapEntry()) {
                continue;
            }
            reader.stream()
                    .filter(message -> message.getName().equals(written.getName()))
                    .findFirst()
                    .ifPresentOrElse(
                            message -> compareLater(message, written),
                            () -> problem(localName(written), "the message is missing from the reader schema"));
        }
    }

    private void compareLater(Descriptor reader, Descriptor writer) {
        Pair pair = new Pair(reader, writer);
        if (reader != writer && seen.add(pair)) {
            pending.add(pair);
        }
    }

    /** Returns the name without the package, which may differ between imported files. */
    private static String localName(Descriptor message) {
        String packageName = message.getFile().getPackage();
        return packageName.isEmpty()
                ? message.getFullName()
                : message.getFullName().substring(packageName.length() + 1);
    }

    private void fields(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor written : writer.getFields()) {
            FieldDescriptor field = reader.findFieldByNumber(written.getNumber());
            if (field != null) {
                field(field, written);
            } else if (written.isRequired()) {
                problem(
                        path(written),
                        "the field is required in the writer schema, but missing from the reader schema");
            } else if (losesMember(reader, written)) {
                problem(path(written), "the field is missing from its oneof in the reader schema");
            }
        }
        for (FieldDescriptor field : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(field.getNumber());
            if (field.isRequired() && (written == null || !written.isRequired())) {
                problem(path(field), "the field is required in the reader schema, but not in the writer schema");
            }
        }
        reader.getRealOneofs().forEach(oneof -> oneof(oneof, writer));
    }

    private static String path(FieldDescriptor field) {
        return localName(field.getContainingType()) + "." + field.getName() + " (number " + field.getNumber() + ")";
    }

    /** A reader whose oneof lacks a member sees the oneof as unset. Only removing the whole oneof is allowed. */
    private static boolean losesMember(Descriptor reader, FieldDescriptor written) {
        OneofDescriptor oneof = written.getRealContainingOneof();
        return oneof != null
                && (reader.getRealOneofs().stream()
                                .anyMatch(other -> other.getName().equals(oneof.getName()))
                        || oneof.getFields().stream()
                                .anyMatch(member -> reader.findFieldByNumber(member.getNumber()) != null));
    }

    /** Fields that could be set together must not become mutually exclusive. */
    private void oneof(OneofDescriptor oneof, Descriptor writer) {
        long groups = oneof.getFields().stream()
                .map(field -> writer.findFieldByNumber(field.getNumber()))
                .filter(Objects::nonNull)
                .map(written -> written.getRealContainingOneof() == null ? written : written.getRealContainingOneof())
                .distinct()
                .count();
        if (groups > 1) {
            problem(
                    localName(oneof.getContainingType()) + "." + oneof.getName(),
                    "the fields of this oneof are independent in the writer schema, so several of them may be set");
        }
    }

    private void field(FieldDescriptor reader, FieldDescriptor writer) {
        FieldKind read = FieldKind.of(reader);
        FieldKind written = FieldKind.of(writer);
        if (read != written) {
            problem(path(reader), "writer type " + describe(writer) + " cannot be read as " + describe(reader));
        } else if (read == FieldKind.MAP) {
            field(entryField(reader, 1), entryField(writer, 1));
            field(entryField(reader, 2), entryField(writer, 2));
        } else if (read == FieldKind.MESSAGE || read == FieldKind.GROUP) {
            Descriptor readType = reader.getMessageType();
            Descriptor writtenType = writer.getMessageType();
            if (localName(readType).equals(localName(writtenType))) {
                compareLater(readType, writtenType);
            } else {
                problem(path(reader), "writer type " + describe(writer) + " cannot be read as " + describe(reader));
            }
        } else if (read != FieldKind.TEXT && writer.isRepeated() && !reader.isRepeated()) {
            problem(
                    path(reader),
                    "the numeric field is repeated in the writer schema, but singular in the reader schema");
        } else if (read != FieldKind.TEXT && reader.isRepeated() && writer.hasPresence()) {
            problem(
                    path(reader),
                    "the numeric field is optional in the writer schema, but repeated in the reader schema");
        }
    }

    private static FieldDescriptor entryField(FieldDescriptor map, int number) {
        return map.getMessageType().findFieldByNumber(number);
    }

    private static String describe(FieldDescriptor field) {
        if (field.isMapField()) {
            return "map";
        }
        return switch (field.getType()) {
            case MESSAGE, GROUP -> "message " + localName(field.getMessageType());
            case ENUM -> "enum " + field.getEnumType().getName();
            default -> field.getType().name().toLowerCase(java.util.Locale.ROOT);
        };
    }
}
