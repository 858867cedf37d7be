//! When a request to a registry is repeated. The rules, properties and defaults are those of Confluent's
//! clients (`RetryExecutor` in Java, `_RestClient` in confluent-kafka 2.16).

use std::hash::{BuildHasher, RandomState};
use std::io::ErrorKind;
use std::thread::sleep;
use std::time::Duration;

use copartition_login::Properties;
use ureq::Body;
use ureq::http::Response;

use super::authentication::registry_property;

type Attempt = Result<Response<Body>, ureq::Error>;

pub(super) struct RetryPolicy {
    most: u32,
    /// The longest wait before the first retry, in milliseconds. It doubles with each retry.
    first_wait: u32,
    longest_wait: u32,
}

impl RetryPolicy {
    pub(super) fn from_properties(properties: &Properties) -> Result<Self, String> {
        let number = |name, default| match registry_property(properties, name) {
            Some(text) => {
                text.parse().map_err(|_| format!("{name} must be a whole number, got {text}"))
            }
            None => Ok(default),
        };
        Ok(Self {
            most: number("max.retries", 3)?,
            first_wait: number("retries.wait.ms", 1000)?,
            longest_wait: number("retries.max.wait.ms", 20_000)?,
        })
    }

    /// Sends a request until its result is final, or no retry is left.
    pub(super) fn send(&self, request: impl Fn() -> Attempt) -> Attempt {
        let mut wait = self.first_wait;
        for retry in 0..self.most {
            let attempt = request();
            if !is_passing(&attempt) {
                return attempt;
            }
            // A random wait keeps the clients that were refused together from coming back together.
            let random = RandomState::new().hash_one(retry);
            sleep(Duration::from_millis(random % (u64::from(wait.min(self.longest_wait)) + 1)));
            wait = wait.saturating_mul(2);
        }
        request()
    }
}

/// Unlike Confluent's clients, this does not try a registry again that is down or silent: a person is
/// waiting, and keys can be shown as bytes.
fn is_passing(attempt: &Attempt) -> bool {
    match attempt {
        Ok(response) => matches!(response.status().as_u16(), 408 | 429 | 500 | 502..=504),
        Err(ureq::Error::Io(why)) => matches!(
            why.kind(),
            ErrorKind::ConnectionReset | ErrorKind::ConnectionAborted | ErrorKind::UnexpectedEof
        ),
        Err(_) => false,
    }
}
