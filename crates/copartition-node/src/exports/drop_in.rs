//! Sets up the drop-in partitioners in `node/clients/`, and makes their errors.

use copartition::assign::UnassignedTopic;
use copartition::{DropIn, Error, ErrorId, Unassigned};
use napi::{Env, Result};
use napi_derive::napi;

use crate::convert::argument::{PartitionerName, arguments};
use crate::convert::error::throw_on_error;
use crate::convert::list::List;
use crate::convert::options::OptionsReader;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;
use crate::convert::{handle, integer, name};

/// librdkafka's default of `topic.metadata.refresh.interval.ms`.
const REFRESH_INTERVAL: u32 = 300_000;

arguments! {
    DropInHandle(Unassigned) = handle::decode_unassigned_policy;
}

/// Returns `[handle, unassigned, needsCount, refreshInterval, leavesNullKey, setting]`.
///
/// `counts` is true if the hook fetches partition counts itself, and accepts `refreshInterval`.
/// `needsCount` is true for a rule with a digest of more than 32 bits, which has no dividend.
/// `leavesNullKey` is true if the client itself places every record without a key.
/// `setting` is librdkafka's own partitioner with the same result, or empty.
#[napi(catch_unwind, ts_return_type = "[DropInHandle, string, boolean, number, boolean, string]")]
fn open_drop_in(
    env: Env,
    partitioner: PartitionerName,
    options: Value<'_>,
    counts: bool,
) -> Result<List<Value<'_>>> {
    throw_on_error(env, || {
        let by = partitioner.0.partitioner;
        let choice = |it, _| Ok(Unassigned::named(&name::read(it, ErrorId::UnknownUnassigned)?)?);
        let interval = |it, name| Ok(integer::read_number(it, name, 1..=i32::MAX.into())? as u32);
        let (unassigned, interval) = OptionsReader::read(options, |given| {
            let unassigned = given.get(c"unassigned", choice)?.unwrap_or_default();
            Ok((unassigned, if counts { given.get(c"refreshInterval", interval)? } else { None }))
        })?;
        let drop_in = DropIn::new(by, unassigned);
        let needs_count = by.dividend(Some(b"key")).is_err_and(|why| why.id() == ErrorId::NoHash);
        Ok(List(vec![
            Value::new(env, handle::encode_drop_in(by, unassigned))?,
            Value::new(env, drop_in.unassigned().name())?,
            Value::new(env, needs_count)?,
            Value::new(env, interval.unwrap_or(REFRESH_INTERVAL))?,
            Value::new(env, drop_in.leaves_null_key())?,
            Value::new(env, drop_in.librdkafka_setting().unwrap_or_default())?,
        ]))
    })
}

/// Returns the state of a topic's unassigned records: `[counter, sticky, stickyUntil]`.
#[napi(catch_unwind)]
fn open_unassigned_topic(handle: DropInHandle, draw: f64) -> List<f64> {
    let topic = UnassignedTopic::starting_at(handle.0, draw as i32);
    List(vec![topic.counter.into(), topic.sticky.into(), topic.sticky_until as f64])
}

/// Why a drop-in does not know a partition count.
#[napi(string_enum = "kebab-case")]
#[allow(unreachable_pub, reason = "napi only takes public enums")]
pub enum CountUnknownReason {
    Platformatic,
    NodeRdkafka,
    Missing,
    Incomplete,
}

/// Throws `count_unknown`.
#[napi(catch_unwind, ts_return_type = "never")]
fn count_unknown(env: Env, topic: Value<'_>, reason: CountUnknownReason) -> Result<()> {
    use CountUnknownReason::*;
    throw_on_error(env, || {
        let topic = topic.to_string_lossy()?.unwrap_or_default();
        let remedy = match reason {
            Platformatic => &format!("await producer.metadata({{ topics: [{topic:?}] }}) first"),
            NodeRdkafka => &format!("await producer.fetchPartitionCount({topic:?}) first"),
            Missing => "the topic does not exist yet, or this client is not allowed to see it",
            Incomplete => "its metadata does not have every partition yet, request it again",
        };
        Err(Error::count_unknown(&topic, remedy).into())
    })
}

/// Throws `key_type`.
#[napi(catch_unwind, ts_return_type = "never")]
fn refuse_argument(env: Env, what: String, wanted: String, value: Value<'_>) -> Result<()> {
    throw_on_error(env, || Err(type_error(what, &wanted, value)))
}
