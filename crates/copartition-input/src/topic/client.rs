//! [`Client`], a safe wrapper around a librdkafka handle, and helpers for calling librdkafka.
//!
//! librdkafka reports connection problems through a callback, while the affected request merely
//! times out. The client records these reports, so that a failed request can name its real cause,
//! and so that retries stop early after, for example, a wrong password.

use std::ffi::{CStr, CString, c_char, c_int, c_void};
use std::ptr::{self, NonNull};
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use copartition_login::{ClientConfig, Property};
use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_conf_res_t::{RD_KAFKA_CONF_OK, RD_KAFKA_CONF_UNKNOWN};
use rdkafka_sys::rd_kafka_resp_err_t::{self as ErrorCode, *};

use super::connection::{RequestError, UNKNOWN_TOPIC_MESSAGE};
use super::error_buffer::ErrorBuffer;
use super::token::set_token;

/// The timeout of a request's first attempt. It doubles with each retry.
const FIRST_ATTEMPT_TIMEOUT: Duration = Duration::from_millis(250);

/// The limit up to which the timeout of an attempt doubles.
const MAX_ATTEMPT_TIMEOUT: Duration = Duration::from_secs(10);

/// "All brokers are down" ends the retries only once an attempt's timeout has grown to this. A host
/// may have two addresses of which only the second accepts connections, so several must fail.
const MIN_ATTEMPT_TIMEOUT_TO_GIVE_UP: Duration = Duration::from_secs(1);

/// The name under which librdkafka knows the callbacks that count fetched bytes.
const INTERCEPTOR_NAME: &CStr = c"copartition";

/// The number of the request `Fetch` in Kafka's protocol.
const FETCH_API_KEY: i16 = 1;

/// A connection to a cluster, which several topics may share.
///
/// A client stays on the thread that created it. librdkafka's threads use only `callback_state`.
pub(super) struct Client {
    native: NonNull<librdkafka::rd_kafka_t>,
    /// Boxed so that its address, which librdkafka passes to the callbacks, never changes.
    callback_state: Box<CallbackState>,
}

/// The part of a [`Client`] that librdkafka's callbacks use, possibly from another thread.
struct CallbackState {
    config: ClientConfig,
    errors: Mutex<ConnectionErrors>,
    /// Set when the client is dropped. It stops a running `--token-command`, for which
    /// `rd_kafka_destroy` would otherwise wait.
    is_closing: AtomicBool,
    /// The total size of the responses to fetches, before decompression.
    fetched_bytes: AtomicU64,
}

impl CallbackState {
    fn errors(&self) -> MutexGuard<'_, ConnectionErrors> {
        self.errors.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the error of `--token-command`, if it failed. This error takes priority, because
    /// without a valid token librdkafka's errors are only consequences.
    fn token_failure(&self) -> Option<String> {
        self.config.token_command.as_ref()?.failure()
    }
}

/// The connection errors that librdkafka has reported since the last success.
#[derive(Default)]
struct ConnectionErrors {
    /// The latest error, except that only another rejection replaces a rejection.
    last_message: Option<String>,
    /// Whether the error is one that a retry cannot fix, such as failed authentication or TLS.
    is_rejected: bool,
    are_all_brokers_down: bool,
}

