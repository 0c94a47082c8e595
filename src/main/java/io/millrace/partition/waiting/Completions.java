package io.millrace.partition.waiting;

import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.List;

/**
 * The completions of one duty cycle, grouped by context so that each context costs a single thread hop.
 *
 * <p>Confined to the partition owner's context.
 */
public final class Completions {
    /** Few contexts wait on one owner (one for each event loop), so a scan beats a map. */
    private final List<Group> groups = new ArrayList<>();

    private record Group(Context context, List<Completion> completions) {}

    @SuppressWarnings("ReferenceEquality")
    public void add(Completion completion) {
        Context context = completion.context();
        for (Group group : groups) {
            if (group.context() == context) {
                group.completions().add(completion);
                return;
            }
        }
        Group group = new Group(context, new ArrayList<>());
        group.completions().add(completion);
        groups.add(group);
    }

    /** Dispatches all completions and clears this object. */
    public void dispatch() {
        for (Group group : groups) {
            group.context().runOnContext(ignored -> group.completions().forEach(Completion::deliver));
        }
        groups.clear();
    }
}
