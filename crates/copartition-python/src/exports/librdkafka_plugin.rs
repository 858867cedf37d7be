//! Installs a copartition partitioner in confluent-kafka, by acting as a librdkafka plugin.
//!
//! confluent-kafka offers no partitioner callback, because librdkafka calls it with locks held,
//! where Python code could deadlock. The callback in this file runs no Python code. It is installed
//! as follows:
//!
//! 1. `copartition._librdkafka` adds this shared library to the producer's `plugin.library.paths`,
//!    stores a function in the context variable [`LibrdkafkaPlugin::factory`], and creates the
//!    producer.
//! 2. librdkafka loads the plugin and calls [`conf_init`] on the same thread (see
//!    `rd_kafka_plugin_f_conf_init_t` in rdkafka.h).
//! 3. `conf_init` gets a [`LibrdkafkaPlugin`] from that function, and registers
//!    [`partitioner_callback`].

use std::collections::HashMap;
use std::ffi::{CStr, c_char, c_int, c_void};
use std::hash::{BuildHasher, BuildHasherDefault, Hasher, RandomState};
use std::num::NonZeroUsize;
use std::sync::{Mutex, PoisonError};
use std::{mem, ptr, slice};

use copartition::assign::{STICKY_LINGER_MS, UnassignedTopic, UnassignedTopics};
use copartition::{Unassigned, librdkafka};
use pyo3::prelude::*;
use pyo3::types::PyType;

use crate::exports::drop_in::{DropIn, now_ms};
use crate::fork_safety::OnceValue;

/// The partitioner callback of one producer. The producer must keep this object for its lifetime.
#[pyclass(frozen, module = "copartition._native")]
pub(crate) struct LibrdkafkaPlugin {
    state: &'static CallbackState,
}

#[pymethods]
impl LibrdkafkaPlugin {
    /// Creates a plugin, reusing a matching state from [`STATE_POOL`] if there is one.
    ///
    /// `find` must return the address of the named function in the client's librdkafka.
    #[new]
    fn new(
        default: &DropIn,
        topics: HashMap<String, Py<DropIn>>,
        sticky_linger_ms: u64,
        find: &Bound<'_, PyAny>,
    ) -> PyResult<Self> {
        // SAFETY: `find` must return real addresses in a library that stays loaded. It comes from
        // `_librdkafka.py`, the only user of this private class, and looks names up in the client's
        // librdkafka, which Python never unloads.
        let api = unsafe { LibrdkafkaApi::load(find) }?;
        let by_topic = topics
            .into_iter()
            .map(|(topic, drop_in)| (topic.into_bytes(), TopicPartitioner::new(drop_in.get())))
            .collect();
        let config = Config { default: TopicPartitioner::new(default), by_topic, sticky_linger_ms };

        // Start the clock here. librdkafka's threads are not attached, so a fork could interrupt them.
        now_ms();

        let is_reusable =
            |state: &CallbackState| state.config == config && state.api.is_same_library(&api);
        let mut pool = STATE_POOL.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(index) = pool.iter().position(|state| is_reusable(state)) {
            return Ok(Self { state: pool.swap_remove(index) });
        }

        let topics = Mutex::new(NO_TOPICS);
        Ok(Self { state: Box::leak(Box::new(CallbackState { config, api, topics })) })
    }

    /// Returns the context variable with the function that creates the next producer's plugin.
    ///
    /// The function gets the return addresses on the native stack, and returns `None` if it fails.
    /// A thread-local variable would not do, because asyncio tasks create producers concurrently.
    #[classmethod]
    fn factory<'py>(class: &Bound<'py, PyType>) -> PyResult<Bound<'py, PyAny>> {
        static FACTORY: OnceValue<Py<PyAny>> = OnceValue::new();
        let py = class.py();
        if let Some(variable) = FACTORY.get() {
            return Ok(variable.bind(py).clone());
        }
        let module = py.import("contextvars")?;
        let variable = module.call_method1("ContextVar", ("copartition_plugin_factory",))?;
        Ok(FACTORY.get_or_init(py, || variable.unbind()).bind(py).clone())
    }
}

impl Drop for LibrdkafkaPlugin {
    /// Resets the state, and returns it to [`STATE_POOL`].
    fn drop(&mut self) {
        // In a forked child, the lock may belong to a librdkafka thread that no longer exists.
        let Ok(mut topics) = self.state.topics.try_lock() else { return };
        *topics = NO_TOPICS;
        STATE_POOL.lock().unwrap_or_else(PoisonError::into_inner).push(self.state);
    }
}

