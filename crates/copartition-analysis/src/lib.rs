//! Questions about keys and topics, and their answers.
//!
//! Each question is a file or a folder in `questions`, and has one entry: its options, such as [`VerifyOptions`]. They
//! apply the [`defaults`] and the checks, so that the command and the wrappers only convert values.
//!
//! | question | entry |
//! |---|---|
//! | about records | `start` returns an [`Analysis`], which reads each [`Source`](records::Source) |
//! | about a key or a client | `answer` |
//! | without options | a function: [`settings()`], [`probe_keys()`], [`clients()`] |
//!
//! A topic is judged in steps, each of which returns a value that later steps only read:
//!
//! ```text
//! records -> observed -> forms -> inference -> health -> advice -> a question's answer -> its report
//! ```
//!
//! An [`Answer`] is serialized as the JSON document, and makes a [`Report`](report::Report), which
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
pub use answer::{Answer, Csv, Rows, SCHEMA};
pub use arguments::{
    Allowed, Era, check_period, moment_of, set_clock, time_of, time_text, whole_number,
};
pub use clients::{
    ClientSetting, Clients, Fix, PartitionerNames, PolicyDifference, RemedySetting, Settings,
    clients, clients_of, settings,
};
pub use copartition_message::visible;
pub use error::{Error, ErrorKind};
pub use forms::{KeysOfForm, TwoEncodings};
pub use health::{Check, FindingKind, ScanFinding, ScanState, TopicFinding};
pub use inference::{
    ByHand, CandidateRule, CountBound, CountChange, DecidingKey, Fit, LogPosition, LogSpan,
    MAX_CHANCE, Part, SameRule, Tool, Upgrade, Verdict,
};
pub use key::{
    Decode, Decoder, HashedForm, KeyReadings, KeyVersion, Reading, SchemaKey, ShowKey, Shown,
    ShownKey, delivery_note, input_note, key_digest, key_hex, key_notes, key_readings,
    place_record, placement_kind,
};
pub use observed::{Observed, SOURCE_PARTITION_HEADERS, Seen};
pub use questions::check_config::{
    CheckConfigOptions, CheckedConfig, ClientLikeness, ClientNote, Effect, FileSetting,
    ProducerScope, SettingFinding, SettingValue, Step,
};
pub use questions::choose_key::{
    ChooseKey, ChooseKeyOptions, KeyChoice, KeyVerdict, MadeFrom, PossibleKey,
};
pub use questions::compare::{
    Checked, CoPartitioned, CompareOptions, Compared, ComparedTopic, Comparison, ComparisonCheck,
    DifferentKey, Remedy, TopicToCompare, compare,
};
pub use questions::explain::{
    ExplainOptions, ExplainedKey, Explanation, OnePartition, PartitionerAnswer, SameClients,
    SameHere,
};
#[cfg(feature = "command")]
pub use questions::find::{Elsewhere, Find, FindOptions, FoundOn, FoundRecord, Written};
#[cfg(feature = "command")]
pub use questions::group::{Coordinator, GroupCoordinator, GroupOptions, GroupPartition};
pub use questions::identify::{
    Identification, Identified, IdentifyAnalysis, IdentifyOptions, RecordCounts, identify,
};
#[cfg(feature = "command")]
pub use questions::key_forms::{
    GivenKey, KeyForm, KeyOptions, KeyQuestion, Keys, PlacedBytes, PlacedForm, PlacedReading,
    Wrapping, is_spelling, key_forms, written_by,
};
pub use questions::keys_for::{KeyFor, KeysFor, KeysForOptions};
pub use questions::plan::{
    Checklist, CountShare, Flow, MovedKey, Moves, Plan, PlanAnalysis, PlanCounts, PlanOptions,
    PlanSide, PlanTotals, Policies, PolicyMet, Side,
};
pub use questions::probe_keys::{ProbeKeys, probe_keys};
#[cfg(feature = "command")]
pub use questions::scan::{
    Extent, Sample, Scan, ScanAnalysis, ScanHint, ScanOptions, ScanTotals, ScannedTopic,
    TopicWriter,
};
pub use questions::split_keys::{
    KeyPlace, SplitKey, SplitKeys, SplitKeysAnalysis, SplitKeysOptions, SplitTotals, split_keys,
};
pub use questions::spread::{
    ChanceVerdict, FullestPartition, HashChance, HotKey, KeyAspect, KeyHealth, KeyState, KeyTotals,
    KeyWeight, KeylessLoad, LoadPattern, PartitionLoad, PartitionRecords, RecordCounter,
    RecordTotals, SimulatedAssigner, Spread, SpreadAnalysis, SpreadCounter, SpreadCounts,
    SpreadOptions,
};
pub use questions::verify::{Mismatch, Verified, VerifiedTotals, Verify, VerifyOptions};
#[cfg(feature = "command")]
pub use questions::watch::{Watch, WatchFinding, WatchTotals, WatchedTopic, WrongRecords, watched};
#[cfg(feature = "command")]
pub use questions::where_key::{
    KeyThen, ReadCommands, WhereKey, WhereOptions, read_commands, where_key,
};
#[cfg(feature = "schema")]
pub use schemas::schemas;
pub use secret::{Secret, may_be_base64};
pub use status::Status;
pub use visible::is_hidden;

/// The earlier name of [`TopicToCompare`].
#[deprecated(note = "use TopicToCompare")]
pub type Topic = TopicToCompare;
