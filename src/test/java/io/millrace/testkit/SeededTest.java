package io.millrace.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Repeats a random scenario as often as {@link Rounds} says, or {@code -Dseeds=N} times. The test's first parameter is the number of the
 * repetition, from 1, for {@link Seeds#random}.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "repetition {0}")
@ArgumentsSource(SeededTest.Repetitions.class)
public @interface SeededTest {
    /** The number of repetitions in every run. */
    int rounds();

    /** The number of repetitions with {@code bin/test --long}. */
    int longRounds();

    /** Supplies the repetition numbers. */
    final class Repetitions implements ArgumentsProvider {
        @Override
        public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
            SeededTest test = context.getRequiredTestMethod().getAnnotation(SeededTest.class);
            return IntStream.rangeClosed(1, Rounds.of("seeds", test.rounds(), test.longRounds()))
                    .mapToObj(Arguments::of);
        }
    }
}
