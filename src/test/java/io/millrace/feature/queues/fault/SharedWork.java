package io.millrace.feature.queues.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** Consumers of one share group that live as long as the test, each in a thread of its own. Owned by one test thread. */
final class SharedWork implements AutoCloseable {
    private final String bootstrap;
    private final String groupId;
    private final String topic;
    private final ShareHistory history;
    private final List<Thread> workers = new ArrayList<>();
    private final List<String> deaths = new CopyOnWriteArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);

    SharedWork(String bootstrap, String groupId, String topic, int members, ShareHistory history) {
        this.bootstrap = bootstrap;
        this.groupId = groupId;
        this.topic = topic;
        this.history = history;
        for (int number = 0; number < members; number++) {
            start("worker " + number, this::work);
        }
    }

    /** One more member, which is not heard of again once it has records: the client itself leaves for it after a while. */
    void addOneThatHangs() {
        start("hanging worker", this::hang);
    }

    private void start(String name, Runnable work) {
        Thread worker = new Thread(work, name);
        workers.add(worker);
        worker.start();
    }

    private ShareWorker member() {
        return new ShareWorker(bootstrap, groupId, topic, history::add);
    }

    private void hang() {
        try (ShareWorker worker = member()) {
            boolean busy = false;
            while (!busy && !isOver()) {
                busy = !worker.take().isEmpty();
            }
            over.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isOver() {
        return over.getCount() == 0;
    }

    private void work() {
        try (ShareWorker worker = member()) {
            while (!isOver()) {
                worker.work();
            }
        } catch (RuntimeException broken) {
            deaths.add("a consumer died: " + broken);
        }
    }

    /** Of consumers that nobody killed. */
    List<String> deaths() {
        return List.copyOf(deaths);
    }

    @Override
    public void close() {
        over.countDown();
        try {
            for (Thread worker : workers) {
                worker.join();
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("the workers may still run", interrupted);
        }
    }
}
