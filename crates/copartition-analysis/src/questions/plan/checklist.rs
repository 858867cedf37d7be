//! What to do when keys move.

use copartition::Client;
use serde::Serialize;

use super::Side;
use crate::deprecated::Reworded;
use crate::report::quoted;

/// What to do for one kind of topic.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Checklist {
    /// The kind of topic.
    pub topic: &'static str,
    /// The steps, in their order.
    pub steps: Vec<String>,
}

impl Reworded for Vec<Checklist> {
    /// The first checklist is safe for every topic.
    fn as_deprecated(&self) -> impl Serialize {
        self.first().map(|checklist| &checklist.steps)
    }
}

/// Returns the steps for each kind of topic. The first ones are safe for every topic, since someone
/// in a hurry reads no others. They are the only ones where partitions would be removed.
pub(super) fn checklists(from: Side, to: Side) -> Vec<Checklist> {
    let new_topic = new_topic(from, to);
    if to.count < from.count {
        return vec![Checklist { topic: "Any topic", steps: new_topic }];
    }
    vec![
        Checklist {
            topic: "A topic that is joined, compacted or read by Kafka Streams",
            steps: new_topic,
        },
        Checklist { topic: "Any other topic", steps: in_place(from, to) },
    ]
}

/// The change of a topic in which no record may stay on its old partition.
fn new_topic(from: Side, to: Side) -> Vec<String> {
    let (m, after) = (to.count.get(), quoted(to.partitioner().name()));
    let why = match to.count < from.count {
        true => "Kafka cannot remove partitions",
        false => "old records would stay on their old partitions",
    };
    vec![
        format!(
            "do not change it: {why}. Make a new topic with {m} partitions and all settings of the old one, \
             above all cleanup.policy"
        ),
        format!(
            "is it joined with a topic that has another partition count than {m}, or whose producers do \
             not match {after}? Do all steps for that topic too"
        ),
        "does a Kafka Streams application read it? It needs a new application.id, and sends all its \
         results again. Ask its owner first: the page \"Move a topic to a new one\" of the docs tells how \
         to avoid it"
            .into(),
        format!("copy the records: python -m copartition.copy BOOTSTRAP OLD NEW -P {after}"),
        "stop the producers, wait until the consumers have read everything, then stop the consumers"
            .into(),
        "run the copy again: it copies the records that came after its first run".into(),
        format!(
            "check the new topic: python -m copartition.copy BOOTSTRAP OLD NEW --check and \
             copartition verify -P {after} both print PASS"
        ),
        "let the consumers start after the copied records: kafka-consumer-groups.sh --reset-offsets \
         --to-latest. Not for a Kafka Streams application: it needs the old records, and must \
         read them with isolation.level=read_committed"
            .into(),
        format!("start consumers and producers on the new topic; all producers must match {after}"),
    ]
}

/// The change while nobody writes.
fn in_place(from: Side, to: Side) -> Vec<String> {
    let [n, m] = [from.count, to.count].map(|count| count.get());
    let mut steps = vec![
        "stop all producers, and wait until the consumers have read everything: old records stay on \
         their old partitions. Only if nobody needs the order of a key, producers can keep running"
            .into(),
    ];
    if n != m {
        steps.push(
            "set auto.offset.reset=earliest in the consumers: with latest they miss the first records \
             of the new partitions"
                .into(),
        );
        steps.push(format!("add the partitions: kafka-topics.sh --alter --partitions {m}"));
    }
    if !from.has_the_rule_of(to) {
        let client = from.resolved.client.map_or_else(|| "CLIENT".into(), Client::full_name);
        let after = quoted(to.partitioner().name());
        steps.push(format!(
            "make all producers match {after}: copartition settings {client} --like {after}"
        ));
    }
    steps.push(match n == m {
        true => "start the producers".into(),
        false => format!(
            "start the producers: one that was not stopped uses {n} partitions for up to 5 minutes \
             (Java: metadata.max.age.ms, librdkafka: topic.metadata.refresh.interval.ms)"
        ),
    });
    steps
}
