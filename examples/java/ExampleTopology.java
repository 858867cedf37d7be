import io.github.copartition.StreamsPartitioner;

import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.TableJoined;

/**
 * A topology for Kafka Streams 3.9 or 4 whose table of customers is written by librdkafka.
 *
 * <p>The default serdes must be {@link Serdes.StringSerde}. The value of an order is the key of its
 * customer.
 */
final class ExampleTopology {
    static void addTo(StreamsBuilder builder) {
        KTable<String, String> customers = builder.table("customers", Materialized.as("customers"));
        KStream<String, String> orders = builder.stream("orders");
        KTable<String, String> orderTable = orders.toTable(Materialized.as("orders"));

        var partitioner =
                new StreamsPartitioner<String, String>("librdkafka", new StringSerializer());
        orders.to("orders-copy", Produced.streamPartitioner(partitioner));

        // After a change of the key, repartition before the join.
        orders.selectKey((order, customer) -> customer)
                .repartition(Repartitioned.streamPartitioner(partitioner))
                .join(customers, (customer, name) -> name)
                .to("joined-by-new-key");

        // A table's groupBy takes no partitioner, so repartition its result.
        orderTable
                .groupBy((order, customer) -> KeyValue.pair(customer, order))
                .count()
                .toStream()
                .mapValues(count -> count + " orders")
                .repartition(Repartitioned.streamPartitioner(partitioner))
                .toTable()
                .join(customers, (count, name) -> name)
                .toStream()
                .to("joined-after-grouping");

        // A foreign-key join needs only the partitioner of the table that it looks up.
        var lookUp = new StreamsPartitioner<String, Void>("librdkafka", new StringSerializer());
        TableJoined<String, String> joined = TableJoined.with(null, lookUp);
        orderTable
                .join(customers, customer -> customer, (customer, name) -> name, joined)
                .toStream()
                .to("joined-by-foreign-key");
    }
}
