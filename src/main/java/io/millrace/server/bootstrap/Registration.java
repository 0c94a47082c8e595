package io.millrace.server.bootstrap;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.LocalLog;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.store.ClusterStore;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The parts of a startup that depend on whether other brokers share the metadata. Confined to the startup thread. */
interface Registration {
    /** Identifies the starting process. */
    UUID incarnation();

    /** Returns whether a log without a topic ID cannot be that of an earlier topic with its name. Pure. */
    boolean belongsTo(
            LocalLog log,
            TopicRegistration topic,
            ClusterImage image,
            Optional<Map<TopicId, TopicInventory.Entry>> inventory);

    /** Decides the broker's registration together with its losses. Pure. */
    Decision<Outcome<Boolean>> decide(ClusterState state, StartupEvidence evidence);

    /** Returns whether the startup leaves a log that is not assigned to this broker to the operator. Pure. */
    boolean isUndecided(LocalLog log, ClusterState state);

    /**
     * Checks the directories against the metadata before they are modified.
     *
     * @return the cluster ID for new directories, or empty if it is yet to be generated
     */
    Optional<String> admit(ClusterStore store, DirectoryContents contents) throws IOException;

    <R> R commit(ClusterStore store, Function<ClusterState, Decision<R>> decide) throws IOException;

    /** Called once the plan has been executed. */
    void complete(ClusterStore store, StartupPlan plan) throws IOException;
}
