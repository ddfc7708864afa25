package io.namesrv.core.data;

/**
 * The queues of a topic on one broker group.
 *
 * @param brokerName the name of the broker group
 * @param readQueueNums the number of read queues
 * @param writeQueueNums the number of write queues
 * @param perm the permission, bits of {@link PermName}
 * @param topicSysFlag the system flag: 1 = unit topic, 2 = has unit subscriptions
 */
public record QueueData(String brokerName, int readQueueNums, int writeQueueNums, int perm, int topicSysFlag) {
    public QueueData withPerm(int newPerm) {
        return newPerm == perm ? this : new QueueData(brokerName, readQueueNums, writeQueueNums, newPerm, topicSysFlag);
    }
}
