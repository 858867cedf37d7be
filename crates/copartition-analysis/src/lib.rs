//! Diagnoses Kafka topics: which partitioner wrote a topic, whether records are on the right
//! partitions, why the load is skewed, and what a new partition count would move.
//!
//! The CLI, the Python and Node.js bindings and the web page all call this crate, so they give the
//! same results. It opens no file and no connection: callers supply records through a
//! [`RecordSource`](records::RecordSource), and print or serialize the result.
//!
//! # Entry points
//!
//! A *question* is the analysis behind one CLI command, such as `verify`. Most questions have a
//! module in `questions` and an options type, such as [`VerifyOptions`]. The options type applies
//! the [`defaults`] and validates its fields, so that callers only convert values.
//!
//! | the question needs | call |
//! |---|---|
//! | records | `start` on the options, then [`Analysis::read_source`] and [`Analysis::finish`] |
//! | only a key or a client | `run` on the options |
//! | no options | [`find_matching_settings`], [`list_clients`] or [`make_probe_keys`] |
//!
//! `compare`, `find`, `scan` and `watch` read records too, but have their own methods for that.
//!
//! A result implements [`AnalysisResult`]. It serializes to the command's JSON document, and
//! converts to CSV or to a [`Report`](report::Report), which renders as terminal text or HTML.
//! The names of serialized types and fields are public: the JSON reference, Python's classes and
//! TypeScript's interfaces are generated from them and from their doc comments.
//!
//! # The pipeline
//!
//! A record does not name its producer, but its partition is a function of its key. So the crate
//! compares each record's partition with the one that each known client would choose. The
//! questions that diagnose a topic share these stages, so that they cannot contradict each other:
//!
//! | module | job | main type |
//! |---|---|---|
//! | [`records`] | reads records in batches | [`Batch`](records::Batch) |
//! | `observed` | stores each key's partitions and times in bounded memory | [`ObservedTopic`] |
//! | `forms` | finds how the keys are serialized, and duplicated ids | `KeyFormFindings` |
//! | `inference` | finds which rules explain which records | `Inference` |
//! | `health` | decides what is wrong with the topic | `Health` |
//! | `advice` | lists the steps that repair it | `Advice` |
//! | `questions` | assembles a command's result and its report | such as [`Identified`] |
//!
//! A module imports only from earlier stages, which `tests/layers.rs` checks.
//!
//! # Glossary
//!
//! - A **rule** ([`copartition::Rule`]) maps key bytes and a partition count to a partition, such
//!   as `murmur2`. A **partitioner** adds to a rule what a client does with null and empty keys.
//! - An **observation** is one distinct key on one partition, however many records it has.
//!   [`KeyOccurrence`] stores the number, offsets and times of those records.
//! - The **hashed form** ([`HashedForm`]) says which bytes the producer hashed. That is usually
//!   the whole key, but Kafka's **internal** topics hash only an **inner key**, such as the key
//!   without its window.
//! - A **hypothesis** is a rule, a hashed form and a partition count. It **explains** an
//!   observation if it gives the key that partition.
//! - The **p-value** is the probability that a hypothesis fits so well by coincidence. It is called
//!   `chance` in JSON.
//! - A **component** ([`Part`]) is the set of records that one hypothesis explains. A second
//!   partitioner or an earlier partition count adds a component, which makes the topic a
//!   **mixture**. The **residual** is the records that no component explains.
//! - A **split key** has records on more than one partition. That breaks its order, joins and
//!   compaction.
//! - An **entity** is the thing that a key identifies, such as customer 42. A **key form** is one
//!   way to serialize it, such as text or a `long`. Kafka treats two forms as different keys.
//! - A **finding** ([`FindingKind`]) is one conclusion about a topic's health. It is a **fault** if
//!   an entity's records are, or will be, in two places, and a **notice** if the topic only looks
//!   unusual.
//! - A **label** is the value by which the user groups records, such as a header or the hour.

#![cfg_attr(
    not(feature = "command"),
    allow(dead_code, unused_imports, reason = "only the CLI's questions use some functions")
)]

mod advice;
mod analysis;
mod answer;
mod arguments;
mod clients;
pub mod defaults;
mod digest;
mod forms;
mod health;
mod inference;
mod key;
pub mod limits;
mod names;
mod observed;
mod order;
mod questions;
pub mod records;
pub mod report;
mod sampling;
#[cfg(feature = "schema")]
mod schemas;
mod status;

use copartition_message::{error, secret};

