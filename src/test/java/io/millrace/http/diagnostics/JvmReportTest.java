package io.millrace.http.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JvmReportTest {
    @Test
    void keepsOnlySizesAndSwitchesOfTheArguments() {
        Stream<String> arguments = Stream.of(
                "-Xmx1g", "-XX:+UseG1GC", "-Dpin=1234", "-javaagent:a.jar=key=1234", "-XX:OnError=curl -u a:1234");

        assertThat(arguments.map(JvmReport::withoutValue))
                .containsExactly(
                        "-Xmx1g", "-XX:+UseG1GC", "-Dpin=[hidden]", "-javaagent:[hidden]", "-XX:OnError=[hidden]");
    }
}
