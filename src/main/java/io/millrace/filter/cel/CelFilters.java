package io.millrace.filter.cel;

import dev.cel.checker.CelStandardDeclarations;
import dev.cel.checker.CelStandardDeclarations.StandardFunction.Overload.Arithmetic;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelMutableAst;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.standard.AddOperator.AddOverload;
import io.millrace.filter.FilterCompilation;
import io.millrace.filter.FilterCompilation.Compiled;
import io.millrace.filter.FilterCompilation.Invalid;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Compiles CEL expressions into filters. Stateless; the CEL environment is built on class initialization.
 *
 * <p>Evaluation takes bounded time and memory per record. The expression size is limited. Concatenation and the macros
 * that build lists are disabled, so no value is larger than the record. Regular expressions use RE2 with a limited
 * program size. If an iteration of a loop can scan more than its own element, the iteration limit decreases as the
 * record size grows.
 */
public final class CelFilters {
    /** The maximum length of an expression. */
    public static final int MAX_EXPRESSION_CHARS = 4_096;

    private static final int MAX_NODES = 500;
    private static final int MAX_DEPTH = 50;
    private static final int MAX_LINEAR_ITERATIONS = 200_000;
    private static final int MAX_REGEX_PROGRAM = 5_000;
    private static final Set<Arithmetic> GROWING =
            Set.of(Arithmetic.ADD_STRING, Arithmetic.ADD_BYTES, Arithmetic.ADD_LIST);
    private static final Set<AddOverload> GROWING_AT_RUN_TIME =
            Set.of(AddOverload.ADD_STRING, AddOverload.ADD_BYTES, AddOverload.ADD_LIST);

    private static final Pattern UNWANTED_TOKEN =
            Pattern.compile("(?:mismatched|extraneous) input ('.+?') expecting .*", Pattern.DOTALL);
    private static final CelCompiler COMPILER = compiler();

    /** One for each size class, created on first use. All programs share them, because a runtime is far larger than a program. */
    private static final Map<SizeClass, CelRuntime> RUNTIMES = new ConcurrentHashMap<>();

    private static final CelRuntime LINEAR_RUNTIME = runtime(MAX_LINEAR_ITERATIONS);

    private CelFilters() {}

    private static CelCompiler compiler() {
        return CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(options(1))
                .setStandardDeclarations(CelStandardDeclarations.newBuilder()
                        .filterFunctions((function, overload) ->
                                !(overload instanceof Arithmetic) || !GROWING.contains(overload))
                        .build())
                .setStandardMacros(
                        CelStandardMacro.HAS,
                        CelStandardMacro.ALL,
                        CelStandardMacro.EXISTS,
                        CelStandardMacro.EXISTS_ONE)
                .addVar("key", SimpleType.DYN)
                .addVar("value", SimpleType.DYN)
                .addVar("key_text", SimpleType.STRING)
                .addVar("value_text", SimpleType.STRING)
                .addVar("headers", MapType.create(SimpleType.STRING, SimpleType.DYN))
                .addVar("partition", SimpleType.INT)
                .addVar("offset", SimpleType.INT)
                .addVar("timestamp", SimpleType.TIMESTAMP)
                .addVar("size", SimpleType.INT)
                .addVar(UntypedOperands.READINGS + "key", SimpleType.DYN)
                .addVar(UntypedOperands.READINGS + "value", SimpleType.DYN)
                .addVar(UntypedOperands.READINGS + "headers", SimpleType.DYN)
                .build();
    }

    private static CelOptions options(int maxTurns) {
        return CelOptions.current()
                .maxExpressionCodePointSize(MAX_EXPRESSION_CHARS)
                .maxParseExpressionNodeCount(MAX_NODES)
                .maxParseRecursionDepth(MAX_DEPTH)
                .maxRegexProgramSize(MAX_REGEX_PROGRAM)
                .comprehensionMaxIterations(maxTurns)
                .enableHeterogeneousNumericComparisons(true)
                .build();
    }

