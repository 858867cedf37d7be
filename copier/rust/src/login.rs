//! Kafka authentication for the topic copier, `python -m copartition.copy`.
//!
//! [`Login`] exposes the crate `copartition_login` to Python, so that the copier reads
//! configuration files, properties and `--token-command` exactly as the CLI does.

use std::collections::HashMap;
use std::ffi::OsString;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use copartition_login::{ClientConfig, Properties, TokenCommand};
use pyo3::prelude::*;

pyo3::import_exception!(copartition, Error);

/// The user's Kafka client properties, translated for librdkafka, and their OAuth token command.
#[pyclass(frozen, module = "copartition_copier._native")]
pub(crate) struct Login {
    config: ClientConfig,
    /// The names of the properties as the user wrote them, before the translation.
    #[pyo3(get)]
    given_names: Vec<String>,
    /// Set by `close`, to cancel a `token` call that is waiting on another thread.
    is_closed: AtomicBool,
}

#[pymethods]
impl Login {
    /// Reads the property `files`, and then the `name=value` `pairs`. `timeout` is the token
    /// command's time limit in seconds, and `token_flag` is its flag in error messages.
    #[new]
    fn new(
        files: Vec<OsString>,
        pairs: Vec<String>,
        token_command: Option<&str>,
        timeout: u64,
        token_flag: &str,
    ) -> PyResult<Self> {
        let load = || {
            let mut properties = Properties::with_token_flag(token_flag);
            for file in &files {
                properties.read_file(file)?;
            }
            for pair in &pairs {
                properties.add_pair(pair)?;
            }
            if let Some(command_line) = token_command {
                let command = TokenCommand::from_flag(
                    token_flag,
                    command_line,
                    Duration::from_secs(timeout),
                )?;
                properties.set_token_command(Arc::new(command))?;
            }

            let given_names =
                properties.entries().iter().map(|property| property.name.clone()).collect();
            properties.to_librdkafka_config().map(|config| Self {
                config,
                given_names,
                is_closed: AtomicBool::new(false),
            })
        };
        load().map_err(|error| Error::new_err(error.to_string()))
    }

    /// Returns `(name, value, is_from_file, is_essential)` for each librdkafka setting.
    ///
    /// An essential setting decides where to connect, as whom, or what is read.
    fn settings(&self) -> Vec<(&str, &str, bool, bool)> {
        self.config
            .settings
            .iter()
            .map(|setting| {
                (&*setting.name, &*setting.value, setting.is_from_file, setting.is_essential())
            })
            .collect()
    }

    /// Returns `(token, expiry, principal, extensions)`, as confluent-kafka's `oauth_cb` must.
    ///
    /// The expiry, in seconds since 1970, decides when librdkafka asks again. The principal is "".
    fn token(
        &self,
        py: Python<'_>,
        _config: Option<&str>,
    ) -> PyResult<(String, f64, &str, HashMap<&str, &str>)> {
        let Some(command) = &self.config.token_command else {
            return Err(Error::new_err("there is no token command"));
        };

        // This runs on a thread that never sees Ctrl-C, and a closing client waits for that thread.
        // So the wait must end when `close` is called.
        let is_closed = || self.is_closed.load(Ordering::Relaxed);
        let token = py
            .detach(|| command.try_get_token(is_closed))
            .map_err(|error| Error::new_err(error.to_string()))?;

        let expiry_seconds = token.lifetime_end_ms as f64 / 1000.0;
        Ok((token.value, expiry_seconds, "", self.config.sasl_extensions().collect()))
    }

    /// Runs the token command if a renewal is due, and waits for a valid token or for a signal.
    fn renew_token(&self, py: Python<'_>) -> PyResult<()> {
        let Some(command) = &self.config.token_command else { return Ok(()) };

        // If a signal handler raises, as on Ctrl-C, stop waiting and raise its exception.
        let mut signal_result = Ok(());
        let is_cancelled = || {
            signal_result = Python::attach(|py| py.check_signals());
            signal_result.is_err()
        };
        let token_result = py.detach(|| command.wait_for_valid_token(is_cancelled));

        signal_result?;
        token_result.map_err(|error| Error::new_err(error.to_string()))?;
        Ok(())
    }

    /// Returns the token command's error, if that is the reason why there is no valid token.
    fn token_failure(&self) -> Option<String> {
        self.config.token_command.as_ref()?.failure()
    }

    /// Returns whether the token expires within `within_ms`, and its renewal has failed so far.
    fn is_running_out(&self, within_ms: i64) -> bool {
        self.config
            .token_command
            .as_ref()
            .is_some_and(|command| command.is_about_to_expire(within_ms))
    }

    /// Returns a librdkafka error message with a hint added, and with OAuth tokens removed.
    fn explained(&self, why: &str) -> String {
        self.config.explain_error(why)
    }

    /// Stops the token command, so that a client does not wait for it when it is destroyed.
    fn close(&self) {
        self.is_closed.store(true, Ordering::Relaxed);
        if let Some(command) = &self.config.token_command {
            command.stop();
        }
    }
}
