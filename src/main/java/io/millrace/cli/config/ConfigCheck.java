package io.millrace.cli.config;

import io.millrace.cli.start.StartRequest;
import io.millrace.common.config.ConfigValue;
import java.util.List;
import java.util.Map;

/** Loads a broker's configuration as {@code start} does, without starting it. The composition root provides it. */
@FunctionalInterface
public interface ConfigCheck {
    Result check(StartRequest request);

    /**
     * What a broker would start with.
     *
     * @param origins where each key was set
     */
    record Result(List<ConfigValue> configs, Map<String, String> origins, List<String> warnings, List<String> errors) {}
}
