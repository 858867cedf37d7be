//! Questions about keys and topics, and their answers.
//!
//! [`records`] reads records, and [`Observed`] collects what they show about a topic. Each question
//! is a file or a folder with its [`Answer`]: a type that is serialized as the JSON document and
//! that makes a [`Report`](report::Report), which [`report`] writes as text or as a page. No
//! function here writes anything, reads arguments or keeps global state.

mod answer;
mod arguments;
mod check_config;
mod choose_key;
mod clients;
mod compare;
mod error;
mod explain;
mod find;
mod group;
mod identify;
mod key;
mod key_forms;
mod keys_for;
pub mod limits;
mod plan;
mod probe_keys;
pub mod records;
pub mod report;
#[cfg(feature = "schema")]
mod schemas;
mod split_keys;
mod spread;
mod verify;
mod visible;
mod watch;
mod where_key;

// These names are for other crates. Inside this one, modules import each other by their path.
pub use answer::{Answer, Csv, Rows, SCHEMA};
pub use arguments::{Allowed, Era, moment_of, set_clock, time_of, time_text, whole_number};
pub use check_config::{
    CheckedConfig, ClientLikeness, ClientNote, Effect, SettingFinding, check_config,
};
pub use choose_key::{ChooseKey, KeyChoice, KeyVerdict, MadeFrom, PossibleKey};
pub use clients::{
    ClientSetting, Clients, Fix, PartitionerNames, PolicyDifference, RemedySetting, Settings,
    clients, clients_of, settings,
};
pub use compare::{
    Checked, CoPartitioned, Compared, ComparedTopic, Comparison, ComparisonCheck, DifferentKey,
    Remedy, Topic, compare,
};
pub use error::Error;
pub use explain::{
    Asked, ExplainedKey, Explanation, OnePartition, PartitionerAnswer, SameClients, SameHere,
    explain,
};
pub use find::{Elsewhere, Find, FoundOn, FoundRecord, Written};
pub use group::{GroupCoordinator, GroupPartition, group};
pub use identify::{
    ByHand, CandidateRule, CountBound, CountChange, DecidingKey, HashedForm, Identification,
    Identified, LogPosition, LogSpan, MAX_CHANCE, Part, RecordCounts, SameRule, Verdict, identify,
    to_identify, to_identify_within,
};
pub use key::{
    KeyReadings, Reading, ShowKey, Shown, ShownKey, TwoEncodings, key_digest, key_hex, key_notes,
    key_readings,
};
pub use key_forms::{
    GivenKey, KeyForm, KeyQuestion, Keys, PlacedBytes, PlacedForm, PlacedReading, Wrapping,
    is_spelling, key_forms, written_by,
};
pub use keys_for::{KeyFor, KeysFor, keys_for};
pub use plan::{
    Checklist, CountShare, Flow, MovedKey, Moves, Plan, PlanCounts, PlanSide, PlanTotals, Policies,
    PolicyMet, Side,
};
pub use probe_keys::{ProbeKeys, probe_keys};
pub use records::{Observed, Seen};
#[cfg(feature = "schema")]
pub use schemas::schemas;
pub use split_keys::{KeyPlace, SplitKey, SplitKeys, SplitTotals, split_keys, to_split};
pub use spread::{
    ChanceVerdict, FullestPartition, HashChance, HotKey, KeyAspect, KeyHealth, KeyState, KeyTotals,
    KeyWeight, KeylessLoad, LoadPattern, PartitionLoad, PartitionRecords, RecordCounter,
    RecordTotals, SimulatedAssigner, Spread, SpreadCounter, SpreadCounts,
};
pub use verify::{Mismatch, Verified, VerifiedTotals, Verify};
pub use visible::{is_hidden, visible};
pub use watch::{Watch, WatchFinding, WatchTotals, WatchedTopic, WrongRecords, watched};
pub use where_key::{KeyThen, ReadCommands, WhereKey, placement_kind, read_commands, where_key};
