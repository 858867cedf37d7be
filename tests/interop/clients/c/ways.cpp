// The program ways.c, with librdkafka's C++ classes and without the mock cluster.

#include <cassert>
#include <copartition_rdkafka.hpp>
#include <iostream>
#include <memory>
#include <set>

struct Check : RdKafka::DeliveryReportCb {
    int partitions = 0, misplaced = 0;
    std::set<std::string> keys;

    void dr_cb(RdKafka::Message &report) override {
        assert(!report.err());
        const copartition::partitioner java("java");
        if (report.key() && java.partition(*report.key(), partitions) != report.partition()) {
            misplaced++;
        }
        if (report.key()) {
            keys.insert(*report.key());
        }
    }
};

int main(int argc, char **argv) try {
    assert(argc == 6);
    const std::string name = argv[2], way = argv[4], partitioner = argv[5];
    std::string why;
    std::unique_ptr<RdKafka::Conf> conf(RdKafka::Conf::create(RdKafka::Conf::CONF_GLOBAL));
    std::unique_ptr<RdKafka::Conf> topic_conf(RdKafka::Conf::create(RdKafka::Conf::CONF_TOPIC));
    if (partitioner == "setting") {
        assert(!conf->set("partitioner", "murmur2_random", why));
        assert(!topic_conf->set("partitioner", "murmur2_random", why));
    } else {
        copartition::set_partitioner(*conf, partitioner);
        copartition::set_partitioner(*topic_conf, partitioner); // for each CONF_TOPIC that you create
    }
    if (way == "forgotten") {
        topic_conf.reset(RdKafka::Conf::create(RdKafka::Conf::CONF_TOPIC));
    } else if (way == "copied") {
        assert(!conf->set("default_topic_conf", topic_conf.get(), why));
    }
    Check check;
    check.partitions = std::stoi(argv[3]);
    assert(!conf->set("bootstrap.servers", argv[1], why) && !conf->set("dr_cb", &check, why));
    std::unique_ptr<RdKafka::Producer> producer(RdKafka::Producer::create(conf.get(), why));
    RdKafka::Conf *own = way == "own" || way == "forgotten" ? topic_conf.get() : nullptr;
    std::unique_ptr<RdKafka::Topic> topic(
        way == "name" ? nullptr : RdKafka::Topic::create(producer.get(), name, own, why));
    std::string line;
    for (int number = 0; std::getline(std::cin, line); number++) {
        std::string value = std::to_string(number);
        const char *key = line == "null" ? nullptr : line.data();
        const std::size_t len = key ? line.size() : 0;
        const int copy = RdKafka::Producer::RK_MSG_COPY;
        if (topic) {
            assert(!producer->produce(topic.get(), -1, copy, value.data(), value.size(), key, len, nullptr));
        } else {
            assert(!producer->produce(name, -1, copy, value.data(), value.size(), key, len, 0, nullptr));
        }
    }
    assert(!producer->flush(60000));
    const bool are_keys_right = check.keys.size() == 60 && check.keys.contains("order-7");
    std::cout << RdKafka::version_str() << ' ' << check.misplaced << ' ' << are_keys_right << '\n';
} catch (const copartition::error &error) {
    std::cerr << error.what();
    return 2;
}
