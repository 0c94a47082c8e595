package io.millrace.metadata.log;

import io.millrace.metadata.MetadataChange.RestoreStateChanged;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.RestoreState;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Serializes a {@link RestoreState}: the storage ID, the public ID, the two lists of offsets and the views. Stateless. */
final class RestoreFields {
    private RestoreFields() {}

    static void write(DataOutput out, RestoreStateChanged change) throws IOException {
        RestoreState state = change.state();
        Fields.writeTopicId(out, change.topicId());
        Fields.writeTopicId(out, state.publicId());
        Fields.writeList(out, state.endOffsets(), DataOutput::writeLong);
        Fields.writeList(out, state.renameOffsets(), DataOutput::writeLong);
        Fields.writeList(out, state.views().stream().map(ViewChanged::new).toList(), ViewFields::write);
    }

    static RestoreStateChanged read(DataInput in) throws IOException {
        return new RestoreStateChanged(
                Fields.readTopicId(in),
                new RestoreState(
                        Fields.readTopicId(in),
                        Fields.readList(in, DataInput::readLong),
                        Fields.readList(in, DataInput::readLong),
                        Fields.readList(in, ViewFields::read).stream()
                                .flatMap(change -> change.view().stream())
                                .toList()));
    }
}
