//! From a record's key to the bytes that a partitioner hashes. The core's table says what these are.

use std::borrow::Cow;

use copartition::{HashedInput, PartitionCount, Partitioner, Placement, Rule};
use serde::de::IgnoredAny;

use super::cdc_key::{CdcKey, ChangedRow};
use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use crate::error::{Error, ErrorKind};

/// What a record's key says about the input of a partitioner's rule.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum RuleInput<'a> {
    /// The key is the input, or contains it.
    Known(Option<Cow<'a, [u8]>>),
    /// The bytes may be the input, such as a database's bare name. Only their partition can confirm it.
    Assumed(Cow<'a, [u8]>),
    /// The tool sends such a record to any partition.
    Unassigned,
    /// The input is elsewhere.
    Missing,
}

impl<'a> RuleInput<'a> {
    #[inline]
    pub(crate) fn from_key(by: &Partitioner, key: Option<&'a [u8]>) -> Self {
        match by.hashed_input() {
            HashedInput::Key => Self::Known(key.map(Cow::Borrowed)),
            _ => Self::of_another_input(by, key),
        }
    }

    /// Returns where the record belongs; unassigned if the input is missing.
    #[inline]
    pub(crate) fn place(&self, by: &Partitioner, n: PartitionCount) -> Placement {
        match self {
            Self::Known(_) | Self::Assumed(_) => by.place(self.bytes(), n),
            Self::Unassigned | Self::Missing => Placement::Unassigned,
        }
    }

    pub(crate) fn hash(&self, by: &Partitioner) -> Option<u32> {
        by.hash(self.bytes()?).ok()
    }

    #[inline]
    pub(crate) fn bytes(&self) -> Option<&[u8]> {
        match self {
            Self::Known(bytes) => bytes.as_deref(),
            Self::Assumed(bytes) => Some(bytes),
            Self::Unassigned | Self::Missing => None,
        }
    }

    #[inline(never)]
    fn of_another_input(by: &Partitioner, key: Option<&'a [u8]>) -> Self {
        let input = by.hashed_input();
        if input == HashedInput::KeyWithoutSchemaId {
            return key.map_or(Self::Known(None), Self::without_schema_id);
        }
        let (Some(key), Some(rule)) = (key, by.rule()) else { return Self::Missing };
        if input == HashedInput::PartitionKey {
            return Self::Assumed(key.into());
        }
        match CdcKey::parse(key) {
            Some(CdcKey::Row(row)) => of_row(&row, input, rule)
                .map_or(Self::Missing, |text| Self::Known(Some(text.into_bytes().into()))),
            Some(CdcKey::Broadcast) => Self::Unassigned,
            None if is_json_object(key) => Self::Missing,
            None => typed(key, input, rule).map_or(Self::Missing, Self::Assumed),
        }
    }

    fn without_schema_id(key: &'a [u8]) -> Self {
        let framed = SchemaIdPrefix::split(key, PrefixDetection::Lenient);
        let payload = framed.filter(|(frame, _)| frame.confluent_id() > Some(0)).map(|it| it.1);
        match payload {
            // A large number of eight bytes starts like a schema id.
            Some(payload) if key.len() == size_of::<i64>() => Self::Assumed(payload.into()),
            payload => Self::Known(Some(payload.unwrap_or(key).into())),
        }
    }
}

/// Returns where a partitioner puts the record with this key. Unlike [`Partitioner::place`], it takes
/// from the key what the client hashes.
///
/// # Errors
///
/// [`ErrorKind::CannotTell`] if the key does not have that.
///
/// ```
/// use copartition::{PartitionCount, Partitioner, Placement};
/// use copartition_analysis::place_record;
///
/// let (maxwell, n) = (Partitioner::named("maxwell")?, PartitionCount::try_from(20)?);
/// let key = br#"{"database":"shop","table":"users","pk.id":7}"#;
/// assert_eq!(place_record(maxwell, Some(key), n)?, Placement::Partition(2));
/// assert!(place_record(maxwell, None, n).is_err());
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[inline]
pub fn place_record(
    by: &Partitioner,
    key: Option<&[u8]>,
    n: PartitionCount,
) -> Result<Placement, Error> {
    match RuleInput::from_key(by, key) {
        RuleInput::Missing => Err(missing_input_error(by)),
        input => Ok(input.place(by, n)),
    }
}

/// Says how keys are read for a partitioner that does not hash the key itself; `None` if it does.
pub fn hashed_input_note(by: &Partitioner) -> Option<String> {
    let (name, input) = (by.name(), by.hashed_input());
    let to_give = match input {
        HashedInput::Key => return None,
        _ if by.rule().is_none() => return None,
        HashedInput::KeyWithoutSchemaId => {
            return Some(format!("{name} hashes {}", input_description(input)));
        }
        _ if input.can_be_the_key() => "give that as the key",
        _ => "give that as the key, or the record's key if it contains that",
    };
    Some(format!("{name} hashes {}, not the record's key: {to_give}", describe_hashed_input(by)))
}

/// Returns the input and its setting: `the database's name (producer_partition_by)`.
pub(crate) fn describe_hashed_input(by: &Partitioner) -> String {
    let setting = by.input_setting().map(|setting| format!(" ({setting})"));
    format!("{}{}", input_description(by.hashed_input()), setting.unwrap_or_default())
}

/// Makes the error for keys that do not have the input, with what to pass instead.
#[cold]
pub(crate) fn missing_input_error(by: &Partitioner) -> Error {
    let has_separator = by.rule().and_then(Rule::separator).is_some();
    let needed = match by.hashed_input() {
        _ if by.rule().is_none() => "The partition cannot be computed here",
        HashedInput::DatabaseAndTable => "Give both as the key, such as shop.orders",
        HashedInput::DatabaseAndColumns => {
            r"Give them as the key with tabs between them, such as $'shop\t42'"
        }
        HashedInput::TableAndColumns => {
            r"Give them as the key with tabs between them, such as $'shop\torders\tid\t42'"
        }
        HashedInput::Columns if has_separator => "Give them as the key, with tabs between them",
        HashedInput::Columns | HashedInput::Fields | HashedInput::PrimaryKey => {
            "Give the values as the key, with nothing between them"
        }
        _ => "Give that as the key",
    };
    let (name, hashed) = (by.name(), describe_hashed_input(by));
    Error::new(format_args!("cannot tell: {name} hashes {hashed}, not the record's key. {needed}"))
        .with_kind(ErrorKind::CannotTell)
}

pub(crate) const fn input_description(input: HashedInput) -> &'static str {
    match input {
        HashedInput::KeyWithoutSchemaId => "the key without its schema id",
        HashedInput::PartitionKey => "the partition key",
        HashedInput::Database => "the database's name",
        HashedInput::Table => "the table's name",
        HashedInput::DatabaseAndTable => "the names of database and table",
        HashedInput::PrimaryKey => "the primary key's values",
        HashedInput::Columns => "chosen columns",
        HashedInput::DatabaseAndColumns => "the database's name and chosen columns",
        HashedInput::TableAndColumns => "database, table, and the names and values of columns",
        HashedInput::Fields => "chosen fields",
        HashedInput::Transaction => "the transaction's number",
        HashedInput::Expression => "the result of an expression",
        _ => "the key",
    }
}