// These names are for other crates. Inside this one, modules import each other by their path.
pub use analysis::Analysis;
pub use answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
pub use arguments::{
    MAX_VERSION_BYTES, MemorySize, MismatchLimit, PartitionCountPeriod, check_period,
    epoch_to_millis, format_timestamp, fractional_epoch_to_millis, parse_timestamp,
    parse_timestamp_or_age, parse_unsigned, set_clock, zero_fraction_separator,
};
pub use clients::{
    ClientSetting, Clients, Fix, PartitionerNames, PolicyDifference, RemedySetting, Settings,
    clients_using, find_matching_settings, list_clients,
};
pub use copartition_message::{escape_invisible, invisible};
pub use error::{Error, ErrorKind};
pub use forms::{KeysOfForm, TwoEncodings};
pub use health::{CheckCommand, FindingKind, ScanFinding, ScanState, TopicFinding};
pub use inference::{
    ByHand, CandidateRule, CountBound, CountChange, DecidingKey, FormulaInput, LogPosition,
    LogSpan, MAX_P_VALUE, Part, RuleFit, SameRule, Tool, Upgrade, Verdict,
};
pub use invisible::is_invisible;
pub use key::{
    Encoding, HashedForm, KeyDecoder, KeyDecoderRef, KeyDisplay, KeyDisplayFormat,
    KeyInterpretation, KeyInterpretations, KeyVersion, PlacementKind, Policy, SchemaKey,
    SchemaLanguage, ShownKey, delivery_note, hashed_input_note, interpret_key, key_hex, key_notes,
    place_record, redacted_digest,
};
pub use observed::{KeyOccurrence, ObservedTopic};
pub use questions::check_config::{
    CheckConfigOptions, CheckedConfig, ClientLikeness, ClientNote, Effect, FileSetting,
    PathSegment, ProducerScope, SettingFinding, SettingValue, without_references,
};
pub use questions::choose_key::{
    ChooseKeyAnalysis, ChooseKeyOptions, KeyChoice, KeyVerdict, MadeFrom, PossibleKey,
};
pub use questions::compare::{
    Checked, CoPartitioned, CompareOptions, Compared, ComparedTopic, Comparison, ComparisonCheck,
    DifferentKey, Remedy, TopicToCompare, compare,
};
#[cfg(feature = "command")]
pub use questions::compare::{
    ComparedGroup, ComparedWithGroup, DifferentMembers, MemberComparison,
};
#[cfg(feature = "command")]
pub use questions::consumer_group::{GroupDescription, GroupMember, GroupState};
pub use questions::explain::{
    ClientCondition, ClientsOnPartition, EquivalentClients, ExplainOptions, ExplainedKey,
    Explanation, PartitionerAnswer, PartitionerKind, SameHere,
};
#[cfg(feature = "command")]
pub use questions::find::{
    Elsewhere, Find, FindOptions, FoundOn, FoundRecord, GroupProgress, KeyConsumer, KeyGroup,
    WriteOrder,
};
#[cfg(feature = "command")]
pub use questions::group::{CoordinatorInfo, GroupCoordinator, GroupOptions, GroupPartition};
pub use questions::identify::{
    Identification, Identified, IdentifyAnalysis, IdentifyOptions, RecordCounts, identify,
};
#[cfg(feature = "command")]
pub use questions::key_forms::{
    GivenKey, KeyOptions, KeyQuery, KeyWrapping, Keys, PlacedBytes, PlacedForm, PlacedReading,
    SerializedKey, is_raw_bytes_format, serialize_in_all_forms,
};
pub use questions::keys_for::{KeyFor, KeysFor, KeysForOptions};
pub use questions::plan::{
    Checklist, CountComparison, CountShare, Flow, MoveCounter, MovedKey, Partitioning, Plan,
    PlanAnalysis, PlanCounts, PlanOptions, PlanSide, PlanTotals, Policies, PolicyMet,
};
pub use questions::probe_keys::{ProbeKeys, make_probe_keys};
#[cfg(feature = "command")]
pub use questions::scan::{
    ReadExtent, SampledSource, Scan, ScanAnalysis, ScanHint, ScanOptions, ScanTotals, ScannedTopic,
    TopicWriter,
};
pub use questions::split_keys::{
    KeyPlace, SplitKey, SplitKeys, SplitKeysAnalysis, SplitKeysOptions, SplitTotals,
    find_split_keys,
};
pub use questions::spread::{
    ChanceVerdict, FullestPartition, HashChance, HotKey, KeyAspect, KeyHealth, KeyState, KeyTotals,
    KeyWeight, KeylessLoad, LoadPattern, LoadPatternKind, PartitionLoad, PartitionRecords,
    RecordCounter, RecordTotals, SimulatedAssigner, Spread, SpreadAnalysis, SpreadCounter,
    SpreadCounts, SpreadOptions,
};
pub use questions::verify::{Mismatch, Verified, VerifiedTotals, VerifyAnalysis, VerifyOptions};
#[cfg(feature = "command")]
pub use questions::watch::{
    TopicWatcher, WatchFinding, WatchFindingKind, WatchTotals, WatchedTopic, WrongRecords,
    watch_status_report,
};
#[cfg(feature = "command")]
pub use questions::where_key::{
    KeyThen, ReadCommands, WhereKey, WhereOptions, build_read_commands, locate_key,
};
pub use report::{InputContext, KeyOrigin, ScriptLogin, TopicConfig, TopicSettings};
#[cfg(feature = "schema")]
pub use schemas::schemas;
pub use secret::{Secret, may_be_base64_fragment};
pub use status::Status;