impl Client {
    /// Creates a client, without waiting for a broker. `forced_properties` override `config`.
    ///
    /// Also returns the properties from files that were ignored, because librdkafka does not know
    /// their name or rejects their value.
    pub(super) fn new(
        config: &ClientConfig,
        forced_properties: &[(&str, &str)],
    ) -> Result<(Rc<Self>, Vec<String>), String> {
        let native_config = NativeConfig::new();
        let ignored = native_config.set_user_properties(config)?;
        for (name, value) in forced_properties {
            native_config.set(name, value).map_err(|error| match error {
                PropertyError::UnknownName => String::new(),
                PropertyError::Invalid(message) => message,
            })?;
        }

        let callback_state = Box::new(CallbackState {
            config: config.clone(),
            errors: Mutex::default(),
            is_closing: AtomicBool::new(false),
            fetched_bytes: AtomicU64::new(0),
        });
        let opaque = ptr::from_ref(&*callback_state).cast_mut().cast::<c_void>();
        let mut error_buffer = ErrorBuffer::new();
        // SAFETY: the configuration must be live, and `native_config` owns it. `opaque` must stay
        // valid for all callbacks: `Client::drop` destroys the handle before `callback_state`.
        let native = unsafe {
            librdkafka::rd_kafka_conf_set_opaque(native_config.0, opaque);
            librdkafka::rd_kafka_conf_set_error_cb(native_config.0, Some(on_error));
            librdkafka::rd_kafka_conf_interceptor_add_on_new(
                native_config.0,
                INTERCEPTOR_NAME.as_ptr(),
                Some(on_new),
                opaque,
            );
            // Without a log callback, librdkafka does not write its log to stderr.
            librdkafka::rd_kafka_conf_set_log_cb(native_config.0, None);
            // 1 enables the queue that the background thread needs to refresh tokens.
            librdkafka::rd_kafka_conf_enable_sasl_queue(native_config.0, 1);
            if config.token_command.is_some() {
                librdkafka::rd_kafka_conf_set_oauthbearer_token_refresh_cb(
                    native_config.0,
                    Some(on_token_refresh),
                );
            }
            let kind = librdkafka::rd_kafka_type_t::RD_KAFKA_CONSUMER;
            librdkafka::rd_kafka_new(
                kind,
                native_config.0,
                error_buffer.as_mut_ptr(),
                ErrorBuffer::SIZE,
            )
        };
        let native =
            NonNull::new(native).ok_or_else(|| config.explain_error(&error_buffer.to_message()))?;
        // On success, `rd_kafka_new` has taken ownership of the configuration.
        std::mem::forget(native_config);

        // Let librdkafka's background thread refresh tokens, because the client's own thread often
        // blocks in calls that run no callbacks.
        // SAFETY: the handle must be live, and was just created. An error must be destroyed only
        // once, and librdkafka passes its ownership to this block.
        unsafe {
            let error = librdkafka::rd_kafka_sasl_background_callbacks_enable(native.as_ptr());
            if !error.is_null() {
                librdkafka::rd_kafka_error_destroy(error);
            }
        }
        Ok((Rc::new(Self { native, callback_state }), ignored))
    }

    /// Returns librdkafka's handle, which is live as long as `self`.
    pub(super) fn as_ptr(&self) -> *mut librdkafka::rd_kafka_t {
        self.native.as_ptr()
    }

    /// Returns the total size of the responses to this client's fetches, before decompression.
    pub(super) fn fetched_bytes(&self) -> u64 {
        self.callback_state.fetched_bytes.load(Ordering::Relaxed)
    }

    /// Returns the name and the partition count of every topic. The count is `None` for a topic
    /// that the broker lists with an error.
    pub(super) fn list_topics(
        &self,
        deadline: Instant,
    ) -> Result<Vec<(String, Option<i32>)>, RequestError> {
        // SAFETY: only a topic handle has requirements, and none is passed.
        let request = |timeout| unsafe { self.fetch_metadata(None, timeout) };
        self.retry_until(deadline, request).map(|metadata| metadata.topics())
    }

    /// Calls `request` with a growing timeout until it succeeds or `deadline` passes. Short
    /// attempts make it possible to stop early when a connection error shows that retries are
    /// useless.
    pub(super) fn retry_until<T>(
        &self,
        deadline: Instant,
        request: impl Fn(Duration) -> Result<T, String>,
    ) -> Result<T, RequestError> {
        let mut attempt_timeout = FIRST_ATTEMPT_TIMEOUT;
        loop {
            let attempt_deadline = deadline.min(Instant::now() + attempt_timeout);
            let response = request(time_until(attempt_deadline));
            self.poll_callbacks(Duration::ZERO);
            let error = match response {
                Ok(response) => {
                    self.clear_connection_errors();
                    return Ok(response);
                }
                Err(error) => error,
            };

            if Instant::now() >= deadline {
                return Err(RequestError::Timeout(self.last_connection_error().unwrap_or(error)));
            }
            if self.is_retry_useless(attempt_timeout) {
                return Err(RequestError::Fatal(self.describe_fatal_error()));
            }
            // Wait out the rest of the attempt, so that an immediate failure causes no busy loop.
            self.poll_callbacks(time_until(attempt_deadline));
            attempt_timeout = (attempt_timeout * 2).min(MAX_ATTEMPT_TIMEOUT);
        }
    }

