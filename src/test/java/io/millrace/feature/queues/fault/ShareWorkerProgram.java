package io.millrace.feature.queues.fault;

/**
 * A {@link ShareWorker} in a process of its own, until it is killed: writes each step to its output before it takes the next. Run by
 * {@link MortalConsumers}.
 */
final class ShareWorkerProgram {
    private ShareWorkerProgram() {}

    /** Arguments: bootstrap address, group, topic, and whether it hangs with the first records that it gets. */
    public static void main(String[] arguments) throws InterruptedException {
        try (ShareWorker worker =
                new ShareWorker(arguments[0], arguments[1], arguments[2], ShareWorkerProgram::print)) {
            if (Boolean.parseBoolean(arguments[3])) {
                while (worker.take().isEmpty()) {
                    // There will be some.
                }
                Thread.currentThread().join(); // Nobody hears of them.
            }
            while (true) {
                worker.work();
            }
        }
    }

    private static void print(ShareStep step) {
        System.out.println(step.line());
        System.out.flush();
    }
}
