package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Files with two messages of a few fields each, small changes of them, and records for them. */
final class RandomProto {
    private static final List<String> TYPES = List.of(
            "int32",
            "int64",
            "uint32",
            "uint64",
            "sint32",
            "sint64",
            "bool",
            "fixed32",
            "sfixed64",
            "float",
            "double",
            "string",
            "bytes",
            "Kind",
            "Inner",
            "map<string, int32>",
            "map<int32, Inner>",
            "map<int32, Kind>");

    private record Member(String label, String type, int number, int oneof) {}

    private final Random random;
    private final List<Member> outer;
    private final List<Member> inner;

    RandomProto(Random random) {
        this(random, members(random), members(random));
    }

    private RandomProto(Random random, List<Member> outer, List<Member> inner) {
        this.random = random;
        this.outer = outer;
        this.inner = inner;
    }

    private static List<Member> members(Random random) {
        List<Member> members = new ArrayList<>();
        for (int number = 1; number <= 5; number++) {
            if (random.nextInt(4) > 0) {
                members.add(member(random, number));
            }
        }
        return members;
    }

    private static Member member(Random random, int number) {
        String type = TYPES.get(random.nextInt(TYPES.size()));
        if (type.startsWith("map")) {
            return new Member("", type, number, 0);
        }
        int oneof = random.nextInt(5);
        return oneof == 1 || oneof == 2
                ? new Member("", type, number, oneof)
                : new Member(List.of("", "optional ", "repeated ").get(random.nextInt(3)), type, number, 0);
    }

    /** The same with one or two other fields. */
    RandomProto changed() {
        return new RandomProto(random, changed(outer), random.nextBoolean() ? inner : changed(inner));
    }

    private List<Member> changed(List<Member> members) {
        List<Member> changed = new ArrayList<>(members);
        Member other = member(random, 1 + random.nextInt(6));
        changed.removeIf(member -> member.number() == other.number());
        if (random.nextInt(3) > 0) {
            changed.add(other);
        }
        return changed;
    }

    String text() {
        return "syntax = \"proto3\"; message Outer { " + fields(outer) + " } message Inner { " + fields(inner)
                + " } enum Kind { A = 0; B = 1; C = 7; }";
    }

    private static String fields(List<Member> members) {
        StringBuilder text = new StringBuilder(fields(members, 0));
        for (int oneof = 1; oneof <= 2; oneof++) {
            String inside = fields(members, oneof);
            text.append(inside.isEmpty() ? "" : "oneof o" + oneof + " { " + inside + "} ");
        }
        return text.toString();
    }

    private static String fields(List<Member> members, int oneof) {
        return members.stream()
                .filter(member -> member.oneof() == oneof)
                .map(member -> member.label() + member.type() + " f" + member.number() + " = " + member.number() + "; ")
                .collect(Collectors.joining());
    }

    static DynamicMessage message(Random random, Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        if (WellKnownWriter.hasOwnJson(type.getFullName())) {
            return wellKnown(random, message, depth);
        }
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRequired()) {
                message.setField(field, value(random, field, depth));
            } else if (random.nextInt(4) == 0
                    || (depth > 3 && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)) {
                message.clearField(field); // Left out, or the records would not end.
            } else if (field.isMapField()) {
                message.addRepeatedField(field, entry(random, field.getMessageType(), depth));
            } else if (field.isRepeated()) {
                for (int count = random.nextInt(4); count > 0; count--) {
                    message.addRepeatedField(field, value(random, field, depth));
                }
            } else {
                message.setField(field, value(random, field, depth));
            }
        }
        return message.build();
    }

    /** Messages that have a JSON of their own take only what it can say. */
    private static DynamicMessage wellKnown(Random random, DynamicMessage.Builder message, int depth) {
        List<FieldDescriptor> fields = message.getDescriptorForType().getFields();
        switch (message.getDescriptorForType().getName()) {
            case "Timestamp", "Duration" ->
                message.setField(fields.get(0), (long) random.nextInt(1_000_000_000))
                        .setField(
                                fields.get(1),
                                random.nextInt(1_000)
                                        * List.of(0, 1, 1_000, 1_000_000).get(random.nextInt(4)));
            case "FieldMask" ->
                message.addRepeatedField(fields.get(0), "foo_bar.baz").addRepeatedField(fields.get(0), "x");
            case "Any" ->
                message.setField(fields.get(0), "type.googleapis.com/google.protobuf.Duration")
                        .setField(fields.get(1), ByteString.copyFrom(new byte[] {8, 5}));
            case "Value" -> {
                FieldDescriptor kind = fields.get(random.nextInt(depth > 3 ? 4 : fields.size()));
                message.setField(kind, value(random, kind, depth));
            }
            case "Struct" ->
                message.addRepeatedField(
                        fields.get(0), entry(random, fields.get(0).getMessageType(), depth));
            case "ListValue" -> message.addRepeatedField(fields.get(0), value(random, fields.get(0), depth));
            default -> message.setField(fields.get(0), value(random, fields.get(0), depth));
        }
        return message.build();
    }

    private static DynamicMessage entry(Random random, Descriptor type, int depth) {
        DynamicMessage.Builder entry = DynamicMessage.newBuilder(type);
        type.getFields().forEach(field -> entry.setField(field, value(random, field, depth)));
        return entry.build();
    }

    private static Object value(Random random, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case INT -> random.nextBoolean() ? random.nextInt() : random.nextInt(3);
            case LONG -> random.nextBoolean() ? random.nextLong() : (long) random.nextInt(3);
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> "grün" + random.nextInt(100);
            // Bytes that are text: only those can become a string.
            case BYTE_STRING -> ByteString.copyFromUtf8("blau" + random.nextInt(100));
            case ENUM ->
                field.getEnumType()
                        .getValues()
                        .get(random.nextInt(field.getEnumType().getValues().size()));
            case MESSAGE -> message(random, field.getMessageType(), depth + 1);
        };
    }
}
