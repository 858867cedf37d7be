//! Keys that go to given partitions.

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

/// Keys for the wanted partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeysFor {
    /// The version of this shape.
    pub schema: u32,
    /// The topic's partition count.
    pub partitions: u32,
    /// The partitioner that the keys were made for.
    pub partitioner: &'static str,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    /// The keys, in the order of the wanted partitions; fewer than wanted if no more were found.
    pub keys: Vec<KeyFor>,
    /// How many keys were wanted.
    #[serde(skip)]
    wanted: usize,
}

/// A key that was made for a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyFor {
    /// The key, which is text.
    pub key: String,
    /// Its bytes in lower-case hexadecimal.
    pub key_hex: String,
    /// Where the partitioner puts it.
    pub partition: u32,
}

/// Asks for keys that go to given partitions.
#[derive(Clone, Debug, Default)]
pub struct KeysForOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// The partitions to make keys for; without any, all.
    pub partitions: Vec<u32>,
    /// How many keys to make for each; [`defaults::KEYS_PER_PARTITION`] by default.
    pub keys_per_partition: Option<usize>,
    /// What each key starts with; [`defaults::KEY_PREFIX`] by default.
    pub prefix: Option<String>,
}

impl KeysForOptions {
    /// Makes the keys: the prefix and a number, the partitions in the given order.
    ///
    /// The search stops after many times the expected number of tries: then a partition has no key. If
    /// the partitioner ignores keys, no partition has one.
    ///
    /// # Errors
    ///
    /// A partition that is not below the count, and more keys than fit in [`DEFAULT_KEY_MEMORY`].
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
    /// assert_eq!(KeysForOptions { keys_per_partition: Some(2), ..users.clone() }.run(n)?.keys.len(), 12);
    /// assert!(KeysForOptions { partitions: vec![6], ..users }.run(n).is_err());
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn run(&self, n: PartitionCount) -> Result<KeysFor, Error> {
        let Resolved { partitioner, version_note, .. } =
            defaults::partitioner_or_default(self.partitioner)?;
        let each = self.keys_per_partition.unwrap_or(defaults::KEYS_PER_PARTITION);
        let prefix = self.prefix.as_deref().unwrap_or(defaults::KEY_PREFIX);
        let given = &self.partitions;
        let count = n.get();
        if let Some(why) =
            given.iter().find_map(|partition| partition_range_error(*partition, count))
        {
            return Err(Error::new(why));
        }
        // The search for one partition takes about as long as for all, so the limit counts them
        // all.
        let most =
            DEFAULT_KEY_MEMORY / prefix.len().saturating_mul(8).saturating_add(BYTES_OF_A_KEY);
        if each.saturating_mul(count as usize) > most {
            return Err(Error::new(format_args!(
                "the partition count times the keys for each partition must be at most {most}, got {count} \
                 times {each}"
            )));
        }
        let mut partitions = if given.is_empty() { (0..count).collect() } else { given.clone() };
        let mut seen = hashbrown::HashSet::new();
        partitions.retain(|partition| seen.insert(*partition));
        let mut wanted: hashbrown::HashMap<u32, Vec<String>> =
            partitions.iter().map(|partition| (*partition, Vec::new())).collect();
        let mut missing = partitions.len() * each;
        // With random keys, every partition has one after about n ln n tries.
        for i in 0..each * count as usize * 32 + 1_000 {
            if missing == 0 || partitioner.rule().is_none() {
                break;
            }
            let key = format!("{prefix}{i}");
            if let Placement::Partition(partition) =
                place_record(partitioner, Some(key.as_bytes()), n)?
                && let Some(keys) = wanted.get_mut(&partition)
                && keys.len() < each
            {
                keys.push(key);
                missing -= 1;
            }
        }
        let found = partitions.iter().flat_map(|&partition| {
            let keys = wanted.remove(&partition).unwrap_or_default();
            keys.into_iter().map(move |key| {
                let key_hex = key_hex(key.as_bytes());
                KeyFor { key, key_hex, partition }
            })
        });
        Ok(KeysFor {
            schema: SCHEMA_VERSION,
            partitions: count,
            partitioner: partitioner.name(),
            version_note: version_note.map(|note| note.to_string()),
            keys: found.collect(),
            wanted: partitions.len() * each,
        })
    }
}

/// What a made key needs beside its prefix, in the answer and in the report. For a quarter of a million
/// keys, the search takes seconds.
const BYTES_OF_A_KEY: usize = 1000;

impl KeysFor {
    fn ignores_keys(&self) -> bool {
        Partitioner::find(self.partitioner).is_some_and(|it| it.rule().is_none())
    }
}

impl AnalysisResult for KeysFor {
    fn status(&self) -> Status {
        if self.ignores_keys() || self.keys.len() < self.wanted {
            Status::Unknown
        } else {
            Status::Passed
        }
    }

    fn to_report(&self, _: &str, _: usize) -> Report {
        let Self { partitions, partitioner, keys, wanted, .. } = self;
        let mood = Severity::from_status(self.status(), false);
        let verdict = match keys.len() {
            _ if self.ignores_keys() => format!("no keys: {partitioner} ignores keys"),
            found if found < *wanted => format!("only {found} of {wanted} keys were found"),
            _ => format!("keys, and where {partitioner} puts them with {partitions} partitions"),
        };
        let mut report = Report::new("Keys for partitions".into(), verdict, mood);
        let part = Partitioner::find(partitioner).and_then(|by| by.rule()?.key_part());
        let why = "all keys have the same part. Choose a prefix (--prefix) without the separator";
        report.add_facts(part.filter(|_| keys.len() < *wanted).map(|_| ("why", why.into())));
        if !keys.is_empty() {
            let row =
                |made: &KeyFor| TableRow::Cells(vec![made.partition.to_string(), made.key.clone()]);
            let columns = [TableColumn::number("partition"), TableColumn::key()];
            report.add_table(columns, keys.iter().map(row));
            report.start_details();
            report.add_heading("Key bytes");
            let bytes = keys.iter().map(|made| (made.key.clone(), made.key_hex.clone()));
            report.add_block(ReportBlock::Facts(bytes.collect()));
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.keys.iter().try_for_each(|key| rows.write_row("key", key))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.keys.iter().map(|made| {
            let KeyFor { key, key_hex, partition } = made;
            vec![key.clone(), key_hex.clone(), partition.to_string()]
        });
        CsvTable::new(["key", "key_hex", "partition"], rows)
    }
}
