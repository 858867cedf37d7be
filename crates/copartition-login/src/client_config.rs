//! All that librdkafka needs to connect, and the ways out if that fails.

use std::sync::Arc;

use crate::login_modules;
use crate::properties::Property;
use crate::token::TokenCommand;

/// The result of [`Properties::to_librdkafka_config`](crate::Properties::to_librdkafka_config).
#[derive(Clone, Default)]
pub struct ClientConfig {
    /// The settings with librdkafka's names. The last one of a name wins.
    pub settings: Vec<Property>,
    /// Where the tokens for OAUTHBEARER come from, unless librdkafka fetches them.
    pub token_command: Option<Arc<TokenCommand>>,
    pub(crate) failure_hints: Vec<FailureHint>,
}

/// Something that was seen in the settings, and that matters only if a connection fails.
#[derive(Clone)]
pub(crate) struct FailureHint {
    /// The hint applies if librdkafka's message has one of these texts.
    pub(crate) symptoms: &'static [&'static str],
    pub(crate) text: String,
}

impl ClientConfig {
    /// Returns the value of a setting.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.settings.iter().rfind(|it| it.name == name).map(|it| it.value.as_str())
    }

    /// Returns the SASL extensions that are sent with each token, as names and values.
    pub fn sasl_extensions(&self) -> impl Iterator<Item = (&str, &str)> {
        let pairs = self.get("sasl.oauthbearer.extensions").unwrap_or_default().split(',');
        pairs.filter_map(|pair| pair.trim().split_once('='))
    }

    /// Returns a message of librdkafka with the way out, and without a token or client secret that a server
    /// has repeated.
    pub fn explain_error(&self, why: &str) -> String {
        let mut why = match &self.token_command {
            Some(command) => command.redact_token(why),
            None => why.into(),
        };
        let is_secret =
            |it: &&Property| it.name.ends_with(".client.secret") && !it.value.is_empty();
        for secret in self.settings.iter().filter(is_secret) {
            if why.contains("OAUTHBEARER token") {
                why = why.replace(&secret.value, "...");
            }
        }
        let applies =
            |hint: &&FailureHint| hint.symptoms.iter().any(|symptom| why.contains(symptom));
        match self.failure_hints.iter().find(applies) {
            Some(hint) => {
                // librdkafka's own advice is about settings that a file for Java does not have.
                let fact = why.split(", verify that ssl.ca.location").next().unwrap_or_default();
                format!("{}; {}", fact.trim_end_matches('.'), hint.text)
            }
            None => login_modules::add_generic_hint(why),
        }
    }
}
