package io.millrace.kafka.net;

import io.millrace.common.SystemClock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.kafka.net.memory.FrameSpool;
import io.millrace.kafka.net.memory.NetworkMemory;
import io.millrace.kafka.net.memory.RequestMemory;
import io.millrace.kafka.net.memory.ResponseMemory;
import java.nio.file.Path;
import java.util.List;

/** The node-wide limits of a listener in a test. */
final class TestNetwork {
    private TestNetwork() {}

    /** The defaults of a node with 256 MB of heap and 128 MB of direct memory. */
    static NetworkMemory memory() {
        return new NetworkMemory(
                new RequestMemory(32 << 20, 32 << 20),
                new ResponseMemory(16 << 20),
                new FrameSpool(List.of(Path.of(System.getProperty("java.io.tmpdir"))), 1 << 30),
                Runnable::run);
    }

    static ConnectionCapacity capacity() {
        return ConnectionCapacity.of(HeapBudget.ofThisJvm(), SystemClock.INSTANCE);
    }
}
