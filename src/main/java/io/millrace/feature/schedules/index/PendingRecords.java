package io.millrace.feature.schedules.index;

import io.millrace.common.file.PagedSet;
import io.millrace.common.file.Pages;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The pending records of one partition, by offset, by due time and by ID. An ID is represented by 128 bits of its hash.
 * Not thread-safe. After an {@link IOException}, the only valid call is {@link #clear}.
 */
public final class PendingRecords {
    /** (offset, due time) */
    private final PagedSet dueByOffset;

    /** (due time, offset) */
    private final PagedSet byDue;

    /** (offset, upper half of the hash, lower half), only for records with an ID */
    private final PagedSet idByOffset;

    /** (upper half of the hash, offset) */
    private final PagedSet byId;

    /** (offset, hash of the declaration), only for records that repeat */
    private final PagedSet declarations;

    private final Redeclarations redeclarations;
    private final MessageDigest digest = sha256();

    record IdHash(long upper, long lower) {}

    PendingRecords(Pages pages) {
        dueByOffset = new PagedSet(pages, 2);
        byDue = new PagedSet(pages, 2);
        idByOffset = new PagedSet(pages, 3);
        byId = new PagedSet(pages, 2);
        declarations = new PagedSet(pages, 2);
        redeclarations = new Redeclarations(pages);
    }

    public long count() {
        return byDue.size();
    }

    /** Returns the pending record at an offset. */
    public Optional<DueRecord> at(long offset) {
        long[] entry = dueByOffset.find(offset);
        return entry == null ? Optional.empty() : Optional.of(new DueRecord(entry[1], offset));
    }

    /** Returns the pending record with an ID. */
    public Optional<DueRecord> withId(String id) {
        return at(offsetOf(hash(id)));
    }

    /** Returns the record that is due first. */
    public Optional<DueRecord> first() {
        return range(new DueRecord(Long.MIN_VALUE, 0), Long.MAX_VALUE, 1).stream()
                .findFirst();
    }

    /** Returns at most {@code limit} records in the order of delivery. Both bounds are inclusive. */
    public List<DueRecord> range(DueRecord from, long toMs, int limit) {
        List<DueRecord> found = new ArrayList<>();
        Iterator<long[]> entries = byDue.from(from.dueMs(), from.offset());
        while (found.size() < limit && entries.hasNext()) {
            long[] entry = entries.next();
            if (entry[0] > toMs) {
                break;
            }
            found.add(new DueRecord(entry[0], entry[1]));
        }
        return found;
    }

    /** Returns the lowest offset of a pending record, or {@link Long#MAX_VALUE}. */
    long firstOffset() {
        long[] entry = dueByOffset.ceiling(0, 0);
        return entry == null ? Long.MAX_VALUE : entry[0];
    }

    Redeclarations redeclarations() {
        return redeclarations;
    }

    /**
     * Adds a record. Of two records with the same ID, the one with the higher offset remains. If they have the same declaration, it
     * inherits the other's due time.
     *
     * @param declaration the result of {@link #hashDeclaration} if the record repeats
     */
    void add(long offset, long ownDueMs, Optional<String> id, OptionalLong declaration) throws IOException {
        long dueMs = ownDueMs;
        if (id.isPresent()) {
            IdHash hash = hash(id.get());
            long other = offsetOf(hash);
            if (other > offset) {
                return; // This record's transaction was committed after the other record had been appended.
            }
            long[] declared = declaration.isPresent() ? declarations.find(other) : null;
            if (declared != null && declared[1] == declaration.getAsLong()) {
                dueMs = at(other).orElseThrow().dueMs();
                redeclarations.link(other, offset);
                removeEntries(other);
            } else if (other >= 0) {
                remove(other);
            }
            idByOffset.add(offset, hash.upper(), hash.lower());
            byId.add(hash.upper(), offset);
        }
        if (declaration.isPresent()) {
            declarations.add(offset, declaration.getAsLong());
        }
        dueByOffset.add(offset, dueMs);
        byDue.add(dueMs, offset);
    }

    /** Removes the record at an offset, if it is pending. */
    void remove(long offset) {
        if (removeEntries(offset)) {
            redeclarations.settle(offset);
        }
    }

    private boolean removeEntries(long offset) {
        long[] id = idByOffset.find(offset);
        if (id != null) {
            idByOffset.remove(offset, id[1]);
            byId.remove(id[1], offset);
            long[] declared = declarations.find(offset);
            if (declared != null) {
                declarations.remove(offset, declared[1]);
            }
        }
        return removeDue(offset);
    }

    /** Returns the pending record at an offset, or the one that has inherited its due time. */
    Optional<DueRecord> atOrInheritedFrom(long offset) {
        return at(redeclarations.latest(offset));
    }

    /** Changes the due time of {@link #atOrInheritedFrom} an offset. A delivery can end after its record was declared again. */
    void reschedule(long offset, long dueMs) throws IOException {
        long latest = redeclarations.latest(offset);
        redeclarations.settle(offset);
        if (removeDue(latest)) {
            dueByOffset.add(latest, dueMs);
            byDue.add(dueMs, latest);
        }
    }

    void clear() {
        List.of(dueByOffset, byDue, idByOffset, byId, declarations).forEach(PagedSet::clear);
        redeclarations.clear();
    }

    private boolean removeDue(long offset) {
        long[] entry = dueByOffset.find(offset);
        if (entry != null) {
            dueByOffset.remove(offset, entry[1]);
            byDue.remove(entry[1], offset);
        }
        return entry != null;
    }

    /** Returns -1 if no record has the ID. */
    private long offsetOf(IdHash hash) {
        long[] entry = byId.find(hash.upper());
        while (entry != null && entry[0] == hash.upper()) {
            long[] id = idByOffset.find(entry[1]);
            if (id != null && id[2] == hash.lower()) {
                return entry[1];
            }
            entry = byId.ceiling(entry[0], entry[1] + 1);
        }
        return -1;
    }

    IdHash hash(String id) {
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(id.getBytes(StandardCharsets.UTF_8)));
        return new IdHash(hash.getLong(), hash.getLong());
    }

    /** Hashes a record's key, value and timing. Other headers, such as those of a tracer, can differ each time that it is declared. */
    long hashDeclaration(RecordReader record, List<RecordHeader> headers) {
        update(record.key());
        update(record.value());
        headers.stream()
                .filter(header -> ScheduleHeaders.isTiming(header.key()))
                .sorted(Comparator.comparing(RecordHeader::key))
                .forEach(header -> {
                    update(StandardCharsets.UTF_8.encode(header.key()));
                    update(header.value());
                });
        return ByteBuffer.wrap(digest.digest()).getLong();
    }

    private void update(@Nullable ByteBuffer field) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, field == null ? -1 : field.remaining()));
        if (field != null) {
            digest.update(field.duplicate());
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
