package io.millrace.kafka.api.admin;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.logging.LoggerLevels;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.AlterConfig.BrokerTarget;
import io.millrace.metadata.controller.AlterConfig.ClientMetricsTarget;
import io.millrace.metadata.controller.AlterConfig.GroupTarget;
import io.millrace.metadata.controller.AlterConfig.Target;
import io.millrace.metadata.controller.AlterConfig.TopicTarget;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.service.ConfigService;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The logic shared by AlterConfigs and IncrementalAlterConfigs. Resolves the resources, alters topic, group and broker
 * configs in one commit, and alters loggers directly. Stateless and thread-safe.
 */
final class ConfigAlterations {
    private final ConfigService configs;
    private final LoggerLevels loggers;
    private final int nodeId;

    ConfigAlterations(ConfigService configs, LoggerLevels loggers) {
        this.configs = configs;
        this.loggers = loggers;
        this.nodeId = configs.effective().nodeId();
    }

    /** One resource of a request. Immutable. */
    record Alteration(byte type, String name, List<ConfigOperation> operations, boolean replace) {
        /** Returns the resource as the request names it. */
        ResourceName resource() {
            return new ResourceName(type, name);
        }

        ConfigResource.Type kind() {
            return ConfigResource.Type.forId(type);
        }
    }

    /** Applies the valid alterations, and returns each alteration's error, if any, in the same order. */
    Future<List<Optional<OperationError>>> alter(
            RequestContext context, List<Alteration> alterations, boolean validateOnly) {
        Set<ResourceName> twice = duplicates(alterations);
        List<Optional<OperationError>> answers = new ArrayList<>();
        Map<Integer, AlterConfig> commands = new LinkedHashMap<>();
        for (Alteration alteration : alterations) {
            Optional<OperationError> malformed = twice.contains(alteration.resource())
                    ? error(Reason.INVALID_REQUEST, "Duplicate resource in the request.")
                    : validationError(alteration.operations());
            if (malformed.isPresent()) {
                answers.add(malformed);
            } else if (alteration.kind() == ConfigResource.Type.BROKER_LOGGER) {
                answers.add(alterLoggers(alteration, validateOnly));
            } else if (target(alteration) instanceof Outcome.Done<Target> done) {
                commands.put(
                        answers.size(),
                        new AlterConfig(done.value(), alteration.operations(), alteration.replace())
                                .byReaderOf(topic -> context.isAuthorized(Operation.READ, ResourceKind.TOPIC, topic)));
                answers.add(Optional.empty());
            } else {
                answers.add(errorOf(target(alteration)));
            }
        }
        if (commands.isEmpty()) {
            return Future.succeededFuture(answers);
        }
        return configs.alter(List.copyOf(commands.values()), validateOnly).map(outcomes -> {
            int index = 0;
            for (int position : commands.keySet()) {
                answers.set(position, errorOf(outcomes.get(index++)));
            }
            return answers;
        });
    }

    private static Set<ResourceName> duplicates(List<Alteration> alterations) {
        Set<ResourceName> seen = new HashSet<>();
        Set<ResourceName> twice = new HashSet<>();
        alterations.stream()
                .map(Alteration::resource)
                .filter(name -> !seen.add(name))
                .forEach(twice::add);
        return twice;
    }

    /** Validation that is independent of the resource. Kafka does it before checking that the resource exists. */
    private static Optional<OperationError> validationError(List<ConfigOperation> operations) {
        Set<String> keys = new HashSet<>();
        for (ConfigOperation operation : operations) {
            if (!keys.add(operation.key())) {
                return error(Reason.INVALID_REQUEST, "Duplicate config key " + operation.key() + ".");
            }
        }
        return operations.stream()
                .filter(operation -> operation.kind() != ConfigOperation.Kind.DELETE
                        && operation.value().isEmpty())
                .findFirst()
                .flatMap(
                        operation -> error(Reason.INVALID_REQUEST, "Config " + operation.key() + " requires a value."));
    }

    private static Outcome<Target> target(Alteration alteration) {
        ConfigResource.Type type = alteration.kind();
        if (type == ConfigResource.Type.TOPIC) {
            return Outcome.done(new TopicTarget(alteration.name()));
        }
        if (type == ConfigResource.Type.GROUP) {
            return Outcome.done(new GroupTarget(alteration.name()));
        }
        if (type == ConfigResource.Type.CLIENT_METRICS) {
            return Outcome.done(new ClientMetricsTarget(alteration.name()));
        }
        if (type == ConfigResource.Type.BROKER) {
            return alteration.name().isEmpty()
                    ? Outcome.done(new BrokerTarget(ClusterImage.CLUSTER_DEFAULT))
                    : BrokerNames.parse(alteration.name()).map(BrokerTarget::new);
        }
        return Outcome.refused(
                Reason.INVALID_REQUEST, "Configs of resource type " + alteration.type() + " are not supported.");
    }

    /** All or nothing: every operation is validated before the first is applied. */
    private Optional<OperationError> alterLoggers(Alteration alteration, boolean validateOnly) {
        Outcome<Integer> broker = BrokerNames.parse(alteration.name());
        if (!broker.equals(Outcome.done(nodeId)) || alteration.replace()) {
            return error(
                    Reason.INVALID_REQUEST,
                    "Log levels can be changed only with an IncrementalAlterConfigs request to the broker itself."
                            + " This is broker " + nodeId + ".");
        }
        for (ConfigOperation operation : alteration.operations()) {
            Optional<OperationError> complaint = errorOf(check(operation));
            if (complaint.isPresent()) {
                return complaint;
            }
        }
        if (!validateOnly) {
            alteration.operations().forEach(this::apply);
        }
        return Optional.empty();
    }

    private Outcome<String> check(ConfigOperation operation) {
        return switch (operation.kind()) {
            case SET -> loggers.check(operation.key(), operation.value().orElse(""));
            case DELETE -> loggers.checkClear(operation.key());
            case APPEND, SUBTRACT ->
                Outcome.refused(Reason.INVALID_REQUEST, "Log levels support only the SET and DELETE operations.");
        };
    }

    private void apply(ConfigOperation operation) {
        if (operation.kind() == ConfigOperation.Kind.SET) {
            loggers.set(operation.key(), operation.value().orElse(""));
        } else {
            loggers.clear(operation.key());
        }
    }

    private static Optional<OperationError> error(Reason reason, String message) {
        return Optional.of(new OperationError(reason, message));
    }

    private static Optional<OperationError> errorOf(Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?> refused ? Optional.of(refused.error()) : Optional.empty();
    }
}
