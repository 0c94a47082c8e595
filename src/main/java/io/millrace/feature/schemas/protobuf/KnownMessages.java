package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds messages by their full names. Stateless. */
final class KnownMessages {
    private KnownMessages() {}

    /** Searches the given messages and their nested messages. */
    static Optional<Descriptor> find(List<Descriptor> messages, String fullName) {
        for (Descriptor message : messages) {
            if (message.getFullName().equals(fullName)) {
                return Optional.of(message);
            }
            if (fullName.startsWith(message.getFullName() + ".")) {
                return find(message.getNestedTypes(), fullName);
            }
        }
        return Optional.empty();
    }

    /** Searches a file and its transitive imports. */
    static Optional<Descriptor> find(FileDescriptor file, String fullName) {
        Deque<FileDescriptor> open = new ArrayDeque<>(List.of(file));
        Set<String> seen = new HashSet<>();
        while (!open.isEmpty()) {
            FileDescriptor next = open.removeFirst();
            Optional<Descriptor> found = find(next.getMessageTypes(), fullName);
            if (found.isPresent()) {
                return found;
            }
            next.getDependencies().stream()
                    .filter(imported -> seen.add(imported.getFullName()))
                    .forEach(open::addLast);
        }
        return Optional.empty();
    }
}
