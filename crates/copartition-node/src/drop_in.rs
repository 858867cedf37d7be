//! Drop-in partitioners: the functions that `node/clients/kafkajs.cjs` and the other client modules call
//! for each record.
//!
//! A handle is one number for a partitioner and a choice for unassigned records. JavaScript keeps
//! the state of unassigned records, one array per topic: `[counter, sticky, stickyUntil]`.

use std::ffi::CStr;

use copartition::assign::{Partitions, UnassignedTopic};
use copartition::{DropIn, Error, ErrorId, PARTITIONERS, Unassigned};
use napi_sys as sys;

use crate::boundary::{Arguments, Callback, callback};
use crate::failure::Failure;
use crate::functions::named;
use crate::text::Room;
use crate::value::Value;
use crate::{count, key, options, whole_number};

/// Every function by its name in the module.
pub(crate) const ALL: [(&CStr, Callback); 9] = [
    (c"openDropIn", callback!(open)),
    (c"dropInPartition", callback!(partition)),
    (c"dropInDividend", callback!(dividend)),
    (c"openUnassignedTopic", callback!(open_topic)),
    (c"unassignedPartition", callback!(unassigned_partition)),
    (c"randomPartition", callback!(random_partition)),
    (c"givenPartition", callback!(given_partition)),
    (c"countUnknown", callback!(count_unknown)),
    (c"refuseArgument", callback!(refuse_argument)),
];

type Returned<'env> = Result<Value<'env>, Failure>;

/// librdkafka's default of `topic.metadata.refresh.interval.ms`.
const REFRESH_INTERVAL: f64 = 300_000.0;

