package io.millrace.filter.cel;

import com.google.common.collect.Sets;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind;
import dev.cel.common.ast.CelExprVisitor;
import io.millrace.filter.RecordFilter.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the record fields that an expression references, such as {@code value.price}, and whether any record had them.
 * A field that never appears is probably misspelled, which would otherwise look like a filter without matches. Several
 * threads can observe records at once.
 */
final class UsedFields {
    private static final List<String> ROOTS = List.of("key", "value", "headers");

    private static final int MAX_SIBLINGS = 12;

    /** A field, identified by its path from a variable. */
    private static final class Field {
        private final List<String> path;
        private volatile boolean seen;
        private volatile boolean missed;
        /** The names that were found at the level where the field was expected. */
        private final Set<String> siblings = new ConcurrentSkipListSet<>();

        Field(List<String> path) {
            this.path = path;
        }
    }

    private final List<Field> fields;

    private final List<TestedField> tested;

    private final Set<List<String>> negated;
    private final Set<List<String>> declaredOptional;
    private final Set<Input> inputs;
    private final Set<String> names;
    private volatile boolean hasSeenAll;

    private UsedFields(List<List<String>> paths, List<CelExpr> nodes) {
        this.inputs = nodes.stream()
                .filter(node -> node.getKind() == ExprKind.Kind.IDENT)
                .flatMap(node -> inputsOf(node.ident().name()))
                .collect(Sets.toImmutableEnumSet());
        this.names = nodes.stream().flatMap(UsedFields::nameIn).collect(Collectors.toUnmodifiableSet());
        this.fields = paths.stream().map(Field::new).toList();
        this.negated = calls(nodes, "!_").flatMap(UsedFields::presenceTests).collect(Collectors.toUnmodifiableSet());
        this.declaredOptional = calls(nodes, "@in")
                .map(node -> node.call().args())
                .filter(args -> args.get(0).getKind() == ExprKind.Kind.CONSTANT)
                .flatMap(args -> nameIn(args.get(0)).map(name -> below(args.get(1), name)))
                .collect(Collectors.toUnmodifiableSet());
        this.tested = Stream.concat(nodes.stream().flatMap(UsedFields::presenceTests), paths.stream())
                .filter(path -> !path.isEmpty())
                .distinct()
                .map(TestedField::new)
                .toList();
    }

    private static Stream<CelExpr> calls(List<CelExpr> nodes, String function) {
        return nodes.stream()
                .filter(node -> node.getKind() == ExprKind.Kind.CALL
                        && node.call().function().equals(function));
    }

    private static Stream<List<String>> presenceTests(CelExpr node) {
        if (node.getKind() == ExprKind.Kind.SELECT && node.select().testOnly()) {
            return Stream.of(below(node.select().operand(), node.select().field()));
        }
        return node.getKind() == ExprKind.Kind.CALL
                ? node.call().args().stream().flatMap(UsedFields::presenceTests)
                : Stream.empty();
    }

    /** Returns the fields in negated presence tests. */
    Stream<TestedField> excluded() {
        return tested.stream().filter(field -> negated.contains(field.path()));
    }

    /** Returns the fields that no record has had, except those that the expression tests with the operator {@code in}. */
    Stream<TestedField> unseen() {
        return tested.stream().filter(field -> !field.isSeen() && !declaredOptional.contains(field.path()));
    }

    /** Collects the fields that an expression requires, excluding those that it only tests with {@code has}. */
    static UsedFields of(CelAbstractSyntaxTree tree) {
        List<CelExpr> nodes = new ArrayList<>();
        new CelExprVisitor() {
            @Override
            public void visit(CelExpr node) {
                nodes.add(node);
                super.visit(node);
            }
        }.visit(tree);
        return new UsedFields(
                nodes.stream()
                        .map(UsedFields::path)
                        .filter(path -> path.size() > 1)
                        .distinct()
                        .toList(),
                nodes);
    }

    private static Stream<Input> inputsOf(String variable) {
        return switch (variable) {
            case "key", "key_text" -> Stream.of(Input.KEY);
            case "value", "value_text" -> Stream.of(Input.VALUE);
            case "size" -> Stream.of(Input.KEY, Input.VALUE);
            case "headers", "offset", "timestamp" -> Stream.of(Input.METADATA);
            default -> Stream.empty();
        };
    }

    private static Stream<String> nameIn(CelExpr node) {
        if (node.getKind() == ExprKind.Kind.SELECT) {
            return Stream.of(node.select().field());
        }
        return node.getKind() == ExprKind.Kind.CONSTANT && node.constant().getKind() == CelConstant.Kind.STRING_VALUE
                ? Stream.of(node.constant().stringValue())
                : Stream.empty();
    }

