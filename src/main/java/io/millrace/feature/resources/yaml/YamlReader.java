package io.millrace.feature.resources.yaml;

import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.resources.yaml.YamlNode.Entry;
import io.millrace.feature.resources.yaml.YamlNode.Mapping;
import io.millrace.feature.resources.yaml.YamlNode.Scalar;
import io.millrace.feature.resources.yaml.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Builds the tree of one YAML document from the parser's events. An alias counts with the full size of its anchor, so
 * the limits also bound the work of whatever walks the tree. Confined to one call of {@link #read}.
 */
public final class YamlReader {
    private static final int MAX_VALUES = 500_000;
    private static final int MAX_CHARACTERS = 16_000_000;
    private static final int MAX_DEPTH = 32;
    private static final String MERGE_KEY = "<<";
    private static final String STRING_TAG = "tag:yaml.org,2002:str";

    /** Spaces that text copied from a web page or a chat can have. To YAML they are letters. */
    private static final Pattern UNICODE_SPACE = Pattern.compile("[\\p{Zs}\\u200b\\u2060\\ufeff&&[^ ]]");

    /** Such a space where it was meant as indentation or as a separator, and not as part of the text. */
    private static final Pattern MISPLACED_SPACE =
            Pattern.compile("(?<=^|^-|:)" + UNICODE_SPACE + "|" + UNICODE_SPACE + "$");

    private final Iterator<Event> events;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private long values;
    private long characters;
    private int lastLine = 1;

    private record Anchored(YamlNode node, long values, long characters) {}

    private YamlReader(String text) {
        LoadSettings settings =
                LoadSettings.builder().setCodePointLimit(MAX_CHARACTERS).build();
        this.events = new Parse(settings).parseString(text).iterator();
    }

    /**
     * Returns the document, which is a null scalar if the text has none.
     *
     * @throws InvalidFileException with a message that never quotes the offending line, which may hold a secret
     */
    public static YamlNode read(String text) {
        YamlReader reader = new YamlReader(text);
        try {
            return reader.document();
        } catch (MarkedYamlEngineException malformed) {
            throw syntaxError(text, malformed);
        } catch (ReaderException unprintable) {
            int at = Math.max(0, text.indexOf(unprintable.getCodePoint()));
            throw new InvalidFileException(
                    (int) text.substring(0, at)
                                    .chars()
                                    .filter(each -> each == '\n')
                                    .count()
                            + 1,
                    String.format(
                            Locale.ROOT,
                            "The character U+%04X is not allowed in YAML. Remove it.",
                            unprintable.getCodePoint()));
        } catch (YamlEngineException unreadable) {
            throw new InvalidFileException(
                    reader.lastLine, "Invalid YAML: " + EmbeddedMessage.asSentence(unreadable.getMessage()));
        }
    }

    private static InvalidFileException syntaxError(String text, MarkedYamlEngineException malformed) {
        int line = line(malformed.getProblemMark());
        String source = sourceLine(text, line);
        if (source.contains("\t")) {
            return new InvalidFileException(line, "The line has a tab, which YAML does not allow here. Use spaces.");
        }
        int begin = line(malformed.getContextMark());
        Optional<InvalidFileException> space = spaceError(UNICODE_SPACE, source, line)
                .or(() -> spaceError(MISPLACED_SPACE, sourceLine(text, begin), begin));
        if (space.isPresent()) {
            return space.get();
        }
        String context = String.valueOf(malformed.getContext());
        if (context.contains("alias")) {
            return new InvalidFileException(line, "A value that begins with * must be in quotes, such as \"*\".");
        }
        return new InvalidFileException(
                line,
                "Invalid YAML: " + EmbeddedMessage.asClause(malformed.getProblem())
                        + (begin > 0 && begin != line ? " (" + context + " that begins on line " + begin + ")" : "")
                        + ". Check the indentation, the colons and the quotes.");
    }

    private static String sourceLine(String text, int line) {
        return line == 0 ? "" : text.lines().skip(line - 1).findFirst().orElse("");
    }

    private static Optional<InvalidFileException> spaceError(Pattern spaces, String text, int line) {
        return spaces.matcher(text).results().findFirst().map(found -> {
            int space = found.group().charAt(0);
            return new InvalidFileException(
                    line,
                    String.format(
                            Locale.ROOT,
                            "The line has a %s (U+%04X), which YAML reads as text. Use ordinary spaces.",
                            space == '\u00a0' ? "no-break space" : "special space",
                            space));
        });
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(found -> found.getLine() + 1).orElse(0);
    }

    private YamlNode document() {
        YamlNode document = new Scalar(1, "", true);
        while (events.hasNext()) {
            if (events.next() instanceof NodeEvent start) {
                YamlNode next = node(start, 0);
                if (!next.isNull() && !document.isNull()) {
                    throw next.error("A second YAML document begins here. Remove the '---' line and merge the two.");
                }
                document = next.isNull() ? document : next;
            }
        }
        return document;
    }

    private YamlNode node(NodeEvent event, int depth) {
        int line = line(event.getStartMark());
        lastLine = line;
        if (depth > MAX_DEPTH) {
            throw new InvalidFileException(line, "Values are nested more than " + MAX_DEPTH + " levels deep.");
        }
        if (event instanceof AliasEvent alias) {
            Anchored anchored = anchors.get(alias.getAlias().getValue());
            if (anchored == null) {
                throw new InvalidFileException(
                        line,
                        "The alias has no complete anchor before it. A value that begins with * must be in quotes.");
            }
            count(line, anchored.values(), anchored.characters());
            return anchored.node();
        }
        long valuesBefore = values;
        long charactersBefore = characters;
        YamlNode node = event instanceof ScalarEvent scalar
                ? scalar(scalar, line)
                : collection((CollectionStartEvent) event, line, depth);
        event.getAnchor()
                .ifPresent(anchor -> anchors.put(
                        anchor.getValue(), new Anchored(node, values - valuesBefore, characters - charactersBefore)));
        return node;
    }

    private Scalar scalar(ScalarEvent event, int line) {
        rejectTag(event.getTag().filter(tag -> !tag.equals(STRING_TAG)), line);
        if (event.isPlain()) {
            spaceError(MISPLACED_SPACE, event.getValue(), line).ifPresent(error -> {
                throw error;
            });
        }
        count(line, 1, event.getValue().length());
        return new Scalar(
                line, event.getValue(), event.isPlain() && event.getTag().isEmpty());
    }

    private YamlNode collection(CollectionStartEvent start, int line, int depth) {
        rejectTag(start.getTag(), line);
        count(line, 1, 0);
        List<YamlNode> children = new ArrayList<>();
        for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
            children.add(node((NodeEvent) next, depth + 1));
        }
        return start instanceof MappingStartEvent ? mapping(line, children) : new Sequence(line, List.copyOf(children));
    }

    private static Mapping mapping(int line, List<YamlNode> keysAndValues) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (int index = 0; index < keysAndValues.size(); index += 2) {
            YamlNode written = keysAndValues.get(index);
            if (!(written instanceof Scalar key)) {
                throw written.error("A key must be a single value. Put text that begins with { or [ in quotes.");
            }
            Entry earlier = entries.put(key.text(), new Entry(key, keysAndValues.get(index + 1)));
            if (earlier != null) {
                throw key.error("Duplicate key '%s'. It is already set on line %s."
                        .formatted(key.text(), earlier.key().line()));
            }
        }
        Entry merge = entries.get(MERGE_KEY);
        if (merge != null && merge.key().plain()) {
            entries.remove(MERGE_KEY);
            for (YamlNode source : merge.value().oneOrMore()) {
                source.entries("The value of " + MERGE_KEY)
                        .forEach(entry -> entries.putIfAbsent(entry.key().text(), entry));
            }
        }
        return new Mapping(line, List.copyOf(entries.values()));
    }

    private static void rejectTag(Optional<String> tag, int line) {
        if (tag.isPresent()) {
            throw new InvalidFileException(
                    line, "YAML tags are not supported. A value that begins with ! must be in quotes.");
        }
    }

    private void count(int line, long moreValues, long moreCharacters) {
        values += moreValues;
        characters += moreCharacters;
        if (values > MAX_VALUES || characters > MAX_CHARACTERS) {
            throw new InvalidFileException(
                    line,
                    ("With its aliases expanded, the file has more than %s keys and values or %s characters."
                                    + " Use fewer aliases, or split the file.")
                            .formatted(MAX_VALUES, MAX_CHARACTERS));
        }
    }
}