/// `openDropIn(partitioner, options, counts)`:
/// `[handle, unassigned, needsCount, refreshInterval, leavesNullKey]`.
///
/// `counts` is true if the hook fetches partition counts itself, and accepts `refreshInterval`.
/// `needsCount` is true for a rule with a digest of more than 32 bits, which has no dividend.
/// `leavesNullKey` is true if the client itself places every record without a key.
fn open([partitioner, given, counts]: Arguments<'_, 3>) -> Returned<'_> {
    let env = partitioner.env;
    let by = named(partitioner)?;
    let names: &[&CStr] = match counts.truth()? {
        Some(true) => &[c"unassigned", c"refreshInterval"],
        _ => &[c"unassigned"],
    };
    let given = options::read(given, names)?;
    let unassigned = match options::get(given, c"unassigned")? {
        Some(name) => unassigned(name)?,
        None => Unassigned::default(),
    };
    let refresh_interval = match options::get(given, c"refreshInterval")? {
        Some(interval) => {
            whole_number::read(interval, "refreshInterval", 1..=i64::from(i32::MAX))? as f64
        }
        None => REFRESH_INTERVAL,
    };
    let row = PARTITIONERS.iter().take_while(|row| row.name() != by.name()).count();
    let choice = Unassigned::ALL.iter().take_while(|choice| **choice != unassigned).count();
    let needs_count = by.dividend(Some(b"key")).is_err_and(|why| why.id() == ErrorId::NoHash);
    env.array(&[
        env.number((row * Unassigned::ALL.len() + choice) as f64)?,
        env.text(unassigned.name())?,
        env.boolean(needs_count)?,
        env.number(refresh_interval)?,
        env.boolean(DropIn::new(by, unassigned).leaves_null_key())?,
    ])
}

/// `dropInPartition(key, handle, partitions)`: null for an unassigned record.
#[inline]
fn partition([key, handle, partitions]: Arguments<'_, 3>) -> Returned<'_> {
    let n = count::read(partitions)?;
    placed(key, opened(handle)?.partition(key::read_sent(key, &mut Room::new())?, n)?)
}

/// `dropInDividend(key, handle)`: null for an unassigned record.
#[inline]
fn dividend([key, handle]: Arguments<'_, 2>) -> Returned<'_> {
    placed(key, opened(handle)?.dividend(key::read_sent(key, &mut Room::new())?)?)
}

/// `openUnassignedTopic(handle, draw)`: a topic's state.
fn open_topic([handle, draw]: Arguments<'_, 2>) -> Returned<'_> {
    let env = handle.env;
    let topic = UnassignedTopic::starting_at(chosen(handle)?, raw_draw(draw)?);
    env.array(&[
        env.integer(topic.counter)?,
        env.integer(topic.sticky)?,
        env.number(topic.sticky_until as f64)?,
    ])
}

/// `unassignedPartition(state, handle, partitions, available, nowMs, draw)`; the state advances.
/// `available` is undefined when every partition has a leader.
fn unassigned_partition(
    [state, handle, partitions, available, now_ms, draw]: Arguments<'_, 6>,
) -> Returned<'_> {
    let env = state.env;
    let n = count::read(partitions)?;
    let draw = raw_draw(draw)?;
    let mut topic = UnassignedTopic {
        counter: number(state.element(0)?)? as u32,
        sticky: number(state.element(1)?)? as u32,
        sticky_until: number(state.element(2)?)? as u64,
    };
    let last = i64::from(n.get()) - 1;
    let id = |id| whole_number::read(id, "available partition", 0..=last).map(|id| id as u32);
    let available = available.elements(id)?;
    let partitions = match &available {
        Some(ids) => Partitions::available(n, ids),
        None => Partitions::all(n),
    };
    let placed = topic.partition(chosen(handle)?, partitions, number(now_ms)? as u64, || draw);
    state.set(0, env.integer(topic.counter)?)?;
    state.set(1, env.integer(topic.sticky)?)?;
    state.set(2, env.number(topic.sticky_until as f64)?)?;
    placed.map_or_else(|| env.null(), |partition| env.integer(partition))
}

/// `randomPartition(partitions, draw)`: each with the same chance.
fn random_partition([partitions, draw]: Arguments<'_, 2>) -> Returned<'_> {
    let n = count::read(partitions)?;
    let draw = raw_draw(draw)?;
    // A sticky partition for only one record.
    let placed = UnassignedTopic::default().partition(Unassigned::Sticky, n, 0, || draw);
    partitions.env.integer(placed.unwrap_or_default())
}

/// `givenPartition(partition, partitions)`: the record's own partition, if the topic has it.
fn given_partition([partition, partitions]: Arguments<'_, 2>) -> Returned<'_> {
    let last = i64::from(count::read(partitions)?.get()) - 1;
    whole_number::read(partition, "partition", 0..=last)?;
    Ok(partition)
}

/// `countUnknown(topic, remedy)` throws; `remedy` is the name of one of the texts below.
fn count_unknown([topic, remedy]: Arguments<'_, 2>) -> Returned<'_> {
    let topic = topic.string()?.unwrap_or_default();
    let remedy = match remedy.string()?.as_deref() {
        Some("platformatic") => {
            format!("await producer.metadata({{ topics: [{topic:?}] }}) first")
        }
        Some("missing") => {
            "the topic does not exist yet, or this client is not allowed to see it".into()
        }
        Some("incomplete") => {
            "its metadata does not have every partition yet, request it again".into()
        }
        _ => format!("await producer.fetchPartitionCount({topic:?}) first"),
    };
    Err(Error::count_unknown(&topic, &remedy).into())
}

/// `refuseArgument(what, wanted, value)` throws.
fn refuse_argument([what, wanted, value]: Arguments<'_, 3>) -> Returned<'_> {
    let (what, wanted) = (what.string()?.unwrap_or_default(), wanted.string()?.unwrap_or_default());
    Err(key::unfit_argument(what, &wanted, value))
}

fn placed<'env>(key: Value<'env>, placed: Option<u32>) -> Returned<'env> {
    match placed {
        Some(number) => key.env.integer(number),
        None => key.env.null(),
    }
}

#[inline]
fn opened(handle: Value<'_>) -> Result<DropIn, Failure> {
    let handle = number(handle)? as usize;
    let row = PARTITIONERS.get(handle / Unassigned::ALL.len());
    let unassigned = Unassigned::ALL.get(handle % Unassigned::ALL.len());
    match (row, unassigned) {
        (Some(row), Some(unassigned)) => Ok(DropIn::new(row, *unassigned)),
        _ => Err(Failure::Node(sys::Status::napi_invalid_arg)),
    }
}

/// The choice for unassigned records. In kafkajs and @platformatic/kafka the partitioner must place
/// them: for these clients `client` is their own round robin.
fn chosen(handle: Value<'_>) -> Result<Unassigned, Failure> {
    match opened(handle)?.unassigned() {
        Unassigned::Client => Ok(Unassigned::RoundRobin),
        unassigned => Ok(unassigned),
    }
}

fn unassigned(name: Value<'_>) -> Result<Unassigned, Failure> {
    match name.string()? {
        Some(text) => Ok(Unassigned::named(&text)?),
        None => Err(Failure::NotText(ErrorId::UnknownUnassigned, key::class(name)?)),
    }
}

#[inline]
fn number(value: Value<'_>) -> Result<f64, Failure> {
    Ok(value.number()?.unwrap_or_default())
}

fn raw_draw(draw: Value<'_>) -> Result<i32, Failure> {
    Ok(number(draw)? as i32)
}
