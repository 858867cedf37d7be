//! This library as a plugin of librdkafka, which gives confluent-kafka a partitioner callback.
//!
//! The client offers none, since librdkafka calls it with locks held, where Python could deadlock.
//! This callback runs no Python. librdkafka loads the files in `plugin.library.paths` and calls
//! their `conf_init`: see `rd_kafka_plugin_f_conf_init_t` in rdkafka.h.

use std::cell::Cell;
use std::ffi::{CStr, c_char, c_int, c_void};
use std::hash::{BuildHasher, RandomState};
use std::num::NonZeroUsize;
use std::sync::{Mutex, PoisonError};
use std::{mem, ptr, slice};

use copartition::assign::UnassignedTopics;
use copartition::{PartitionCount, Placement, Unassigned};
use pyo3::prelude::*;

use crate::drop_in::{DropIn, now_ms};

/// The partitioner callback of one producer, which keeps this object as long as it lives.
///
/// `find` returns the address of a function of the client's librdkafka, by its name.
#[pyclass(frozen, module = "copartition._native")]
pub(crate) struct LibrdkafkaPlugin(&'static State);

#[pymethods]
impl LibrdkafkaPlugin {
    #[new]
    fn new(drop_in: &DropIn, find: &Bound<'_, PyAny>) -> PyResult<Self> {
        let (drop_in, librdkafka) = (*drop_in.get(), Librdkafka::find(find)?);
        let names = |of: copartition::DropIn| (of.partitioner().name(), of.unassigned());
        let mut unused = UNUSED.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(at) = unused.iter().position(|state| names(state.drop_in) == names(drop_in)) {
            return Ok(Self(unused.swap_remove(at)));
        }
        let topics = Mutex::new(UnassignedTopics::new(drop_in.unassigned()));
        Ok(Self(Box::leak(Box::new(State { drop_in, librdkafka, topics }))))
    }

    /// Calls `create`, which makes a producer with this file in `plugin.library.paths`. Returns
    /// whether that producer got the callback.
    fn install(&self, create: &Bound<'_, PyAny>) -> PyResult<bool> {
        let outer = OFFERED.replace(Some(self.0));
        let created = create.call0();
        let is_taken = OFFERED.replace(outer).is_none();
        created.map(|_| is_taken)
    }
}

impl Drop for LibrdkafkaPlugin {
    fn drop(&mut self) {
        let topics = UnassignedTopics::new(self.0.drop_in.unassigned());
        *self.0.topics.lock().unwrap_or_else(PoisonError::into_inner) = topics;
        UNUSED.lock().unwrap_or_else(PoisonError::into_inner).push(self.0);
    }
}

/// Python drops a producer's attributes before librdkafka's threads end. So a state is never freed,
/// and a later producer with the same partitioner reuses it.
static UNUSED: Mutex<Vec<&'static State>> = Mutex::new(Vec::new());

thread_local! {
    /// `conf_init` takes no argument of ours, but it runs in the thread that makes the producer.
    static OFFERED: Cell<Option<&'static State>> = const { Cell::new(None) };
}

struct State {
    drop_in: copartition::DropIn,
    librdkafka: Librdkafka,
    topics: Mutex<UnassignedTopics>,
}

type Handle = *mut c_void;
type Callback = unsafe extern "C" fn(Handle, *const u8, usize, i32, Handle, Handle) -> i32;

/// The client brings its own librdkafka, so these functions cannot be linked.
struct Librdkafka {
    topic_conf_new: unsafe extern "C" fn() -> Handle,
    topic_conf_set_opaque: unsafe extern "C" fn(Handle, *const State),
    topic_conf_set_partitioner_cb: unsafe extern "C" fn(Handle, Callback),
    conf_set_default_topic_conf: unsafe extern "C" fn(Handle, Handle),
    topic_name: unsafe extern "C" fn(Handle) -> *const c_char,
    msg_partitioner_random: Callback,
}

impl Librdkafka {
    #[expect(clippy::missing_transmute_annotations, reason = "the fields have the types")]
    fn find(find: &Bound<'_, PyAny>) -> PyResult<Self> {
        let at = |name: &str| -> PyResult<*const c_void> {
            let address: NonZeroUsize = find.call1((format!("rd_kafka_{name}"),))?.extract()?;
            Ok(ptr::with_exposed_provenance(address.get()))
        };
        // SAFETY: `_librdkafka.py` returns the functions with these names, of a library that stays
        // loaded. Their types are those in rdkafka.h.
        unsafe {
            Ok(Self {
                topic_conf_new: mem::transmute(at("topic_conf_new")?),
                topic_conf_set_opaque: mem::transmute(at("topic_conf_set_opaque")?),
                topic_conf_set_partitioner_cb: mem::transmute(at("topic_conf_set_partitioner_cb")?),
                conf_set_default_topic_conf: mem::transmute(at("conf_set_default_topic_conf")?),
                topic_name: mem::transmute(at("topic_name")?),
                msg_partitioner_random: mem::transmute(at("msg_partitioner_random")?),
            })
        }
    }
}

/// Sets the callback. The client applies its plugins before any topic setting, so none is lost.
///
/// # Safety
///
/// librdkafka calls it, with a valid `rd_kafka_conf_t`.
#[unsafe(no_mangle)]
unsafe extern "C" fn conf_init(conf: Handle, _: *mut Handle, _: *mut c_char, _: usize) -> c_int {
    if let Some(state) = OFFERED.take() {
        let librdkafka = &state.librdkafka;
        // SAFETY: `conf` is valid and takes over the new topic configuration. The state is never
        // freed.
        unsafe {
            let topic_conf = (librdkafka.topic_conf_new)();
            (librdkafka.topic_conf_set_opaque)(topic_conf, state);
            (librdkafka.topic_conf_set_partitioner_cb)(topic_conf, partition);
            (librdkafka.conf_set_default_topic_conf)(conf, topic_conf);
        }
    }
    0
}

/// Greater than any partition, so that the record fails. With -1 it would wait until it times out.
const NO_PARTITION: i32 = i32::MAX;

/// # Safety
///
/// librdkafka calls it, with a valid topic, NULL or `len` bytes of a key, and the `opaque` that
/// [`conf_init`] has set.
unsafe extern "C" fn partition(
    topic: Handle,
    key: *const u8,
    len: usize,
    partitions: i32,
    opaque: Handle,
    record: Handle,
) -> i32 {
    let Some(n) = PartitionCount::new(partitions.cast_unsigned()) else { return NO_PARTITION };
    // SAFETY: librdkafka guarantees both, as above.
    let (state, bytes) = unsafe {
        (&*opaque.cast::<State>(), (!key.is_null()).then(|| slice::from_raw_parts(key, len)))
    };
    match (state.drop_in.partitioner().place(bytes, n), state.drop_in.unassigned()) {
        (Placement::Partition(partition), _) => partition.cast_signed(),
        (Placement::Refused, _) | (_, Unassigned::Error) => NO_PARTITION,
        // SAFETY: these are the arguments that librdkafka passes to its own partitioners.
        (_, Unassigned::Client) => unsafe {
            (state.librdkafka.msg_partitioner_random)(topic, key, len, partitions, opaque, record)
        },
        (_, Unassigned::RoundRobin | Unassigned::Sticky) => {
            // SAFETY: the name lives as long as the topic, and reading it takes no lock.
            let name = unsafe { CStr::from_ptr((state.librdkafka.topic_name)(topic)) };
            let draw = || RandomState::new().hash_one(()) as i32;
            let mut topics = state.topics.lock().unwrap_or_else(PoisonError::into_inner);
            let placed = topics.partition(&name.to_string_lossy(), n, now_ms(), draw);
            placed.map_or(NO_PARTITION, u32::cast_signed)
        }
    }
}