    /// Requests the metadata of `topic`, or of all topics if it is `None`.
    ///
    /// # Safety
    ///
    /// `topic` must be `None`, or a topic handle of this client that stays live during the call.
    pub(super) unsafe fn fetch_metadata(
        &self,
        topic: Option<NonNull<librdkafka::rd_kafka_topic_t>>,
        timeout: Duration,
    ) -> Result<Metadata, String> {
        let mut metadata = ptr::null();
        // SAFETY: the client and the topic must be live. `self` owns the client, and the caller
        // guarantees a live topic. On success, `Metadata` takes ownership of `metadata`.
        let error_code = unsafe {
            librdkafka::rd_kafka_metadata(
                self.as_ptr(),
                // This is librdkafka's `all_topics` flag.
                topic.is_none().into(),
                topic.map_or(ptr::null_mut(), NonNull::as_ptr),
                &mut metadata,
                to_timeout_ms(timeout),
            )
        };
        match NonNull::new(metadata.cast_mut()) {
            Some(metadata) if error_code == RD_KAFKA_RESP_ERR_NO_ERROR => Ok(Metadata(metadata)),
            _ => Err(error_message(error_code as c_int)),
        }
    }

    /// Returns the error of `--token-command`, or else librdkafka's latest connection error.
    pub(super) fn last_connection_error(&self) -> Option<String> {
        self.callback_state
            .token_failure()
            .or_else(|| self.callback_state.errors().last_message.clone())
    }

    /// Returns the message for a [`RequestError::Fatal`].
    ///
    /// If the cause is unclear, the message suggests checking `security.protocol`: when that is
    /// wrong, brokers close every connection, usually without an error.
    fn describe_fatal_error(&self) -> String {
        if let Some(error) = self.callback_state.token_failure() {
            return error;
        }
        let errors = self.callback_state.errors();
        let has_clear_cause = errors.last_message.as_ref().is_some_and(|message| {
            errors.is_rejected
                || message.starts_with("Connect to ")
                || message.starts_with("Failed to resolve ")
        });
        let message = errors.last_message.as_deref().unwrap_or("every connection was closed");
        if has_clear_cause {
            message.into()
        } else {
            format!("{message}; security.protocol may be wrong")
        }
    }

    /// Forgets the recorded connection errors. Call this after a response or a record has arrived.
    pub(super) fn clear_connection_errors(&self) {
        *self.callback_state.errors() = ConnectionErrors::default();
    }

    /// Returns whether the connection errors show that retrying a request is useless.
    fn is_retry_useless(&self, attempt_timeout: Duration) -> bool {
        let errors = self.callback_state.errors();
        errors.is_rejected
            || (errors.are_all_brokers_down && attempt_timeout >= MIN_ATTEMPT_TIMEOUT_TO_GIVE_UP)
    }

    /// Lets librdkafka call [`on_error`] for its queued errors. Waits up to `timeout` for one.
    pub(super) fn poll_callbacks(&self, timeout: Duration) {
        // SAFETY: the handle must be live, and `self` owns it.
        unsafe { librdkafka::rd_kafka_poll(self.native.as_ptr(), to_timeout_ms(timeout)) };
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        self.callback_state.is_closing.store(true, Ordering::Relaxed);
        // SAFETY: the handle must not be used after this. `self` is its only owner, and every
        // `Consumer` holds an `Rc` of `self`. The call joins librdkafka's threads, so no callback
        // can use `callback_state` when that is dropped next.
        unsafe { librdkafka::rd_kafka_destroy(self.as_ptr()) };
    }
}

/// An owned metadata response of librdkafka, about one topic or all topics.
pub(super) struct Metadata(NonNull<librdkafka::rd_kafka_metadata>);

