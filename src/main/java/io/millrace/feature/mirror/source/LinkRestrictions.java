package io.millrace.feature.mirror.source;

import io.millrace.security.login.JaasModule;
import io.millrace.security.plugin.SaslPlugins;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.spi.LoginModule;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SecurityConfig;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.auth.SecurityProviderCreator;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.oauthbearer.JwtRetriever;
import org.apache.kafka.common.security.oauthbearer.JwtValidator;

/**
 * Limits the code that a link's config can make this broker run, because the config arrives over the network. It may name
 * only the JDK's Kerberos login module and the security classes of Kafka and the operator, and no program. Stateless.
 */
final class LinkRestrictions {
    /** Login modules that look up a directory can be made to load remote code. */
    private static final Pattern DIRECTORY_MODULE = Pattern.compile("(?i)(jndi|ldap)[^.]*$");

    private static final Pattern TICKET_CACHE = Pattern.compile("useTicketCache\\s*=\\s*\"?true");

    /** The configs that may name a class, and the type that it must have. */
    private static final Map<String, Class<?>> EXTENSION_POINTS = Map.of(
            SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class,
            SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class,
            SaslConfigs.SASL_LOGIN_CLASS, Login.class,
            SaslConfigs.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS, JwtRetriever.class,
            SaslConfigs.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, JwtValidator.class,
            SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, SslEngineFactory.class);

    /** The configs that name classes although their type is not {@code CLASS}. */
    private static final Set<String> CLASS_LISTS = Set.of(
            ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG,
            ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
            SecurityConfig.SECURITY_PROVIDERS_CONFIG);

    private static final Set<String> CLASS_KEYS = Stream.of(AdminClientConfig.configDef(), ConsumerConfig.configDef())
            .flatMap(definition -> definition.configKeys().values().stream())
            .filter(key -> key.type == ConfigDef.Type.CLASS || CLASS_LISTS.contains(key.name))
            .map(key -> key.name)
            .collect(Collectors.toUnmodifiableSet());

    private LinkRestrictions() {}

    /** Returns whether Kafka's client loads the classes in the value of a config. */
    static boolean namesClass(String key) {
        return CLASS_KEYS.contains(key);
    }

    /**
     * Returns the link's configs without those that the operator's file overrides, and without the classes and programs
     * that the link does not need, such as a deserializer, or a login module if it does not use SASL.
     *
     * @param local the configs in the operator's file
     * @throws ConfigException if the link would use a class or a program that is not allowed
     */
    static Map<String, String> apply(Map<String, String> link, Map<String, Object> local, SaslPlugins plugins) {
        String protocolKey = CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;
        String protocol = String.valueOf(local.getOrDefault(protocolKey, link.getOrDefault(protocolKey, "")))
                .toUpperCase(Locale.ROOT);
        Map<String, String> allowed = new HashMap<>(link);
        allowed.keySet().removeAll(local.keySet());
        String providers = installedProviders(allowed.getOrDefault(SecurityConfig.SECURITY_PROVIDERS_CONFIG, ""));
        allowed.keySet()
                .removeIf(key -> (namesClass(key) && !EXTENSION_POINTS.containsKey(key))
                        || (key.startsWith("sasl.") && !protocol.contains("SASL"))
                        || (key.equals(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG) && !protocol.contains("SSL")));
        if (!providers.isEmpty()) {
            allowed.put(SecurityConfig.SECURITY_PROVIDERS_CONFIG, providers);
        }
        removeKinit(allowed);
        allowed.forEach((key, value) -> {
            Class<?> type = EXTENSION_POINTS.get(key);
            if (type != null) {
                requireAllowed(key, value.trim(), type, plugins);
            } else if (key.equals(SaslConfigs.SASL_JAAS_CONFIG)) {
                requireAllowedModule(value, plugins);
            }
        });
        return allowed;
    }

    /** Kafka's client instantiates each class in the list before it checks the type. */
    private static String installedProviders(String classNames) {
        return Stream.of(classNames.split(","))
                .map(String::trim)
                .filter(name -> onClassPath(name)
                        .filter(SecurityProviderCreator.class::isAssignableFrom)
                        .isPresent())
                .collect(Collectors.joining(","));
    }

    /** Kafka's client runs the program only to renew a ticket cache, so other links do not miss it. */
    private static void removeKinit(Map<String, String> configs) {
        String program = configs.remove(SaslConfigs.SASL_KERBEROS_KINIT_CMD);
        if (program != null
                && !program.trim().equals(SaslConfigs.DEFAULT_KERBEROS_KINIT_CMD)
                && TICKET_CACHE
                        .matcher(configs.getOrDefault(SaslConfigs.SASL_JAAS_CONFIG, ""))
                        .find()) {
            throw new ConfigException(SaslConfigs.SASL_KERBEROS_KINIT_CMD
                    + " names a program, so it is allowed only in the link's file in"
                    + " mirror.settings.dir on each broker.");
        }
    }

    /** Uses the client's own parser, which also applies Kafka's system properties for allowed login modules. */
    private static void requireAllowedModule(String jaas, SaslPlugins plugins) {
        String module;
        try {
            module = JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaas)))
                    .configurationEntries()
                    .get(0)
                    .getLoginModuleName();
        } catch (IllegalArgumentException rejected) {
            // Other messages may quote a password, so SourceErrors replaces them.
            throw String.valueOf(rejected.getMessage()).contains(" is not allowed.")
                    ? new ConfigException(
                            "Kafka's client blocks the login module in sasl.jaas.config. Use one for PLAIN,"
                                    + " SCRAM, OAUTHBEARER or Kerberos, or a SASL plugin, and check the broker's system property"
                                    + " org.apache.kafka.allowed.login.modules.")
                    : new KafkaException(rejected);
        }
        if (!module.equals(JaasModule.KERBEROS)) {
            requireAllowed(SaslConfigs.SASL_JAAS_CONFIG, module, LoginModule.class, plugins);
        }
    }

    private static void requireAllowed(String key, String className, Class<?> type, SaslPlugins plugins) {
        Class<?> found = plugins.find(className)
                .or(() -> onClassPath(className))
                .orElseThrow(() -> new ConfigException(
                        "%s names %s, which is not one of Kafka's security classes, a SASL plugin or a class that was added to this broker's class path. %s"
                                .formatted(key, className, plugins.adviceFor(className))));
        if (!type.isAssignableFrom(found)) {
            throw new ConfigException(
                    "%s names %s, which does not implement %s.".formatted(key, className, type.getName()));
        }
        if (type == LoginModule.class && isDirectoryModule(found)) {
            throw new ConfigException(
                    "%s names %s. A JNDI or LDAP login module is allowed only in the link's file in mirror.settings.dir on each broker."
                            .formatted(key, className));
        }
    }

    private static boolean isDirectoryModule(Class<?> module) {
        return Stream.<Class<?>>iterate(module, Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> DIRECTORY_MODULE.matcher(type.getName()).find());
    }

    /** Returns a class that is not part of the JDK, without running any of its code. */
    private static Optional<Class<?>> onClassPath(String className) {
        try {
            return Optional.<Class<?>>of(Class.forName(className, false, JaasContext.class.getClassLoader()))
                    .filter(found -> !found.getModule().isNamed());
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }
}
