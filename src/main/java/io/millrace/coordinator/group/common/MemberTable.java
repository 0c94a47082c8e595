package io.millrace.coordinator.group.common;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The members of a group by ID, in join order, with their heap size. Owned by its group.
 *
 * @param <M> the immutable member type
 */
public final class MemberTable<M> {

    private final Map<String, M> byId = new LinkedHashMap<>();
    private final ToLongFunction<M> size;
    private long heapBytes;

    public MemberTable(ToLongFunction<M> size) {
        this.size = size;
    }

    public @Nullable M get(String memberId) {
        return byId.get(memberId);
    }

    public M getOrDefault(String memberId, M otherwise) {
        return byId.getOrDefault(memberId, otherwise);
    }

    public void put(String memberId, M member) {
        M before = byId.put(memberId, member);
        heapBytes += size.applyAsLong(member) - (before == null ? 0 : size.applyAsLong(before));
    }

    /** Does nothing if there is no such member. */
    public void update(String memberId, UnaryOperator<M> change) {
        M before = byId.get(memberId);
        if (before != null) {
            put(memberId, change.apply(before));
        }
    }

    /** Returns the member that was removed. */
    @CanIgnoreReturnValue
    public Optional<M> remove(String memberId) {
        M removed = byId.remove(memberId);
        heapBytes -= removed == null ? 0 : size.applyAsLong(removed);
        return Optional.ofNullable(removed);
    }

    /** Returns a view of the members. */
    public Collection<M> values() {
        return Collections.unmodifiableCollection(byId.values());
    }

    public boolean isEmpty() {
        return byId.isEmpty();
    }

    public long heapBytes() {
        return heapBytes;
    }
}