impl Metadata {
    /// Returns the partition count, or the topic's error, from a response about one topic.
    pub(super) fn partition_count(&self) -> Result<i32, String> {
        // SAFETY: the metadata must be live, and `self` owns it. `topics` is dereferenced only
        // after the check that it has one element.
        let (count, error_code) = unsafe {
            let metadata = self.0.as_ref();
            if metadata.topic_cnt != 1 {
                return Err(format!(
                    "expected one topic in the broker's response, got {}",
                    metadata.topic_cnt
                ));
            }
            ((*metadata.topics).partition_cnt, read_error_code(&raw const (*metadata.topics).err))
        };
        if error_code == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART as c_int {
            return Err(UNKNOWN_TOPIC_MESSAGE.into());
        }
        if error_code != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
            Err(error_message(error_code))
        } else {
            Ok(count)
        }
    }

    /// Returns the broker id of each partition's leader, or `None` for a partition without one.
    /// The result is empty if [`partition_count`](Self::partition_count) fails.
    pub(super) fn leaders(&self) -> Vec<Option<i32>> {
        let count = self.partition_count().ok().and_then(|count| usize::try_from(count).ok());
        let mut leaders = vec![None; count.unwrap_or(0)];
        for index in 0..leaders.len() {
            // SAFETY: the topic and the partition must exist. The loop runs only if
            // `partition_count` found exactly one topic, and `index` is below its count.
            let (partition, leader) = unsafe {
                let partition = (*self.0.as_ref().topics).partitions.add(index);
                ((*partition).id, (*partition).leader)
            };
            let slot = usize::try_from(partition).ok().and_then(|index| leaders.get_mut(index));
            if let Some(slot) = slot {
                *slot = (leader >= 0).then_some(leader);
            }
        }
        leaders
    }

    /// Returns the fewest replicas that a partition has, from a response about one topic. A
    /// partition has more while it is being reassigned.
    pub(super) fn replication_factor(&self) -> Option<u32> {
        let count = usize::try_from(self.partition_count().ok()?).ok()?;
        let replica_counts = (0..count).map(|index| {
            // SAFETY: the topic and the partition must exist. `partition_count` found exactly one
            // topic, and `index` is below its count.
            unsafe { (*(*self.0.as_ref().topics).partitions.add(index)).replica_cnt }
        });
        u32::try_from(replica_counts.min()?).ok().filter(|replicas| *replicas > 0)
    }

    /// Returns each topic's name, and its partition count unless the topic has an error.
    fn topics(&self) -> Vec<(String, Option<i32>)> {
        // SAFETY: the metadata must be live, and `self` owns it.
        let (start, count) = unsafe { (self.0.as_ref().topics, self.0.as_ref().topic_cnt) };
        let topics = (0..usize::try_from(count).unwrap_or(0)).map(|index| {
            // SAFETY: `index` must be within the array, and is below its `topic_cnt`. librdkafka
            // terminates topic names with a NUL.
            unsafe {
                let topic = start.add(index);
                let is_known =
                    read_error_code(&raw const (*topic).err) == RD_KAFKA_RESP_ERR_NO_ERROR as c_int;
                (string_from_ptr((*topic).topic), is_known.then_some((*topic).partition_cnt))
            }
        });
        topics.collect()
    }
}

impl Drop for Metadata {
    fn drop(&mut self) {
        // SAFETY: the metadata must not be used after this. `self` is its only owner.
        unsafe { librdkafka::rd_kafka_metadata_destroy(self.0.as_ptr()) };
    }
}

/// Registers [`on_response`] with a client that is being created.
///
/// # Safety
///
/// Only librdkafka may call this, with the `opaque` pointer that `Client::new` has registered.
unsafe extern "C" fn on_new(
    native: *mut librdkafka::rd_kafka_t,
    _: *const librdkafka::rd_kafka_conf_t,
    opaque: *mut c_void,
    _: *mut c_char,
    _: usize,
) -> ErrorCode {
    // SAFETY: librdkafka passes a live handle, and allows this call only from here. `opaque`
    // outlives the handle, because `Client::drop` destroys the handle first.
    unsafe {
        librdkafka::rd_kafka_interceptor_add_on_response_received(
            native,
            INTERCEPTOR_NAME.as_ptr(),
            Some(on_response),
            opaque,
        )
    }
}

