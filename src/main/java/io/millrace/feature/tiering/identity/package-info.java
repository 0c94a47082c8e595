/**
 * The credentials for remote storage: static keys, and the temporary credentials of cloud identities. {@link
 * io.millrace.feature.tiering.identity.StoreIdentity} selects one source at startup, and no other is ever contacted.
 */
@NullMarked
package io.millrace.feature.tiering.identity;

import org.jspecify.annotations.NullMarked;
