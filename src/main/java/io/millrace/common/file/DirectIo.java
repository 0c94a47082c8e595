package io.millrace.common.file;

import java.nio.file.OpenOption;

/** The JDK's option for O_DIRECT. It is looked up by name, because the compiler's warning about it cannot be suppressed. Immutable. */
public final class DirectIo {
    public static final OpenOption OPTION = find();

    private DirectIo() {}

    private static OpenOption find() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError("This Java lacks the module jdk.unsupported, which Millrace needs.", missing);
        }
    }
}
