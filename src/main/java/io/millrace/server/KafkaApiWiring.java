package io.millrace.server;

import ch.qos.logback.classic.LoggerContext;
import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.DelegationTokenConfig;
import io.millrace.common.logging.LoggerLevels;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.access.AccessApis;
import io.millrace.kafka.api.admin.AdminApis;
import io.millrace.kafka.api.audit.RequestAudit;
import io.millrace.kafka.api.connection.ConnectionApis;
import io.millrace.kafka.api.data.DataApis;
import io.millrace.kafka.api.group.GroupApis;
import io.millrace.kafka.api.streams.StreamsApis;
import io.millrace.kafka.api.telemetry.TelemetryApis;
import io.millrace.kafka.api.token.TokenApis;
import io.millrace.kafka.api.topic.MissingTopicListener;
import io.millrace.kafka.api.topic.TopicApis;
import io.millrace.kafka.api.transaction.TransactionApis;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.access.AccessService;
import io.millrace.metadata.service.QuotaService;
import io.millrace.metadata.service.TokenService;
import io.millrace.metadata.service.UserService;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.delegation.TokenSecrets;
import java.util.List;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the table of Kafka API handlers. Used only during broker startup. */
final class KafkaApiWiring {

    private static final Logger log = LoggerFactory.getLogger(KafkaApiWiring.class);

    private final BrokerServices services;
    private final BrokerConfig config;
    private final ClusterView cluster;

    KafkaApiWiring(BrokerServices services) {
        this.services = services;
        this.config = services.config();
        this.cluster = services.cluster();
    }

    ApiTable build(BrokerContext broker, List<BrokerFeature> features, MissingTopicListener missingTopics) {
        Clock clock = broker.clock();
        RandomGenerator random = broker.random();
        ApiTable.Builder apis = ApiTable.builder();
        ConnectionApis.addTo(apis, cluster, config.nodeId());
        TelemetryApis.addTo(apis, cluster, services.clients(), random);
        DataApis.addTo(apis, services.data(), cluster, config, broker.heap(), clock, random);
        TopicApis.addTo(apis, cluster, services.topics(), services.configs(), missingTopics);
        LoggerLevels loggers = new LoggerLevels((LoggerContext) LoggerFactory.getILoggerFactory());
        AdminApis.addTo(
                apis,
                cluster,
                services.metadata(),
                services.configs(),
                services.partitions(),
                services.logDirs(),
                loggers,
                new UserService(services.metadata(), cluster),
                new QuotaService(services.metadata(), cluster));
        GroupApis.addTo(apis, services.coordinators(), services.groups(), cluster);
        StreamsApis.addTo(apis, services.groups(), services.topics());
        TransactionApis.addTo(
                apis, services.transactions(), services.producerIds(), services.transactionOwners()::recordOwner);
        warnAboutAccessControl();
        AclAuthorizer access = services.access();
        AccessApis.addTo(apis, new AccessService(services.metadata(), cluster, access));
        TokenApis.addTo(apis, tokens(clock));
        features.forEach(feature -> feature.addApis(apis));
        ApiTable guarded = apis.build().withAuthorizer(access);
        return services.auditLog().isEnabled()
                ? guarded.withObserver(new RequestAudit(services.auditLog(), cluster, access.isEnabled()))
                : guarded;
    }

    private TokenService tokens(Clock clock) {
        DelegationTokenConfig tokens = config.delegationTokens();
        return new TokenService(services.metadata(), cluster, tokens, TokenSecrets.of(tokens.secretKey()), clock);
    }

    private void warnAboutAccessControl() {
        boolean hasAcls = !cluster.image().security().acls().byPattern().isEmpty();
        if (config.aclsEnabled() && config.superUsers().isEmpty() && !config.allowEveryoneIfNoAcl() && !hasAcls) {
            log.warn("ACLs are enabled, but no ACLs or super users exist, so all requests will be denied. Only a"
                    + " super user can create the first ACL. Set super.users=User:NAME and restart the broker.");
        } else if (!config.aclsEnabled() && (hasAcls || !config.superUsers().isEmpty())) {
            log.warn(
                    "{}, but this broker has no authorizer, so it allows every request. To enforce ACLs, start every broker with --acls or"
                            + " authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer.",
                    hasAcls ? "The cluster has ACLs" : "super.users is set");
        }
    }
}
