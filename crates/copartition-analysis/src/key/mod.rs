//! A key's form: how it is shown, which entity it names, and which of its bytes are hashed.
//!
//! | question | where |
//! |---|---|
//! | which bytes of one key can be hashed | `hashed_form` |
//! | whether it has the times of a window | `window` |
//! | what a tool hashes that does not hash the key | `rule_input`, with `cdc_key` and `input_evidence` |
//! | how one key is written | `key_form`, with the tables in `schema_id_prefix` and `spelling` |
//! | which entity it names | `entity` |
//!
//! The core's `candidates` lists all that bytes could be, and `interpretations` shows that list. This module
//! decides which of them a key is. What many keys of a topic show together is in `forms`.

mod cdc_key;
mod decoder;
mod display;
pub(crate) mod entity;
mod hashed_form;
mod input_evidence;
mod interpretations;
pub(crate) mod key_form;
mod notes;
mod rule_input;
pub(crate) mod schema_id_prefix;
mod schema_key;
mod shown_key;
pub(crate) mod spelling;
pub(crate) mod window;

pub(crate) use cdc_key::CdcKey;
pub use decoder::{KeyDecoder, KeyDecoderRef};
pub use display::{KeyDisplay, KeyDisplayFormat, key_hex, redacted_digest};
pub(crate) use entity::entity_digest;
pub use hashed_form::HashedForm;
pub(crate) use hashed_form::as_printable_text;
pub(crate) use input_evidence::HashedInputEvidence;
pub use interpretations::{KeyInterpretation, KeyInterpretations, interpret_key};
pub(crate) use key_form::{KeyBody, KeyForm, uuid_version};
pub(crate) use notes::NULL_LIKE_TEXTS;
pub use notes::{delivery_note, key_notes};
pub(crate) use rule_input::{
    RuleInput, assigned_partition, describe_hashed_input, input_description, missing_input_error,
};
pub use rule_input::{hashed_input_note, place_record, placement_kind};
pub(crate) use schema_id_prefix::PrefixDetection;
pub use schema_key::{KeyVersion, SchemaKey};
pub use shown_key::ShownKey;
pub(crate) use window::strip_window_times;
