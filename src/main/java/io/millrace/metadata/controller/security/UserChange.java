package io.millrace.metadata.controller.security;

import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import java.util.Optional;

/**
 * An upsert or deletion of one SCRAM credential. Immutable.
 *
 * @param credential empty to delete it
 */
public record UserChange(String user, ScramMechanism mechanism, Optional<ScramCredential> credential) {}
