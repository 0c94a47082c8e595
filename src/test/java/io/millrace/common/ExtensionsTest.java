package io.millrace.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class ExtensionsTest {

    private final Extensions extensions = new Extensions();

    @Test
    void findsImplementationsByTypeInOrder() {
        extensions.provide(CharSequence.class, "first");
        extensions.provide(Number.class, 1);
        extensions.provide(CharSequence.class, "second");

        assertThat(extensions.all(CharSequence.class)).containsExactly("first", "second");
        assertThat(extensions.require(Number.class)).isEqualTo(1);
        assertThat(extensions.find(Runnable.class)).isEmpty();
    }

    @Test
    void rejectsAnImplementationThatALookupHasMissed() {
        assertThat(extensions.find(Number.class)).isEmpty();

        assertThatIllegalStateException()
                .isThrownBy(() -> extensions.provide(Number.class, 1))
                .withMessageContaining("java.lang.Number was provided after");
    }

    @Test
    void rejectsAnAmbiguousOrMissingImplementation() {
        extensions.provide(Number.class, 1);
        extensions.provide(Number.class, 2);

        assertThatIllegalStateException().isThrownBy(() -> extensions.find(Number.class));
        assertThatIllegalStateException().isThrownBy(() -> extensions.require(Runnable.class));
    }
}
