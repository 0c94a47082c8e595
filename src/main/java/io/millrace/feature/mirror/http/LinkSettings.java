package io.millrace.feature.mirror.http;

import io.millrace.http.json.Doc;
import io.millrace.metadata.mirror.MirrorLink;
import java.util.List;

/** The settings of a link, without the client configs of the source, which can contain passwords. Immutable. */
public record LinkSettings(
        String name,
        String source,
        List<String> topicIncludes,
        List<String> topicExcludes,
        List<String> groupIncludes,
        List<String> groupExcludes,
        boolean paused,
        long maxBytesPerSecond,
        @Doc("Whether ACLs are mirrored") boolean rules) {
    static LinkSettings of(MirrorLink link) {
        return new LinkSettings(
                link.name(),
                link.address(),
                link.topics().includes(),
                link.topics().excludes(),
                link.groups().includes(),
                link.groups().excludes(),
                link.options().paused(),
                link.options().maxBytesPerSecond(),
                link.options().syncsAcls());
    }
}
