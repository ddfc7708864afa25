package io.namesrv.server.request.registration;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicConfigList;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.server.protocol.NameValidator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the topics of one registration. Skips invalid topics, so that a single invalid topic does not prevent the
 * registration of the broker. Reserves memory for the objects that this builder creates, because they can need many
 * times as much memory as the encoded body.
 */
final class TopicTableBuilder implements TopicTemplateCache.Sink {
    private static final int TOPIC_BYTES = 128;
    private static final int MAPPING_BYTES = 256;

    /**
     * The estimated memory, in bytes, for one queue in the mapping of a static topic. The estimate includes the copy of
     * the queue in the finished mapping.
     */
    private static final int MAPPED_QUEUE_BYTES = 160;

    /** Memory is reserved in steps of at least this number of bytes. */
    private static final int RESERVATION_BATCH_BYTES = 16 << 10;

    /** Limits the memory that is allocated for expected topics, because it is reserved only as they arrive. */
    private static final int EXPECTED_TOPICS_MAX = 1 << 16;

    private final NameValidator validator;
    private final GlobalInboundQuota.DecodeReservation reservation;
    private int unreservedBytes;
    private final TopicConfigList.Builder topics;
    private final Set<String> skipped = new HashSet<>();
    private final List<TopicQueueMappingInfo> mappings = new ArrayList<>();
    private DataVersion dataVersion = DataVersion.NONE;
    private int size;

    TopicTableBuilder(NameValidator validator, GlobalInboundQuota.DecodeReservation reservation, int expectedTopics) {
        this.topics = new TopicConfigList.Builder(Math.min(expectedTopics, EXPECTED_TOPICS_MAX));
        this.validator = validator;
        this.reservation = reservation;
    }

    /** Reserves memory for one queue of a mapping. Called while the mapping is being read. */
    void countMappedQueue() {
        reserve(MAPPED_QUEUE_BYTES);
    }

    private void reserve(int bytes) {
        unreservedBytes += bytes;
        if (unreservedBytes >= RESERVATION_BATCH_BYTES) {
            QuotaExceededException.reserveOrThrow(reservation, unreservedBytes);
            unreservedBytes = 0;
        }
    }

    void dataVersion(DataVersion version) {
        dataVersion = version;
    }

    @Override
    public void add(byte[] text, int nameStart, int nameEnd, TopicConfig template) {
        if (validator.isStandardTopic(text, nameStart, nameEnd) && hasValidQueues(template)) {
            size++;
            topics.add(text, nameStart, nameEnd, template);
            reserve(TOPIC_BYTES + 2 * (nameEnd - nameStart));
        } else {
            add(template.withName(new String(text, nameStart, nameEnd - nameStart, StandardCharsets.US_ASCII)));
        }
    }

    void add(TopicConfig topic) {
        size++;
        if (validator.checkTopic(topic.topicName()).isEmpty() && hasValidQueues(topic)) {
            topics.add(topic);
        } else if (!validator.exceedsTopicLength(topic.topicName())) {
            skipped.add(topic.topicName());
        } else {
            return;
        }
        reserve(TOPIC_BYTES
                + 2 * (topic.topicName().length() + topic.attributes().text().length()));
    }

    private boolean hasValidQueues(TopicConfig topic) {
        return validator
                .checkQueues(topic.readQueueNums(), topic.writeQueueNums(), topic.topicSysFlag())
                .isEmpty();
    }

    /** Skips an entry without a valid topic. */
    void skip() {
        size++;
    }

    void add(TopicQueueMappingInfo mapping) {
        if (validator.checkMapping(mapping).isEmpty()) {
            mappings.add(mapping);
            reserve(MAPPING_BYTES);
        }
    }

    TopicTable build() {
        return new TopicTable(dataVersion, size, topics.build(), skipped, mappings);
    }
}
