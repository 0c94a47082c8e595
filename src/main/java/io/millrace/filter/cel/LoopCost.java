package io.millrace.filter.cel;

import static io.millrace.filter.cel.Expressions.EQUALS;
import static io.millrace.filter.cel.Expressions.NOT_EQUALS;
import static io.millrace.filter.cel.Expressions.ORDERINGS;
import static io.millrace.filter.cel.Expressions.children;
import static io.millrace.filter.cel.Expressions.isAccess;
import static io.millrace.filter.cel.Expressions.isPresenceTest;
import static io.millrace.filter.cel.Expressions.nodes;
import static io.millrace.filter.cel.Expressions.variable;

import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import java.util.List;
import java.util.Set;

/**
 * Decides whether the loops of an expression take time in proportion to the size of the record. They do if each iteration
 * scans only its own element. Stateless.
 */
final class LoopCost {
    /** Functions that read no more than their smaller operand, like the orderings. */
    private static final Set<String> COMPARISONS = Set.of(EQUALS, NOT_EQUALS, "startsWith", "endsWith");

    /** Functions of numbers and booleans. */
    private static final Set<String> CONSTANT_TIME =
            Set.of("_+_", "_-_", "_*_", "_/_", "_%_", "-_", "!_", "_&&_", "_||_");

    private LoopCost() {}

    static boolean isLinear(CelMutableExpr expression) {
        return nodes(expression)
                .filter(node -> node.getKind() == Kind.COMPREHENSION)
                .map(CelMutableExpr::comprehension)
                .allMatch(loop -> (isPath(loop.iterRange())
                                || nodes(loop.iterRange())
                                        .allMatch(node -> variable(node).isEmpty()))
                        && scansOnly(List.of(loop.iterVar(), loop.accuVar()), loop.loopStep()));
    }

    private static boolean scansOnly(List<String> own, CelMutableExpr node) {
        if (node.getKind() == Kind.IDENT) {
            return own.contains(variable(node));
        }
        if (node.getKind() == Kind.COMPREHENSION) {
            CelMutableExpr range = node.comprehension().iterRange();
            return isPath(range) && scansOnly(own, range); // Its body is checked as a loop of its own.
        }
        List<CelMutableExpr> foreign = children(node).stream()
                .filter(operand -> !scansOnly(own, operand))
                .toList();
        String function = node.getKind() == Kind.CALL ? node.call().function() : "";
        boolean compares = COMPARISONS.contains(function) || ORDERINGS.contains(function);
        boolean isCheap = isPresenceTest(node) || CONSTANT_TIME.contains(function) || (compares && foreign.size() == 1);
        return foreign.isEmpty() || (isCheap && foreign.stream().allMatch(LoopCost::isPath));
    }

    /** Returns whether the node only looks up a part of a variable. */
    private static boolean isPath(CelMutableExpr node) {
        return node.getKind() == Kind.IDENT
                || node.getKind() == Kind.CONSTANT
                || (isAccess(node) && children(node).stream().allMatch(LoopCost::isPath));
    }
}
