//! The `keys-for` question: makes keys that a partitioner puts on chosen partitions.
//!
//! A hash cannot be inverted, so the search tries a prefix followed by 0, 1, 2 and so on.

use copartition::{PartitionCount, Partitioner, Placement, Resolved};
use serde::Serialize;

use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::defaults;
use crate::error::Error;
use crate::key::{key_hex, place_record};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::records::partition_range_error;
use crate::report::{Report, ReportBlock, Severity, TableColumn, TableRow};
use crate::status::Status;

/// The estimated memory for one key in the result and the report, in bytes, without its prefix.
/// This limits a search to about a quarter of a million keys, which takes seconds.
const BYTES_PER_KEY: usize = 1000;
/// The estimated memory for each byte of the prefix, which every key repeats as text and as hex.
const BYTES_PER_PREFIX_BYTE: usize = 8;

/// The search gives up after this many attempts for each key that all partitions together would
/// need, plus [`EXTRA_ATTEMPTS`]. Random keys reach all of n partitions after about n ln n
/// attempts, and ln n is always well below this value.
const MAX_ATTEMPTS_PER_KEY: usize = 32;
/// Attempts that every search gets in addition, which matters for small partition counts.
const EXTRA_ATTEMPTS: usize = 1_000;

/// The largest number of keys in the headline. The report's table has all of them.
const MAX_HEADLINE_KEYS: usize = 3;

/// Keys that a partitioner puts on the requested partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeysFor {
    /// The version of the JSON format.
    pub schema: u32,
    /// The topic's partition count.
    pub partitions: u32,
    /// The partitioner that the keys were made for.
    pub partitioner: &'static str,
    /// A warning if the result may be wrong for the named client: its version was not checked, or
    /// the name does not determine the tool's back end. Otherwise null.
    pub version_note: Option<String>,
    /// The keys, in the order of the wanted partitions; fewer than wanted if no more were found.
    pub keys: Vec<KeyFor>,
    /// How many keys were wanted.
    #[serde(skip)]
    requested_keys: usize,
}

/// A key that was made for a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyFor {
    /// The key as text.
    pub key: String,
    /// Its bytes in lower-case hexadecimal.
    pub key_hex: String,
    /// Where the partitioner puts it.
    pub partition: u32,
}

/// The options of `keys-for`, which makes keys for chosen partitions.
#[derive(Clone, Debug, Default)]
pub struct KeysForOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// The partitions to make keys for; all partitions if this is empty.
    pub partitions: Vec<u32>,
    /// How many keys to make for each; [`defaults::KEYS_PER_PARTITION`] by default.
    pub keys_per_partition: Option<usize>,
    /// What each key starts with; [`defaults::KEY_PREFIX`] by default.
    pub prefix: Option<String>,
}

impl KeysForOptions {
    /// Makes the keys: the prefix and a number, the partitions in the given order.
    ///
    /// The search stops after many times the expected number of tries: a partition then has fewer
    /// keys than requested, or none. If the partitioner ignores keys, no partition has one.
    ///
    /// # Errors
    ///
    /// Returns an error if a partition does not exist, or if the keys for all partitions would not
    /// fit in [`DEFAULT_KEY_MEMORY`].
    ///
    /// ```
    /// use copartition::PartitionCount;
    /// use copartition_analysis::KeysForOptions;
    ///
    /// let n = PartitionCount::try_from(6)?;
    /// let users = KeysForOptions { prefix: Some("user-".into()), ..Default::default() };
    /// let made = KeysForOptions { partitions: vec![5, 0, 5], ..users.clone() }.run(n)?;
    /// assert_eq!((made.keys[0].partition, made.keys[1].partition), (5, 0));
    /// assert_eq!(made.keys[0].key, "user-3");
    /// let two_each = KeysForOptions { keys_per_partition: Some(2), ..users.clone() };
    /// assert_eq!(two_each.run(n)?.keys.len(), 12);
    /// assert!(KeysForOptions { partitions: vec![6], ..users }.run(n).is_err());
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn run(&self, partition_count: PartitionCount) -> Result<KeysFor, Error> {
        let Resolved { partitioner, version_note, .. } =
            defaults::partitioner_or_default(self.partitioner)?;
        let keys_per_partition = self.keys_per_partition.unwrap_or(defaults::KEYS_PER_PARTITION);
        let prefix = self.prefix.as_deref().unwrap_or(defaults::KEY_PREFIX);

        let requested = &self.partitions;
        let count = partition_count.get();
        if let Some(error) =
            requested.iter().find_map(|partition| partition_range_error(*partition, count))
        {
            return Err(Error::new(error));
        }

        // The search for one partition takes about as long as for all, so the limit counts all.
        let bytes_per_key =
            prefix.len().saturating_mul(BYTES_PER_PREFIX_BYTE).saturating_add(BYTES_PER_KEY);
        let max_keys = DEFAULT_KEY_MEMORY / bytes_per_key;
        if keys_per_partition.saturating_mul(count as usize) > max_keys {
            return Err(Error::new(format_args!(
                "the partition count times the keys for each partition must be at most {max_keys}, got {count} \
                 times {keys_per_partition}"
            )));
        }

        let mut partitions =
            if requested.is_empty() { (0..count).collect() } else { requested.clone() };
        let mut distinct = hashbrown::HashSet::new();
        partitions.retain(|partition| distinct.insert(*partition));

        Ok(KeysFor {
            schema: SCHEMA_VERSION,
            partitions: count,
            partitioner: partitioner.name(),
            version_note: version_note.map(|note| note.to_string()),
            keys: search_keys(
                partitioner,
                partition_count,
                &partitions,
                keys_per_partition,
                prefix,
            )?,
            requested_keys: partitions.len() * keys_per_partition,
        })
    }
}