/// Counts the bytes of a response to a fetch, on the thread of its broker.
///
/// # Safety
///
/// Only librdkafka may call this, with the `opaque` pointer that [`on_new`] has registered.
unsafe extern "C" fn on_response(
    _: *mut librdkafka::rd_kafka_t,
    _socket: c_int,
    _broker_name: *const c_char,
    _broker_id: i32,
    api_key: i16,
    _api_version: i16,
    _correlation_id: i32,
    size: usize,
    _round_trip_time: i64,
    _: ErrorCode,
    opaque: *mut c_void,
) -> ErrorCode {
    if api_key == FETCH_API_KEY {
        // SAFETY: `opaque` is the `CallbackState` of `Client::new`, which outlives the handle.
        let callback_state = unsafe { &*opaque.cast::<CallbackState>() };
        callback_state.fetched_bytes.fetch_add(size as u64, Ordering::Relaxed);
    }
    RD_KAFKA_RESP_ERR_NO_ERROR
}

/// librdkafka's error callback, which records the error in the client's [`ConnectionErrors`].
///
/// # Safety
///
/// `opaque` must point to a live [`CallbackState`], and `message` must be null or a C string.
unsafe extern "C" fn on_error(
    _: *mut librdkafka::rd_kafka_t,
    code: c_int,
    message: *const c_char,
    opaque: *mut c_void,
) {
    // SAFETY: `opaque` is the `CallbackState` that `Client::new` registered, which outlives the
    // handle. librdkafka passes a C string that is live during the callback.
    let (callback_state, message) =
        unsafe { (&*opaque.cast::<CallbackState>(), string_from_ptr(message)) };
    let mut errors = callback_state.errors();
    if code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN as c_int {
        // This message has only the number of brokers, so the previous one is more useful.
        errors.are_all_brokers_down = true;
        return;
    }

    let message = simplify_message(&message);
    let explained = callback_state.config.explain_error(&message);
    // With TLS 1.3, a rejected certificate has the same code as any broken connection. So a message
    // that `explain_error` changes, usually by adding a hint, also counts as a rejection.
    let is_rejected = explained != message
        || code == RD_KAFKA_RESP_ERR__AUTHENTICATION as c_int
        || code == RD_KAFKA_RESP_ERR__SSL as c_int;
    if is_rejected || !errors.is_rejected {
        errors.last_message = Some(explained);
        errors.is_rejected = is_rejected;
    }
}

/// librdkafka's callback for a new OAuth token, which runs on its background thread.
///
/// # Safety
///
/// `client` must be a live handle, and `opaque` must point to a live [`CallbackState`].
unsafe extern "C" fn on_token_refresh(
    client: *mut librdkafka::rd_kafka_t,
    _: *const c_char,
    opaque: *mut c_void,
) {
    // SAFETY: `opaque` is the `CallbackState` that `Client::new` registered, which outlives the
    // handle.
    let CallbackState { config, is_closing, .. } = unsafe { &*opaque.cast::<CallbackState>() };
    if let Some(command) = &config.token_command {
        let token = command.wait_for_valid_token(|| is_closing.load(Ordering::Relaxed));
        // SAFETY: `set_token` needs a live handle, which librdkafka guarantees during a callback.
        unsafe { set_token(client, config, token) };
    }
}

/// Removes the `HOST/bootstrap: ` prefix and the ` (after 3ms ...)` suffix from a message of
/// librdkafka.
pub(super) fn simplify_message(message: &str) -> String {
    let message = message.split(" (after ").next().unwrap_or_default();
    message
        .split_once("/bootstrap: ")
        .map_or(message, |(_, message)| message)
        .trim_end()
        .to_string()
}

/// The reason why librdkafka rejected a property.
enum PropertyError {
    /// librdkafka has no property of this name.
    UnknownName,
    /// The property is invalid, for the reason in the message.
    Invalid(String),
}

/// A librdkafka configuration that is owned until `rd_kafka_new` takes it over.
struct NativeConfig(*mut librdkafka::rd_kafka_conf_t);

impl NativeConfig {
    fn new() -> Self {
        // SAFETY: the call has no requirements. It aborts instead of returning null.
        Self(unsafe { librdkafka::rd_kafka_conf_new() })
    }

