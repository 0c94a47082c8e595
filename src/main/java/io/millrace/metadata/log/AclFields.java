package io.millrace.metadata.log;

import io.millrace.metadata.MetadataChange.AclsChanged;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Serializes ACLs: the resource pattern once, then each ACL without it. Types and operations use Kafka's codes.
 * Stateless.
 */
final class AclFields {
    private AclFields() {}

    static void write(DataOutput out, AclsChanged ruled) throws IOException {
        ResourcePattern pattern = ruled.pattern();
        out.writeByte(pattern.kind().code());
        out.writeUTF(pattern.name());
        out.writeBoolean(pattern.prefixed());
        Fields.writeList(out, ruled.acls(), AclFields::writeAcl);
    }

    private static void writeAcl(DataOutput out, AclEntry rule) throws IOException {
        out.writeUTF(rule.principal());
        out.writeUTF(rule.host());
        out.writeByte(rule.operation().code());
        out.writeBoolean(rule.allows());
    }

    static AclsChanged read(DataInput in) throws IOException {
        ResourcePattern pattern = new ResourcePattern(
                ResourceKind.of(in.readByte()).orElseThrow(() -> newerVersionError("resource type")),
                in.readUTF(),
                in.readBoolean());
        return new AclsChanged(pattern, Fields.readList(in, rules -> readAcl(rules, pattern)));
    }

    private static AclEntry readAcl(DataInput in, ResourcePattern pattern) throws IOException {
        return new AclEntry(
                pattern,
                in.readUTF(),
                in.readUTF(),
                Operation.of(in.readByte()).orElseThrow(() -> newerVersionError("operation")),
                in.readBoolean());
    }

    private static IOException newerVersionError(String what) {
        return new NewerVersionException("an ACL with an unknown " + what + " was");
    }
}
