package io.millrace.service.hosted;

/** A kind of hosted consumer, which clients select in their config. */
public interface ConsumerType {
    /** The type of a config or a snapshot that names none. */
    String DEFAULT = "consumer";

    String name();

    /** Creates a consumer that has not joined its group yet, or rejects its config. */
    HostedConsumer create(HostedConsumer.Identity identity);
}
