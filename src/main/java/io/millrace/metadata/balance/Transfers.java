package io.millrace.metadata.balance;

/**
 * The replicas that one broker is sending, or those that it is receiving. Many small ones move at once, and one large
 * one beside them, so that it does not hold them up. Confined to one plan.
 */
final class Transfers {
    private final BalanceSettings settings;
    private int count;
    private long smallBytes;
    private boolean large;

    Transfers(BalanceSettings settings) {
        this.settings = settings;
    }

    boolean admits(long bytes) {
        return count < settings.maxMovesPerBroker()
                && (isLarge(bytes) ? !large : smallBytes + bytes <= settings.maxBytesPerBroker());
    }

    void add(long bytes) {
        count++;
        large |= isLarge(bytes);
        smallBytes += isLarge(bytes) ? 0 : bytes;
    }

    private boolean isLarge(long bytes) {
        return bytes > settings.maxBytesPerBroker();
    }
}
