package io.millrace.common.config;

import io.millrace.common.Secret;

/**
 * Typed delegation token configs. Immutable.
 *
 * @param secretKey the key from which token secrets are derived; empty if delegation tokens are disabled
 * @param maxLifetimeMs how long a token can be renewed for
 * @param expiryTimeMs the time after which a token expires unless it is renewed
 */
public record DelegationTokenConfig(
        Secret secretKey, long maxLifetimeMs, long expiryTimeMs, long expiryCheckIntervalMs) {
    static DelegationTokenConfig of(ConfigValues values) {
        return new DelegationTokenConfig(
                values.secret("delegation.token.secret.key"),
                values.number("delegation.token.max.lifetime.ms"),
                values.number("delegation.token.expiry.time.ms"),
                values.number("delegation.token.expiry.check.interval.ms"));
    }
}