/// The states of dropped plugins, which later producers with the same settings reuse.
///
/// A state can never be freed: Python drops a producer's attributes before librdkafka's threads
/// end, so those threads may still be using it.
static STATE_POOL: Mutex<Vec<&'static CallbackState>> = Mutex::new(Vec::new());

/// The state of a producer that has sent no unassigned record. It serves every policy, because
/// `RoundRobin` here only gives each topic's counter a random start.
const NO_TOPICS: UnassignedTopics = UnassignedTopics::new(Unassigned::RoundRobin);

/// How one producer partitions its topics.
#[derive(PartialEq)]
struct Config {
    /// The partitioner of the topics that are not in `by_topic`.
    default: TopicPartitioner,
    by_topic: HashMap<Vec<u8>, TopicPartitioner, BuildHasherDefault<TopicHasher>>,
    /// The user's `sticky.partitioning.linger.ms`, even if librdkafka was given 0 instead.
    sticky_linger_ms: u64,
}

/// Hashes the topic name of every record, faster than the default SipHash. Collision attacks do not
/// matter, because only the producer's own configuration fills the table.
#[derive(Default)]
struct TopicHasher(u32);

impl Hasher for TopicHasher {
    fn write(&mut self, bytes: &[u8]) {
        self.0 ^= copartition::hash::murmur2(bytes);
    }

    /// Skips the length prefix of a slice, because murmur2 already includes the length.
    fn write_usize(&mut self, _length: usize) {}

    fn finish(&self) -> u64 {
        // `HashMap` uses both the highest and the lowest bits.
        u64::from(self.0) << 32 | u64::from(self.0)
    }
}

/// The drop-in of a topic.
struct TopicPartitioner {
    drop_in: copartition::DropIn,
    /// Whether this is librdkafka's default, the only partitioner for which empty keys are sticky.
    is_consistent_random: bool,
}

impl TopicPartitioner {
    fn new(drop_in: &DropIn) -> Self {
        let drop_in = *drop_in.as_core();
        let is_consistent_random = drop_in.librdkafka_setting() == Some("consistent_random");
        Self { drop_in, is_consistent_random }
    }

    /// Returns whether librdkafka would put the record on its sticky partition if all topics had
    /// this partitioner (see `rd_kafka_msg_partitioner`). Such a record reaches the callback only
    /// because of another topic's partitioner.
    fn is_sticky_in_client(&self, key: Option<&[u8]>) -> bool {
        match key {
            None => self.drop_in.leaves_null_key(),
            Some(key) => key.is_empty() && self.is_consistent_random,
        }
    }
}

impl PartialEq for TopicPartitioner {
    fn eq(&self, other: &Self) -> bool {
        self.drop_in.partitioner().name() == other.drop_in.partitioner().name()
            && self.drop_in.unassigned() == other.drop_in.unassigned()
    }
}

/// The data that librdkafka passes to [`partitioner_callback`] as the topic's opaque pointer.
struct CallbackState {
    config: Config,
    api: LibrdkafkaApi,
    /// Each topic's round-robin or sticky state, for records that are not placed by their key.
    topics: Mutex<UnassignedTopics>,
}

/// A pointer to an opaque C struct, such as `rd_kafka_conf_t` or `rd_kafka_topic_t`.
type Handle = *mut c_void;

/// The type of the callback that `rd_kafka_topic_conf_set_partitioner_cb` takes.
type PartitionerCallback =
    unsafe extern "C" fn(Handle, *const u8, usize, i32, Handle, Handle) -> i32;

/// Functions of the librdkafka that loads the plugin, named without their `rd_kafka_` prefix.
///
/// They are looked up at run time because a process can have several copies of librdkafka. Their
/// structs differ, so calling the functions of another copy would corrupt memory.
struct LibrdkafkaApi {
    topic_conf_new: unsafe extern "C" fn() -> Handle,
    topic_conf_set_opaque: unsafe extern "C" fn(Handle, *const CallbackState),
    topic_conf_set_partitioner_cb: unsafe extern "C" fn(Handle, PartitionerCallback),
    conf_set_default_topic_conf: unsafe extern "C" fn(Handle, Handle),
    topic_name: unsafe extern "C" fn(Handle) -> *const c_char,
    topic_partition_available: unsafe extern "C" fn(Handle, i32) -> c_int,
}

