package io.millrace.cluster.register;

import io.millrace.metadata.quorum.Entry;

/** The result of a call to the head register. Immutable. */
public sealed interface HeadRegisterResult {
    /** The register holds this entry. */
    record Holds(Entry entry) implements HeadRegisterResult {}

    /** The register has not been written since it was created. */
    record Empty() implements HeadRegisterResult {}

    /** The compare-and-set succeeded. */
    record Swapped() implements HeadRegisterResult {}

    /** The compare-and-set found another value. After a retry, that may be the very value it tried to set. */
    record Lost() implements HeadRegisterResult {}

    /** The call timed out. A compare-and-set may still take effect later. */
    record Unknown(String why) implements HeadRegisterResult {}
}
