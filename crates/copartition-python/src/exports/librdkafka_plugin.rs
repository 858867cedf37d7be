//! Installs a copartition partitioner in confluent-kafka, by acting as a librdkafka plugin.
//!
//! confluent-kafka offers no partitioner callback, because librdkafka calls it with locks held,
//! where Python code could deadlock. The callback in this file runs no Python code. It is installed
//! as follows:
//!
//! 1. `copartition._librdkafka` adds this shared library to the producer's `plugin.library.paths`,
//!    and calls [`LibrdkafkaPlugin::install`].
//! 2. `install` stores the partitioner in [`INSTALLATION`], and creates the producer.
//! 3. librdkafka loads the plugin and calls [`conf_init`] on the same thread (see
//!    `rd_kafka_plugin_f_conf_init_t` in rdkafka.h), which registers [`partitioner_callback`].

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

/// The partitioner callback of one producer. The producer must keep this object for its lifetime.
#[pyclass(frozen, module = "copartition._native")]
pub(crate) struct LibrdkafkaPlugin {
    state: &'static CallbackState,
}

#[pymethods]
impl LibrdkafkaPlugin {
    /// Calls `create`, which must create a producer with this library in `plugin.library.paths`.
    /// Returns `None` if librdkafka did not load the plugin.
    ///
    /// `find` must return the address of a function in the client's librdkafka. Its arguments are
    /// the function's name, and the return addresses on the stack while the plugin is being loaded.
    #[classmethod]
    fn install(
        _class: &Bound<'_, PyType>,
        drop_in: &DropIn,
        find: Py<PyAny>,
        create: &Bound<'_, PyAny>,
    ) -> PyResult<Option<Self>> {
        let pending = Installation::Pending { drop_in: *drop_in.as_core(), find_function: find };

        // Restore the previous value even if `create` raises: this call may be nested in another.
        let previous = INSTALLATION.replace(Some(pending));
        let create_result = create.call0();
        let installation = INSTALLATION.replace(previous);
        create_result?;

        match installation {
            Some(Installation::Finished(plugin)) => plugin.map(Some),
            _ => Ok(None),
        }
    }
}

impl LibrdkafkaPlugin {
    /// Creates a plugin, reusing a matching state from [`STATE_POOL`] if there is one.
    fn new(drop_in: copartition::DropIn, api: LibrdkafkaApi) -> Self {
        let is_reusable = |state: &CallbackState| {
            state.drop_in.partitioner().name() == drop_in.partitioner().name()
                && state.drop_in.unassigned() == drop_in.unassigned()
                && state.api.is_same_library(&api)
        };
        let mut pool = STATE_POOL.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(index) = pool.iter().position(|state| is_reusable(state)) {
            return Self { state: pool.swap_remove(index) };
        }

        let topics = Mutex::new(UnassignedTopics::new(drop_in.unassigned()));
        Self { state: Box::leak(Box::new(CallbackState { drop_in, api, topics })) }
    }
}

impl Drop for LibrdkafkaPlugin {
    /// Resets the state, and returns it to [`STATE_POOL`].
    fn drop(&mut self) {
        let no_topics = UnassignedTopics::new(self.state.drop_in.unassigned());
        *self.state.topics.lock().unwrap_or_else(PoisonError::into_inner) = no_topics;
        STATE_POOL.lock().unwrap_or_else(PoisonError::into_inner).push(self.state);
    }
}

/// The states of dropped plugins, which later producers with the same settings reuse.
///
/// A state can never be freed: Python drops a producer's attributes before librdkafka's threads
/// end, so those threads may still be using it.
static STATE_POOL: Mutex<Vec<&'static CallbackState>> = Mutex::new(Vec::new());

thread_local! {
    /// The installation in progress on this thread. We cannot pass an argument to [`conf_init`],
    /// but it runs on the thread that creates the producer.
    static INSTALLATION: Cell<Option<Installation>> = const { Cell::new(None) };
}

/// The data that [`LibrdkafkaPlugin::install`] and [`conf_init`] exchange.
enum Installation {
    /// Set by `install`, before librdkafka loads the plugin.
    Pending { drop_in: copartition::DropIn, find_function: Py<PyAny> },
    /// Set by `conf_init`.
    Finished(PyResult<LibrdkafkaPlugin>),
}

/// The data that librdkafka passes to [`partitioner_callback`] as the topic's opaque pointer.
struct CallbackState {
    drop_in: copartition::DropIn,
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
        let stack = return_addresses();
        let find = |name: &str| -> PyResult<*const c_void> {
            let address = find_function.call1((format!("rd_kafka_{name}"), &stack))?;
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

    let (drop_in, find_function) = match INSTALLATION.take() {
        Some(Installation::Pending { drop_in, find_function }) => (drop_in, find_function),
        not_pending => {
            INSTALLATION.set(not_pending);
            return RD_KAFKA_RESP_ERR_NO_ERROR;
        }
    };

    // SAFETY: `find_function` must return real addresses in a library that stays loaded. It comes
    // from `_librdkafka.py`, the only caller of the private `install`, and looks names up in the
    // client's librdkafka, which Python never unloads.
    let api = Python::attach(|py| unsafe { LibrdkafkaApi::load(&find_function.into_bound(py)) });
    let plugin = api.map(|api| LibrdkafkaPlugin::new(drop_in, api));

    if let Ok(LibrdkafkaPlugin { state }) = &plugin {
        // SAFETY: `conf` must be valid, which the caller guarantees; it takes ownership of the new
        // topic configuration. The opaque pointer must outlive the producer, and a state is never
        // freed.
        unsafe {
            let topic_conf = (state.api.topic_conf_new)();
            (state.api.topic_conf_set_opaque)(topic_conf, *state);
            (state.api.topic_conf_set_partitioner_cb)(topic_conf, partitioner_callback);
            (state.api.conf_set_default_topic_conf)(conf, topic_conf);
        }
    }

    // Report success even after a failure, so that `install` can raise the original exception.
    INSTALLATION.set(Some(Installation::Finished(plugin)));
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

    let topic = CallbackTopic { handle: topic, state };
    librdkafka::partition(state.drop_in, key, partition_count, &topic)
}

/// The topic of a [`partitioner_callback`] call. It exists only during that call.
struct CallbackTopic<'a> {
    handle: Handle,
    state: &'a CallbackState,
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
        now_ms()
    }

    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32> {
        // SAFETY: the handle must be valid, as it is during the callback. The name is a C string
        // that lives as long as the topic, and reading it takes no lock.
        let name = unsafe { CStr::from_ptr((self.state.api.topic_name)(self.handle)) };
        let mut topics = self.state.topics.lock().unwrap_or_else(PoisonError::into_inner);
        advance(topics.topic(&name.to_string_lossy(), || self.draw())?)
    }
}
