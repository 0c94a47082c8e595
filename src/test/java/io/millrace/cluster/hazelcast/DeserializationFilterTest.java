package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class DeserializationFilterTest {
    private final DeserializationFilter filter = new DeserializationFilter();

    @Test
    void whatNodesSendEachOtherArrives() throws Exception {
        assertThat(sent(new ArrayList<>(List.of("a", 1L)))).isEqualTo(List.of("a", 1L));
        assertThat(sent(new HazelcastException("gone", new IllegalStateException("why"))))
                .isInstanceOf(HazelcastException.class);
    }

    @Test
    void otherObjectsAreRefusedAlsoInsideOfThoseThatAreAllowed() {
        assertThatThrownBy(() -> sent(URI.create("http://localhost"))).isInstanceOf(InvalidClassException.class);
        assertThatThrownBy(() -> sent(new ArrayList<>(List.of(URI.create("http://localhost")))))
                .isInstanceOf(InvalidClassException.class);
        assertThatThrownBy(() -> sent(new long[100_001])).isInstanceOf(InvalidClassException.class);
    }

    @Test
    void remoteManagementOfTheJdkHasFiltersOfItsOwn() throws Exception {
        FutureTask<Object> received = new FutureTask<>(() -> sent(URI.create("http://localhost")));

        new Thread(new ThreadGroup("RMI Runtime"), received).start();

        assertThat(received.get()).isEqualTo(URI.create("http://localhost"));
    }

    private Object sent(Object object) throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            in.setObjectInputFilter(filter);
            return in.readObject();
        }
    }
}
