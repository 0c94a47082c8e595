package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Generates decoy credentials for users that do not exist. Credential formats are distributed over names in the same
 * proportions as among real users, and a name gets the same decoy on every broker. If a name's format disappears or
 * becomes rarer, its whole decoy changes at once, as it would after a password change. Immutable.
 */
final class DecoyCredentials {
    /** The default when there are no users to imitate. */
    private static final Profile DEFAULT_PROFILE =
            new Profile(ScramMechanism.SHA_512, 8_192, 8_192, SaltFormat.DEFAULT, SaltFormat.DEFAULT);

    /** Only this many of the most common formats are imitated, because each adds time to every authentication. */
    private static final int MAX_PROFILES = 32;

    private final Map<Profile, Long> counts;

    /**
     * The properties of a user's credentials that are observable without the password.
     *
     * @param plainMechanism the mechanism used to verify a plaintext password, which determines how long that takes
     */
    private record Profile(
            ScramMechanism plainMechanism,
            int iterations256,
            int iterations512,
            SaltFormat salt256,
            SaltFormat salt512) {
        /** A missing credential imitates the existing one. */
        static Profile of(List<ScramCredential> credentials) {
            ScramCredential large = find(credentials, ScramMechanism.SHA_512);
            ScramCredential small = find(credentials, ScramMechanism.SHA_256);
            return new Profile(
                    large.mechanism(),
                    small.iterations(),
                    large.iterations(),
                    SaltFormat.of(small.salt()),
                    SaltFormat.of(large.salt()));
        }

        private static ScramCredential find(List<ScramCredential> credentials, ScramMechanism mechanism) {
            return credentials.stream()
                    .filter(credential -> credential.mechanism() == mechanism)
                    .findFirst()
                    .orElse(credentials.get(0));
        }

        int iterations(ScramMechanism mechanism) {
            return mechanism == ScramMechanism.SHA_256 ? iterations256 : iterations512;
        }

        SaltFormat salt(ScramMechanism mechanism) {
            return mechanism == ScramMechanism.SHA_256 ? salt256 : salt512;
        }
    }

    /**
     * Collects the formats in use.
     *
     * @param users the credentials of each user; no list is empty
     */
    DecoyCredentials(Collection<List<ScramCredential>> users) {
        Map<Profile, Long> all = users.stream().collect(Collectors.groupingBy(Profile::of, Collectors.counting()));
        this.counts = all.isEmpty()
                ? Map.of(DEFAULT_PROFILE, 1L)
                : all.entrySet().stream()
                        .sorted(Map.Entry.<Profile, Long>comparingByValue()
                                .reversed()
                                .thenComparing(entry -> entry.getKey().toString()))
                        .limit(MAX_PROFILES)
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * Returns the decoy for a user who has no credential for the mechanism.
     *
     * @param own the user's credentials for other mechanisms, which the decoy imitates; empty if the user does not
     *     exist
     */
    ScramCredential credential(String secret, String user, ScramMechanism mechanism, List<ScramCredential> own) {
        Profile drawn = chooseProfile(secret, user); // Computed for every user, to keep the timing uniform.
        return own.isEmpty()
                ? generate(secret, user, mechanism, drawn, "")
                : generate(secret, user, mechanism, Profile.of(own), fingerprint(own.get(0)));
    }

    /** Changes with the user's password, as everything observable about the user must. */
    private static String fingerprint(ScramCredential own) {
        return HexFormat.of().formatHex(own.storedKey());
    }

    /** Returns the decoy against which the plaintext password of a nonexistent user is verified. */
    ScramCredential plainCredential(String secret, String user) {
        Profile likeness = chooseProfile(secret, user);
        return generate(secret, user, likeness.plainMechanism(), likeness, "");
    }

    private static ScramCredential generate(
            String secret, String user, ScramMechanism mechanism, Profile likeness, String password) {
        RandomGenerator random = random(secret, mechanism + " " + likeness + password + " " + user);
        byte[] salt = likeness.salt(mechanism).generate(random);
        byte[] noKey = new byte[32];
        random.nextBytes(noKey);
        noKey = mechanism.hash(noKey);
        return new ScramCredential(mechanism, likeness.iterations(mechanism), salt, noKey, noKey);
    }

    /**
     * Rendezvous hashing: each format gets a score for the name and the best wins, so most names keep their format when
     * the counts change.
     */
    private Profile chooseProfile(String secret, String user) {
        Function<Map.Entry<Profile, Long>, Double> lot = entry -> {
            double drawn = random(secret, "lot " + entry.getKey() + " " + user).nextDouble();
            return StrictMath.log(Math.max(drawn, Double.MIN_NORMAL)) / entry.getValue();
        };
        return counts.size() == 1
                ? counts.keySet().iterator().next()
                : counts.entrySet().stream()
                        .max(Comparator.comparing(lot))
                        .orElseThrow()
                        .getKey();
    }

    /** Returns a generator that is determined by the text and the secret, and unpredictable without the secret. */
    private static RandomGenerator random(String secret, String text) {
        byte[] key = ScramMechanism.SHA_512.mac(("stranger" + secret).getBytes(UTF_8), text.getBytes(UTF_8));
        return new RandomGenerator() {
            private long drawn;

            @Override
            public long nextLong() {
                byte[] counter =
                        ByteBuffer.allocate(Long.BYTES).putLong(drawn++).array();
                return ByteBuffer.wrap(ScramMechanism.SHA_256.mac(key, counter)).getLong();
            }
        };
    }
}
