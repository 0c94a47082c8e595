package io.millrace.cluster.rpc;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How the Java types of a message map to bytes. Immutable.
 *
 * <pre>
 *   primitives          as DataOutput writes them
 *   String, ByteBuffer  int32 length, then the bytes; strings in UTF-8
 *   enum                its name
 *   record              its components in order
 *   List, Set, Map      int32 count, then the elements or the keys and values
 *   Optional            boolean, then the value if true
 *   Outcome             boolean, then the value if true, and otherwise the error's reason and message
 *   sealed interface    int8 index in its {@link #variants}, then the record
 * </pre>
 *
 * <p>A message can grow only by an {@code Optional} at its very end, which older brokers ignore and which is empty if they omit it. Any
 * other change to its records needs a request with a new name.
 */
public final class WireFormat {
    public static final WireFormat STANDARD = new WireFormat(false, List.of())
            .omit(OperationError.class, "recordErrors", List.of())
            .convert(Reason.class, String.class, Reason::name, Reason::named);

    /** For existing messages whose strings are written by {@code writeUTF}, which allows only 65,535 bytes. */
    public static final WireFormat SHORT_STRINGS = new WireFormat(true, STANDARD.rules);

    private final boolean shortStrings;
    private final List<Rule> rules;

    /** An exception to the mapping for one type. */
    sealed interface Rule {
        Class<?> type();
    }

    record Converted<T, W>(Class<T> type, Class<W> wireType, Function<T, W> toWire, Function<W, T> fromWire)
            implements Rule {}

    record Omitted(Class<?> type, String component, Object value) implements Rule {}

    record Ordered(Class<?> type, List<String> components) implements Rule {}

    record Variants(Class<?> type, List<Class<?>> subtypes) implements Rule {}

    private WireFormat(boolean shortStrings, List<Rule> rules) {
        this.shortStrings = shortStrings;
        this.rules = rules;
    }

    /** Sends a type as another. A function that throws makes the message invalid. */
    public <T, W> WireFormat convert(Class<T> type, Class<W> wireType, Function<T, W> toWire, Function<W, T> fromWire) {
        return with(new Converted<>(type, wireType, toWire, fromWire));
    }

    /** Leaves out a component of a record. The receiver gets {@code value} in its place. */
    public WireFormat omit(Class<? extends Record> type, String component, Object value) {
        return with(new Omitted(type, component, value));
    }

    /** Sends the components of a record in another order than it declares them. */
    public WireFormat order(Class<? extends Record> type, String... components) {
        return with(new Ordered(type, List.of(components)));
    }

    /** Numbers the subtypes of a sealed interface from 0. Others cannot be sent. */
    public WireFormat variants(Class<?> type, Class<?>... subtypes) {
        return with(new Variants(type, List.of(subtypes)));
    }

    private WireFormat with(Rule rule) {
        List<Rule> all = new ArrayList<>(rules);
        all.add(rule);
        return new WireFormat(shortStrings, List.copyOf(all));
    }

    boolean hasShortStrings() {
        return shortStrings;
    }

    <R extends Rule> Stream<R> rules(Class<R> kind, Class<?> type) {
        return rules.stream()
                .filter(rule -> rule.type() == type && kind.isInstance(rule))
                .map(kind::cast);
    }
}
