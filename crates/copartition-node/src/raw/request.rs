//! [`Request`], the input and the result of one call on the fast path.
//!
//! This file is the only source of the request's layout and codes. JavaScript gets the offsets from
//! [`request_layout`], and the codes from the `#[napi]` enums.

use std::mem::offset_of;
use std::panic::{AssertUnwindSafe, catch_unwind};

use copartition::PartitionCount;
use copartition::key::{KeyFormat, KeyInput, KeyValue, ValueBuffer, schema_id_prefix_bytes};
use napi_derive::napi;

use crate::convert::handle::Handle;
use crate::convert::value::Value;
use crate::convert::{key_format, text, unassigned_topic};
use crate::exports::one_key::Operation;

/// The length in bytes of the longest key that fits into a [`Request`].
const MAX_KEY_LENGTH: usize = 8192;

/// The input and the result of one call.
///
/// JavaScript writes every field that the call's [`Task`] reads, so no call depends on an earlier
/// one. All fields are numbers, so every bit pattern is valid.
#[repr(C)]
pub(super) struct Request {
    /// The key, if its type is [`KeyType::Number`].
    number: f64,
    /// The key, if its type is [`KeyType::BigInt`].
    bigint: i64,
    /// The time in milliseconds, for [`Task::PlaceUnassigned`].
    now_ms: f64,
    /// The code of a [`Task`].
    task: u32,
    /// The code of an [`Operation`], for [`Task::Compute`].
    operation: u32,
    /// The [`Handle`] of a partitioner or a drop-in.
    handle: u32,
    /// The topic's partition count.
    partitions: u32,
    /// The index of the key's format in [`KeyFormat::ALL`]. Any other number means no format.
    format: u32,
    /// The code of a [`KeyType`].
    key_type: u32,
    /// The key as 0 or 1, if its type is [`KeyType::Boolean`].
    boolean: u32,
    /// The schema id, for [`Task::PrefixSchemaId`].
    schema_id: u32,
    /// A random number, for [`Task::PlaceUnassigned`].
    draw: i32,
    /// The topic's state, which [`Task::PlaceUnassigned`] updates.
    topic: unassigned_topic::State,
    /// The code of the call's [`Outcome`].
    outcome: u32,
    /// The partition or the hash, if the outcome is [`Outcome::Number`].
    result: u32,
    /// How many of `bytes` are the key.
    length: u32,
    /// The key's bytes. JavaScript writes them for [`KeyType::Bytes`], and reads them after
    /// [`Outcome::Bytes`].
    bytes: [u8; MAX_KEY_LENGTH],
}

/// What a request asks for.
#[napi]
#[derive(Clone, Copy)]
#[allow(unreachable_pub, reason = "napi accepts only public enums")]
pub enum Task {
    /// The result of an `Operation` for the key.
    Compute,
    /// The partition of a topic's next unassigned record, if every partition has a leader.
    PlaceUnassigned,
    /// The bytes of a number or a BigInt in the request's format.
    SerializeNumber,
    /// The key's bytes after the prefix of Confluent's Schema Registry.
    PrefixSchemaId,
}

/// The JavaScript type of a request's key.
#[napi]
#[derive(Clone, Copy)]
#[allow(unreachable_pub, reason = "napi accepts only public enums")]
pub enum KeyType {
    /// The key is null or undefined.
    Null,
    /// The key is a `Uint8Array`.
    Bytes,
    /// The key is a string. It is the callback's argument, because JavaScript would take
    /// longer to write it to the request.
    Text,
    Number,
    BigInt,
    Boolean,
}

/// How a request has ended.
#[napi]
#[allow(unreachable_pub, reason = "napi accepts only public enums")]
pub enum Outcome {
    /// The call fails, or its key is too long. A `#[napi]` function must repeat it.
    NoAnswer,
    /// The answer is the field `result`.
    Number,
    /// The key does not decide the partition.
    Unassigned,
    /// The answer is the first `length` of the request's `bytes`.
    Bytes,
}

impl Task {
    /// The tasks, in the order of their codes.
    const ALL: [Self; 4] =
        [Self::Compute, Self::PlaceUnassigned, Self::SerializeNumber, Self::PrefixSchemaId];
}

impl KeyType {
    /// The types, in the order of their codes.
    const ALL: [Self; 6] =
        [Self::Null, Self::Bytes, Self::Text, Self::Number, Self::BigInt, Self::Boolean];
}

impl Request {
    /// Runs the request's task, and stores its outcome. `string` is the key if its type is
    /// [`KeyType::Text`]. This function runs no JavaScript.
    #[inline(always)]
    pub(super) fn answer(&mut self, string: Value<'_>) {
        let outcome =
            catch_unwind(AssertUnwindSafe(|| match Task::ALL.get(self.task as usize)? {
                Task::Compute => self.compute(string),
                Task::PlaceUnassigned => self.place_unassigned(),
                Task::SerializeNumber => self.serialize_number(),
                Task::PrefixSchemaId => self.prefix_schema_id(string),
            }));
        self.outcome = outcome.ok().flatten().unwrap_or(Outcome::NoAnswer) as u32;
    }

