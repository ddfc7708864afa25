package io.namesrv.core.testing;

import java.util.concurrent.CountDownLatch;

/** Blocks tasks that cannot throw {@link InterruptedException}. */
public final class Latches {
    private Latches() {}

    /** Waits until the latch opens or the thread is interrupted. */
    public static void block(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
