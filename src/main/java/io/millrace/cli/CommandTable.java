package io.millrace.cli;

import io.millrace.common.Invariants;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The top-level commands, in the order in which the help lists them. A command is created, and its classes are loaded,
 * only if it is run or listed. Confined to the thread that runs the command.
 */
public final class CommandTable {

    private record Entry(String name, Supplier<Object> command) {}

    private final List<Entry> entries = new ArrayList<>();

    CommandTable() {}

    void add(String name, Supplier<Object> command) {
        insert(entries.size(), name, command);
    }

    /** Adds a Picocli command directly after the command named {@code previous}. */
    public void addAfter(String previous, String name, Supplier<Object> command) {
        int index = indexOf(previous);
        Invariants.check(index >= 0, "there is no command %s to list %s after", previous, name);
        insert(index + 1, name, command);
    }

    private void insert(int index, String name, Supplier<Object> command) {
        Invariants.check(!contains(name), "the command %s is listed twice", name);
        entries.add(index, new Entry(name, command));
    }

    boolean contains(String name) {
        return indexOf(name) >= 0;
    }

    private int indexOf(String name) {
        for (int index = 0; index < entries.size(); index++) {
            if (entries.get(index).name().equals(name)) {
                return index;
            }
        }
        return -1;
    }

    void forEach(BiConsumer<String, Supplier<Object>> action) {
        entries.forEach(entry -> action.accept(entry.name(), entry.command()));
    }
}
