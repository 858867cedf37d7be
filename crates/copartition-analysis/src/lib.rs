//! Questions about keys and topics, and their answers.
//!
//! Each question is a file or a folder in `questions`, and has one entry: its options, such as [`VerifyOptions`]. They
//! apply the [`defaults`] and the checks, so that the command and the wrappers only convert values.
//!
//! | question | entry |
//! |---|---|
//! | about records | `start` returns an [`Analysis`], which reads each [`Source`](records::Source) |
//! | about a key or a client | `answer` |
//! | without options | a function: [`find_matching_settings()`], [`make_probe_keys()`], [`list_clients()`] |
//!
//! A topic is judged in steps, each of which returns a value that later steps only read:
//!
//! ```text
//! records -> observed -> forms -> inference -> health -> advice -> a question's answer -> its report
//! ```
//!
//! An [`AnalysisResult`] is serialized as the JSON document, and makes a [`Report`](report::Report), which
//! [`report`] writes as text or as a page. No function here writes anything, reads arguments or keeps
//! global state.

#![cfg_attr(
    not(feature = "command"),
    allow(dead_code, unused_imports, reason = "only the command's questions use some functions")
)]

mod advice;
mod analysis;
mod answer;
mod arguments;
mod clients;
pub mod defaults;
pub mod deprecated;
mod digest;
mod forms;
mod health;
mod inference;
mod key;
pub mod limits;
mod observed;
mod order;
mod questions;
pub mod records;
pub mod report;
#[cfg(feature = "schema")]
mod schemas;
mod status;

use copartition_message::{error, secret};

// These names are for other crates. Inside this one, modules import each other by their path.
pub use analysis::Analysis;
pub use answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
pub use arguments::{
    MismatchLimit, PartitionCountPeriod, check_period, format_timestamp, parse_timestamp,
    parse_timestamp_or_age, parse_unsigned, set_clock,
};
pub use clients::{
    ClientSetting, Clients, Fix, PartitionerNames, PolicyDifference, RemedySetting, Settings,
    clients_using, find_matching_settings, list_clients,
};
pub use copartition_message::visible;
pub use error::{Error, ErrorKind};
pub use forms::{KeysOfForm, TwoEncodings};
pub use health::{CheckCommand, FindingKind, ScanFinding, ScanState, TopicFinding};
pub use inference::{
    ByHand, CandidateRule, CountBound, CountChange, DecidingKey, LogPosition, LogSpan, MAX_P_VALUE,
    Part, RuleFit, SameRule, Tool, Upgrade, Verdict,
};
pub use key::{
    HashedForm, KeyDecoder, KeyDecoderRef, KeyDisplay, KeyDisplayFormat, KeyInterpretation,
    KeyInterpretations, KeyVersion, SchemaKey, ShownKey, delivery_note, hashed_input_note,
    interpret_key, key_hex, key_notes, place_record, placement_kind, redacted_digest,
};
pub use observed::{KeyOccurrence, ObservedTopic, SOURCE_PARTITION_HEADERS};
pub use questions::check_config::{
    CheckConfigOptions, CheckedConfig, ClientLikeness, ClientNote, Effect, FileSetting,
    PathSegment, ProducerScope, SettingFinding, SettingValue,
};
pub use questions::choose_key::{
    ChooseKeyAnalysis, ChooseKeyOptions, KeyChoice, KeyVerdict, MadeFrom, PossibleKey,
};
pub use questions::compare::{
    Checked, CoPartitioned, CompareOptions, Compared, ComparedTopic, Comparison, ComparisonCheck,
    DifferentKey, Remedy, TopicToCompare, compare,
};
pub use questions::explain::{
    ClientsOnPartition, EquivalentClients, ExplainOptions, ExplainedKey, Explanation,
    PartitionerAnswer, SameHere,
};
#[cfg(feature = "command")]
pub use questions::find::{Elsewhere, Find, FindOptions, FoundOn, FoundRecord, WriteOrder};
#[cfg(feature = "command")]
pub use questions::group::{CoordinatorInfo, GroupCoordinator, GroupOptions, GroupPartition};
pub use questions::identify::{
    Identification, Identified, IdentifyAnalysis, IdentifyOptions, RecordCounts, identify,
};
#[cfg(feature = "command")]
pub use questions::key_forms::{
    GivenKey, KeyOptions, KeyQuery, KeyWrapping, Keys, PlacedBytes, PlacedForm, PlacedReading,
    SerializedKey, describe_serializer, is_raw_bytes_format, serialize_in_all_forms,
};
pub use questions::keys_for::{KeyFor, KeysFor, KeysForOptions};
pub use questions::plan::{
    Checklist, CountShare, Flow, MoveCounter, MovedKey, Partitioning, Plan, PlanAnalysis,
    PlanCounts, PlanOptions, PlanSide, PlanTotals, Policies, PolicyMet,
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
    KeyWeight, KeylessLoad, LoadPattern, PartitionLoad, PartitionRecords, RecordCounter,
    RecordTotals, SimulatedAssigner, Spread, SpreadAnalysis, SpreadCounter, SpreadCounts,
    SpreadOptions,
};
pub use questions::verify::{Mismatch, Verified, VerifiedTotals, VerifyAnalysis, VerifyOptions};
#[cfg(feature = "command")]
pub use questions::watch::{
    TopicWatcher, WatchFinding, WatchTotals, WatchedTopic, WrongRecords, watch_status_report,
};
#[cfg(feature = "command")]
pub use questions::where_key::{
    KeyThen, ReadCommands, WhereKey, WhereOptions, build_read_commands, locate_key,
};
#[cfg(feature = "schema")]
pub use schemas::schemas;
pub use secret::{Secret, may_be_base64};
pub use status::Status;
pub use visible::is_hidden;

/// The earlier name of [`TopicToCompare`].
#[deprecated(note = "use TopicToCompare")]
pub type Topic = TopicToCompare;
