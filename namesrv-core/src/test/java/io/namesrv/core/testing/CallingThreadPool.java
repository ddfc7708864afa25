package io.namesrv.core.testing;

import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A pool that starts no threads and runs each task on the calling thread. */
public final class CallingThreadPool extends ThreadPoolExecutor {
    public CallingThreadPool() {
        super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }
}
