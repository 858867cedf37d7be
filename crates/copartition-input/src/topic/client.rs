//! A connection to a cluster, through librdkafka.

use std::ffi::{CStr, CString, c_char, c_int, c_void};
use std::ptr::{self, NonNull};
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use copartition_login::{ClientConfig, Property};
use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_conf_res_t::{RD_KAFKA_CONF_OK, RD_KAFKA_CONF_UNKNOWN};
use rdkafka_sys::rd_kafka_resp_err_t::{self as ErrorCode, *};

use super::connection::UNKNOWN_TOPIC_MESSAGE;
use super::error_buffer::ErrorBuffer;
use super::token::set_token;

/// A connection to a cluster, which several topics may share.
///
/// It stays on its thread: librdkafka's own threads only use `shared`.
pub(super) struct Client {
    native: NonNull<librdkafka::rd_kafka_t>,
    /// It is boxed, since librdkafka has its address.
    shared: Box<Shared>,
}

/// What librdkafka's callbacks use.
struct Shared {
    config: ClientConfig,
    /// librdkafka's messages about its connections.
    heard: Mutex<Heard>,
    /// This stops the token's program, for which librdkafka would wait when the client is destroyed.
    is_closing: AtomicBool,
}

impl Shared {
    fn heard(&self) -> MutexGuard<'_, Heard> {
        self.heard.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Without a valid token, librdkafka's messages are only consequences.
    fn token_failure(&self) -> Option<String> {
        self.config.token_command.as_ref()?.failure()
    }
}

#[derive(Default)]
struct Heard {
    last: Option<String>,
    /// An error for which a retry is useless.
    is_refused: bool,
    is_down: bool,
}

/// Why there is no answer from a broker.
pub(super) enum RequestError {
    /// It took too long.
    Timeout(String),
    /// Waiting longer would not help.
    Fatal(String),
}

impl Client {
    /// Makes a client without connecting to a broker, and returns the names from files that
    /// librdkafka does not have.
    pub(super) fn new(
        config: &ClientConfig,
        own: &[(&str, &str)],
    ) -> Result<(Rc<Self>, Vec<String>), String> {
        let conf = Conf::new();
        let mut unknown = Vec::new();
        for setting @ Property { name, value, is_from_file: in_file } in &config.settings {
            match conf.set(name, value) {
                Err(None) if *in_file => unknown.push(name.clone()),
                Err(None) => return Err(format!("librdkafka has no property {name}")),
                // Java has other ranges for its sizes and times.
                Err(Some(_)) if *in_file && !setting.is_essential() => {
                    unknown.push(format!("{name} with this value"));
                }
                Err(Some(why)) => return Err(config.explain_error(&why)),
                Ok(()) => {}
            }
        }
        for (name, value) in own {
            conf.set(name, value).map_err(|why| why.unwrap_or_default())?;
        }
        let (heard, is_closing) = Default::default();
        let shared = Box::new(Shared { config: config.clone(), heard, is_closing });
        let opaque = ptr::from_ref(&*shared).cast_mut().cast::<c_void>();
        let mut why = ErrorBuffer::new();
        // SAFETY: `conf` is live, and librdkafka owns it once it has made a client. `shared`
        // outlives the client, which `drop` destroys first.
        let native = unsafe {
            librdkafka::rd_kafka_conf_set_opaque(conf.0, opaque);
            librdkafka::rd_kafka_conf_set_error_cb(conf.0, Some(hear));
            // Otherwise its log would go to stderr.
            librdkafka::rd_kafka_conf_set_log_cb(conf.0, None);
            librdkafka::rd_kafka_conf_enable_sasl_queue(conf.0, 1);
            if config.token_command.is_some() {
                librdkafka::rd_kafka_conf_set_oauthbearer_token_refresh_cb(conf.0, Some(refresh));
            }
            let kind = librdkafka::rd_kafka_type_t::RD_KAFKA_CONSUMER;
            librdkafka::rd_kafka_new(kind, conf.0, why.as_mut_ptr(), ErrorBuffer::SIZE)
        };
        let native = NonNull::new(native).ok_or_else(|| config.explain_error(&why.to_message()))?;
        std::mem::forget(conf);
        // SAFETY: the client is live. The background thread fetches tokens while we wait in calls that
        // serve no callbacks.
        unsafe {
            let failed = librdkafka::rd_kafka_sasl_background_callbacks_enable(native.as_ptr());
            if !failed.is_null() {
                librdkafka::rd_kafka_error_destroy(failed);
            }
        }
        Ok((Rc::new(Self { native, shared }), unknown))
    }

