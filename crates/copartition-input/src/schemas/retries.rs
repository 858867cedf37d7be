//! Retries failed Schema Registry requests with exponential backoff.
//!
//! The backoff, the retried HTTP statuses, the properties and their defaults are those of
//! Confluent's clients (`RetryExecutor` in Java, `_RestClient` in confluent-kafka 2.16). Fewer
//! connection errors are retried than there: see `is_retriable`.

use std::hash::{BuildHasher, RandomState};
use std::io::ErrorKind;
use std::thread::sleep;
use std::time::Duration;

use copartition_login::Properties;
use ureq::Body;
use ureq::http::Response;

use super::authentication::registry_property;

type RequestResult = Result<Response<Body>, ureq::Error>;

/// How often, and after what waits, a request is retried.
pub(super) struct RetryPolicy {
    max_retries: u32,
    /// The upper bound of the random wait before the first retry. It doubles with each retry.
    initial_wait_ms: u32,
    /// The upper bound of any wait.
    max_wait_ms: u32,
}

impl RetryPolicy {
    /// Reads the policy from the client's properties. Fails if a value is not an integer that fits
    /// a `u32`.
    pub(super) fn from_properties(properties: &Properties) -> Result<Self, String> {
        let integer_property = |name, default| match registry_property(properties, name) {
            Some(text) => text
                .parse()
                .map_err(|_| format!("{name} must be a non-negative integer, got {text}")),
            None => Ok(default),
        };
        Ok(Self {
            max_retries: integer_property("max.retries", 3)?,
            initial_wait_ms: integer_property("retries.wait.ms", 1000)?,
            max_wait_ms: integer_property("retries.max.wait.ms", 20_000)?,
        })
    }

    /// Sends a request until its result is not retriable, or no retries are left.
    pub(super) fn send(&self, request: impl Fn() -> RequestResult) -> RequestResult {
        let mut wait_ms = self.initial_wait_ms;
        for retry in 0..self.max_retries {
            let result = request();
            if !is_retriable(&result) {
                return result;
            }

            // A random wait keeps clients that were rejected together from retrying together.
            let random = RandomState::new().hash_one(retry);
            let bound_ms = u64::from(wait_ms.min(self.max_wait_ms));
            sleep(Duration::from_millis(random % (bound_ms + 1)));
            wait_ms = wait_ms.saturating_mul(2);
        }
        request()
    }
}

/// Returns whether a failure is probably temporary, such as HTTP 503 or a reset connection.
///
/// A request that cannot connect, or gets no response in time, is not retried. This is where
/// Confluent's clients differ: here a person is waiting, and keys can be shown as bytes instead.
fn is_retriable(result: &RequestResult) -> bool {
    match result {
        Ok(response) => matches!(response.status().as_u16(), 408 | 429 | 500 | 502..=504),
        Err(ureq::Error::Io(error)) => matches!(
            error.kind(),
            ErrorKind::ConnectionReset | ErrorKind::ConnectionAborted | ErrorKind::UnexpectedEof
        ),
        Err(_) => false,
    }
}
