//! Explains why a producer puts many records on one partition, and how to spread them.
//!
//! A client that hashes null or empty keys sends all of them to one partition. Which partition that
//! is depends on the client's hash, so it narrows down the client.
//!
//! A *row* is one setting of one client in the core crate's table of clients. Its `written` is that
//! setting as users write it.

use copartition::{CLIENTS, Client, NullKey, PartitionCount, Placement, Rule, Usage, client_rows};

/// What to do about empty keys, which most clients hash to one partition.
pub(crate) const EMPTY_KEYS_HINT: &str = "look for an unset variable or field in the producer, and \
    send a null key instead: clients handle an empty key differently";

/// The cause of a skew, and its fix.
pub(crate) struct SkewExplanation {
    pub(crate) cause: String,
    pub(crate) hint: String,
}

impl SkewExplanation {
    /// Returns the two facts of a report, each a label and a text.
    pub(crate) fn into_facts(self) -> [(&'static str, String); 2] {
        [("why", self.cause), ("fix", self.hint)]
    }
}

fn explanation(cause: impl Into<String>, hint: impl Into<String>) -> SkewExplanation {
    SkewExplanation { cause: cause.into(), hint: hint.into() }
}

/// A client configuration that hashes null keys, and the change that spreads them.
struct NullKeySuspect {
    configuration: String,
    hint: String,
}

/// Names the clients that put all null keys on `partition`, or returns `None` if no client does.
/// Only the client rows that `is_candidate` accepts are considered.
pub(crate) fn explain_null_key_skew(
    partition: u32,
    partition_count: PartitionCount,
    is_candidate: impl Fn(&Client) -> bool,
) -> Option<SkewExplanation> {
    let hashing_setting = CLIENTS
        .iter()
        .filter(|row| hashes_null_key_to(row, partition, partition_count) && is_candidate(row))
        .find_map(suspect_with_alternative);
    let suspects = hashing_setting.into_iter().chain(sarama_suspect(
        partition,
        partition_count,
        &is_candidate,
    ));
    let (configurations, hints): (Vec<String>, Vec<String>) =
        suspects.map(|suspect| (suspect.configuration, suspect.hint)).unzip();

    let null_key = None;
    let mut defaults = defaults_placing(null_key, partition, partition_count);
    defaults.retain(|row| is_candidate(row));

    if configurations.is_empty() {
        if defaults.is_empty() {
            return None;
        }
        let clients = format_client_names(&defaults);
        return Some(explanation(
            format!("by default, these clients put every null key on this partition: {clients}"),
            "give the records a key, or use a partitioner that spreads null keys",
        ));
    }

    let mut cause = format!(
        "probably a producer that hashes null keys, such as {}",
        configurations.join(", or ")
    );
    if !defaults.is_empty() {
        cause += &format!("; these clients do it by default: {}", format_client_names(&defaults));
    }
    Some(explanation(cause, hints.join(", or ")))
}

/// Explains null keys that are spread unevenly, although no known client hashes them to the fullest
/// partition. None of the suggested settings moves a key, so they are safe for the producer's other
/// topics.
pub(crate) fn explain_other_null_key_skew(are_all_on_one_partition: bool) -> SkewExplanation {
    const STICKY: &str =
        "sticky partitioning: most clients send a burst of records without a key to one partition";
    const STICKY_HINT: &str = "set sticky.partitioning.linger.ms=0 (librdkafka), or lower \
        batch.size (Java). Batches get smaller, and no key moves";
    if !are_all_on_one_partition {
        return explanation(format!("possibly {STICKY}"), STICKY_HINT);
    }
    explanation(
        format!(
            "the producer sets the partition, or its custom partitioner hashes null keys. If there \
             are few records or they came at once, it may be {STICKY}"
        ),
        format!("let the client choose the partition of such records. For a burst, {STICKY_HINT}"),
    )
}

/// Returns whether a row is a default or setting of a current client that hashes a null key to
/// `partition`.
fn hashes_null_key_to(row: &Client, partition: u32, partition_count: PartitionCount) -> bool {
    let is_hashed = row.partitioner().is_some_and(|partitioner| {
        matches!(partitioner.null_key(), NullKey::HashedAsEmpty | NullKey::HashedAs(_))
            && partitioner.place_input(None, partition_count) == Placement::Partition(partition)
    });
    is_hashed && row.is_current() && row.usage <= Usage::Setting
}

/// Pairs a row that hashes null keys with a setting of the same client that spreads them, and has
/// the same rule so that no other key moves. Returns `None` if the client has no such setting.
fn suspect_with_alternative(row: &Client) -> Option<NullKeySuspect> {
    let rule_name = row.partitioner()?.rule().map(Rule::name);
    let spreads_null_keys = |other: &&Client| {
        other.is_current()
            && other.partitioner().is_some_and(|partitioner| {
                partitioner.rule().map(Rule::name) == rule_name
                    && matches!(partitioner.null_key(), NullKey::Unassigned(_))
            })
    };
    let alternative = client_rows(row.name).ok()?.find(spreads_null_keys)?;
    Some(NullKeySuspect {
        configuration: format!("{} with {}", row.name, row.written),
        hint: format!("{} ({})", alternative.written, alternative.name),
    })
}

/// Returns Sarama as a suspect if it hashes empty bytes to `partition`. Given a key encoder that
/// holds nil, Sarama hashes empty bytes but sends a null key.
fn sarama_suspect(
    partition: u32,
    partition_count: PartitionCount,
    is_candidate: impl Fn(&Client) -> bool,
) -> Option<NullKeySuspect> {
    let empty_key_partition = Rule::named("fnv1a-abs")?.partition(b"", partition_count);
    let is_suspect = empty_key_partition == partition
        && CLIENTS.iter().any(|row| row.name == "sarama" && row.default && is_candidate(row));
    is_suspect.then(|| NullKeySuspect {
        configuration: "Sarama with Key: ByteEncoder(nil)".into(),
        hint: "leave Key unset (Sarama)".into(),
    })
}

/// Names the clients that put all empty keys on `partition`.
pub(crate) fn explain_empty_key_skew(
    partition: u32,
    partition_count: PartitionCount,
) -> SkewExplanation {
    let empty_key = Some(b"".as_slice());
    let mut suspects = Vec::new();
    let defaults = defaults_placing(empty_key, partition, partition_count);
    if !defaults.is_empty() {
        suspects.push(format_client_names(&defaults));
    }
    // librdkafka hashes an empty key only with a setting. It is named anyway, because many clients
    // are built on it.
    let librdkafka_setting = CLIENTS.iter().find(|row| {
        row.name == "librdkafka" && places_key_on(row, empty_key, partition, partition_count)
    });
    if let Some(row) = librdkafka_setting {
        suspects.push(format!("{} with {}", row.name, row.written));
    }

    let cause = if suspects.is_empty() {
        "most clients hash an empty key like any other key".into()
    } else {
        format!(
            "an empty key is hashed like any other key. These clients put it on this partition: {}",
            suspects.join("; also ")
        )
    };
    explanation(cause, EMPTY_KEYS_HINT)
}

/// Returns the current clients that put `key` on `partition` by default.
fn defaults_placing(
    key: Option<&[u8]>,
    partition: u32,
    partition_count: PartitionCount,
) -> Vec<&'static Client> {
    CLIENTS
        .iter()
        .filter(|row| row.default && places_key_on(row, key, partition, partition_count))
        .collect()
}

