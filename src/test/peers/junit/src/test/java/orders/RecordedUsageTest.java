package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.engine.discovery.ClassNameFilter.excludeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A test of this project that passed with the previous release is part of the contract, and must not be removed. */
class RecordedUsageTest {
    private static final Path RECORDED = Path.of("../../resources/contract/replay/junit.txt");

    /** Writes the tests that pass with the release on the class path to the given file. */
    public static void main(String[] args) throws IOException {
        Set<String> passed = new TreeSet<>();
        LauncherFactory.create().execute(otherTests(), new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                result.getThrowable().ifPresent(failure -> System.out.println(test.getUniqueId() + " fails: " + failure));
                if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
                    passed.add(name(test));
                }
            }
        });
        Files.write(Path.of(args[0]), passed);
        System.exit(0); // A failed test may have left the threads of a client.
    }

    @Test
    void everyTestThatPassedWithThePreviousReleaseStillExists() throws IOException {
        Set<String> recorded = new TreeSet<>(Files.readAllLines(RECORDED));
        assertFalse(recorded.isEmpty());

        TestPlan plan = LauncherFactory.create().discover(otherTests());

        plan.getRoots().stream()
                .flatMap(root -> plan.getDescendants(root).stream())
                .filter(test -> test.getSource().orElse(null) instanceof MethodSource) // A repeated test is a container.
                .forEach(test -> recorded.remove(name(test)));
        assertEquals(Set.of(), recorded);
    }

    private static LauncherDiscoveryRequest otherTests() {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selectPackage("orders"))
                .filters(excludeClassNamePatterns(RecordedUsageTest.class.getName()))
                .build();
    }

    private static String name(TestIdentifier test) {
        MethodSource method = (MethodSource) test.getSource().orElseThrow();
        return method.getClassName() + "#" + method.getMethodName();
    }
}
