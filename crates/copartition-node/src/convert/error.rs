//! Why a call fails, and the exception that JavaScript gets for it.

use std::panic::{AssertUnwindSafe, catch_unwind};

use copartition::{Error, ErrorId};
use napi::bindgen_prelude::panic_to_error;
use napi::{Env, JsError, JsRangeError, JsTypeError, Status, sys};

/// Why a call fails.
#[derive(Debug)]
pub(crate) enum CallError {
    /// The core's error, thrown with its id as `.code`.
    Error(Error),
    /// The analysis' error: its code and its text.
    #[cfg(feature = "analysis")]
    Range(&'static str, String),
    /// A name that is not a string. It has the error code for an unknown name, and the value's
    /// class.
    NotText(ErrorId, &'static str),
    /// Node-API failed, usually because an exception is pending or the worker is ending.
    Node(sys::napi_status),
    /// A panic, with its message.
    Panic(String),
}

/// Runs `work`, and throws its failure. napi itself would only throw a plain `Error`.
#[inline(always)]
pub(crate) fn throw_on_error<T>(
    env: Env,
    work: impl FnOnce() -> Result<T, CallError>,
) -> napi::Result<T> {
    catch_unwind(AssertUnwindSafe(|| work().map_err(|failure| throw(env, failure)).ok()))
        .unwrap_or_else(|panic| {
            throw(env, CallError::Panic(panic_to_error(panic).reason));
            None
        })
        .ok_or_else(|| napi::Error::from_status(Status::PendingException))
}

#[cold]
fn throw(env: Env, failure: CallError) {
    let plain = |code, text| JsError::from(napi::Error::new(code, text)).into_unknown(env);
    let type_error = |code, text| JsTypeError::from(napi::Error::new(code, text)).into_unknown(env);
    let range_error =
        |code, text| JsRangeError::from(napi::Error::new(code, text)).into_unknown(env);
    let exception = match failure {
        CallError::Error(error) => match error.id() {
            id @ ErrorId::KeyType => type_error(id.as_str(), error.to_string()),
            id => range_error(id.as_str(), error.to_string()),
        },
        #[cfg(feature = "analysis")]
        CallError::Range(code, text) => range_error(code, text),
        CallError::NotText(id, got) => {
            type_error(id.as_str(), Error::not_text(id, "a string", got).to_string())
        }
        CallError::Node(_) if is_exception_pending(env) => return,
        CallError::Node(status) => {
            plain("node_api", format!("Node-API failed with status {status}"))
        }
        CallError::Panic(text) => plain("panic", text),
    };
    // This only fails if the thread is ending.
    let _ = env.throw(exception);
}

fn is_exception_pending(env: Env) -> bool {
    let mut pending = false;
    // SAFETY: the environment is current, and `pending` is valid for a write.
    unsafe { sys::napi_is_exception_pending(env.raw(), &mut pending) };
    pending
}

/// Turns a status into a result.
#[inline]
pub(crate) fn check_status(status: sys::napi_status) -> Result<(), CallError> {
    if status == sys::Status::napi_ok { Ok(()) } else { Err(CallError::Node(status)) }
}

impl From<Error> for CallError {
    fn from(error: Error) -> Self {
        Self::Error(error)
    }
}

impl From<napi::Error> for CallError {
    #[cold]
    fn from(error: napi::Error) -> Self {
        Self::Node(error.status.into())
    }
}
