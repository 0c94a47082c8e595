package io.millrace.filter.cel;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Navigates CEL syntax trees. Stateless. */
final class Expressions {
    static final String INDEX = "_[_]";
    static final String AND = "_&&_";
    static final String IN = "@in";
    static final String EQUALS = "_==_";
    static final String NOT_EQUALS = "_!=_";
    static final Set<String> ORDERINGS = Set.of("_<_", "_<=_", "_>_", "_>=_");

    private Expressions() {}

    /** Returns the operands. Those of a loop are its range and its body; macros generate the other parts. */
    static List<CelMutableExpr> children(CelMutableExpr node) {
        return switch (node.getKind()) {
            case SELECT -> List.of(node.select().operand());
            case CALL ->
                Stream.concat(node.call().target().stream(), node.call().args().stream())
                        .toList();
            case LIST -> node.list().elements();
            case MAP ->
                node.map().entries().stream()
                        .flatMap(entry -> Stream.of(entry.key(), entry.value()))
                        .toList();
            case STRUCT ->
                node.struct().entries().stream().map(entry -> entry.value()).toList();
            case COMPREHENSION ->
                List.of(node.comprehension().iterRange(), node.comprehension().loopStep());
            default -> List.of();
        };
    }

    /** Returns a node and all of its descendants. */
    static Stream<CelMutableExpr> nodes(CelMutableExpr node) {
        return Stream.concat(Stream.of(node), children(node).stream().flatMap(Expressions::nodes));
    }

    static boolean isCall(CelMutableExpr node, String function) {
        return node.getKind() == Kind.CALL && node.call().function().equals(function);
    }

    /** Returns whether the node reads a field or an element of its first operand. */
    static boolean isAccess(CelMutableExpr node) {
        return isCall(node, INDEX)
                || (node.getKind() == Kind.SELECT && !node.select().testOnly());
    }

    static boolean isPresenceTest(CelMutableExpr node) {
        return node.getKind() == Kind.SELECT && node.select().testOnly();
    }

    /** Returns the name of a variable, or an empty string for any other node. */
    static String variable(CelMutableExpr node) {
        return node.getKind() == Kind.IDENT ? node.ident().name() : "";
    }

    static boolean isLiteral(CelMutableExpr node, CelConstant.Kind... kinds) {
        return node.getKind() == Kind.CONSTANT
                && List.of(kinds).contains(node.constant().getKind());
    }
}
