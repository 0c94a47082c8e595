package io.millrace.metadata.log;

import io.millrace.metadata.MetadataChange.AclsChanged;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.MirrorOptions;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.security.access.AclEntry;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Serializes mirror links and mirror topics. Stateless. */
final class MirrorFields {
    private static final byte OWN = 0;
    private static final byte MIRRORING = 1;

    private MirrorFields() {}

    static void write(DataOutput out, MirrorLink link) throws IOException {
        out.writeUTF(link.name());
        Fields.writeConfigs(out, link.source());
        write(out, link.topics());
        write(out, link.groups());
        out.writeLong(link.firstProducerId());
        if (!link.options().equals(MirrorOptions.DEFAULT)) { // The change kind indicates whether options follow.
            write(out, link.options());
        }
    }

    private static void write(DataOutput out, MirrorOptions options) throws IOException {
        out.writeBoolean(options.paused());
        out.writeLong(options.maxBytesPerSecond());
        out.writeBoolean(options.syncsAcls());
        List<AclsChanged> acls = options.sourceAcls().stream()
                .sorted(Comparator.comparing(AclEntry::toString))
                .map(acl -> new AclsChanged(acl.pattern(), List.of(acl)))
                .toList();
        Fields.writeList(out, acls, AclFields::write);
    }

    static MirrorOptions readOptions(DataInput in) throws IOException {
        return new MirrorOptions(
                in.readBoolean(),
                in.readLong(),
                in.readBoolean(),
                Fields.readList(in, AclFields::read).stream()
                        .flatMap(acls -> acls.acls().stream())
                        .collect(Collectors.toSet()));
    }

    static MirrorLink readLink(DataInput in) throws IOException {
        return new MirrorLink(in.readUTF(), Fields.readConfigs(in), readFilter(in), readFilter(in), in.readLong());
    }

    private static void write(DataOutput out, NameFilter filter) throws IOException {
        Fields.writeList(out, filter.includes(), DataOutput::writeUTF);
        Fields.writeList(out, filter.excludes(), DataOutput::writeUTF);
    }

    private static NameFilter readFilter(DataInput in) throws IOException {
        return new NameFilter(Fields.readList(in, DataInput::readUTF), Fields.readList(in, DataInput::readUTF));
    }

    static void write(DataOutput out, MirrorTopic topic) throws IOException {
        out.writeUTF(topic.link());
        out.writeByte(topic.mirroring() ? MIRRORING : OWN);
        if (topic.sourceConfigs().isPresent()) { // The change kind indicates whether they follow.
            Fields.writeConfigs(out, topic.sourceConfigs().get());
        }
    }

    static MirrorTopic readTopic(DataInput in) throws IOException {
        String link = in.readUTF();
        byte state = in.readByte();
        if (state != OWN && state != MIRRORING) {
            throw new IOException("mirror state " + state + " was written by a newer version");
        }
        return new MirrorTopic(link, state == MIRRORING);
    }
}
