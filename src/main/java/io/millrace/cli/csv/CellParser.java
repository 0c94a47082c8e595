package io.millrace.cli.csv;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.millrace.cli.csv.CsvOptions.DecimalSeparator;
import io.millrace.common.text.Whitespace;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts the text of cells. It rejects whatever could mean two things, or would lose information. Immutable. */
final class CellParser {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern INTEGER = Pattern.compile("[-+]?\\d+");
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+|(?=\\.))(\\.\\d+)?([eE][-+]?\\d{1,4})?");
    private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0\\d.*");
    private static final Pattern THOUSANDS = Pattern.compile("[-+]?[1-9]\\d{0,2}\\.\\d{3}");

    /** From 1973 to the year 2286. Fewer digits are probably seconds or a date, and more are a smaller unit. */
    private static final Pattern EPOCH_MS = Pattern.compile("[1-9]\\d{11,12}");

    /** Thrown for a cell that cannot be converted. The message continues a sentence that starts with the cell. */
    static final class InvalidCell extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidCell(String problem) {
            super(problem);
        }
    }

    private final boolean decimalComma;

    /** Locales that write {@code 1.234} for 1234 also avoid the comma as a delimiter. */
    private final boolean pointMayGroupDigits;

    private final Optional<ZoneId> zone;

    CellParser(CsvOptions options, CsvDialect dialect) {
        this.decimalComma = options.decimalSeparator.equals(Optional.of(DecimalSeparator.COMMA));
        this.pointMayGroupDigits = options.decimalSeparator.isEmpty() && dialect.delimiter() != ',';
        this.zone = options.timeZone;
    }

    /** Returns the cell as JSON, or empty if it is blank and the type has no such value. */
    Optional<String> json(String cell, ColumnType type) throws InvalidCell {
        String text = type == ColumnType.STRING ? cell : Whitespace.strip(cell);
        if (text.isEmpty() && type != ColumnType.STRING) {
            return Optional.empty();
        }
        return Optional.of(
                switch (type) {
                    case STRING -> string(text);
                    case INTEGER -> integer(text);
                    case NUMBER -> number(text);
                    case BOOLEAN -> bool(text);
                    case DATE -> string(date(text));
                    case JSON -> embedded(text);
                });
    }

    static String string(String text) {
        if (!needsEscapes(text)) {
            return '"' + text + '"';
        }
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, json);
        return json.append('"').toString();
    }

    @SuppressWarnings("LoopOverCharArray") // charAt is slower, once it has seen both Latin-1 and other strings.
    private static boolean needsEscapes(String text) {
        for (char next : text.toCharArray()) {
            if (next < ' ' || next == '"' || next == '\\') {
                return true;
            }
        }
        return false;
    }

    private static String integer(String text) throws InvalidCell {
        if (!INTEGER.matcher(text).matches()) {
            throw new InvalidCell("is not an integer. Write all its digits, without separators or an exponent.");
        }
        return withoutPadding(text);
    }

    private String number(String text) throws InvalidCell {
        String plain = decimalComma ? text.replace(',', '.') : text;
        if ((decimalComma && text.contains(".")) || !NUMBER.matcher(plain).matches()) {
            throw new InvalidCell("is not a number with a decimal " + (decimalComma ? "comma" : "point")
                    + ". Remove thousands separators and units, and check --decimal-separator.");
        }
        if (pointMayGroupDigits && THOUSANDS.matcher(text).matches()) {
            throw new InvalidCell("could have a decimal point or a thousands separator. For a decimal point, use"
                    + " --decimal-separator point.");
        }
        String number = withoutPadding(plain);
        return number.startsWith(".") ? "0" + number : number.replace("-.", "-0.");
    }

    private static String withoutPadding(String number) throws InvalidCell {
        if (LEADING_ZERO.matcher(number).matches()) {
            throw new InvalidCell("would lose its leading zeros as a number. Remove them, or use a string column.");
        }
        return number.startsWith("+") ? number.substring(1) : number;
    }

    private static String bool(String text) throws InvalidCell {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> "true";
            case "false", "0" -> "false";
            default -> throw new InvalidCell("is not true, false, 1 or 0.");
        };
    }

    private static String embedded(String text) throws InvalidCell {
        try (JsonParser parser = JSON.createParser(text)) {
            parser.nextToken();
            parser.skipChildren();
            if (parser.nextToken() != null) {
                throw new InvalidCell("has more than one JSON value.");
            }
            return text;
        } catch (IOException malformed) {
            throw new InvalidCell("is not valid JSON.");
        }
    }

    private static String date(String text) throws InvalidCell {
        time(text);
        return text.replace(' ', 'T');
    }

    private static TemporalAccessor time(String text) throws InvalidCell {
        try {
            return text.contains(":")
                    ? DateTimeFormatter.ISO_DATE_TIME.parseBest(
                            text.replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from)
                    : LocalDate.parse(text);
        } catch (DateTimeParseException unknownForm) {
            throw new InvalidCell("is not an ISO 8601 date or time, such as 2026-01-31 or 2026-01-31T12:00:00Z.");
        }
    }

    /** Returns a record timestamp in epoch milliseconds. */
    long timestampMs(String cell) throws InvalidCell {
        String text = Whitespace.strip(cell);
        if (INTEGER.matcher(text).matches()) {
            if (!EPOCH_MS.matcher(text).matches()) {
                throw new InvalidCell(
                        "is not in epoch milliseconds, which have 12 or 13 digits. Use those or ISO 8601.");
            }
            return Long.parseLong(text);
        }
        TemporalAccessor time = time(text);
        OffsetDateTime exact = time instanceof OffsetDateTime given
                ? given
                : inZone(time instanceof LocalDate day ? day.atStartOfDay() : LocalDateTime.from(time));
        if (exact.toEpochSecond() < 0 || exact.getYear() > 9999) {
            throw new InvalidCell("is outside the range of record timestamps, which starts in 1970.");
        }
        return exact.toInstant().toEpochMilli();
    }

    private OffsetDateTime inZone(LocalDateTime local) throws InvalidCell {
        ZoneId known = zone.orElseThrow(() -> new InvalidCell("has no UTC offset. Specify --time-zone, such as UTC."));
        List<ZoneOffset> offsets = known.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new InvalidCell((offsets.isEmpty() ? "does not exist" : "occurs twice") + " in " + known
                    + ", because the clocks change. Add its UTC offset.");
        }
        return local.atOffset(offsets.get(0));
    }

    static int partition(String cell, int partitionCount) throws InvalidCell {
        String text = Whitespace.strip(cell);
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) >= partitionCount) {
            throw new InvalidCell("is not a partition of the topic. Expected 0 to " + (partitionCount - 1) + ".");
        }
        return Integer.parseInt(text);
    }
}
