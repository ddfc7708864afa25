package io.namesrv.remoting.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Limits the size of a read while the inbound quota is congested. A connection can only be paused after a read, and
 * with reads of 64 KiB, a few hundred brokers would exceed the quota before they are paused.
 */
@SuppressWarnings("deprecation") // Netty's transports need ExtendedHandle, which extends the deprecated Handle
final class CongestionAwareAllocator extends AdaptiveRecvByteBufAllocator {
    private static final int CONGESTED_READ_BYTES = 4 << 10;

    private final InboundScheduler scheduler;

    CongestionAwareAllocator(InboundScheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Override
    public Handle newHandle() {
        return new LimitedHandle(super.newHandle());
    }

    private final class LimitedHandle extends DelegatingHandle implements ExtendedHandle {
        LimitedHandle(Handle adaptive) {
            super(adaptive);
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(scheduler.isCongested() ? Math.min(guess(), CONGESTED_READ_BYTES) : guess());
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
            return ((ExtendedHandle) delegate()).continueReading(maybeMoreData);
        }
    }
}
