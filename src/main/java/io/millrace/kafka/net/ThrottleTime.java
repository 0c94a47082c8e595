package io.millrace.kafka.net;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;

/** Sets the throttle time of a response. Most responses have the field, but they share no common type. Stateless. */
final class ThrottleTime {
    private static final ClassValue<Optional<MethodHandle>> SETTERS = new ClassValue<>() {
        @Override
        protected Optional<MethodHandle> computeValue(Class<?> type) {
            try {
                MethodHandle setter = MethodHandles.publicLookup()
                        .findVirtual(type, "setThrottleTimeMs", MethodType.methodType(type, int.class));
                return Optional.of(setter.asType(MethodType.methodType(Object.class, Object.class, int.class)));
            } catch (NoSuchMethodException | IllegalAccessException without) {
                return Optional.empty();
            }
        }
    };

    private ThrottleTime() {}

    @SuppressWarnings("ReferenceEquality")
    static void set(ApiMessage response, int waitMs) {
        Optional<MethodHandle> setter = SETTERS.get(response.getClass());
        if (setter.isPresent()) {
            try {
                Object same = setter.get().invokeExact((Object) response, waitMs);
                assert same == response;
            } catch (Throwable bug) {
                throw new IllegalStateException("cannot set the throttle time of a response", bug);
            }
        }
    }
}
