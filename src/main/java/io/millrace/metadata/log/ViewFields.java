package io.millrace.metadata.log;

import io.millrace.common.TopicId;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.ViewRegistration;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;

/** Serializes a change of a view: its ID, whether it exists, and if so its name, topic ID and configs. Stateless. */
final class ViewFields {
    private ViewFields() {}

    static void write(DataOutput out, ViewChanged change) throws IOException {
        Fields.writeTopicId(out, change.viewId());
        out.writeBoolean(change.view().isPresent());
        if (change.view().isPresent()) {
            ViewRegistration view = change.view().get();
            out.writeUTF(view.name());
            Fields.writeTopicId(out, view.topicId());
            Fields.writeConfigs(out, view.overrides());
        }
    }

    static ViewChanged read(DataInput in) throws IOException {
        TopicId id = Fields.readTopicId(in);
        return in.readBoolean()
                ? new ViewChanged(
                        new ViewRegistration(id, in.readUTF(), Fields.readTopicId(in), Fields.readConfigs(in)))
                : new ViewChanged(id, Optional.empty());
    }
}
