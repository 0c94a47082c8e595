package io.millrace.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompletionCommandTest {
    private static String script(String shell) {
        CapturedConsole console = new CapturedConsole("");
        assertThat(console.runner().run("completion", shell)).as(console.err()).isZero();
        return console.out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zsh", "fish"})
    void coversSubcommandsAndValuesButNoHiddenCommand(String shell) {
        assertThat(script(shell))
                .contains("'millrace topic create'", "'millrace broker drain'", "none gzip snappy lz4 zstd")
                .doesNotContain("load-classes");
    }

    @Test
    @Tag("programs")
    void completesInBash(@TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("try.bash"), script("bash") + """
                try() { COMP_WORDS=(millrace "$@") COMP_CWORD=$#; _millrace; echo "${COMPREPLY[*]}"; }
                try top
                try --log-level debug broker dr
                try topic create orders --part
                try produce orders --compression = z
                """);

        try (ChildProcess bash = ChildProcess.start("bash", List.of("bash", file.toString()))) {
            assertThat(bash.awaitExit(ClientSession.PATIENCE)).as(bash.story()).isZero();
            assertThat(bash.stdout().lines()).containsExactly("topic", "drain", "--partitions", "zstd");
        }
    }
}
