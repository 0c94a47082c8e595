package io.millrace.metadata.controller;

import io.millrace.metadata.BrokerRegistration.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A command to register a broker whose process has just started. Immutable.
 *
 * @param clusterId the cluster ID in the broker's log directories; empty if they are new
 * @param incarnation generated for this process
 */
public record RegisterBroker(
        int nodeId,
        UUID incarnation,
        String clusterId,
        List<Endpoint> endpoints,
        Optional<String> rack,
        PreviousShutdown previousShutdown) {
    public RegisterBroker {
        endpoints = List.copyOf(endpoints);
    }

    /** How the previous process ended, which determines what is on its disks. */
    public enum PreviousShutdown {
        /** It wrote the clean shutdown marker, so everything is on disk. */
        CLEAN,
        /** It wrote no marker, so only flushed data is known to be on disk. */
        CRASHED,
        /** There was no previous process: the disks are new or were replaced. */
        NONE
    }
}