    /** Compiles an expression, which must evaluate to a boolean. */
    public static FilterCompilation compile(String expression) {
        if (expression.length() > MAX_EXPRESSION_CHARS) {
            return new Invalid(
                    1,
                    MAX_EXPRESSION_CHARS + 1,
                    "The expression has " + expression.length() + " characters, and the maximum is "
                            + MAX_EXPRESSION_CHARS + ".");
        }
        CelValidationResult result = COMPILER.compile(expression);
        if (result.hasError()) {
            return invalid(expression, result.getErrors());
        }
        try {
            CelAbstractSyntaxTree tree = result.getAst();
            CelType type = tree.getResultType();
            if (!type.equals(SimpleType.BOOL) && !type.equals(SimpleType.DYN)) {
                return new Invalid(
                        1, 1, "The expression must evaluate to a boolean, but its type is " + type.name() + ".");
            }
            return new Compiled(filter(tree));
        } catch (CelValidationException | CelEvaluationException refused) {
            return new Invalid(1, 1, shortenError(String.valueOf(refused.getMessage())));
        }
    }

    private static CelFilter filter(CelAbstractSyntaxTree tree) throws CelValidationException, CelEvaluationException {
        CelMutableAst mutable = CelMutableAst.fromCelAst(tree);
        boolean isLinear = LoopCost.isLinear(mutable.expr());
        FieldSelection selection = FieldSelection.of(mutable.expr());
        UntypedOperands operands = new UntypedOperands();
        operands.rewrite(mutable.expr());
        CelAbstractSyntaxTree rewritten =
                COMPILER.check(mutable.toParsedAst(true)).getAst();
        Map<SizeClass, CelRuntime.Program> programs = new EnumMap<>(SizeClass.class);
        if (isLinear) {
            programs.put(SizeClass.LARGE, LINEAR_RUNTIME.createProgram(rewritten));
        } else {
            for (SizeClass size : SizeClass.values()) {
                programs.put(
                        size,
                        RUNTIMES.computeIfAbsent(size, absent -> runtime(size.maxIterations()))
                                .createProgram(rewritten));
            }
        }
        return new CelFilter(
                programs,
                RequiredValue.of(tree.getExpr()).toList(),
                UsedFields.of(tree),
                selection,
                operands.ambiguity());
    }

    private static CelRuntime runtime(int maxTurns) {
        return CelRuntimeFactory.plannerRuntimeBuilder()
                .setOptions(options(maxTurns))
                .setStandardFunctions(CelStandardFunctions.newBuilder()
                        .filterFunctions((function, overload) ->
                                !(overload instanceof AddOverload) || !GROWING_AT_RUN_TIME.contains(overload))
                        .build())
                .build();
    }

    private static Invalid invalid(String expression, List<CelIssue> issues) {
        CelIssue first = issues.get(0);
        int line = Math.max(1, first.getSourceLocation().getLine());
        int column = Math.max(0, first.getSourceLocation().getColumn()) + 1;
        return new Invalid(
                line,
                column,
                SyntaxHints.hintFor(expression, first.getMessage()).orElseGet(() -> shortenError(first.getMessage())));
    }

    /** Shortens parser errors, which list every expected token. */
    private static String shortenError(String message) {
        String text = UNWANTED_TOKEN
                .matcher(message)
                .replaceFirst("unexpected $1")
                .replace("unexpected '<EOF>'", "unexpected end of expression")
                .replace("'<EOF>'", "end of expression")
                .replace(" (in container '')", "")
                .strip();
        return text.endsWith(".") ? text : text + ".";
    }

    /** Record size classes and their loop iteration limits, which keep iterations times bytes bounded. */
    enum SizeClass {
        SMALL(8 << 10, 10_000),
        MIDDLE(128 << 10, 500),
        LARGE(1 << 20, 60);

        private final int maxBytes;
        private final int maxIterations;

        SizeClass(int maxBytes, int maxIterations) {
            this.maxBytes = maxBytes;
            this.maxIterations = maxIterations;
        }

        int maxBytes() {
            return maxBytes;
        }

        int maxIterations() {
            return maxIterations;
        }
    }
}