impl LibrdkafkaApi {
    /// Looks up each function with the Python callable `find_function`.
    ///
    /// # Safety
    ///
    /// `find_function` must return the address of the function with the given name, in a librdkafka
    /// that stays loaded.
    #[expect(clippy::missing_transmute_annotations, reason = "the fields declare the types")]
    unsafe fn load(find_function: &Bound<'_, PyAny>) -> PyResult<Self> {
        let find = |name: &str| -> PyResult<*const c_void> {
            let address = find_function.call1((format!("rd_kafka_{name}"),))?;
            let address: NonZeroUsize = address.extract()?;
            Ok(ptr::with_exposed_provenance(address.get()))
        };

        // SAFETY: each address must be a function of its field's type, and must stay valid. The
        // caller guarantees the named functions of a library that stays loaded, and the fields have
        // the types that rdkafka.h declares.
        unsafe {
            Ok(Self {
                topic_conf_new: mem::transmute(find("topic_conf_new")?),
                topic_conf_set_opaque: mem::transmute(find("topic_conf_set_opaque")?),
                topic_conf_set_partitioner_cb: mem::transmute(find(
                    "topic_conf_set_partitioner_cb",
                )?),
                conf_set_default_topic_conf: mem::transmute(find("conf_set_default_topic_conf")?),
                topic_name: mem::transmute(find("topic_name")?),
                topic_partition_available: mem::transmute(find("topic_partition_available")?),
            })
        }
    }

    /// Returns whether both sets of functions belong to the same copy of librdkafka.
    fn is_same_library(&self, other: &Self) -> bool {
        ptr::fn_addr_eq(self.topic_conf_new, other.topic_conf_new)
    }
}

/// Returns the innermost return addresses on this thread's stack, using the system's unwinder.
/// They show which copy of librdkafka has called the plugin.
#[cfg(all(unix, not(target_vendor = "apple"), not(target_arch = "arm")))]
fn return_addresses() -> Vec<usize> {
    /// Far more frames than this library has between here and its caller, even without inlining.
    const MAX_FRAMES: usize = 32;

    type TraceCallback = unsafe extern "C" fn(Handle, Handle) -> c_int;
    unsafe extern "C" {
        fn _Unwind_Backtrace(callback: TraceCallback, argument: Handle) -> c_int;
        fn _Unwind_GetIP(frame: Handle) -> usize;
    }

    /// Appends a frame's return address to a vector.
    ///
    /// # Safety
    ///
    /// `frame` must come from the unwinder, and `addresses` must be the only pointer in use to a
    /// `Vec<usize>`.
    unsafe extern "C" fn record_frame(frame: Handle, addresses: Handle) -> c_int {
        // SAFETY: the frame must be valid and the vector not aliased, which the caller guarantees.
        let (address, addresses) =
            unsafe { (_Unwind_GetIP(frame), &mut *addresses.cast::<Vec<usize>>()) };
        addresses.push(address);
        // Any result other than 0 stops the unwinder.
        c_int::from(addresses.len() == MAX_FRAMES)
    }

    let mut addresses = Vec::new();
    // SAFETY: the declarations above match unwind.h. `record_frame` needs the only pointer to the
    // vector, and the unwinder does nothing with that pointer but pass it on.
    unsafe { _Unwind_Backtrace(record_frame, (&raw mut addresses).cast()) };
    addresses
}

/// Returns no addresses, on the platforms where the stack is not inspected.
///
/// On Windows and macOS, a module always calls the library that it was linked with, so the stack is
/// not needed. On 32-bit ARM, the unwinder lacks `_Unwind_GetIP`, so the function lookup raises.
#[cfg(not(all(unix, not(target_vendor = "apple"), not(target_arch = "arm"))))]
fn return_addresses() -> Vec<usize> {
    Vec::new()
}

