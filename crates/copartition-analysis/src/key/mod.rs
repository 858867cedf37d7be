//! A key's form: how it is shown, which entity it names, and which of its bytes are hashed.
//!
//! | question | where |
//! |---|---|
//! | which bytes of one key can be hashed | `hashed_form` |
//! | whether it has the times of a window | `window` |
//! | what a tool hashes that does not hash the key | `rule_input`, with `tool_key` and `input_evidence` |
//! | how one key is written | `form`, with the tables in `framing` and `spelling` |
//! | which entity it names | `entity` |
//!
//! The core's `candidates` lists all that bytes could be, and `readings` shows that list. This module
//! decides which of them a key is. What many keys of a topic show together is in `forms`.

mod decoder;
pub(crate) mod entity;
pub(crate) mod form;
pub(crate) mod framing;
mod hashed_form;
mod input_evidence;
mod notes;
mod readings;
mod rule_input;
mod schema_key;
mod shown;
mod shown_key;
pub(crate) mod spelling;
mod tool_key;
pub(crate) mod window;

pub use decoder::{Decode, Decoder};
pub(crate) use entity::entity_digest;
pub(crate) use form::{Body, Form, uuid_version};
pub(crate) use framing::Strictness;
pub use hashed_form::HashedForm;
pub(crate) use hashed_form::text;
pub(crate) use input_evidence::InputEvidence;
pub(crate) use notes::NULL_LIKE;
pub use notes::{delivery_note, key_notes};
pub use readings::{KeyReadings, Reading, key_readings};
pub(crate) use rule_input::{RuleInput, input_words, missing_input, partition_of, what_is_hashed};
pub use rule_input::{input_note, place_record, placement_kind};
pub use schema_key::{KeyVersion, SchemaKey};
pub use shown::{ShowKey, Shown, key_digest, key_hex};
pub use shown_key::ShownKey;
pub(crate) use tool_key::ToolKey;
pub(crate) use window::window_key;
