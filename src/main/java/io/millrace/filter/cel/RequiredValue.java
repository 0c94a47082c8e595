package io.millrace.filter.cel;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A condition such as {@code value.city == "Oslo"} without which an expression is false, even if its other parts fail. Most records of
 * a search violate it, and then need no evaluation. Immutable.
 *
 * @param names the path to the field, within the value
 */
record RequiredValue(List<String> names, Object literal) {
    /** Returns the conditions of this kind that the expression joins with {@code &&}. */
    static Stream<RequiredValue> of(CelExpr node) {
        if (node.getKind() != Kind.CALL) {
            return Stream.empty();
        }
        List<CelExpr> operands = node.call().args();
        return switch (node.call().function()) {
            case Expressions.AND -> operands.stream().flatMap(RequiredValue::of);
            case Expressions.EQUALS ->
                of(operands.getFirst(), operands.getLast())
                        .or(() -> of(operands.getLast(), operands.getFirst()))
                        .stream();
            default -> Stream.empty();
        };
    }

    private static Optional<RequiredValue> of(CelExpr field, CelExpr other) {
        List<String> path = UsedFields.path(field);
        if (path.size() < 2 || !path.getFirst().equals("value") || other.getKind() != Kind.CONSTANT) {
            return Optional.empty();
        }
        return literal(other.constant())
                .map(literal -> new RequiredValue(List.copyOf(path.subList(1, path.size())), literal));
    }

    private static Optional<Object> literal(CelConstant constant) {
        return switch (constant.getKind()) {
            case STRING_VALUE -> Optional.of(constant.stringValue());
            case INT64_VALUE -> Optional.of(constant.int64Value());
            case BOOLEAN_VALUE -> Optional.of(constant.booleanValue());
            default -> Optional.empty();
        };
    }

    /** Returns whether the field has another value of the literal's type. All other cases are left to CEL. */
    boolean isViolatedBy(@Nullable Object value) {
        Object at = value;
        for (int step = 0; step < names.size(); step++) {
            at = at instanceof Map<?, ?> object ? object.get(names.get(step)) : null;
        }
        return literal.getClass().isInstance(at) && !literal.equals(at);
    }
}
