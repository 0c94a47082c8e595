package io.millrace.security.token;

import java.util.List;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.VerificationJwkSelector;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/** Public keys that an issuer has told (JWKS, RFC 7517). Immutable. */
public final class KeySet {
    /** Before the issuer has told any. */
    public static final KeySet NONE = new KeySet("", List.of());

    private final String json;
    private final List<JsonWebKey> keys;

    private KeySet(String json, List<JsonWebKey> keys) {
        this.json = json;
        this.keys = keys;
    }

    /**
     * Reads what an issuer publishes. Keys of kinds that are not known are left out.
     *
     * @throws IllegalArgumentException with a clause when there is no key to check signatures with
     */
    public static KeySet parse(String json) {
        List<JsonWebKey> all;
        try {
            all = new JsonWebKeySet(json).getJsonWebKeys();
        } catch (JoseException | RuntimeException noKeySet) {
            throw new IllegalArgumentException("the content is not a JSON Web Key Set (JWKS)", noKeySet);
        }
        List<JsonWebKey> usable =
                all.stream().filter(PublicJsonWebKey.class::isInstance).toList();
        if (usable.isEmpty()) {
            throw new IllegalArgumentException("the JWKS contains no signature verification key");
        }
        return new KeySet(json, usable);
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** The keys that may have made a signature: one, or more where neither side names it. */
    List<JsonWebKey> of(JsonWebSignature signed) {
        try {
            return new VerificationJwkSelector().selectList(signed, keys);
        } catch (JoseException unusableHeader) {
            return List.of();
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeySet set && json.equals(set.json);
    }

    @Override
    public int hashCode() {
        return json.hashCode();
    }

    @Override
    public String toString() {
        return "KeySet[" + keys.size() + "]";
    }
}