/// Searches up to `keys_per_partition` keys for each of `partitions`, which must be distinct.
fn search_keys(
    partitioner: &'static Partitioner,
    partition_count: PartitionCount,
    partitions: &[u32],
    keys_per_partition: usize,
    prefix: &str,
) -> Result<Vec<KeyFor>, Error> {
    if partitioner.rule().is_none() {
        return Ok(Vec::new());
    }

    let mut keys_by_partition: hashbrown::HashMap<u32, Vec<String>> =
        partitions.iter().map(|partition| (*partition, Vec::new())).collect();
    let mut missing = partitions.len() * keys_per_partition;
    let max_attempts =
        keys_per_partition * partition_count.get() as usize * MAX_ATTEMPTS_PER_KEY + EXTRA_ATTEMPTS;
    for number in 0..max_attempts {
        if missing == 0 {
            break;
        }
        let key = format!("{prefix}{number}");
        if let Placement::Partition(partition) =
            place_record(partitioner, Some(key.as_bytes()), partition_count)?
            && let Some(keys) = keys_by_partition.get_mut(&partition)
            && keys.len() < keys_per_partition
        {
            keys.push(key);
            missing -= 1;
        }
    }

    let in_requested_order = partitions.iter().flat_map(|&partition| {
        let keys = keys_by_partition.remove(&partition).unwrap_or_default();
        keys.into_iter().map(move |key| {
            let key_hex = key_hex(key.as_bytes());
            KeyFor { key, key_hex, partition }
        })
    });
    Ok(in_requested_order.collect())
}

impl KeysFor {
    /// Names the first keys for the headline, which is all that the libraries print of a result.
    fn list_first_keys(&self) -> String {
        let shown = self.keys.iter().take(MAX_HEADLINE_KEYS);
        let mut items: Vec<String> =
            shown.map(|key_for| format!("{:?} is on {}", key_for.key, key_for.partition)).collect();
        if self.keys.is_empty() {
            items.push("no keys were requested".into());
        } else if self.keys.len() > MAX_HEADLINE_KEYS {
            items.push(format!("and {} more", self.keys.len() - MAX_HEADLINE_KEYS));
        }
        items.join(", ")
    }

    fn ignores_keys(&self) -> bool {
        Partitioner::find(self.partitioner).is_some_and(|partitioner| partitioner.rule().is_none())
    }
}

impl AnalysisResult for KeysFor {
    fn status(&self) -> Status {
        if self.ignores_keys() || self.keys.len() < self.requested_keys {
            Status::Unknown
        } else {
            Status::Passed
        }
    }

    fn to_report(&self, _name: &str, _max_rows: usize) -> Report {
        let Self { partitions, partitioner, keys, requested_keys, .. } = self;
        // `false`: a pass is never shown as a notice.
        let severity = Severity::from_status(self.status(), false);
        let headline = match keys.len() {
            _ if self.ignores_keys() => format!("no keys: {partitioner} ignores keys"),
            found if found < *requested_keys => {
                format!("only {found} of {requested_keys} keys were found")
            }
            _ => format!("{} ({partitioner}, {partitions} partitions)", self.list_first_keys()),
        };
        let mut report = Report::new("Keys for partitions".into(), headline, severity);

        // A rule over a key part hashes only one side of a separator. With the prefix `a:`, a rule
        // that hashes the text before `:` never sees the number.
        let key_part =
            Partitioner::find(partitioner).and_then(|partitioner| partitioner.rule()?.key_part());
        if key_part.is_some() && keys.len() < *requested_keys {
            let hint = "the hashed part is the same in all generated keys. Choose a prefix \
                (--prefix) without the separator";
            report.add_facts([("why", hint.into())]);
        }

        if !keys.is_empty() {
            let row = |key_for: &KeyFor| {
                TableRow::Cells(vec![key_for.partition.to_string(), key_for.key.clone()])
            };
            let columns = [TableColumn::number("partition"), TableColumn::key()];
            report.add_table(columns, keys.iter().map(row));
            report.start_details();
            report.add_heading("Key bytes");
            let bytes = keys.iter().map(|key_for| (key_for.key.clone(), key_for.key_hex.clone()));
            report.add_block(ReportBlock::Facts(bytes.collect()));
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.keys.iter().try_for_each(|key| rows.write_row("key", key))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.keys.iter().map(|key_for| {
            let KeyFor { key, key_hex, partition } = key_for;
            vec![key.clone(), key_hex.clone(), partition.to_string()]
        });
        CsvTable::new(["key", "key_hex", "partition"], rows)
    }
}
