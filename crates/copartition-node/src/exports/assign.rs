//! `assign`: how clients spread records whose key does not decide the partition.
//!
//! JavaScript keeps an assigner's state in an array, and passes it to each call. A **draw** is a
//! random number, which may come from a function of the user. That function can throw, or call the
//! same assigner. So a call copies the state first, and stores it only after it has succeeded.

use std::cell::{Cell, RefCell};

use copartition::PartitionCount;
use copartition::assign::{self, Partitions, RoundRobin, StickyCache};
use napi::bindgen_prelude::{Either, Env, Null, ValueType};
use napi_derive::napi;

use crate::convert::argument::{Count, Optional, arguments};
use crate::convert::error::{CallError, throw_on_error};
use crate::convert::list::List;
use crate::convert::options::OptionsReader;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;
use crate::convert::{integer, key};

arguments! {
    TopicName(String) = |it| key::read_text(it, "topic");
    PreviousPartition(u32) = |it| integer::read_index(it, "prev");
    TotalPartitions(u32) = |it| integer::read_index(it, "total");
}

/// Returns the state, `[counter, resetting]`.
#[napi(catch_unwind)]
fn open_round_robin(env: Env, options: Value<'_>) -> napi::Result<List<Either<u32, bool>>> {
    throw_on_error(env, || {
        OptionsReader::read(options, |given| {
            let counter = given.get(c"counter", integer::read_u32)?.unwrap_or_default();
            Ok(List(vec![Either::A(counter), Either::B(given.get_flag(c"resetting")?)]))
        })
    })
}

#[napi(catch_unwind)]
fn round_robin_partition(
    state: Value<'_>,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<u32> {
    throw_on_error(state.env, || {
        let topic = OptionsReader::read(options, |given| Topic::read(partitions.0, given))?;
        let counter = state.get_element(0)?.as_f64()?.unwrap_or_default() as u32;
        let mut assigner = match state.get_element(1)?.as_bool()? {
            Some(true) => RoundRobin::resetting_at(counter),
            _ => RoundRobin::starting_at(counter),
        };
        let partition = assigner.partition(topic.partitions());
        state.set_element(0, assigner.counter())?;
        Ok(partition)
    })
}

/// Returns the state, `[sticky, kafkaPython]`; null is no sticky partition.
#[napi(catch_unwind)]
fn open_sticky_cache(env: Env, options: Value<'_>) -> napi::Result<List<Either<Null, bool>>> {
    let kafka_python =
        throw_on_error(env, || OptionsReader::read(options, |it| it.get_flag(c"kafkaPython")))?;
    Ok(List(vec![Either::A(Null), Either::B(kafka_python)]))
}

#[napi(catch_unwind)]
fn sticky_cache_partition(
    state: Value<'_>,
    random: Value<'_>,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<Option<u32>> {
    advance([state, random, options], partitions, |cache, partitions, calls| {
        cache.partition(partitions, || calls.draw());
    })
}

#[napi(catch_unwind)]
fn sticky_cache_on_new_batch(
    state: Value<'_>,
    random: Value<'_>,
    prev: PreviousPartition,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<Option<u32>> {
    advance([state, random, options], partitions, |cache, partitions, calls| {
        cache.on_new_batch(prev.0, partitions, || calls.draw());
    })
}

#[napi(catch_unwind)]
fn sticky_cache_place(
    state: Value<'_>,
    random: Value<'_>,
    partitions: Count,
    has_room: Value<'_>,
    options: Value<'_>,
) -> napi::Result<Option<u32>> {
    let has_room = throw_on_error(state.env, || function(has_room, "hasRoom"))?;
    advance([state, random, options], partitions, |cache, partitions, calls| {
        cache.place(partitions, |first| calls.has_room(has_room, first), || calls.draw());
    })
}

#[napi(catch_unwind)]
fn java_partition_order(
    env: Env,
    topic: TopicName,
    partitions: Count,
    total: Optional<TotalPartitions>,
) -> napi::Result<List<u32>> {
    let total = total.0.map_or(partitions.0.get(), |total| total.0);
    throw_on_error(env, || Ok(List(assign::java_partition_order(&topic.0, partitions.0, total)?)))
}

/// Runs one step of a sticky cache, then stores and returns its partition. It stores nothing if one
/// of the user's functions failed.
fn advance(
    [state, random, options]: [Value<'_>; 3],
    partitions: Count,
    step: impl FnOnce(&mut StickyCache, Partitions<'_>, &Callbacks<'_>),
) -> napi::Result<Option<u32>> {
    throw_on_error(state.env, || {
        let (topic, draw) = OptionsReader::read(options, |given| {
            Ok((Topic::read(partitions.0, given)?, given.get(c"draw", function)?.unwrap_or(random)))
        })?;
        let cache = match state.get_element(1)?.as_bool()? {
            Some(true) => StickyCache::kafka_python(),
            _ => StickyCache::new(),
        };
        let mut cache = cache.at(state.get_element(0)?.as_f64()?.map(|partition| partition as u32));
        let calls = Callbacks { draw, failure: RefCell::new(None), fallback: Cell::new(0) };
        step(&mut cache, topic.partitions(), &calls);
        if let Some(failure) = calls.failure.into_inner() {
            return Err(failure);
        }
        state.set_element(0, cache.current())?;
        Ok(cache.current())
    })
}

fn function<'env>(value: Value<'env>, what: &str) -> Result<Value<'env>, CallError> {
    match value.value_type()? {
        ValueType::Function => Ok(value),
        _ => Err(type_error(what, "a function", value)),
    }
}

/// A topic's partition count, and its available partitions.
struct Topic {
    n: PartitionCount,
    available: Option<Vec<u32>>,
}

impl Topic {
    fn read(n: PartitionCount, given: &mut OptionsReader<'_>) -> Result<Self, CallError> {
        let available = given.get(c"available", |ids, name| {
            let read =
                ids.map_elements(|id| integer::read_partition(id, "available partition", n))?;
            read.ok_or_else(|| type_error(name, "an array of numbers", ids))
        })?;
        Ok(Self { n, available })
    }

    fn partitions(&self) -> Partitions<'_> {
        match &self.available {
            Some(ids) => Partitions::available(self.n, ids),
            None => Partitions::all(self.n),
        }
    }
}

/// Calls the user's functions during one call, and keeps the error if one fails.
struct Callbacks<'env> {
    draw: Value<'env>,
    failure: RefCell<Option<CallError>>,
    fallback: Cell<i32>,
}

impl<'env> Callbacks<'env> {
    /// Returns the next draw. The core cannot be interrupted, and draws until it gets another
    /// partition. So after a failure this returns 0, 1, 2 and so on, which ends that loop.
    fn draw(&self) -> i32 {
        let range = i32::MIN.into()..=i32::MAX.into();
        let drawn = self.attempt(|| integer::read_number(self.draw.call(())?, "draw", range));
        drawn.map_or_else(
            || self.fallback.replace(self.fallback.get().wrapping_add(1)),
            |it| it as i32,
        )
    }

    fn has_room(&self, has_room: Value<'env>, partition: u32) -> bool {
        let answer = self.attempt(|| {
            let answer = has_room.call(partition)?;
            answer.as_bool()?.ok_or_else(|| type_error("hasRoom's answer", "a boolean", answer))
        });
        answer.unwrap_or(true)
    }

    /// Calls nothing after a failure, and keeps the first error.
    fn attempt<T>(&self, call: impl FnOnce() -> Result<T, CallError>) -> Option<T> {
        if self.failure.borrow().is_some() {
            return None;
        }
        call().map_err(|failure| self.failure.replace(Some(failure))).ok()
    }
}
