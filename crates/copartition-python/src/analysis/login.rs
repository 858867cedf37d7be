//! The login of `python -m copartition.copy`, which is read like that of the command.

use std::collections::HashMap;
use std::ffi::OsString;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use copartition_login::{ClientConfig, Properties, TokenCommand};
use pyo3::prelude::*;

use crate::convert::error::input_error;

/// The user's properties, translated for librdkafka.
#[pyclass(frozen, module = "copartition._native")]
pub(crate) struct Login {
    config: ClientConfig,
    /// The names of the properties before the translation.
    #[pyo3(get)]
    given_names: Vec<String>,
    is_closed: AtomicBool,
}

#[pymethods]
impl Login {
    #[new]
    fn new(
        py: Python<'_>,
        files: Vec<OsString>,
        pairs: Vec<String>,
        token_command: Option<&str>,
        timeout: u64,
    ) -> PyResult<Self> {
        let read = || {
            let mut properties = Properties::default();
            files.iter().try_for_each(|file| properties.read_file(file))?;
            pairs.iter().try_for_each(|pair| properties.add_pair(pair))?;
            if let Some(text) = token_command {
                let command = TokenCommand::new(text, Duration::from_secs(timeout))?;
                properties.set_token_command(Arc::new(command))?;
            }
            let given_names = properties.entries().iter().map(|it| it.name.clone()).collect();
            let config = properties.to_librdkafka_config();
            config.map(|config| Self { config, given_names, is_closed: false.into() })
        };
        read().map_err(|why| input_error(py, &why))
    }

    /// Returns each name and value, whether it is from a file, and whether it is essential.
    fn settings(&self) -> Vec<(&str, &str, bool, bool)> {
        let settings = self.config.settings.iter();
        settings.map(|it| (&*it.name, &*it.value, it.is_from_file, it.is_essential())).collect()
    }

    /// Returns a valid token. This is the `oauth_cb` of confluent-kafka.
    fn token(
        &self,
        py: Python<'_>,
        _config: Option<&str>,
    ) -> PyResult<(String, f64, &str, HashMap<&str, &str>)> {
        let command = self.config.token_command.as_ref();
        let command = command.ok_or_else(|| input_error(py, &"there is no --token-command"))?;
        // This runs on a thread that sees no Ctrl-C, and a client that closes waits for it.
        let token = py.detach(|| command.try_get_token(|| self.is_closed.load(Ordering::Relaxed)));
        let token = token.map_err(|why| input_error(py, &why))?;
        Ok((
            token.value,
            token.lifetime_end_ms as f64 / 1000.0,
            "",
            self.config.sasl_extensions().collect(),
        ))
    }

    /// Runs the token's program if it is due, and waits for a valid token or a signal.
    fn renew_token(&self, py: Python<'_>) -> PyResult<()> {
        let Some(command) = &self.config.token_command else { return Ok(()) };
        let mut signals = Ok(());
        let is_cancelled = || {
            signals = Python::attach(|py| py.check_signals());
            signals.is_err()
        };
        let token = py.detach(|| command.wait_for_valid_token(is_cancelled));
        signals?;
        token.map(drop).map_err(|why| input_error(py, &why))
    }

    /// Returns why the token's program has left no valid token.
    fn token_failure(&self) -> Option<String> {
        self.config.token_command.as_ref()?.failure()
    }

    /// Returns whether the token expires so soon, and its renewal has failed so far.
    fn is_running_out(&self, within_ms: i64) -> bool {
        self.config.token_command.as_ref().is_some_and(|it| it.is_about_to_expire(within_ms))
    }

    /// Returns a message of librdkafka with the way out, and without the token.
    fn explained(&self, why: &str) -> String {
        self.config.explain_error(why)
    }

    /// Stops the token's program, for which a client would wait when it is destroyed.
    fn close(&self) {
        self.is_closed.store(true, Ordering::Relaxed);
        if let Some(command) = &self.config.token_command {
            command.stop();
        }
    }
}
