package io.millrace.filter.cel;

import static io.millrace.filter.cel.Expressions.EQUALS;
import static io.millrace.filter.cel.Expressions.IN;
import static io.millrace.filter.cel.Expressions.INDEX;
import static io.millrace.filter.cel.Expressions.NOT_EQUALS;
import static io.millrace.filter.cel.Expressions.ORDERINGS;
import static io.millrace.filter.cel.Expressions.children;
import static io.millrace.filter.cel.Expressions.isAccess;
import static io.millrace.filter.cel.Expressions.isCall;
import static io.millrace.filter.cel.Expressions.isLiteral;
import static io.millrace.filter.cel.Expressions.isPresenceTest;
import static io.millrace.filter.cel.Expressions.nodes;
import static io.millrace.filter.cel.Expressions.variable;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rewrites the uses of keys, values and headers, which are bytes without a type: {@code 42} is both a number and a
 * string. CEL would call values of different types unequal, so that {@code ==} loses matches and {@code !=} passes
 * excluded records. After the rewrite, such an operand is a list of its two readings, and the operation picks the one that
 * fits. Confined to one compilation.
 */
final class UntypedOperands {
    /** The prefix of the variables that hold both readings. No expression can name them. */
    static final String READINGS = "@";

    private static final long AS_PARSED = 0;
    private static final long AS_TEXT = 1;
    private static final Set<String> TEXT_FUNCTIONS =
            Set.of("startsWith", "endsWith", "contains", "matches", "size", "string", "bytes");

    private final Deque<String> loopVariables = new ArrayDeque<>();
    private long lastId = Integer.MAX_VALUE;
    private boolean excludesHeaderValue;
    private boolean testsHeaderPresence;

    /** Rewrites a tree in place. */
    void rewrite(CelMutableExpr node) {
        if (node.getKind() == Kind.COMPREHENSION) {
            rewrite(node.comprehension().iterRange());
            loopVariables.push(node.comprehension().iterVar());
            rewrite(node.comprehension().loopStep());
            loopVariables.pop();
            return;
        }
        List<CelMutableExpr> operands = children(node);
        operands.forEach(this::rewrite);
        testsHeaderPresence |= (isPresenceTest(node) || isCall(node, IN))
                && operands.stream().anyMatch(operand -> is(operand, "headers"));
        if (node.getKind() == Kind.CALL && operands.stream().anyMatch(this::isUntyped)) {
            rewriteCall(node, operands);
        }
    }

    /** Describes a comparison such as {@code headers.internal != true}, whose author expects most records to lack the header. */
    Optional<String> ambiguity() {
        return excludesHeaderValue && !testsHeaderPresence
                ? Optional.of(
                        "A comparison of a header with != fails on records without that header. To include them, write"
                                + " !has(headers.NAME) || headers.NAME != VALUE. To exclude them, write has(headers.NAME) && headers.NAME != VALUE.")
                : Optional.empty();
    }

    private void rewriteCall(CelMutableExpr node, List<CelMutableExpr> operands) {
        String function = node.call().function();
        CelMutableExpr first = operands.get(0);
        CelMutableExpr last = operands.get(operands.size() - 1);
        CelMutableExpr untyped = isUntyped(first) ? first : last;
        CelMutableExpr other = isUntyped(first) ? last : first;
        boolean isEquality = function.equals(EQUALS) || function.equals(NOT_EQUALS);
        if (TEXT_FUNCTIONS.contains(function) || (isEquality && isUntyped(other))) {
            operands.stream()
                    .filter(this::isUntyped)
                    .forEach(
                            operand -> operand.setCall(reading(operand, AS_TEXT).call()));
        } else if (isEquality && !(isHeader(untyped) && isText(other))) {
            CelMutableExpr equal = call(IN, other, readings(untyped));
            node.setCall((function.equals(EQUALS) ? equal : call("!_", equal)).call());
            excludesHeaderValue |= function.equals(NOT_EQUALS) && isHeader(untyped) && isNumberOrBoolean(other);
        } else if (ORDERINGS.contains(function) && (isText(other) || isNumberOrBoolean(other))) {
            untyped.setCall(
                    reading(untyped, isText(other) ? AS_TEXT : AS_PARSED).call());
        } else if (function.equals(IN)
                && isUntyped(first)
                && nodes(node).skip(1).noneMatch(inner -> isCall(inner, IN))) {
            // Both operands are copied, so nested tests would grow exponentially.
            node.setCall(CelMutableCall.create(
                    "_||_",
                    call(IN, reading(first, AS_TEXT), last),
                    call(IN, reading(first, AS_PARSED), CelMutableExpr.newInstance(last))));
        }
    }

    private static boolean isText(CelMutableExpr node) {
        return isLiteral(node, CelConstant.Kind.STRING_VALUE);
    }

    private static boolean isNumberOrBoolean(CelMutableExpr node) {
        return isLiteral(
                node,
                CelConstant.Kind.BOOLEAN_VALUE,
                CelConstant.Kind.INT64_VALUE,
                CelConstant.Kind.UINT64_VALUE,
                CelConstant.Kind.DOUBLE_VALUE);
    }

    private boolean isUntyped(CelMutableExpr node) {
        return is(node, "key") || is(node, "value") || isHeader(node);
    }

    private boolean isHeader(CelMutableExpr node) {
        return isAccess(node) && is(children(node).get(0), "headers");
    }

    private boolean is(CelMutableExpr node, String recordVariable) {
        return variable(node).equals(recordVariable) && !loopVariables.contains(recordVariable);
    }

    private CelMutableExpr readings(CelMutableExpr untyped) {
        CelMutableExpr copy = CelMutableExpr.newInstance(untyped);
        copy.setId(++lastId);
        CelMutableExpr root = isAccess(copy) ? children(copy).get(0) : copy;
        root.ident().setName(READINGS + variable(root));
        return copy;
    }

    private CelMutableExpr reading(CelMutableExpr untyped, long which) {
        return call(INDEX, readings(untyped), CelMutableExpr.ofConstant(++lastId, CelConstant.ofValue(which)));
    }

    private CelMutableExpr call(String function, CelMutableExpr... arguments) {
        return CelMutableExpr.ofCall(++lastId, CelMutableCall.create(function, arguments));
    }
}
