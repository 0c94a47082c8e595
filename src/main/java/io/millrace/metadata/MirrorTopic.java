package io.millrace.metadata;

import java.util.Map;
import java.util.Optional;

/**
 * The local state of a topic mirrored from another cluster. Immutable.
 *
 * @param link the name of its mirror link
 * @param mirroring whether it still replicates from the source and is therefore read-only; false once it has been
 *     promoted
 * @param sourceConfigs the source's configs at the last sync, without those that had their default values; empty if not recorded
 */
public record MirrorTopic(String link, boolean mirroring, Optional<Map<String, String>> sourceConfigs) {
    /** Promotion raises the leader epoch by this much, so that the epoch of a record shows which cluster wrote it. */
    public static final int EPOCH_GAP = 10_000;

    public MirrorTopic(String link, boolean mirroring) {
        this(link, mirroring, Optional.empty());
    }

    public MirrorTopic withSourceConfigs(Map<String, String> configs) {
        return new MirrorTopic(link, mirroring, Optional.of(Map.copyOf(configs)));
    }

    /** The highest leader epoch that mirrored records can have in a promoted partition; negative if it was never promoted. */
    public static int lastMirroredEpoch(int leaderEpoch) {
        return leaderEpoch - EPOCH_GAP;
    }

    /** Decides by the leader epoch, because the link may have been deleted since. */
    public static boolean wasPromoted(TopicRegistration topic) {
        return topic.partition(0)
                .filter(first -> first.leaderEpoch() >= EPOCH_GAP)
                .isPresent();
    }
}
