package io.millrace.feature.iceberg.table.metadata;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a manifest: the remaining files of a range of commits. Older commits share a manifest to keep the number
 * of manifests small. Files only ever leave a range, so their count determines which ones remain, and a name always
 * maps to the same bytes. Immutable.
 *
 * @param fromSequence the first commit
 * @param toSequence the last commit
 * @param fileCount the number of remaining files
 * @param isNew whether the snapshot's own commit added these files; incremental readers look for them
 * @param isDeletes whether these are delete files, which have separate manifests
 */
record ManifestPart(long fromSequence, long toSequence, int fileCount, boolean isNew, boolean isDeletes) {
    /** The numbers of commits that share a manifest, once all of them are in the past. */
    private static final long[] COMMITS_PER_MANIFEST = {1 << 15, 1 << 10, 1 << 5, 1};

    private static final Pattern NAME =
            Pattern.compile("(new|old)-(deletes-)?(\\d{1,18})-(\\d{1,18})-(\\d{1,9})\\.avro");

    /** Orders the files that were removed last first. */
    private static final Comparator<TableFile> LAST_REMOVED_FIRST =
            Comparator.comparingLong(file -> file.isCurrent() ? Long.MIN_VALUE : -file.removedSequence());

    /** Returns the manifests of a snapshot, oldest files first. */
    static List<ManifestPart> of(TableVersion table, long sequence) {
        List<ManifestPart> parts = new ArrayList<>();
        add(parts, table, sequence, false);
        add(parts, table, sequence, true);
        return parts;
    }

    private static void add(List<ManifestPart> parts, TableVersion table, long sequence, boolean isDeletes) {
        List<TableFile> files = table.files().stream()
                .filter(file -> file.isDeleteFile() == isDeletes)
                .toList();
        int index = 0;
        while (index < files.size() && files.get(index).addedSequence() <= sequence) {
            ManifestPart range = range(files.get(index).addedSequence(), sequence);
            int left = 0;
            for (; index < files.size() && files.get(index).addedSequence() <= range.toSequence; index++) {
                left += files.get(index).isInSnapshot(sequence) ? 1 : 0;
            }
            if (left > 0) {
                parts.add(new ManifestPart(range.fromSequence, range.toSequence, left, range.isNew, isDeletes));
            }
        }
    }

    /** Returns the largest range that contains the commit and ended before the snapshot. */
    private static ManifestPart range(long added, long sequence) {
        for (long share : COMMITS_PER_MANIFEST) {
            long from = (added - 1) / share * share + 1;
            if (from + share - 1 < sequence) {
                return new ManifestPart(from, from + share - 1, 0, false, false);
            }
        }
        return new ManifestPart(added, added, 0, true, false);
    }

    /** Parses a manifest file name. Returns empty for any other file. */
    static Optional<ManifestPart> parse(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches()
                ? Optional.of(new ManifestPart(
                        Long.parseLong(matcher.group(3)),
                        Long.parseLong(matcher.group(4)),
                        Integer.parseInt(matcher.group(5)),
                        matcher.group(1).equals("new"),
                        matcher.group(2) != null))
                : Optional.empty();
    }

    String name() {
        return (isNew ? "new-" : "old-") + (isDeletes ? "deletes-" : "") + fromSequence + "-" + toSequence + "-"
                + fileCount + ".avro";
    }

    /** Returns the files in commit order. There are fewer than {@code fileCount} once some have expired. */
    List<TableFile> files(TableVersion table) {
        return table.files().stream()
                .filter(file -> file.isDeleteFile() == isDeletes)
                .filter(file -> file.addedSequence() >= fromSequence && file.addedSequence() <= toSequence)
                .sorted(LAST_REMOVED_FIRST)
                .limit(fileCount)
                .sorted(Comparator.comparingLong(TableFile::addedSequence)
                        .thenComparing(file -> file.file().name()))
                .toList();
    }
}
