package io.millrace.feature.views;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A schema with a nested record, whose fields are randomly renamed and added. Its slots are what a field is under any name. */
final class EvolvingSchema {
    static final int SECRET = 0;

    private final boolean isAvro;

    /** The names that each slot has had, oldest first. The secret is a string, and the others are integers. */
    private final List<List<String>> slots = new ArrayList<>();

    private final List<String> parent = new ArrayList<>(List.of("parent"));
    private int nextName;
    private int version;

    EvolvingSchema(boolean isAvro) {
        this.isAvro = isAvro;
        addSlot();
        addSlot();
    }

    void evolve(Random random) {
        version++;
        for (List<String> names :
                Stream.concat(slots.stream(), Stream.of(parent)).toList()) {
            if (random.nextBoolean()) {
                names.add("f" + nextName++);
            }
        }
        if (random.nextInt(4) > 0) {
            addSlot();
        }
    }

    private void addSlot() {
        slots.add(new ArrayList<>(List.of("f" + nextName++)));
    }

    int slotCount() {
        return slots.size();
    }

    int defaultOf(int slot) {
        return isAvro ? slot % 2 : 0;
    }

    /** Returns the path to a slot, by any of the names that it and its parent have had. */
    String anyPath(int slot, Random random) {
        List<String> names = slots.get(slot);
        return "value." + parent.get(random.nextInt(parent.size())) + "." + names.get(random.nextInt(names.size()));
    }

    private static String current(List<String> names) {
        return names.get(names.size() - 1);
    }

    JsonObject value(int id, String secret, List<Integer> numbers) {
        JsonObject inner = new JsonObject();
        for (int slot = 0; slot < slots.size(); slot++) {
            inner.put(current(slots.get(slot)), slot == SECRET ? secret : numbers.get(slot));
        }
        return new JsonObject().put("id", id).put(current(parent), inner);
    }

    String text() {
        IntStream all = IntStream.range(0, slots.size());
        if (!isAvro) {
            return "syntax = \"proto3\"; message Outer { int32 id = 1; Inner %s = 2; } message Inner { %s }"
                    .formatted(
                            current(parent),
                            all.mapToObj(slot -> "%s %s = %s;"
                                            .formatted(
                                                    slot == SECRET ? "string" : "int32",
                                                    current(slots.get(slot)),
                                                    slot + 1))
                                    .collect(Collectors.joining(" ")));
        }
        JsonObject inner = avroRecord(
                "Inner" + version,
                all.mapToObj(slot -> slot == SECRET
                                ? avroField(slots.get(slot), "string")
                                : avroField(slots.get(slot), "int").put("default", defaultOf(slot)))
                        .toList());
        inner.put("aliases", version == 0 ? List.of() : List.of("Inner" + (version - 1)));
        return avroRecord("Outer", List.of(avroField(List.of("id"), "int"), avroField(parent, inner)))
                .encode();
    }

    private static JsonObject avroRecord(String name, List<JsonObject> fields) {
        return new JsonObject().put("type", "record").put("name", name).put("fields", fields);
    }

    /** Only the previous name is an alias, so earlier ones are known only through other versions. */
    private static JsonObject avroField(List<String> names, Object type) {
        return new JsonObject()
                .put("name", current(names))
                .put("type", type)
                .put("aliases", names.subList(Math.max(0, names.size() - 2), names.size() - 1));
    }
}