    #[inline(always)]
    fn compute(&mut self, string: Value<'_>) -> Option<Outcome> {
        let operation = *Operation::ALL.get(self.operation as usize)?;
        let handle = Handle::decode(self.handle)?;
        let count = PartitionCount::new(self.partitions)?;
        let format = self.format();
        if let Some(format) = format {
            operation.check_format(handle, format).ok()?;
        }

        let mut value_buffer;
        let mut encoded;
        let key = match (self.key_type()?, format) {
            (KeyType::Null, _) => None,
            (_, None) => Some(self.read_bytes(string)?),
            (key_type @ (KeyType::Bytes | KeyType::Text), Some(format)) => {
                let is_text = matches!(key_type, KeyType::Text);
                let input = KeyInput::from_bytes(self.read_bytes(string)?.into(), is_text);
                encoded = Vec::new();
                format.encode_input(&input, &mut encoded).ok()?;
                Some(encoded.as_slice())
            }
            (_, Some(format)) => {
                value_buffer = ValueBuffer::default();
                Some(format.encode_value(self.read_value(format)?, &mut value_buffer)?)
            }
        };

        if let (Operation::Partition, Some(key)) = (operation, key)
            && let Some(partition) = handle.partitioner.place_inline(key, count)
        {
            return Some(self.store_result(Some(partition)));
        }
        let result = operation.run(key, handle, count)?.ok()?;
        Some(self.store_result(result))
    }

    fn place_unassigned(&mut self) -> Option<Outcome> {
        let policy = Handle::decode(self.handle)?.unassigned_policy()?;
        let count = PartitionCount::new(self.partitions)?;
        let partition = unassigned_topic::update(&mut self.topic, |topic| {
            topic.partition(policy, count, self.now_ms as u64, || self.draw)
        });
        Some(self.store_result(partition))
    }

    fn serialize_number(&mut self) -> Option<Outcome> {
        let format = self.format()?;
        let mut buffer = ValueBuffer::default();
        let key = format.encode_value(self.read_value(format)?, &mut buffer)?;

        self.bytes.get_mut(..key.len())?.copy_from_slice(key);
        self.length = key.len() as u32;
        Some(Outcome::Bytes)
    }

    fn prefix_schema_id(&mut self, string: Value<'_>) -> Option<Outcome> {
        let prefix = schema_id_prefix_bytes(self.schema_id);
        let payload_length = self.read_bytes(string)?.len();

        let key = self.bytes.get_mut(..prefix.len() + payload_length)?;
        key.copy_within(..payload_length, prefix.len());
        *key.first_chunk_mut()? = prefix;
        self.length = key.len() as u32;
        Some(Outcome::Bytes)
    }

    #[inline(always)]
    fn key_type(&self) -> Option<KeyType> {
        KeyType::ALL.get(self.key_type as usize).copied()
    }

    #[inline(always)]
    fn format(&self) -> Option<KeyFormat> {
        KeyFormat::ALL.get(self.format as usize).copied()
    }

    /// Returns the bytes of a key that is a `Uint8Array` or a string, at the start of `bytes`.
    /// Returns `None` for any other key, and for a string that [`text::write_short`] rejects.
    #[inline(always)]
    fn read_bytes(&mut self, string: Value<'_>) -> Option<&[u8]> {
        match self.key_type()? {
            KeyType::Bytes => self.bytes.get(..self.length as usize),
            KeyType::Text => text::write_short(string, &mut self.bytes),
            _ => None,
        }
    }

    /// Returns a key that is a number, a BigInt or a boolean as the input of `format`. Returns
    /// `None` for any other key, and for a number that [`key_format::number_value`] rejects.
    #[inline(always)]
    fn read_value(&self, format: KeyFormat) -> Option<KeyValue> {
        match self.key_type()? {
            KeyType::Number => key_format::number_value(self.number, format),
            KeyType::BigInt => Some(KeyValue::Integer(self.bigint)),
            KeyType::Boolean => Some(KeyValue::Boolean(self.boolean != 0)),
            _ => None,
        }
    }

    /// Stores a partition or a hash. `None` stands for an unassigned record.
    #[inline(always)]
    fn store_result(&mut self, result: Option<u32>) -> Outcome {
        let Some(number) = result else { return Outcome::Unassigned };
        self.result = number;
        Outcome::Number
    }
}

/// Declares [`RequestLayout`] and [`request_layout`] for the listed fields of [`Request`].
macro_rules! export_layout {
    ($($field:ident)+) => {
        /// The offset in bytes of each field of a request.
        #[napi(object, object_from_js = false)]
        struct RequestLayout {
            $(pub $field: u32,)+
            /// The size in bytes of the whole request.
            pub size: u32,
            /// The number of 32-bit words in the field `topic`.
            pub topic_length: u32,
        }

        /// Returns the layout of the buffer that `bindRequest` takes.
        #[napi(catch_unwind)]
        fn request_layout() -> RequestLayout {
            RequestLayout {
                $($field: offset_of!(Request, $field) as u32,)+
                size: size_of::<Request>() as u32,
                topic_length: unassigned_topic::STATE_LENGTH as u32,
            }
        }
    };
}

export_layout! {
    number bigint now_ms task operation handle partitions format key_type boolean schema_id draw
    topic outcome result length bytes
}