    Set<Input> inputs() {
        return inputs;
    }

    /** Returns everything in the expression that can be the name of a field, at any depth. */
    Set<String> names() {
        return names;
    }

    List<List<String>> paths() {
        return fields.stream().map(field -> field.path).toList();
    }

    /** Returns the path from a record variable to this expression, or an empty list if it is not a record field. */
    static List<String> path(CelExpr expression) {
        ExprKind.Kind kind = expression.getKind();
        if (kind == ExprKind.Kind.IDENT) {
            String name = expression.ident().name();
            return ROOTS.contains(name) ? List.of(name) : List.of();
        }
        if (kind == ExprKind.Kind.SELECT) {
            return expression.select().testOnly()
                    ? List.of()
                    : below(expression.select().operand(), expression.select().field());
        }
        if (kind == ExprKind.Kind.CALL && expression.call().function().equals(Expressions.INDEX)) {
            CelExpr index = expression.call().args().get(1);
            if (index.getKind() == ExprKind.Kind.CONSTANT
                    && index.constant().getKind() == CelConstant.Kind.STRING_VALUE) {
                return below(expression.call().args().get(0), index.constant().stringValue());
            }
        }
        return List.of();
    }

    private static List<String> below(CelExpr operand, String name) {
        List<String> path = new ArrayList<>(path(operand));
        if (!path.isEmpty()) {
            path.add(name);
        }
        return path;
    }

    /**
     * Checks a record for the fields not seen so far. Inspects only the variables that the expression has evaluated.
     */
    void observe(RecordVariables variables, boolean failed) {
        for (TestedField field : tested) {
            field.observe(variables);
        }
        for (Field field : fields) {
            if (!field.seen) {
                variables.computed(field.path.get(0)).ifPresent(root -> observe(field, root, failed));
            }
        }
        if (!hasSeenAll && isEachSeen()) {
            hasSeenAll = true;
        }
    }

    private boolean isEachSeen() {
        for (TestedField field : tested) {
            if (!field.isSeen()) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether records have had all fields, so that there is nothing left to {@link #observe}. */
    boolean hasSeenAll() {
        return hasSeenAll;
    }

    private static void observe(Field field, Object root, boolean failed) {
        Object at = root;
        for (String name : field.path.subList(1, field.path.size())) {
            if (!(at instanceof Map<?, ?> object) || !object.containsKey(name)) {
                if (failed && !field.missed) {
                    field.missed = true;
                }
                if (at instanceof Map<?, ?> object && field.siblings.size() < MAX_SIBLINGS) {
                    object.keySet().forEach(sibling -> field.siblings.add(String.valueOf(sibling)));
                }
                return;
            }
            at = object.get(name);
        }
        field.seen = true;
    }

    /** Describes a field that no record had, and the fields found instead. */
    Optional<String> missingFieldMessage(Predicate<List<String>> among) {
        return fields.stream()
                .filter(field -> field.missed && !field.seen && among.test(field.path))
                .findFirst()
                .map(UsedFields::describe);
    }

    private static String describe(Field field) {
        String name = field.path.get(field.path.size() - 1);
        String parent = String.join(".", field.path.subList(0, field.path.size() - 1));
        String text = "No record had the field " + parent + "." + name + ".";
        if (field.siblings.isEmpty()) {
            return text + " " + parent + " has no fields.";
        }
        Optional<String> meant = field.siblings.stream()
                .filter(sibling -> isNear(name.toLowerCase(Locale.ROOT), sibling.toLowerCase(Locale.ROOT)))
                .findFirst();
        return text
                + meant.map(sibling -> " Did you mean " + parent + "." + sibling + "?")
                        .orElseGet(() -> " Available fields: "
                                + String.join(
                                        ", ",
                                        field.siblings.stream()
                                                .limit(MAX_SIBLINGS)
                                                .toList()) + ".");
    }

    /** Returns whether two names differ by one insertion, deletion, substitution or transposition. */
    static boolean isNear(String one, String other) {
        int head = 0;
        int shorter = Math.min(one.length(), other.length());
        while (head < shorter && one.charAt(head) == other.charAt(head)) {
            head++;
        }
        int tail = 0;
        while (tail < shorter - head
                && one.charAt(one.length() - 1 - tail) == other.charAt(other.length() - 1 - tail)) {
            tail++;
        }
        int leftOfOne = one.length() - head - tail;
        int leftOfOther = other.length() - head - tail;
        boolean swapped = leftOfOne == 2
                && leftOfOther == 2
                && one.charAt(head) == other.charAt(head + 1)
                && one.charAt(head + 1) == other.charAt(head);
        return swapped || Math.max(leftOfOne, leftOfOther) <= 1;
    }
}
