package io.github.copartition;

import org.apache.kafka.common.config.ConfigException;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Finds the partitioner of each topic of one producer. It is thread-safe. */
final class TopicPartitioners {
    /** A producer can write to ever new topics. Those beyond this number are checked each time. */
    private static final int MAX_KNOWN = 100_000;

    private final Map<String, Partitioner> configured;
    private final Partitioner forOtherTopics;

    /** The configured topics, and the other ones that have been checked. */
    private final Map<String, Partitioner> known;

    TopicPartitioners(Map<String, Partitioner> configured, Partitioner forOtherTopics) {
        this.configured = configured;
        this.forOtherTopics = forOtherTopics;
        known = new ConcurrentHashMap<>(configured);
    }

    Partitioner of(String topic) {
        if (configured.isEmpty()) {
            return forOtherTopics;
        }
        Partitioner partitioner = known.get(topic);
        if (partitioner != null) {
            return partitioner;
        }
        refuseIfRespelled(topic);
        if (known.size() < MAX_KNOWN) {
            known.put(topic, forOtherTopics);
        }
        return forOtherTopics;
    }

    /**
     * A setting for {@code my.orders} can be meant for {@code my-orders}, or for a topic with
     * exactly that name. Either guess would misplace the keys of some user without an error.
     */
    private void refuseIfRespelled(String topic) {
        Pattern respelled = respellings(topic);
        configured.forEach((spelling, partitioner) -> {
            if (respelled.matcher(spelling).matches()
                    && !partitioner.name().equals(forOtherTopics.name())) {
                throw new ConfigException(
                        String.format(
                                "cannot tell whether %1$s%2$s is meant for the topic %3$s,"
                                        + " because environment variables respell names: set"
                                        + " %1$s%3$s in a file or in code, to %4$s if it is and"
                                        + " to %5$s if it is not",
                                ProducerPartitioner.FOR_TOPIC,
                                spelling,
                                topic,
                                partitioner,
                                forOtherTopics));
            }
        });
    }

    /**
     * Matches the names that a topic can have after it was part of an environment variable's name:
     * in lower case, and with a dot or nothing for a dash, an underscore or the start of a word.
     */
    private static Pattern respellings(String topic) {
        StringBuilder pattern = new StringBuilder();
        for (String character : topic.split("", -1)) {
            String lower = character.toLowerCase(Locale.ROOT);
            if (!lower.equals(character)) {
                pattern.append("[.]?");
            }
            boolean isSeparator = character.equals("-") || character.equals("_");
            pattern.append(isSeparator ? "[." + character + "]?" : Pattern.quote(lower));
        }
        return Pattern.compile(pattern.toString());
    }
}
