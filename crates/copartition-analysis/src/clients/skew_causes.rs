//! Explains why a producer puts all its records on one partition, and how to spread them.

use copartition::{CLIENTS, Client, NullKey, PartitionCount, Placement, Rule, Usage, client_rows};

/// Why, and what to do.
type WhyAndFix = [(&'static str, String); 2];

fn told(why: impl Into<String>, fix: impl Into<String>) -> WhyAndFix {
    [("why", why.into()), ("fix", fix.into())]
}

/// Names the clients that put all records without a key on this partition; `None` if no client
/// does.
pub(crate) fn explain_null_key_skew(
    partition: u32,
    n: PartitionCount,
    is_asked: impl Fn(&Client) -> bool,
) -> Option<WhyAndFix> {
    let does = |row: &&Client| {
        let is_hashed = row.partitioner().is_some_and(|by| {
            matches!(by.null_key(), NullKey::HashedAsEmpty | NullKey::HashedAs(_))
                && by.place(None, n) == Placement::Partition(partition)
        });
        is_hashed && row.is_current() && row.usage <= Usage::Setting && is_asked(row)
    };
    let setting = CLIENTS.iter().filter(does).find_map(|row| {
        let by = row.partitioner()?;
        let spreads = |other: &&Client| {
            other.is_current()
                && other.partitioner().is_some_and(|other| {
                    other.rule().map(|rule| rule.name()) == by.rule().map(|rule| rule.name())
                        && matches!(other.null_key(), NullKey::Unassigned(_))
                })
        };
        let other = client_rows(row.name).ok()?.find(spreads)?;
        Some([
            format!("{} with {}", row.name, row.written),
            format!("{} ({})", other.written, other.name),
        ])
    });
    // Sarama hashes an empty encoder, but sends a null key.
    let is_sarama = |row: &Client| row.name == "sarama" && row.default && is_asked(row);
    let hashed = Rule::named("fnv1a-abs").map(|rule| rule.partition(b"", n));
    let is_encoder = hashed == Some(partition) && CLIENTS.iter().any(is_sarama);
    let encoder = is_encoder
        .then(|| ["Sarama with Key: ByteEncoder(nil)", "no Key at all (Sarama)"].map(String::from));
    let (whose, fixes): (Vec<String>, Vec<String>) =
        setting.into_iter().chain(encoder).map(|[whose, fix]| (whose, fix)).unzip();
    let mut why =
        format!("probably a producer that hashes null keys, such as {}", whose.join(", or "));
    let mut defaults = defaults_on(None, partition, n);
    defaults.retain(|row| is_asked(row));
    if !defaults.is_empty() {
        let defaults = listed(&defaults);
        if whose.is_empty() {
            let why = format!(
                "by default, these clients put every null key on this partition: {defaults}"
            );
            return Some(told(
                why,
                "give the records a key, or use a partitioner that spreads null keys",
            ));
        }
        why += &format!("; by default also {defaults}");
    }
    (!whose.is_empty()).then(|| told(why, fixes.join(", or ")))
}

/// Names the clients that put all records with an empty key on this partition.
pub(crate) fn explain_empty_key_skew(partition: u32, n: PartitionCount) -> WhyAndFix {
    let defaults = defaults_on(Some(b""), partition, n);
    // librdkafka hashes an empty key only with a setting, and is inside many clients.
    let does = |row: &&Client| row.name == "librdkafka" && puts(row, Some(b""), partition, n);
    let setting = CLIENTS.iter().find(does).map(|row| format!("{} with {}", row.name, row.written));
    let whose = (!defaults.is_empty()).then(|| listed(&defaults));
    let whose: Vec<String> = whose.into_iter().chain(setting).collect();
    let why = match whose.is_empty() {
        true => "an empty key is a key: most clients hash it".into(),
        false => format!(
            "an empty key is a key. These put it on this partition: {}",
            whose.join("; also ")
        ),
    };
    told(why, EMPTY_KEYS_HINT)
}

/// The current clients that put a key on this partition by default.
fn defaults_on(key: Option<&[u8]>, partition: u32, n: PartitionCount) -> Vec<&'static Client> {
    CLIENTS.iter().filter(|row| row.default && puts(row, key, partition, n)).collect()
}

fn puts(row: &Client, key: Option<&[u8]>, partition: u32, n: PartitionCount) -> bool {
    let placed = row.partitioner().filter(|_| row.is_current()).map(|by| by.place(key, n));
    placed == Some(Placement::Partition(partition))
}

/// The first of some clients, and how many there are besides.
fn listed(rows: &[&Client]) -> String {
    const FEW: usize = 6;
    let few = rows.iter().take(FEW).map(|row| row.name).collect::<Vec<_>>().join(", ");
    match rows.len().saturating_sub(FEW) {
        0 => few,
        more => format!("{few} and {more} more"),
    }
}

/// Explains why records with different keys are all on this partition.
pub(crate) fn explain_constant_partition(partition: u32) -> WhyAndFix {
    const FIX: &str = "send records without a partition, and give the key to the partitioner \
         (kafka-node reads only the key of the payload, not that of a message); most keys then go to \
         another partition than before";
    let why = format!(
        "the producer always chooses partition {partition}, or its partitioner never gets the key"
    );
    match partition {
        0 => told(
            format!("the topic had 1 partition when these records were sent, {why}"),
            format!("restart producers that still send there; if that does not help, {FIX}"),
        ),
        _ => told(why, FIX),
    }
}

/// What to do about empty keys, which most clients hash to one partition.
pub(crate) const EMPTY_KEYS_HINT: &str = "look for an unset variable or field in the producer, and send a null key in its place: clients \
     differ on an empty key";
