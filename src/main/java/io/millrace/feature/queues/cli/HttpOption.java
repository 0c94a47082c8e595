package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import picocli.CommandLine.Mixin;

/**
 * Selects the broker for commands that use the HTTP API because the Kafka protocol lacks the operation. Confined to its
 * command.
 */
final class HttpOption {
    @Mixin
    private NodeOptions options = new NodeOptions();

    BrokerHttpClient node() {
        return options.httpClient();
    }

    static String path(String topic, String rest) {
        return "/admin/dead-letters/" + BrokerHttpClient.urlEncode(topic) + rest;
    }
}
