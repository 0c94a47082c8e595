package io.millrace.filter.cel;

import static io.millrace.filter.cel.Expressions.INDEX;
import static io.millrace.filter.cel.Expressions.children;
import static io.millrace.filter.cel.Expressions.isCall;
import static io.millrace.filter.cel.Expressions.isLiteral;
import static io.millrace.filter.cel.Expressions.variable;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an object that an expression can observe. An expression that uses an object in any other way than to access a
 * field by a literal name observes all of it. Immutable once {@link #of} has returned.
 */
final class FieldSelection {
    static final FieldSelection WHOLE = new FieldSelection(true);

    private final Map<String, FieldSelection> fields = new HashMap<>();
    private boolean isWhole;

    private FieldSelection(boolean isWhole) {
        this.isWhole = isWhole;
    }

    /** Returns a selection whose fields are the variables. A loop variable with the name of another only selects more. */
    static FieldSelection of(CelMutableExpr expression) {
        FieldSelection variables = new FieldSelection(false);
        variables.addUses(expression);
        return variables;
    }

    private void addUses(CelMutableExpr node) {
        FieldSelection used = addPath(node);
        if (used == null) {
            children(node).forEach(this::addUses);
        } else if (!Expressions.isPresenceTest(node)) {
            used.isWhole = true;
        }
    }

    /** Returns the selection at the end of a path such as {@code value.a['b']}, or null if the node is not one. */
    private @Nullable FieldSelection addPath(CelMutableExpr node) {
        if (node.getKind() == Kind.IDENT) {
            return add(variable(node).replace(".", "")); // A leading dot bypasses loop variables.
        }
        String name;
        if (node.getKind() == Kind.SELECT) {
            name = node.select().field();
        } else if (isCall(node, INDEX) && isLiteral(children(node).get(1), CelConstant.Kind.STRING_VALUE)) {
            name = children(node).get(1).constant().stringValue();
        } else {
            return null;
        }
        FieldSelection parent = addPath(children(node).get(0));
        return parent == null ? null : parent.add(name);
    }

    private FieldSelection add(String name) {
        // The parser interns names too, so that a lookup compares no characters.
        return fields.computeIfAbsent(name.intern(), absent -> new FieldSelection(false));
    }

    /** Returns what is selected within a field, or null if the field is not selected. */
    @Nullable
    FieldSelection inside(String name) {
        return isWhole ? WHOLE : fields.get(name);
    }

    boolean isWhole() {
        return isWhole;
    }

    /** Returns the number of selected fields, unless the selection {@link #isWhole}. */
    int size() {
        return fields.size();
    }
}
