package io.millrace.feature.backup.cli;

import io.millrace.common.Clock;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.OlderStates;
import io.millrace.log.backup.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Verifies a backup and its older states. An intact file that several of them share is read once. Confined to its command. */
final class BackupCheck {
    private final Clock clock;
    private final Consumer<String> report;
    private final Set<Content> intact = new HashSet<>();

    private record Content(Object fileKey, long sizeBytes, int crc) {}

    BackupCheck(Clock clock, Consumer<String> report) {
        this.clock = clock;
        this.report = report;
    }

    /** Returns a clause for each file that differs from its manifest. */
    List<String> defects(BackupDirectory backup) throws IOException {
        List<String> defects = new ArrayList<>(defectsOfState(backup));
        for (OlderStates.State state : new OlderStates(backup).list()) {
            Path name = backup.root().relativize(state.root());
            try (BackupDirectory older = BackupDirectory.openToRead(state.root())) {
                defectsOfState(older).forEach(defect -> defects.add(name + "/" + defect));
            } catch (BackupException unusable) {
                defects.add(name + " cannot be verified: " + unusable.getMessage());
            }
        }
        return defects;
    }

    private List<String> defectsOfState(BackupDirectory state) throws IOException {
        Map<String, Content> contents = new HashMap<>();
        for (Manifest.Entry entry : state.requireManifest().files()) {
            Path file = state.locate(entry.name());
            Object key = Files.exists(file)
                    ? Files.readAttributes(file, BasicFileAttributes.class).fileKey()
                    : null;
            if (key != null) {
                contents.put(entry.name(), new Content(key, entry.sizeBytes(), entry.crc()));
            }
        }
        List<String> defects = Verification.of(state, name -> !intact.contains(contents.get(name)), clock, report)
                .defects();
        if (defects.isEmpty()) {
            intact.addAll(contents.values());
        }
        return defects;
    }
}
