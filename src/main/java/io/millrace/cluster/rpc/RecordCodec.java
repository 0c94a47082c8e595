package io.millrace.cluster.rpc;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the components of a record, and reads them into its canonical constructor. Immutable. */
final class RecordCodec {
    private final Constructor<?> constructor;

    /** The constructor's arguments, of which only the omitted ones are set. */
    private final Object[] defaults;

    private final List<Field> fields;

    /** @param mayBeMissing whether the message of an older broker can end before it */
    private record Field(int index, Method accessor, PeerCodec codec, boolean mayBeMissing) {}

    static PeerCodec of(Class<?> type, WireFormat format) {
        RecordCodec codec = new RecordCodec(type, format);
        return new PeerCodec(codec::write, codec::read);
    }

    private RecordCodec(Class<?> type, WireFormat format) {
        RecordComponent[] components = type.getRecordComponents();
        List<String> names = Stream.of(components).map(RecordComponent::getName).toList();
        List<String> declared = new ArrayList<>(names);
        defaults = new Object[components.length];
        for (WireFormat.Omitted omitted :
                format.rules(WireFormat.Omitted.class, type).toList()) {
            if (!declared.remove(omitted.component())) {
                throw new IllegalArgumentException(type.getName() + " has no component " + omitted.component());
            }
            defaults[names.indexOf(omitted.component())] = omitted.value();
        }
        List<String> sent = format.rules(WireFormat.Ordered.class, type)
                .map(WireFormat.Ordered::components)
                .findFirst()
                .orElse(declared);
        if (!Set.copyOf(sent).equals(Set.copyOf(declared))) {
            throw new IllegalArgumentException("the order of " + type.getName() + " must list " + declared);
        }
        fields = sent.stream()
                .map(name -> {
                    RecordComponent component = components[names.indexOf(name)];
                    Method accessor = component.getAccessor();
                    accessor.setAccessible(true);
                    return new Field(
                            names.indexOf(name),
                            accessor,
                            PeerCodec.of(component.getGenericType(), format),
                            component.getType() == Optional.class && name.equals(sent.get(sent.size() - 1)));
                })
                .toList();
        try {
            constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(type.getName() + " has no canonical constructor", impossible);
        }
        constructor.setAccessible(true);
    }

    private void write(DataOutputStream out, Object record) throws IOException {
        try {
            for (Field field : fields) {
                field.codec().write(out, field.accessor().invoke(record));
            }
        } catch (ReflectiveOperationException failed) {
            throw invalid(failed);
        }
    }

    private Object read(DataInputStream in) throws IOException {
        Object[] arguments = defaults.clone();
        for (Field field : fields) {
            arguments[field.index()] = field.mayBeMissing() && in.available() == 0
                    ? Optional.empty()
                    : field.codec().read(in);
        }
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException rejected) {
            throw invalid(rejected);
        }
    }

    private IOException invalid(ReflectiveOperationException failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return new IOException(
                "invalid " + constructor.getDeclaringClass().getSimpleName() + ": " + cause.getMessage(), cause);
    }
}
