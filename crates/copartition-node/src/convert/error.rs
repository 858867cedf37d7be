//! The crate's error type, and its conversion into a JavaScript exception.
//!
//! Every exception has a `code` property, such as `key_type`. The `# Errors` sections in this crate
//! name these codes.

use std::panic::{AssertUnwindSafe, catch_unwind};

use copartition::{Error, ErrorId};
use napi::bindgen_prelude::panic_to_error;
use napi::{Env, JsError, JsRangeError, JsTypeError, Status, sys};

/// An error during a call from JavaScript. [`throw_on_error`] throws it as an exception.
#[derive(Debug)]
pub(crate) enum CallError {
    /// An error of the `copartition` crate. Its id becomes the exception's `code`.
    Core(Error),
    /// An error of a topic analysis function, thrown as a `RangeError`.
    #[cfg(feature = "analysis")]
    Analysis { code: &'static str, message: String },
    /// A name, such as that of a partitioner, was not a string. It is thrown as a `TypeError`.
    NameNotString {
        /// The error id that an unknown name of this kind has.
        id: ErrorId,
        /// The JavaScript type of the value that was passed.
        actual_type: &'static str,
    },
    /// A Node-API function failed, usually because an exception is pending or the worker thread is
    /// terminating.
    NodeApi(sys::napi_status),
    /// A panic, with its message.
    Panic(String),
}

/// Runs `body`, and throws a JavaScript exception if it fails or panics.
///
/// The returned error only tells napi that an exception is pending. napi itself would throw every
/// error as a plain `Error`, never as a `TypeError` or `RangeError`.
#[inline(always)]
pub(crate) fn throw_on_error<T>(
    env: Env,
    body: impl FnOnce() -> Result<T, CallError>,
) -> napi::Result<T> {
    let outcome = catch_unwind(AssertUnwindSafe(|| match body() {
        Ok(value) => Some(value),
        Err(error) => {
            throw(env, error);
            None
        }
    }));
    let value = outcome.unwrap_or_else(|panic| {
        throw(env, CallError::Panic(panic_to_error(panic).reason));
        None
    });
    value.ok_or_else(|| napi::Error::from_status(Status::PendingException))
}

/// Throws `error` as an exception of the matching JavaScript class.
#[cold]
fn throw(env: Env, error: CallError) {
    let plain_error =
        |code, message| JsError::from(napi::Error::new(code, message)).into_unknown(env);
    let type_error =
        |code, message| JsTypeError::from(napi::Error::new(code, message)).into_unknown(env);
    let range_error =
        |code, message| JsRangeError::from(napi::Error::new(code, message)).into_unknown(env);

    let exception = match error {
        CallError::Core(error) => match error.id() {
            id @ ErrorId::KeyType => type_error(id.as_str(), error.to_string()),
            id => range_error(id.as_str(), error.to_string()),
        },
        #[cfg(feature = "analysis")]
        CallError::Analysis { code, message } => range_error(code, message),
        CallError::NameNotString { id, actual_type } => {
            type_error(id.as_str(), Error::not_text(id, "a string", actual_type).to_string())
        }
        // The pending exception is the real cause, such as an error from the user's getter.
        CallError::NodeApi(_) if is_exception_pending(env) => return,
        CallError::NodeApi(status) => {
            plain_error("node_api", format!("Node-API failed with status {status}"))
        }
        CallError::Panic(message) => plain_error("panic", message),
    };

    // Throwing fails only if the thread is terminating.
    let _ = env.throw(exception);
}

fn is_exception_pending(env: Env) -> bool {
    let mut is_pending = false;
    // SAFETY: Node-API needs the current environment and a writable output. `env` belongs to the
    // running call, and `is_pending` is a local variable.
    unsafe { sys::napi_is_exception_pending(env.raw(), &mut is_pending) };
    is_pending
}

/// Converts the status that a Node-API function returned into a `Result`.
#[inline]
pub(crate) fn check_status(status: sys::napi_status) -> Result<(), CallError> {
    if status == sys::Status::napi_ok { Ok(()) } else { Err(CallError::NodeApi(status)) }
}

impl From<Error> for CallError {
    fn from(error: Error) -> Self {
        Self::Core(error)
    }
}

impl From<napi::Error> for CallError {
    #[cold]
    fn from(error: napi::Error) -> Self {
        Self::NodeApi(error.status.into())
    }
}
