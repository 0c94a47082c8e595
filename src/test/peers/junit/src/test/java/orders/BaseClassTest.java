package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.millrace.Millrace;
import io.millrace.MillraceExtension;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClient;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Test classes that inherit the extension, and need its address before JUnit calls it. */
class BaseClassTest {
    record Orders(String address, Set<String> topics) {}

    static class Application {
        @Bean
        Orders orders(Environment environment) {
            return new Orders(environment.getProperty("brokers"), new HashSet<>());
        }
    }

    @SpringJUnitConfig(Application.class)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class WithSpring {
        @RegisterExtension
        static final MillraceExtension millrace = new MillraceExtension();

        @DynamicPropertySource
        static void brokers(DynamicPropertyRegistry properties) {
            properties.add("brokers", millrace::bootstrapServers);
        }

        @Test
        void keepsTheBrokerOfTheCachedContext(@Autowired Orders orders) throws Exception {
            orders.topics().add(getClass().getSimpleName());
            Client.send(orders.address(), getClass().getSimpleName(), "one");

            try (AdminClient admin = AdminClient.create(Map.of("bootstrap.servers", millrace.bootstrapServers()))) {
                assertEquals(orders.topics(), admin.listTopics().names().get());
            }
        }
    }

    abstract static class WithoutSpring {
        @RegisterExtension
        static final MillraceExtension millrace = new MillraceExtension();

        static final String ADDRESS = millrace.bootstrapServers();

        @Test
        void getsAnEmptyBrokerAtTheSameAddress(Millrace node) {
            node.createTopic("fails-if-it-exists");

            assertEquals(ADDRESS, node.bootstrapServers());
        }
    }

    @Nested
    class FirstWithSpring extends WithSpring {}

    @Nested
    class SecondWithSpring extends WithSpring {}

    @Nested
    class First extends WithoutSpring {}

    @Nested
    class Second extends WithoutSpring {}
}
