package io.millrace.fault;

import java.util.Map;
import java.util.stream.Collectors;

/** Broker configs for one run of a fault test, each given as {@code -Dmillrace.fault.set.KEY=VALUE}. Stateless. */
final class ConfigOverrides {
    private static final String PREFIX = "millrace.fault.set.";

    private ConfigOverrides() {}

    static Map<String, String> fromSystemProperties() {
        return System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith(PREFIX))
                .collect(Collectors.toMap(name -> name.substring(PREFIX.length()), System::getProperty));
    }
}
