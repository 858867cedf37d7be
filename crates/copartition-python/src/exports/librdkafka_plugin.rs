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

use copartition::assign::{UnassignedTopic, UnassignedTopics};
use copartition::librdkafka;
use pyo3::prelude::*;
use pyo3::types::PyType;

use crate::exports::drop_in::{DropIn, now_ms};

/// The partitioner callback of one producer, which keeps this object as long as it lives.
#[pyclass(frozen, module = "copartition._native")]
pub(crate) struct LibrdkafkaPlugin(&'static State);

#[pymethods]
impl LibrdkafkaPlugin {
    /// Calls `create`, which makes a producer with this file in `plugin.library.paths`. Returns
    /// `None` if librdkafka did not load the plugin.
    ///
    /// `find` returns the address of a function of the client's librdkafka. Its arguments are the
    /// function's name and the return addresses on the stack while librdkafka loads the plugin.
    #[classmethod]
    fn install(
        _class: &Bound<'_, PyType>,
        drop_in: &DropIn,
        find: Py<PyAny>,
        create: &Bound<'_, PyAny>,
    ) -> PyResult<Option<Self>> {
        let outer = OFFER.replace(Some(Offer::Open { drop_in: *drop_in.get(), find }));
        let created = create.call0();
        let offer = OFFER.replace(outer);
        created?;
        match offer {
            Some(Offer::Taken(plugin)) => plugin.map(Some),
            _ => Ok(None),
        }
    }
}

impl LibrdkafkaPlugin {
    fn new(drop_in: copartition::DropIn, librdkafka: Librdkafka) -> Self {
        let names = |of: copartition::DropIn| (of.partitioner().name(), of.unassigned());
        let fits = |state: &&State| {
            names(state.drop_in) == names(drop_in) && state.librdkafka.is_same_as(&librdkafka)
        };
        let mut unused = UNUSED.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(at) = unused.iter().position(fits) {
            return Self(unused.swap_remove(at));
        }
        let topics = Mutex::new(UnassignedTopics::new(drop_in.unassigned()));
        Self(Box::leak(Box::new(State { drop_in, librdkafka, topics })))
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
    static OFFER: Cell<Option<Offer>> = const { Cell::new(None) };
}

/// What `install` passes to `conf_init`, and what it gets back.
enum Offer {
    Open { drop_in: copartition::DropIn, find: Py<PyAny> },
    Taken(PyResult<LibrdkafkaPlugin>),
}

struct State {
    drop_in: copartition::DropIn,
    librdkafka: Librdkafka,
    topics: Mutex<UnassignedTopics>,
}

type Handle = *mut c_void;
type Callback = unsafe extern "C" fn(Handle, *const u8, usize, i32, Handle, Handle) -> i32;

/// The functions of the librdkafka that loads the plugin. A process can have several copies of the
/// library, and their structures differ, so the functions of another copy would corrupt memory.
struct Librdkafka {
    topic_conf_new: unsafe extern "C" fn() -> Handle,
    topic_conf_set_opaque: unsafe extern "C" fn(Handle, *const State),
    topic_conf_set_partitioner_cb: unsafe extern "C" fn(Handle, Callback),
    conf_set_default_topic_conf: unsafe extern "C" fn(Handle, Handle),
    topic_name: unsafe extern "C" fn(Handle) -> *const c_char,
    topic_partition_available: unsafe extern "C" fn(Handle, i32) -> c_int,
}

impl Librdkafka {
    /// Looks up the functions with the Python function `find`.
    ///
    /// # Safety
    ///
    /// `find` must return the address of the function with the given name, in a librdkafka that
    /// stays loaded.
    #[expect(clippy::missing_transmute_annotations, reason = "the fields have the types")]
    unsafe fn find(find: &Bound<'_, PyAny>) -> PyResult<Self> {
        let stack = return_addresses();
        let at = |name: &str| -> PyResult<*const c_void> {
            let found = find.call1((format!("rd_kafka_{name}"), &stack))?;
            let address: NonZeroUsize = found.extract()?;
            Ok(ptr::with_exposed_provenance(address.get()))
        };
        // SAFETY: the caller guarantees the functions with these names, of a library that stays
        // loaded. Their types are those in rdkafka.h.
        unsafe {
            Ok(Self {
                topic_conf_new: mem::transmute(at("topic_conf_new")?),
                topic_conf_set_opaque: mem::transmute(at("topic_conf_set_opaque")?),
                topic_conf_set_partitioner_cb: mem::transmute(at("topic_conf_set_partitioner_cb")?),
                conf_set_default_topic_conf: mem::transmute(at("conf_set_default_topic_conf")?),
                topic_name: mem::transmute(at("topic_name")?),
                topic_partition_available: mem::transmute(at("topic_partition_available")?),
            })
        }
    }

    fn is_same_as(&self, other: &Self) -> bool {
        ptr::fn_addr_eq(self.topic_conf_new, other.topic_conf_new)
    }
}

/// Returns the innermost return addresses of this thread's stack, from the system's unwinder.
#[cfg(all(unix, not(target_vendor = "apple"), not(target_arch = "arm")))]
fn return_addresses() -> Vec<usize> {
    /// Far more than this library has on the stack below its caller, also without inlining.
    const FRAMES: usize = 32;
    type Visit = unsafe extern "C" fn(Handle, Handle) -> c_int;
    unsafe extern "C" {
        fn _Unwind_Backtrace(visit: Visit, argument: Handle) -> c_int;
        fn _Unwind_GetIP(frame: Handle) -> usize;
    }
    /// Appends a frame's return address.
    ///
    /// # Safety
    ///
    /// `frame` must come from the unwinder, and `addresses` must be the only pointer in use to a
    /// `Vec<usize>`.
    unsafe extern "C" fn visit(frame: Handle, addresses: Handle) -> c_int {
        // SAFETY: the unwinder passes a valid frame, and the only reference to the vector below.
        let (address, addresses) =
            unsafe { (_Unwind_GetIP(frame), &mut *addresses.cast::<Vec<usize>>()) };
        addresses.push(address);
        // Any result except 0 ends the walk.
        c_int::from(addresses.len() == FRAMES)
    }
    let mut addresses = Vec::new();
    // SAFETY: the types are those in unwind.h, and the unwinder only passes the argument on.
    unsafe { _Unwind_Backtrace(visit, (&raw mut addresses).cast()) };
    addresses
}

/// On Windows and macOS a module calls the library that it was linked with, so no stack is needed.
/// The unwinder of 32-bit ARM lacks `_Unwind_GetIP`, so there `find` refuses.
#[cfg(not(all(unix, not(target_vendor = "apple"), not(target_arch = "arm"))))]
fn return_addresses() -> Vec<usize> {
    Vec::new()
}

/// Sets the callback. The client applies its plugins before any topic setting, so none is lost.
///
/// # Safety
///
/// librdkafka calls it, with a valid `rd_kafka_conf_t`.
#[unsafe(no_mangle)]
unsafe extern "C" fn conf_init(conf: Handle, _: *mut Handle, _: *mut c_char, _: usize) -> c_int {
    let (drop_in, find) = match OFFER.take() {
        Some(Offer::Open { drop_in, find }) => (drop_in, find),
        other => {
            OFFER.set(other);
            return 0;
        }
    };
    // SAFETY: `find` comes from `_librdkafka.py`, the only caller of the private `install`. It
    // looks names up in the client's librdkafka, which Python never unloads.
    let librdkafka = Python::attach(|py| unsafe { Librdkafka::find(&find.into_bound(py)) });
    let plugin = librdkafka.map(|librdkafka| LibrdkafkaPlugin::new(drop_in, librdkafka));
    if let Ok(LibrdkafkaPlugin(state)) = &plugin {
        let librdkafka = &state.librdkafka;
        // SAFETY: `conf` is valid and takes over the new topic configuration. The state is never
        // freed.
        unsafe {
            let topic_conf = (librdkafka.topic_conf_new)();
            (librdkafka.topic_conf_set_opaque)(topic_conf, *state);
            (librdkafka.topic_conf_set_partitioner_cb)(topic_conf, partition);
            (librdkafka.conf_set_default_topic_conf)(conf, topic_conf);
        }
    }
    // `install` raises an error itself, with its own type.
    OFFER.set(Some(Offer::Taken(plugin)));
    0
}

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
    _record: Handle,
) -> i32 {
    // SAFETY: librdkafka guarantees both, as above.
    let (state, bytes) = unsafe {
        (&*opaque.cast::<State>(), (!key.is_null()).then(|| slice::from_raw_parts(key, len)))
    };
    librdkafka::partition(state.drop_in, bytes, partitions, &Topic { handle: topic, state })
}

/// The topic of a callback that is still running.
struct Topic<'a> {
    handle: Handle,
    state: &'a State,
}

impl librdkafka::Topic for Topic<'_> {
    fn is_available(&self, partition: u32) -> bool {
        let available = self.state.librdkafka.topic_partition_available;
        // SAFETY: a partitioner may call this function for the topic of its own call.
        unsafe { available(self.handle, partition.cast_signed()) != 0 }
    }

    fn draw(&self) -> i32 {
        RandomState::new().hash_one(()) as i32
    }

    fn now_ms(&self) -> u64 {
        now_ms()
    }

    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32> {
        // SAFETY: the name lives as long as the topic, and reading it takes no lock.
        let name = unsafe { CStr::from_ptr((self.state.librdkafka.topic_name)(self.handle)) };
        let mut topics = self.state.topics.lock().unwrap_or_else(PoisonError::into_inner);
        advance(topics.topic(&name.to_string_lossy(), || self.draw())?)
    }
}
