package io.millrace.cli.terminal;

import io.millrace.common.config.source.Quantity;
import io.millrace.common.text.Durations;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** Parses durations from the command line. */
public final class DurationText {
    /** Marks a command whose own output includes the {@link #warnings}. */
    public interface ReportsWarnings {}

    private DurationText() {}

    /** Converts the value of an option of type {@link Duration}. */
    public static Duration parse(String text) {
        return Durations.parse(text)
                .orElseThrow(() ->
                        new TypeConversionException("'" + text + "' is not a duration such as " + Durations.EXAMPLES));
    }

    /** Converts a duration for an option that also takes a plain number of seconds. */
    public static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            try {
                return Integer.valueOf(Quantity.normalize("seconds", text));
            } catch (NumberFormatException invalid) {
                throw new TypeConversionException(
                        "'" + text + "' is not a whole number of seconds or a duration such as " + Durations.EXAMPLES);
            }
        }
    }

    /** Like {@link Seconds}, for an option of type {@link Duration}. */
    public static final class OrSeconds implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return parse(text.matches("\\d+") ? text + "s" : text);
        }
    }

    /** Like {@link Seconds}, for an option of type double. */
    public static final class FractionalSeconds implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            try {
                return text.matches(".*[a-zA-Z]") ? parse(text).toMillis() / 1_000.0 : Double.parseDouble(text);
            } catch (NumberFormatException invalid) {
                throw new TypeConversionException("'" + text + "' is not a number of seconds");
            }
        }
    }

    /** Returns warnings about the durations in a command line, including those in {@code key=value} arguments. */
    public static List<String> warnings(ParseResult parsed) {
        if (parsed.hasSubcommand()) {
            return warnings(parsed.subcommand());
        }
        if (parsed.commandSpec().userObject() instanceof ReportsWarnings) {
            return List.of();
        }
        return parsed.matchedArgs().stream()
                .flatMap(argument ->
                        argument.originalStringValues().stream().flatMap(text -> warning(argument, text).stream()))
                .distinct()
                .toList();
    }

    private static Optional<String> warning(ArgSpec argument, String text) {
        int equals = text.indexOf('=');
        if (argument.typeInfo().isMap() && equals > 0) {
            return Quantity.warning(text.substring(0, equals), text.substring(equals + 1));
        }
        boolean isDuration = List.of("time", "position").contains(argument.paramLabel())
                || List.of(argument.auxiliaryTypes()).contains(Duration.class)
                || Arrays.stream(argument.converters())
                        .anyMatch(converter -> converter instanceof Seconds || converter instanceof FractionalSeconds);
        return isDuration ? Durations.warning(text) : Optional.empty();
    }
}