    /// Sets the user's properties, and returns those that were ignored.
    ///
    /// A file may have been written for the Java client, which has other properties and allows
    /// other ranges for sizes and times. So a property from a file is ignored if its name is
    /// unknown, or if its value is rejected and the property is not essential.
    fn set_user_properties(&self, config: &ClientConfig) -> Result<Vec<String>, String> {
        let mut ignored = Vec::new();
        for property @ Property { name, value, is_from_file } in &config.settings {
            match self.set(name, value) {
                Ok(()) => {}
                Err(PropertyError::UnknownName) if *is_from_file => ignored.push(name.clone()),
                Err(PropertyError::UnknownName) => {
                    return Err(format!("librdkafka has no property {name}"));
                }
                Err(PropertyError::Invalid(_)) if *is_from_file && !property.is_essential() => {
                    ignored.push(format!("{name} with this value"));
                }
                Err(PropertyError::Invalid(message)) => return Err(config.explain_error(&message)),
            }
        }
        Ok(ignored)
    }

    fn set(&self, name: &str, value: &str) -> Result<(), PropertyError> {
        let (Ok(name), Ok(value)) = (CString::new(name), CString::new(value)) else {
            return Err(PropertyError::Invalid("a property must not contain a NUL byte".into()));
        };
        let mut error_buffer = ErrorBuffer::new();
        // SAFETY: the configuration must be live, and `self` owns it. Both strings are `CString`s,
        // and the buffer has `ErrorBuffer::SIZE` bytes.
        let result = unsafe {
            librdkafka::rd_kafka_conf_set(
                self.0,
                name.as_ptr(),
                value.as_ptr(),
                error_buffer.as_mut_ptr(),
                ErrorBuffer::SIZE,
            )
        };
        match result {
            RD_KAFKA_CONF_OK => Ok(()),
            RD_KAFKA_CONF_UNKNOWN => Err(PropertyError::UnknownName),
            _ => Err(PropertyError::Invalid(error_buffer.to_message())),
        }
    }
}

impl Drop for NativeConfig {
    fn drop(&mut self) {
        // SAFETY: no handle may own the configuration. `Client::new` forgets `self` once one does.
        unsafe { librdkafka::rd_kafka_conf_destroy(self.0) };
    }
}

/// Returns librdkafka's description of an error code, or the number if the code is unknown.
pub(super) fn error_message(error_code: c_int) -> String {
    match ErrorCode::try_from(error_code) {
        // SAFETY: `string_from_ptr` needs a live C string, and `rd_kafka_err2str` returns one for
        // every code.
        Ok(error_code) => unsafe { string_from_ptr(librdkafka::rd_kafka_err2str(error_code)) },
        Err(_) => format!("Kafka protocol error {error_code}"),
    }
}

/// Reads an error field of a librdkafka struct as an integer.
///
/// A broker that is newer than librdkafka may send a code that the Rust enum does not have.
/// Reading such a code as the enum would be undefined behaviour.
///
/// # Safety
///
/// `error_code` must be aligned and valid for reads.
pub(super) unsafe fn read_error_code(error_code: *const ErrorCode) -> c_int {
    // SAFETY: the caller guarantees a readable pointer, and the enum is represented as an `i32`.
    unsafe { error_code.cast::<c_int>().read() }
}

/// Copies a C string, replacing invalid UTF-8. A null pointer gives an empty string.
///
/// # Safety
///
/// `text` must be null, or point to a NUL-terminated string that is live during the call.
pub(super) unsafe fn string_from_ptr(text: *const c_char) -> String {
    match NonNull::new(text.cast_mut()) {
        // SAFETY: the caller guarantees that a non-null `text` is a live, NUL-terminated string.
        Some(text) => unsafe { CStr::from_ptr(text.as_ptr()) }.to_string_lossy().into_owned(),
        None => String::new(),
    }
}

/// Returns the time that is left until `deadline`, or zero if it has passed.
pub(super) fn time_until(deadline: Instant) -> Duration {
    deadline.saturating_duration_since(Instant::now())
}

/// Converts a duration to librdkafka's `timeout_ms` parameter, saturating at its maximum.
pub(super) fn to_timeout_ms(duration: Duration) -> c_int {
    c_int::try_from(duration.as_millis()).unwrap_or(c_int::MAX)
}
