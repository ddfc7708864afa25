package io.namesrv.core.data;

import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The topics of a registration, as an immutable list that needs no object for each topic. It stores the names in one
 * array, and topics with equal settings share them. Nearly all topics of a registration are unchanged, and
 * {@link #hash} and {@link #settings} are enough to see that. Only {@link #name} and {@link #get} create objects.
 */
public final class TopicConfigList extends AbstractList<TopicConfig> implements RandomAccess {
    private final int size;
    private final long[] hashes;
    private final TopicConfig[] settings;

    /** The names in Latin-1. If a topic has no bytes here, its {@link #settings} have its name. */
    private final byte[] names;

    /** The name of topic {@code i} is between the offsets {@code i} and {@code i + 1}. */
    private final int[] offsets;

    private final long nameCharacters;
    private final int permissions;

    private TopicConfigList(Builder builder) {
        size = builder.size;
        hashes = builder.hashes;
        settings = builder.settings;
        names = builder.names;
        offsets = builder.offsets;
        nameCharacters = builder.nameCharacters;
        permissions = builder.permissions;
    }

    public static TopicConfigList copyOf(List<TopicConfig> topics) {
        Builder builder = new Builder(topics.size());
        topics.forEach(builder::add);
        return builder.build();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public TopicConfig get(int index) {
        return settings(index).withName(name(index));
    }

    public String name(int index) {
        int length = offsets[Objects.checkIndex(index, size) + 1] - offsets[index];
        return length == 0
                ? settings[index].topicName()
                : new String(names, offsets[index], length, StandardCharsets.ISO_8859_1);
    }

    /** Returns the {@link TopicNameHash} of a topic. */
    public long hash(int index) {
        return hashes[Objects.checkIndex(index, size)];
    }

    /** Returns the queues, permission, flags and attributes of a topic. The name in the result can be another topic's. */
    public TopicConfig settings(int index) {
        return settings[Objects.checkIndex(index, size)];
    }

    /** Returns the total length of all names. */
    public long nameCharacters() {
        return nameCharacters;
    }

    /** Returns whether any topic has a bit of {@link PermName}. */
    public boolean anyHasPermission(int permission) {
        return (permissions & permission) != 0;
    }

    /** Collects topics in their order. Not thread-safe. */
    public static final class Builder {
        private static final int USUAL_NAME_BYTES = 24;

        private int size;
        private long[] hashes;
        private TopicConfig[] settings;
        private byte[] names;
        private int[] offsets;
        private long nameCharacters;
        private int permissions;

        /** Creates a builder that allocates 40 bytes for each expected topic, and grows if there are more. */
        public Builder(int expectedSize) {
            hashes = new long[expectedSize];
            settings = new TopicConfig[expectedSize];
            names = new byte[expectedSize * USUAL_NAME_BYTES];
            offsets = new int[expectedSize + 1];
        }

        public void add(TopicConfig topic) {
            nameCharacters += topic.topicName().length();
            append(TopicNameHash.of(topic.topicName()), topic, offsets[size]);
        }

        /** Adds a topic with the settings of {@code template}. Copies its name, which is Latin-1 and not empty. */
        public void add(byte[] text, int nameStart, int nameEnd, TopicConfig template) {
            int length = nameEnd - nameStart;
            int offset = offsets[size];
            if (length > names.length - offset) {
                names = Arrays.copyOf(names, Math.addExact(offset + length, offset / 2));
            }
            System.arraycopy(text, nameStart, names, offset, length);
            nameCharacters += length;
            append(TopicNameHash.of(text, nameStart, nameEnd), template, offset + length);
        }

        private void append(long hash, TopicConfig topic, int nextOffset) {
            if (size == hashes.length) {
                grow(size + size / 2 + 16);
            }
            hashes[size] = hash;
            settings[size] = topic;
            offsets[++size] = nextOffset;
            permissions |= topic.perm();
        }

        private void grow(int capacity) {
            hashes = Arrays.copyOf(hashes, capacity);
            settings = Arrays.copyOf(settings, capacity);
            offsets = Arrays.copyOf(offsets, capacity + 1);
        }

        /** Returns the topics so far. The list shares the arrays, to which the builder only appends. */
        public TopicConfigList build() {
            return new TopicConfigList(this);
        }
    }
}
