package io.millrace.cli.client;

import java.util.Optional;

/** The options with which a command connects to a cluster, as far as profiles concern them. Confined to its command. */
interface ConnectionOptions {
    String PROFILE_HELP =
            "Connect with the addresses and credentials of this profile. Default: the environment variable "
                    + ProfileStore.PROFILE_VARIABLE + ", or the current profile.";

    /** Returns the option that connects the command somewhere other than to the profile's cluster, if one is given. */
    Optional<String> conflictWith(Profile profile);

    /**
     * Takes the address and the settings from a profile with which no option conflicts.
     *
     * @return the address that the command connects to
     */
    String use(Profile profile);

    /** Sets where outages are reported while the command waits. Must be called before it connects. */
    void reportOutagesTo(OutageWarnings warnings);

    /** Sets how long the command waits. Must be called before it connects. */
    void waitAccordingTo(WaitPolicy policy);
}