/// The plugin's entry point, which registers the partitioner in a new default topic configuration.
///
/// No topic setting is lost, because confluent-kafka applies plugins before any topic setting.
///
/// # Safety
///
/// `conf` must be a valid `rd_kafka_conf_t`, as it is when librdkafka is the caller.
#[unsafe(no_mangle)]
unsafe extern "C" fn conf_init(
    conf: Handle,
    _plugin_opaque: *mut Handle,
    _error_buffer: *mut c_char,
    _error_buffer_len: usize,
) -> c_int {
    const RD_KAFKA_RESP_ERR_NO_ERROR: c_int = 0;

    let stack = return_addresses();
    let state = Python::attach(|py| -> PyResult<&CallbackState> {
        let factory = LibrdkafkaPlugin::factory(&py.get_type::<LibrdkafkaPlugin>())?;
        let plugin = factory.call_method0("get")?.call1((stack,))?;
        Ok(plugin.cast::<LibrdkafkaPlugin>()?.get().state)
    });

    if let Ok(state) = state {
        // SAFETY: `conf` must be valid, which the caller guarantees; it takes ownership of the new
        // topic configuration. The opaque pointer must outlive the producer, and a state is never
        // freed.
        unsafe {
            let topic_conf = (state.api.topic_conf_new)();
            (state.api.topic_conf_set_opaque)(topic_conf, state);
            (state.api.topic_conf_set_partitioner_cb)(topic_conf, partitioner_callback);
            (state.api.conf_set_default_topic_conf)(conf, topic_conf);
        }
    }

    // Report success even after a failure, so that `_librdkafka.py` can raise its own exception.
    RD_KAFKA_RESP_ERR_NO_ERROR
}

/// The partitioner that librdkafka calls for each record.
///
/// # Safety
///
/// `topic` must be a valid `rd_kafka_topic_t`, `key` must be NULL or point to `key_len` bytes, and
/// `topic_opaque` must be the pointer that [`conf_init`] has set. librdkafka guarantees all three.
unsafe extern "C" fn partitioner_callback(
    topic: Handle,
    key: *const u8,
    key_len: usize,
    partition_count: i32,
    topic_opaque: Handle,
    _message_opaque: Handle,
) -> i32 {
    // SAFETY: the pointer must lead to a live state. The caller guarantees that `conf_init` has set
    // it, and a state is never freed.
    let state = unsafe { &*topic_opaque.cast::<CallbackState>() };
    let key = if key.is_null() {
        None
    } else {
        // SAFETY: a key that is not NULL must have `key_len` bytes, which the caller guarantees.
        Some(unsafe { slice::from_raw_parts(key, key_len) })
    };

    let config = &state.config;
    let mut topic = CallbackTopic { handle: topic, state, sticky_linger_ms: STICKY_LINGER_MS };
    let partitioner = config.by_topic.get(topic.name().to_bytes()).unwrap_or(&config.default);

    let drop_in = partitioner.drop_in;
    if config.sticky_linger_ms > 0 && partitioner.is_sticky_in_client(key) {
        let sticky = copartition::DropIn::new(drop_in.partitioner(), Unassigned::Sticky);
        topic.sticky_linger_ms = config.sticky_linger_ms;
        let partition = librdkafka::partition(sticky, key, partition_count, &topic);
        // librdkafka never stays on an unavailable partition. That spreads the records that have
        // waited for a topic's first metadata, because no partition is available yet.
        if librdkafka::Topic::is_available(&topic, partition.cast_unsigned()) {
            return partition;
        }
    }
    librdkafka::partition(drop_in, key, partition_count, &topic)
}

/// The topic of a [`partitioner_callback`] call. It exists only during that call.
struct CallbackTopic<'a> {
    handle: Handle,
    state: &'a CallbackState,
    /// How long the topic keeps a sticky partition. It is never 0.
    sticky_linger_ms: u64,
}

impl CallbackTopic<'_> {
    fn name(&self) -> &CStr {
        // SAFETY: the handle must be valid, as it is during the callback. The name is a C string
        // that lives as long as the topic, and reading it takes no lock.
        unsafe { CStr::from_ptr((self.state.api.topic_name)(self.handle)) }
    }
}

impl librdkafka::Topic for CallbackTopic<'_> {
    fn is_available(&self, partition: u32) -> bool {
        let topic_partition_available = self.state.api.topic_partition_available;
        // SAFETY: librdkafka allows this function only inside a partitioner callback, for that
        // call's topic. `self` exists only during such a call.
        unsafe { topic_partition_available(self.handle, partition.cast_signed()) != 0 }
    }

    fn draw(&self) -> i32 {
        // Each `RandomState` has different random keys, so this is a random number.
        RandomState::new().hash_one(()) as i32
    }

    fn now_ms(&self) -> u64 {
        // The core keeps a sticky partition for a fixed time, so the clock is scaled instead.
        now_ms().saturating_mul(STICKY_LINGER_MS) / self.sticky_linger_ms
    }

    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32> {
        let mut topics = self.state.topics.lock().unwrap_or_else(PoisonError::into_inner);
        advance(topics.topic(&self.name().to_string_lossy(), || self.draw())?)
    }
}