    pub(super) fn as_ptr(&self) -> *mut librdkafka::rd_kafka_t {
        self.native.as_ptr()
    }

    /// Returns the names of all topics, each with its partition count; `None` for a topic with an error.
    pub(super) fn list_topics(
        &self,
        deadline: Instant,
    ) -> Result<Vec<(String, Option<i32>)>, RequestError> {
        self.retry_until(deadline, |within| Ok(self.fetch_metadata(None, within)?.topics()))
    }

    /// Repeats a question in short steps, so that it can stop early if waiting is useless.
    pub(super) fn retry_until<T>(
        &self,
        deadline: Instant,
        ask: impl Fn(Duration) -> Result<T, String>,
    ) -> Result<T, RequestError> {
        let mut slice = Duration::from_millis(250);
        loop {
            let slice_ends = deadline.min(Instant::now() + slice);
            let answer = ask(time_until(slice_ends));
            self.poll_callbacks(Duration::ZERO);
            let why = match answer {
                Ok(answer) => {
                    self.clear_connection_errors();
                    return Ok(answer);
                }
                Err(why) => why,
            };
            if Instant::now() >= deadline {
                return Err(RequestError::Timeout(self.last_connection_error().unwrap_or(why)));
            }
            if self.is_hopeless(slice) {
                return Err(RequestError::Fatal(self.hung_up()));
            }
            self.poll_callbacks(time_until(slice_ends));
            slice = (slice * 2).min(Duration::from_secs(10));
        }
    }

    /// Asks for the metadata of a topic, or of all.
    pub(super) fn fetch_metadata(
        &self,
        topic: Option<NonNull<librdkafka::rd_kafka_topic_t>>,
        within: Duration,
    ) -> Result<Metadata, String> {
        let mut metadata = ptr::null();
        // SAFETY: client and topic are live; on success `metadata` is ours to destroy.
        let failed = unsafe {
            librdkafka::rd_kafka_metadata(
                self.as_ptr(),
                topic.is_none().into(),
                topic.map_or(ptr::null_mut(), NonNull::as_ptr),
                &mut metadata,
                to_timeout_ms(within),
            )
        };
        match NonNull::new(metadata.cast_mut()) {
            Some(metadata) if failed == RD_KAFKA_RESP_ERR_NO_ERROR => Ok(Metadata(metadata)),
            _ => Err(error_message(failed as c_int)),
        }
    }

    /// Returns librdkafka's last message about its connections.
    pub(super) fn last_connection_error(&self) -> Option<String> {
        self.shared.token_failure().or_else(|| self.shared.heard().last.clone())
    }

    /// Returns an explanation if brokers closed every connection: they do so, mostly without a
    /// message, if the security protocol is wrong.
    fn hung_up(&self) -> String {
        if let Some(why) = self.shared.token_failure() {
            return why;
        }
        let heard = self.shared.heard();
        let explains = |why: &String| {
            let starts = ["Connect to ", "Failed to resolve "];
            heard.is_refused || starts.iter().any(|start| why.starts_with(start))
        };
        let why = heard.last.as_deref().unwrap_or("every connection was closed");
        match heard.last.as_ref().is_some_and(explains) {
            true => why.into(),
            false => format!("{why}; security.protocol may be wrong"),
        }
    }

    /// Forgets the messages about connections after a record arrived.
    pub(super) fn clear_connection_errors(&self) {
        *self.shared.heard() = Heard::default();
    }

