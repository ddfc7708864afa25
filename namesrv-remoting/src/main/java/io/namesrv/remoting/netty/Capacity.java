package io.namesrv.remoting.netty;

/** The number of connections that a server admits, and the resource that allows no more. */
public record Capacity(int connections, Bound bound) {

    public enum Bound {
        HEAP("heap"),
        DIRECT_MEMORY("direct_memory"),
        OPEN_FILES("open_files"),
        SETTING("connectionsMax");

        private final String key;

        Bound(String key) {
            this.key = key;
        }

        /** Returns the name in logs, findings and the HTTP API. */
        public String key() {
            return key;
        }
    }

    /** Returns the lower of this capacity and another limit. */
    public Capacity atMost(long limit, Bound limitBound) {
        return limit < connections ? new Capacity((int) limit, limitBound) : this;
    }
}
