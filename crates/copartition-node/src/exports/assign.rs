//! The native side of the package's `assign` namespace, which reproduces how Kafka clients spread
//! records whose key does not decide the partition.
//!
//! There are two *assigners*: `RoundRobin`, and `StickyCache`, which stays on one partition until a
//! new batch opens. Their JavaScript classes keep the state in an array, and pass it to each call.
//!
//! A *draw* is a random signed 32-bit integer, which may come from a function of the user. That
//! function can throw, or call the same assigner again. A call therefore works on a copy of the
//! state, and stores the copy only after it has succeeded.

use std::cell::{Cell, RefCell};

use copartition::PartitionCount;
use copartition::assign::{self, Partitions, RoundRobin, StickyCache};
use napi::bindgen_prelude::{Either, Env, Null, ValueType};
use napi_derive::napi;

use crate::convert::argument::{Count, Optional, argument_types};
use crate::convert::error::{CallError, throw_on_error};
use crate::convert::list::List;
use crate::convert::options::{OptionsReader, read_options};
use crate::convert::type_error::type_error;
use crate::convert::value::Value;
use crate::convert::{integer, text};

// The indices in the state array of a `RoundRobin`. A *resetting* round robin, like Sarama's and
// franz-go's, sets its counter back to 0 when it reaches the number of partitions to choose from.
// The default one keeps counting. The two differ once that number changes.
const COUNTER_INDEX: u32 = 0;
const RESETTING_INDEX: u32 = 1;

// The indices in the state array of a `StickyCache`. The flag `kafkaPython` selects kafka-python's
// behaviour instead of Java's: it also leaves a partition that has become unavailable, and it draws
// once among the other partitions, where Java draws until it gets a different one.
const STICKY_PARTITION_INDEX: u32 = 0;
const KAFKA_PYTHON_INDEX: u32 = 1;

argument_types! {
    TopicName(String) = |value| text::read_string(value, "topic");
    PreviousPartition(u32) = |value| integer::read_index(value, "prev");
    TotalPartitions(u32) = |value| integer::read_index(value, "total");
}

/// Returns the initial state of a `RoundRobin`: `[counter, resetting]`.
#[napi(catch_unwind)]
fn open_round_robin(env: Env, options: Value<'_>) -> napi::Result<List<Either<u32, bool>>> {
    throw_on_error(env, || {
        read_options(options, |reader| {
            let counter = reader.get(c"counter", integer::read_u32)?.unwrap_or_default();
            let is_resetting = reader.get_flag(c"resetting")?;
            Ok(List(vec![Either::A(counter), Either::B(is_resetting)]))
        })
    })
}

/// Returns the next partition of a `RoundRobin`, and advances the counter in `state`.
#[napi(catch_unwind)]
fn round_robin_partition(
    state: Value<'_>,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<u32> {
    throw_on_error(state.env, || {
        let topic = read_options(options, |reader| TopicPartitions::read(partitions.0, reader))?;

        let counter = state.get_element(COUNTER_INDEX)?.as_f64()?.unwrap_or_default() as u32;
        let is_resetting = state.get_element(RESETTING_INDEX)?.as_bool()? == Some(true);
        let mut assigner = if is_resetting {
            RoundRobin::resetting_at(counter)
        } else {
            RoundRobin::starting_at(counter)
        };

        let partition = assigner.partition(topic.as_partitions());
        state.set_element(COUNTER_INDEX, assigner.counter())?;
        Ok(partition)
    })
}

/// Returns the initial state of a `StickyCache`: `[stickyPartition, kafkaPython]`. The sticky
/// partition is null until one is chosen.
#[napi(catch_unwind)]
fn open_sticky_cache(env: Env, options: Value<'_>) -> napi::Result<List<Either<Null, bool>>> {
    throw_on_error(env, || {
        let is_kafka_python = read_options(options, |reader| reader.get_flag(c"kafkaPython"))?;
        Ok(List(vec![Either::A(Null), Either::B(is_kafka_python)]))
    })
}

/// Implements `StickyCache.partition`, which returns the sticky partition and chooses one first if
/// necessary. `random` supplies the draws unless the options have `draw`.
#[napi(catch_unwind)]
fn sticky_cache_partition(
    state: Value<'_>,
    random: Value<'_>,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<Option<u32>> {
    update_sticky_cache(state, random, partitions, options, |cache, partitions, callbacks| {
        cache.partition(partitions, || callbacks.draw());
    })
}