fn of_row(row: &ChangedRow, input: HashedInput, rule: &Rule) -> Option<String> {
    match input {
        HashedInput::Database => Some(row.database.clone()),
        // Maxwell falls back to the database.
        HashedInput::Table => Some(row.table.as_ref().unwrap_or(&row.database).clone()),
        HashedInput::DatabaseAndTable => {
            let separator = char::from(rule.separator()?);
            Some(format!("{}{separator}{}", row.database, row.table.as_ref()?))
        }
        HashedInput::PrimaryKey => row.primary_key(),
        _ => None,
    }
}

/// Reads an input as a person gives it; `None` if it has too few values.
fn typed<'a>(key: &'a [u8], input: HashedInput, rule: &Rule) -> Option<Cow<'a, [u8]>> {
    let Some(separator) = rule.separator() else { return Some(key.into()) };
    let values = key.split(|byte| *byte == separator).count();
    match input {
        HashedInput::DatabaseAndTable if values == 1 => {
            let names: Vec<&[u8]> = key.split(|byte| *byte == b'.').collect();
            (names.len() == 2).then(|| names.join(&separator).into())
        }
        HashedInput::DatabaseAndTable => (values == 2).then_some(key.into()),
        HashedInput::DatabaseAndColumns => (values >= 2).then_some(key.into()),
        HashedInput::TableAndColumns => values.is_multiple_of(2).then_some(key.into()),
        _ => Some(key.into()),
    }
}

/// Such a key was written by a serializer, and is not a name or a column's value.
fn is_json_object(key: &[u8]) -> bool {
    key.starts_with(b"{") && serde_json::from_slice::<IgnoredAny>(key).is_ok()
}

/// Returns what a placement is: `partition`, `unassigned` or `refused`.
pub const fn placement_kind(placement: Placement) -> &'static str {
    match placement {
        Placement::Partition(_) => "partition",
        Placement::Unassigned => "unassigned",
        Placement::Refused => "refused",
    }
}

pub(crate) const fn assigned_partition(placement: Placement) -> Option<u32> {
    match placement {
        Placement::Partition(partition) => Some(partition),
        Placement::Unassigned | Placement::Refused => None,
    }
}