/// Returns whether a row is of a current client version, and always puts `key` on `partition`.
fn places_key_on(
    row: &Client,
    key: Option<&[u8]>,
    partition: u32,
    partition_count: PartitionCount,
) -> bool {
    row.is_current()
        && row.partitioner().is_some_and(|partitioner| {
            partitioner.place_input(key, partition_count) == Placement::Partition(partition)
        })
}

/// Lists the names of the first few clients, followed by the number of omitted ones.
fn format_client_names(rows: &[&Client]) -> String {
    const MAX_NAMES: usize = 6;
    let names = rows.iter().take(MAX_NAMES).map(|row| row.name).collect::<Vec<_>>().join(", ");
    match rows.len().saturating_sub(MAX_NAMES) {
        0 => names,
        omitted => format!("{names} and {omitted} more"),
    }
}

/// Explains why records with different keys are all on `partition`. For partition 0, the topic may
/// also have had only one partition at the time.
pub(crate) fn explain_constant_partition(partition: u32) -> SkewExplanation {
    const HINT: &str = "do not set the partition in the producer, and pass the key to the \
        partitioner (kafka-node reads only the payload's key, not a message's key). Most keys will \
        then move to a different partition";
    let cause = format!(
        "the producer always chooses partition {partition}, or its partitioner never gets the key"
    );
    if partition == 0 {
        explanation(
            format!("the topic had 1 partition when these records were sent, {cause}"),
            format!(
                "if partitions were added, restart the producers that still send there. Otherwise, \
                 {HINT}"
            ),
        )
    } else {
        explanation(cause, HINT)
    }
}
