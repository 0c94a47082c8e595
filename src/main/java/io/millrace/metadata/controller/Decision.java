package io.millrace.metadata.controller;

import io.millrace.metadata.MetadataChange;
import java.util.List;

/**
 * The result of evaluating a command: the changes to commit, and the reply to send once they are committed. Immutable.
 *
 * @param changes empty if nothing needs to change
 */
public record Decision<R>(List<MetadataChange> changes, R reply) {
    public Decision {
        changes = List.copyOf(changes);
    }
}
