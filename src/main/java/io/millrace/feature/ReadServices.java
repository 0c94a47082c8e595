package io.millrace.feature;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.service.FetchService;

/** The services that exist before the produce path is built. Immutable. */
public record ReadServices(
        PeerCalls peers, InternalTopicService internalTopics, FetchService fetches, DiskSpaceMonitor disks) {}