/// Implements `StickyCache.onNewBatch`, which changes the sticky partition because a record for the
/// partition `prev` opens a new batch.
#[napi(catch_unwind)]
fn sticky_cache_on_new_batch(
    state: Value<'_>,
    random: Value<'_>,
    prev: PreviousPartition,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<Option<u32>> {
    update_sticky_cache(state, random, partitions, options, |cache, partitions, callbacks| {
        cache.on_new_batch(prev.0, partitions, || callbacks.draw());
    })
}

/// Implements `StickyCache.place`, which returns the partition of one record. The user's function
/// `hasRoom` says whether the record fits into the open batch of a partition.
#[napi(catch_unwind)]
fn sticky_cache_place(
    state: Value<'_>,
    random: Value<'_>,
    partitions: Count,
    has_room: Value<'_>,
    options: Value<'_>,
) -> napi::Result<Option<u32>> {
    let has_room = throw_on_error(state.env, || require_function(has_room, "hasRoom"))?;
    update_sticky_cache(state, random, partitions, options, |cache, partitions, callbacks| {
        let has_room = |partition| callbacks.has_room(has_room, partition);
        cache.place(partitions, has_room, || callbacks.draw());
    })
}

/// Returns a topic's partition ids in the order in which a Java producer lists them. `total` is the
/// number of partitions of all topics that the producer knows, and defaults to `partitions`.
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

/// Loads a sticky cache from `state`, applies `update` to it, and then stores and returns its
/// sticky partition. Nothing is stored if one of the user's functions failed.
fn update_sticky_cache(
    state: Value<'_>,
    default_draw: Value<'_>,
    partitions: Count,
    options: Value<'_>,
    update: impl FnOnce(&mut StickyCache, Partitions<'_>, &UserCallbacks<'_>),
) -> napi::Result<Option<u32>> {
    throw_on_error(state.env, || {
        let (topic, draw) = read_options(options, |reader| {
            let topic = TopicPartitions::read(partitions.0, reader)?;
            let draw = reader.get(c"draw", require_function)?.unwrap_or(default_draw);
            Ok((topic, draw))
        })?;

        let is_kafka_python = state.get_element(KAFKA_PYTHON_INDEX)?.as_bool()? == Some(true);
        let sticky_partition = state.get_element(STICKY_PARTITION_INDEX)?.as_f64()?;
        let cache = if is_kafka_python { StickyCache::kafka_python() } else { StickyCache::new() };
        let mut cache = cache.at(sticky_partition.map(|partition| partition as u32));

        let callbacks = UserCallbacks::new(draw);
        update(&mut cache, topic.as_partitions(), &callbacks);
        if let Some(error) = callbacks.first_error.into_inner() {
            return Err(error);
        }

        state.set_element(STICKY_PARTITION_INDEX, cache.current())?;
        Ok(cache.current())
    })
}

/// Returns `value` if it is a function, and fails with the code `key_type` otherwise.
fn require_function<'env>(value: Value<'env>, name: &str) -> Result<Value<'env>, CallError> {
    match value.value_type()? {
        ValueType::Function => Ok(value),
        _ => Err(type_error(name, "a function", value)),
    }
}

/// The partitions from which an assigner chooses.
struct TopicPartitions {
    count: PartitionCount,
    /// The ids of the partitions that have a leader, or `None` if all of them have one.
    available: Option<Vec<u32>>,
}

impl TopicPartitions {
    /// Reads the option `available` for a topic that has `count` partitions.
    fn read(count: PartitionCount, reader: &mut OptionsReader<'_>) -> Result<Self, CallError> {
        let available = reader.get(c"available", |value, name| {
            value
                .map_elements(|id| integer::read_partition(id, "available partition", count))?
                .ok_or_else(|| type_error(name, "an array of numbers", value))
        })?;
        Ok(Self { count, available })
    }

    fn as_partitions(&self) -> Partitions<'_> {
        match &self.available {
            Some(ids) => Partitions::available(self.count, ids),
            None => Partitions::all(self.count),
        }
    }
}

/// Adapts the user's JavaScript functions, which can fail, to the core's callbacks, which cannot.
///
/// The first error is stored. After it, no JavaScript is called, and the methods return placeholder
/// values that let the core finish.
struct UserCallbacks<'env> {
    draw_function: Value<'env>,
    first_error: RefCell<Option<CallError>>,
    /// The next value that [`Self::draw`] returns after an error.
    placeholder_draw: Cell<i32>,
}

impl<'env> UserCallbacks<'env> {
    fn new(draw_function: Value<'env>) -> Self {
        Self { draw_function, first_error: RefCell::new(None), placeholder_draw: Cell::new(0) }
    }

    /// Returns the next draw.
    ///
    /// The core cannot be interrupted, and keeps drawing until it gets a different partition. After
    /// an error, this method therefore returns 0, 1, 2 and so on, which ends that loop.
    fn draw(&self) -> i32 {
        let draw = self.run_unless_failed(|| {
            let result = self.draw_function.call(())?;
            integer::read_number(result, "draw", i32::MIN.into()..=i32::MAX.into())
        });
        if let Some(draw) = draw {
            return draw as i32;
        }

        let placeholder = self.placeholder_draw.get();
        self.placeholder_draw.set(placeholder.wrapping_add(1));
        placeholder
    }

    /// Calls the user's `hasRoom(partition)`. Returns true after an error.
    fn has_room(&self, has_room_function: Value<'env>, partition: u32) -> bool {
        let has_room = self.run_unless_failed(|| {
            let result = has_room_function.call(partition)?;
            result.as_bool()?.ok_or_else(|| type_error("hasRoom's answer", "a boolean", result))
        });
        has_room.unwrap_or(true)
    }

    /// Runs `call` unless an earlier call failed. Returns `None` if `call` was skipped or failed.
    fn run_unless_failed<T>(&self, call: impl FnOnce() -> Result<T, CallError>) -> Option<T> {
        if self.first_error.borrow().is_some() {
            return None;
        }
        match call() {
            Ok(value) => Some(value),
            Err(error) => {
                self.first_error.replace(Some(error));
                None
            }
        }
    }
}
