//! The translated configuration from which a librdkafka client is created.

use std::sync::Arc;

use crate::failure_hints::{FailureHint, add_generic_hint};
use crate::properties::Property;
use crate::token::TokenCommand;

/// Everything that librdkafka needs to connect, with suggested fixes in case the connection fails.
///
/// [`Properties::to_librdkafka_config`](crate::Properties::to_librdkafka_config) creates it.
#[derive(Clone, Default)]
pub struct ClientConfig {
    /// The settings, with librdkafka's names. If a name occurs several times, the last value wins.
    pub settings: Vec<Property>,
    /// The program that prints OAUTHBEARER tokens, or `None` if there is none. librdkafka can also
    /// fetch tokens by itself.
    pub token_command: Option<Arc<TokenCommand>>,
    /// The suggested fixes that are specific to these settings. The first one that matches is used.
    pub(crate) failure_hints: Vec<FailureHint>,
}

impl ClientConfig {
    /// Returns the last value of the setting `name`.
    pub fn get(&self, name: &str) -> Option<&str> {
        let setting = self.settings.iter().rfind(|setting| setting.name == name)?;
        Some(&setting.value)
    }

    /// Adds a setting that librdkafka must accept. Unlike a setting from a file, it is not ignored
    /// if librdkafka does not know its name.
    pub(crate) fn set(&mut self, name: &str, value: &str) {
        let setting = Property { name: name.into(), value: value.into(), is_from_file: false };
        self.settings.push(setting);
    }

    /// Returns the name and value of each SASL extension that is sent with a token.
    pub fn sasl_extensions(&self) -> impl Iterator<Item = (&str, &str)> {
        let pairs = self.get("sasl.oauthbearer.extensions").unwrap_or_default().split(',');
        pairs.filter_map(|pair| pair.trim().split_once('='))
    }

    /// Prepares an error message of librdkafka for the user. This removes any token or client
    /// secret that a server has echoed, and appends a suggested fix if one is known.
    pub fn explain_error(&self, message: &str) -> String {
        let message = self.redact_secrets(message);
        let Some(hint) = self.failure_hints.iter().find(|hint| hint.applies_to(&message)) else {
            return add_generic_hint(message);
        };

        // librdkafka's own advice names settings that a file for Java does not have, so drop it.
        let cause = message.split(", verify that ssl.ca.location").next().unwrap_or_default();
        format!("{}; {}", cause.trim_end_matches('.'), hint.text)
    }

    /// Removes the token command's tokens from a message. If the message is about an OAUTHBEARER
    /// token, this also removes the OAuth client secrets.
    fn redact_secrets(&self, message: &str) -> String {
        let mut message = match &self.token_command {
            Some(command) => command.redact_token(message),
            None => message.into(),
        };
        for Property { name, value, .. } in &self.settings {
            let is_client_secret = name.ends_with(".client.secret") && !value.is_empty();
            if is_client_secret && message.contains("OAUTHBEARER token") {
                message = message.replace(value, "...");
            }
        }
        message
    }
}
