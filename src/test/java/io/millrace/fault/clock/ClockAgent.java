package io.millrace.fault.clock;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.util.Set;

/**
 * Java agent that shifts the wall clock of a node: both of its sources, our {@code SystemClock} and Hazelcast's {@code Clock}.
 * Monotonic time stays as it is, as it does when somebody sets the clock of a machine. It registers no transformer, which would be called for
 * every class that the broker loads.
 */
public final class ClockAgent {
    private static final Set<String> WALL_CLOCK_METHODS = Set.of("nowMs", "currentTimeMillis");

    private ClockAgent() {}

    /**
     * Begins with the program.
     *
     * @param shiftFile eight bytes that say by how many milliseconds to shift; {@link ClockShift} writes them
     */
    public static void premain(String shiftFile, Instrumentation instrumentation)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        shift(
                instrumentation,
                Path.of(shiftFile),
                "io.millrace.common.SystemClock",
                "com.hazelcast.internal.util.Clock");
    }

    /** Shifts those of the given clock classes that the program has. */
    public static void shift(Instrumentation instrumentation, Path shiftFile, String... clocks)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        Shift.follow(shiftFile);
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        for (String clock : clocks) {
            try (InputStream code = loader.getResourceAsStream(clock.replace('.', '/') + ".class")) {
                if (code != null) {
                    instrumentation.redefineClasses(
                            new ClassDefinition(Class.forName(clock, false, loader), shifted(code.readAllBytes())));
                }
            }
        }
    }

    private static byte[] shifted(byte[] clock) {
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(clock),
                        ClassTransform.transformingMethodBodies(
                                method -> WALL_CLOCK_METHODS.contains(
                                        method.methodName().stringValue()),
                                ClockAgent::addShiftToResult));
    }

    private static void addShiftToResult(CodeBuilder code, CodeElement element) {
        if (element instanceof ReturnInstruction) {
            code.invokestatic(ClassDesc.of(Shift.class.getName()), "ms", MethodTypeDesc.of(ConstantDescs.CD_long))
                    .ladd();
        }
        code.with(element);
    }
}
