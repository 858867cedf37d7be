//! Records from JavaScript: one array per column, read in batches.

use std::fmt::{self, Display, Formatter};

use copartition::Error;
use copartition::column::KeyStore;
use copartition::key::KeyFormat;
use copartition_analysis as analysis;
use copartition_analysis::records::{InMemorySource, RecordMetadata, RecordSource, RecordWriter};
use napi::{Env, ValueType};

use crate::columns::key_column;
use crate::convert::error::CallError;
use crate::convert::hint::KeyName;
use crate::convert::key;
use crate::convert::text::KeyBuffer;
use crate::convert::type_error::type_error;
use crate::convert::value::{Value, with_handle_scope};
use crate::convert::{integer, key_format};

/// What the caller passed besides the keys; it is not checked yet.
#[derive(Default)]
pub(crate) struct Records<'env> {
    pub(crate) format: Option<KeyFormat>,
    pub(crate) observed: Option<Value<'env>>,
    pub(crate) weights: Option<Value<'env>>,
    pub(crate) labels: Option<Value<'env>>,
    pub(crate) offsets: Option<Value<'env>>,
    pub(crate) timestamps: Option<Value<'env>>,
    pub(crate) tombstones: Option<Value<'env>>,
}

/// The arrays; missing ones are `None`.
pub(crate) struct Columns<'env> {
    env: Env,
    keys: GivenKeys<'env>,
    observed: Option<Column<'env>>,
    weights: Option<Column<'env>>,
    labels: Option<Column<'env>>,
    offsets: Option<Column<'env>>,
    timestamps: Option<Column<'env>>,
    tombstones: Option<Column<'env>>,
}

/// Keys, and their name in messages.
struct GivenKeys<'env> {
    name: String,
    /// For the elements of the array.
    format: Option<KeyFormat>,
    /// The array; `None` if the keys were copied.
    listed: Option<Value<'env>>,
    /// Copied, since the user's code (a getter) could move or free the memory.
    written: KeyStore,
    length: u32,
}

impl<'env> GivenKeys<'env> {
    fn read(
        list: Value<'env>,
        name: &str,
        keys: Value<'env>,
        format: Option<KeyFormat>,
    ) -> Result<Self, CallError> {
        if let Some(written) = key_column::read_memory(name, keys, format)? {
            let most = |_| Error::column("a column here has at most 4294967295 keys");
            let length = u32::try_from(written.rows()).map_err(most)?;
            return Ok(Self { name: name.into(), format, listed: None, written, length });
        }
        let Column { name, values, length } = Column::read(list, name, keys)?;
        Ok(Self { name, format, listed: Some(values), written: KeyStore::default(), length })
    }
}

/// One array, and its name in messages.
pub(crate) struct Column<'env> {
    name: String,
    values: Value<'env>,
    length: u32,
}

impl<'env> Column<'env> {
    /// Reads an array, or an iterable that `list` converts to one. May run the user's code.
    ///
    /// # Errors
    ///
    /// `key_type` for other values, and for text: its characters would be read as keys.
    pub(crate) fn read(
        list: Value<'env>,
        name: &str,
        values: Value<'env>,
    ) -> Result<Self, CallError> {
        let given = values;
        let typed = given.as_typed_array()?.and_then(|array| u32::try_from(array.len()).ok());
        let (values, length) = match given.array_length()?.or(typed) {
            Some(length) => (given, Some(length)),
            None => {
                let values = list.call(given)?;
                (values, values.array_length()?)
            }
        };
        let length = length.ok_or_else(|| type_error(name, "an iterable", given))?;
        Ok(Self { name: name.into(), values, length })
    }

    /// Calls `read` with each element and its name. May run the user's code.
    pub(crate) fn elements<T>(
        &self,
        read: impl Fn(Value<'env>, Place<'_>) -> Result<T, CallError>,
    ) -> Result<Vec<T>, CallError> {
        (0..self.length).map(|at| read(self.values.get_element(at)?, self.place(at))).collect()
    }

    fn place(&self, at: u32) -> Place<'_> {
        Place { name: &self.name, at }
    }
}

/// The name of an element in messages, such as `observed[3]`. Only made for errors.
#[derive(Clone, Copy)]
pub(crate) struct Place<'a> {
    name: &'a str,
    at: u32,
}

impl Display for Place<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}[{}]", self.name, self.at)
    }
}

