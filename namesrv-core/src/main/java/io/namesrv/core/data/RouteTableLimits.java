package io.namesrv.core.data;

/**
 * Limits of the route tables. Existing entries stay and can be renewed even if a limit is exceeded, and a broker
 * that returns gets its previous topics back.
 *
 * @param topics the maximum number of topics; the same limit applies separately to the number of static topics
 * @param topicsPerBroker the maximum number of topics per broker group
 * @param brokers the maximum number of brokers
 * @param brokersPerGroup the maximum number of brokers per group
 * @param brokersPerConnection the maximum number of brokers that can register over one connection
 * @param clusters the maximum number of clusters
 * @param bytes the estimated heap usage of all tables, in bytes, up to which topics are added. Brokers and known
 *     topics may use a quarter more. The attributes of topics do not count, and may use a further eighth.
 */
public record RouteTableLimits(
        int topics,
        int topicsPerBroker,
        int brokers,
        int brokersPerGroup,
        int brokersPerConnection,
        int clusters,
        long bytes) {
    /** No limits. */
    public static final RouteTableLimits NONE = new RouteTableLimits(
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            Long.MAX_VALUE);
}
