//! Everything that can be learned from the bytes of a single key.
//!
//! | question | modules |
//! |---|---|
//! | How is the key serialized? | `key_form`, `schema_id_prefix`, `json_shape`, `fields`, `uuids` |
//! | Does it have a variant spelling, such as trailing spaces? | `spelling`, `json_escapes` |
//! | Which entity does it identify, whatever its serializer? | `entity` |
//! | Which bytes may a producer have hashed? | `hashed_form`, `window` |
//! | Where may a producer have put it? | `hypothesis` |
//! | What does a tool hash instead of the key? | `rule_input`, `cdc_key`, `input_evidence` |
//! | How do results name its form and its placement? | `encoding`, `placement_kind`, `policy` |
//! | How is it shown to the user? | `display`, `shown_key`, `decoder`, `notes` |
//! | What are all the ways to decode it? | `interpretations` |
//! | Which key is a value under each version of its schema? | `schema_key` |
//!
//! Conclusions that need many keys of a topic are drawn in the crate's `forms` module.

mod cdc_key;
mod decoder;
mod display;
mod encoding;
pub(crate) mod entity;
pub(crate) mod fields;
mod hashed_form;
mod hypothesis;
mod input_evidence;
mod interpretations;
mod json_escapes;
pub(crate) mod json_shape;
pub(crate) mod key_form;
mod notes;
mod placement_kind;
mod policy;
mod rule_input;
pub(crate) mod schema_id_prefix;
mod schema_key;
mod shown_key;
pub(crate) mod spelling;
mod uuids;
pub(crate) mod window;

pub(crate) use cdc_key::{CdcKey, is_broadcast_key};
pub use decoder::{KeyDecoder, KeyDecoderRef};
pub use display::{KeyDisplay, KeyDisplayFormat, key_hex, redacted_digest};
pub use encoding::Encoding;
pub(crate) use entity::entity_digest;
pub use hashed_form::HashedForm;
pub(crate) use hypothesis::Hypothesis;
pub(crate) use input_evidence::HashedInputEvidence;
pub use interpretations::{KeyInterpretation, KeyInterpretations, interpret_key};
pub(crate) use key_form::{KeyBody, KeyForm, as_printable_text};
pub(crate) use notes::NULL_LIKE_TEXTS;
pub use notes::{delivery_note, key_notes};
pub use placement_kind::PlacementKind;
pub use policy::Policy;
pub(crate) use rule_input::{
    RuleInput, assigned_partition, describe_hashed_input, missing_input_error,
};
pub use rule_input::{hashed_input_note, place_record};
pub(crate) use schema_id_prefix::PrefixDetection;
pub use schema_key::{KeyVersion, SchemaKey, SchemaLanguage};
pub use shown_key::ShownKey;
pub(crate) use uuids::{swap_guid_byte_order, uuid_version};
pub(crate) use window::strip_window_times;