impl<'env> Records<'env> {
    /// Reads the columns. The keys have `name` in messages, and are an array, any iterable, packed
    /// bytes or a vector of apache-arrow. May run the user's code.
    ///
    /// # Errors
    ///
    /// As [`Column::read`], and `offsets` for invalid memory.
    pub(crate) fn columns(
        self,
        list: Value<'env>,
        name: &str,
        keys: Value<'env>,
    ) -> Result<Columns<'env>, CallError> {
        let column = |name, it: Option<_>| it.map(|it| Column::read(list, name, it)).transpose();
        Ok(Columns {
            env: list.env,
            keys: GivenKeys::read(list, name, keys, self.format)?,
            observed: column("observed", self.observed)?,
            weights: column("weights", self.weights)?,
            labels: column("labels", self.labels)?,
            offsets: column("offsets", self.offsets)?,
            timestamps: column("timestamps", self.timestamps)?,
            tombstones: column("tombstones", self.tombstones)?,
        })
    }
}

impl Columns<'_> {
    /// Calls `add` with all records.
    ///
    /// # Errors
    ///
    /// `key_type` for a value of the wrong type, `key_range`, `input`; and errors of the user's own
    /// code, such as a getter.
    pub(crate) fn read(
        &self,
        add: impl FnOnce(&mut dyn RecordSource) -> Result<(), analysis::Error>,
    ) -> Result<(), CallError> {
        self.check_lengths()?;
        let mut failed = None;
        let mut given = InMemorySource::new(&self.keys.name, |rows| {
            // SAFETY: `fill` copies what it reads into `rows`, and keeps no JavaScript value.
            let filled = unsafe { with_handle_scope(self.env, || self.fill(rows)) };
            filled.map_err(|why| {
                failed = Some(why);
                rows.record_error("not read")
            })
        });
        let added = add(&mut given);
        match failed {
            Some(why) => Err(why),
            None => Ok(added?),
        }
    }

    fn check_lengths(&self) -> Result<(), CallError> {
        let others = [
            &self.observed,
            &self.weights,
            &self.labels,
            &self.offsets,
            &self.timestamps,
            &self.tombstones,
        ];
        let keys = self.keys.length;
        match others.into_iter().flatten().find(|other| other.length != keys) {
            Some(other) => {
                Err(analysis::Error::length_mismatch(&other.name, keys, other.length).into())
            }
            None => Ok(()),
        }
    }

    fn fill(&self, rows: &mut RecordWriter<'_>) -> Result<(), CallError> {
        let (mut buffer, mut encoded) = (KeyBuffer::new(), Vec::new());
        while !rows.is_full() && rows.next_index() < self.keys.length.into() {
            let at = rows.next_index() as u32;
            let element = self.keys.listed.map(|keys| keys.get_element(at)).transpose()?;
            let partition = number(&self.observed, at, 0..=i32::MAX.into())?;
            let weight = number(&self.weights, at, 0..=*integer::SAFE.end())?;
            let label = value(&self.labels, at, |label, place| key::read_text(label, place))?;
            let log = RecordMetadata {
                offset: value(&self.offsets, at, long)?,
                timestamp: value(&self.timestamps, at, long)?,
                tombstone: value(&self.tombstones, at, |it, place| {
                    it.as_bool()?.ok_or_else(|| type_error(place, "a boolean or null", it))
                })?,
                ..RecordMetadata::default()
            };
            // Read last, since the user's code (a getter) could move or free the bytes.
            let place = Place { name: &self.keys.name, at };
            let key = match (element, self.keys.format) {
                (None, _) => self.keys.written.get(at as usize),
                (Some(key), None) => {
                    // SAFETY: `rows.push` copies the key before any more JavaScript runs.
                    unsafe {
                        key::read_optional_named(key, KeyName::Row(&place), None, &mut buffer)
                    }?
                }
                (Some(key), Some(format)) => key_format::encode(
                    key,
                    KeyName::Row(&place),
                    format,
                    &mut buffer,
                    &mut encoded,
                )?,
            };
            let partition = partition.map(|partition| partition as u32);
            let weight = weight.map_or(1, i64::unsigned_abs);
            rows.push(key, partition, weight, label.as_deref(), log);
        }
        Ok(())
    }
}

/// Calls `read` with a column's value; `None` for null and undefined, and without the column.
fn value<'env, T>(
    column: &Option<Column<'env>>,
    at: u32,
    read: impl FnOnce(Value<'env>, Place<'_>) -> Result<T, CallError>,
) -> Result<Option<T>, CallError> {
    let Some(column) = column else { return Ok(None) };
    let value = column.values.get_element(at)?;
    match value.value_type()? {
        ValueType::Null | ValueType::Undefined => Ok(None),
        _ => read(value, column.place(at)).map(Some),
    }
}

fn number(
    column: &Option<Column<'_>>,
    at: u32,
    range: std::ops::RangeInclusive<i64>,
) -> Result<Option<i64>, CallError> {
    value(column, at, |number, place| integer::read_number_or_bigint(number, place, range))
}

fn long(value: Value<'_>, place: Place<'_>) -> Result<i64, CallError> {
    integer::read_long(value, place)
}
