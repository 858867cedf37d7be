/**
 * The partition that each Kafka client gives a key, bit for bit.
 *
 * <p>{@link io.github.copartition.Copartition} and {@link io.github.copartition.Partitioner} need
 * no other jar. The other classes are for kafka-clients, Kafka Streams and Kafka Connect.
 *
 * <p>The hashes and tables are copartition's Rust core, compiled to Java classes. Those are in
 * {@code io.github.copartition.internal}, which can change in every release.
 */
package io.github.copartition;