    /// Whether waiting longer is useless. If a host has two addresses, perhaps only the second one
    /// answers: so several connections must be refused.
    fn is_hopeless(&self, waited: Duration) -> bool {
        let heard = self.shared.heard();
        heard.is_refused || heard.is_down && waited >= Duration::from_secs(1)
    }

    /// Lets librdkafka call [`hear`], and waits at most this long for a message.
    pub(super) fn poll_callbacks(&self, within: Duration) {
        // SAFETY: the client is live.
        unsafe { librdkafka::rd_kafka_poll(self.native.as_ptr(), to_timeout_ms(within)) };
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        self.shared.is_closing.store(true, Ordering::Relaxed);
        // SAFETY: the client is live and not used again. This waits for librdkafka's threads, so that
        // nothing holds `shared` any longer.
        unsafe { librdkafka::rd_kafka_destroy(self.as_ptr()) };
    }
}

pub(super) struct Metadata(NonNull<librdkafka::rd_kafka_metadata>);

impl Metadata {
    pub(super) fn partition_count(&self) -> Result<i32, String> {
        // SAFETY: the metadata is live, and holds as many topics as it says.
        let (count, failed) = unsafe {
            let metadata = self.0.as_ref();
            if metadata.topic_cnt != 1 {
                return Err(format!("broker must tell of one topic, got {}", metadata.topic_cnt));
            }
            ((*metadata.topics).partition_cnt, read_error_code(&raw const (*metadata.topics).err))
        };
        if failed == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART as c_int {
            return Err(UNKNOWN_TOPIC_MESSAGE.into());
        }
        if failed != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
            Err(error_message(failed))
        } else {
            Ok(count)
        }
    }

    pub(super) fn leaders(&self) -> Vec<Option<i32>> {
        let count = self.partition_count().ok().and_then(|count| usize::try_from(count).ok());
        let mut leaders = vec![None; count.unwrap_or(0)];
        for at in 0..leaders.len() {
            // SAFETY: the metadata is live, and its one topic has this many partitions.
            let (partition, leader) = unsafe {
                let partition = (*self.0.as_ref().topics).partitions.add(at);
                ((*partition).id, (*partition).leader)
            };
            let at = usize::try_from(partition).ok().and_then(|at| leaders.get_mut(at));
            if let Some(at) = at {
                *at = (leader >= 0).then_some(leader);
            }
        }
        leaders
    }

    /// The name of each topic, and its partition count unless it has an error.
    fn topics(&self) -> Vec<(String, Option<i32>)> {
        // SAFETY: the metadata is live.
        let (start, count) = unsafe { (self.0.as_ref().topics, self.0.as_ref().topic_cnt) };
        let topics = (0..usize::try_from(count).unwrap_or(0)).map(|at| {
            // SAFETY: the metadata holds `count` topics, whose names end with a NUL.
            unsafe {
                let topic = start.add(at);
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
        // SAFETY: it is ours and not used again.
        unsafe { librdkafka::rd_kafka_metadata_destroy(self.0.as_ptr()) };
    }
}

unsafe extern "C" fn hear(
    _: *mut librdkafka::rd_kafka_t,
    code: c_int,
    why: *const c_char,
    opaque: *mut c_void,
) {
    // SAFETY: `Client::new` passes its `shared`, which outlives the client; `why` is librdkafka's.
    let (shared, why) = unsafe { (&*opaque.cast::<Shared>(), string_from_ptr(why)) };
    let mut heard = shared.heard();
    if code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN as c_int {
        // This message only has the number of brokers.
        heard.is_down = true;
    } else {
        let refusals = [RD_KAFKA_RESP_ERR__AUTHENTICATION, RD_KAFKA_RESP_ERR__SSL];
        let why = simplify_message(&why);
        let explained = shared.config.explain_error(&why);
        // With TLS 1.3, a rejected certificate has the code of any broken connection.
        let is_refused = explained != why || refusals.iter().any(|it| *it as c_int == code);
        if is_refused || !heard.is_refused {
            (heard.last, heard.is_refused) = (Some(explained), is_refused);
        }
    }
}

/// librdkafka calls this on its background thread when it wants a token.
unsafe extern "C" fn refresh(
    client: *mut librdkafka::rd_kafka_t,
    _: *const c_char,
    opaque: *mut c_void,
) {
    // SAFETY: `Client::new` passes its `shared`, which outlives the client.
    let Shared { config, is_closing, .. } = unsafe { &*opaque.cast::<Shared>() };
    if let Some(command) = &config.token_command {
        let token = command.wait_for_valid_token(|| is_closing.load(Ordering::Relaxed));
        // SAFETY: a client is live during its callbacks.
        unsafe { set_token(client, config, token) };
    }
}

/// A message of librdkafka without the duration and without the server's address.
pub(super) fn simplify_message(why: &str) -> String {
    let why = why.split(" (after ").next().unwrap_or_default();
    why.split_once("/bootstrap: ").map_or(why, |(_, why)| why).trim_end().to_string()
}

/// A configuration, until a client owns it.
struct Conf(*mut librdkafka::rd_kafka_conf_t);

impl Conf {
    fn new() -> Self {
        // SAFETY: always possible; librdkafka aborts when there is no memory.
        Self(unsafe { librdkafka::rd_kafka_conf_new() })
    }

    /// Sets a value. The error is `None` for a name that librdkafka does not know.
    fn set(&self, name: &str, value: &str) -> Result<(), Option<String>> {
        let (Ok(name), Ok(value)) = (CString::new(name), CString::new(value)) else {
            return Err(Some("property must be text without a NUL".into()));
        };
        let mut why = ErrorBuffer::new();
        // SAFETY: the configuration is live, and all texts end with a NUL.
        let set = unsafe {
            librdkafka::rd_kafka_conf_set(
                self.0,
                name.as_ptr(),
                value.as_ptr(),
                why.as_mut_ptr(),
                ErrorBuffer::SIZE,
            )
        };
        match set {
            RD_KAFKA_CONF_OK => Ok(()),
            RD_KAFKA_CONF_UNKNOWN => Err(None),
            _ => Err(Some(why.to_message())),
        }
    }
}

impl Drop for Conf {
    fn drop(&mut self) {
        // SAFETY: no client owns it: `Consumer::new` forgets it then.
        unsafe { librdkafka::rd_kafka_conf_destroy(self.0) };
    }
}

pub(super) fn error_message(failed: c_int) -> String {
    match ErrorCode::try_from(failed) {
        // SAFETY: librdkafka has a static text for every code.
        Ok(failed) => unsafe { string_from_ptr(librdkafka::rd_kafka_err2str(failed)) },
        Err(_) => format!("error {failed} of Kafka's protocol"),
    }
}

/// Reads an error as a number: a broker that is newer than librdkafka may send others than the enum
/// has, which must not be looked at as one.
///
/// # Safety
///
/// `failed` can be read.
pub(super) unsafe fn read_error_code(failed: *const ErrorCode) -> c_int {
    // SAFETY: as the caller says; the enum is an `i32`.
    unsafe { failed.cast::<c_int>().read() }
}

/// # Safety
///
/// `text` is null, or ends with a NUL and lives during the call.
pub(super) unsafe fn string_from_ptr(text: *const c_char) -> String {
    match NonNull::new(text.cast_mut()) {
        // SAFETY: as the caller says.
        Some(text) => unsafe { CStr::from_ptr(text.as_ptr()) }.to_string_lossy().into_owned(),
        None => String::new(),
    }
}

pub(super) fn time_until(deadline: Instant) -> Duration {
    deadline.saturating_duration_since(Instant::now())
}

pub(super) fn to_timeout_ms(duration: Duration) -> c_int {
    c_int::try_from(duration.as_millis()).unwrap_or(c_int::MAX)
}
