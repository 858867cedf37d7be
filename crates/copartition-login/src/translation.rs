//! Translates the properties of the Java client into those of librdkafka.

use std::sync::Arc;

use copartition_message::Error;

use crate::client_config::ClientConfig;
use crate::properties::{Properties, Property};
use crate::tls_server::BROKER;
use crate::token::TokenCommand;
use crate::{login_modules, tls};

impl Properties {
    /// Returns the settings with librdkafka's names, and reads the stores that they name.
    ///
    /// Settings for groups, commits and creating topics are left out: the file may be that of an
    /// application, whose group must stay as it is.
    ///
    /// # Errors
    ///
    /// A login module or a store that librdkafka cannot use, with what can be done about it.
    pub fn to_librdkafka_config(&self) -> Result<ClientConfig, Error> {
        let token_command = self.token_command.clone();
        let mut config = ClientConfig { token_command, ..ClientConfig::default() };
        for (at, given) in self.entries().iter().enumerate() {
            let mut later = self.entries().iter().skip(at + 1);
            if !later.any(|later| later.name == given.name) {
                self.translate(given, &mut config.settings)?;
            }
        }
        if self.token_command.is_some() {
            // The flag replaces the file's own source of tokens.
            let is_source =
                |name: &str| name.contains("oauthbearer") && !name.ends_with("extensions");
            config
                .settings
                .retain(|it| !is_source(&it.name) && !it.name.starts_with("sasl.mechanism"));
            config.set("sasl.mechanism", "OAUTHBEARER");
        } else if self.needs_token() {
            return Err(Error::new(if self.is_msk_iam() {
                login_modules::MSK_IAM_NEEDS_TOKEN
            } else {
                login_modules::OAUTHBEARER_NEEDS_TOKEN
            }));
        }
        if self.protocol_has("SSL") {
            self.add_broker_stores(&mut config)?;
            config.add_pem_key_hint();
        }
        if self.protocol_has("SASL") {
            self.add_token_endpoint(&mut config)?;
        }
        fit_bounds(&mut config.settings);
        Ok(config)
    }

    /// Logs in with the tokens of a program. The protocol is `SASL_SSL`, unless one is given.
    ///
    /// # Errors
    ///
    /// The properties have a login that takes no token.
    pub fn set_token_command(&mut self, command: Arc<TokenCommand>) -> Result<(), Error> {
        if !self.is_set("security.protocol") {
            self.add("security.protocol", "SASL_SSL");
        }
        let wanted = match self.mechanism().as_str() {
            _ if !self.protocol_has("SASL") => "security.protocol=SASL_SSL",
            "" | "OAUTHBEARER" | "AWS_MSK_IAM" => {
                self.token_command = Some(command);
                return Ok(());
            }
            _ => "sasl.mechanism=OAUTHBEARER",
        };
        Err(Error::new(format_args!(
            "--token-command needs {wanted}, got another login; add -X {wanted}, or leave the flag out"
        )))
    }

    /// Whether the login takes a token that librdkafka cannot get by itself.
    pub fn needs_token(&self) -> bool {
        let has_source = self.get(TOKEN_ENDPOINT_URL).is_some_and(|url| !url.starts_with("file:"))
            || self.get("sasl.oauthbearer.method").is_some_and(|it| it != "default")
            || self.is_set("enable.sasl.oauthbearer.unsecure.jwt")
            || self.get(JAAS_CONFIG).is_some_and(|it| it.contains("unsecuredLoginStringClaim_sub"));
        self.protocol_has("SASL")
            && (self.is_msk_iam() || self.mechanism() == "OAUTHBEARER" && !has_source)
    }

    fn is_msk_iam(&self) -> bool {
        let classes = [
            JAAS_CONFIG,
            "sasl.login.callback.handler.class",
            "sasl.client.callback.handler.class",
        ];
        self.mechanism() == "AWS_MSK_IAM"
            || classes
                .into_iter()
                .filter_map(|name| self.get(name))
                .any(|it| it.contains(".msk.auth.iam."))
    }

    fn mechanism(&self) -> String {
        let names = ["sasl.mechanism", "sasl.mechanisms"];
        let last = self.entries().iter().rfind(|it| names.contains(&it.name.as_str()));
        last.map(|it| it.value.to_ascii_uppercase()).unwrap_or_default()
    }

    /// librdkafka's own settings replace a store, so that `-X` can do that for a shared file.
    fn add_broker_stores(&self, config: &mut ClientConfig) -> Result<(), Error> {
        if !BROKER.settings.iter().any(|own| self.is_set(own)) {
            config.add_truststore(self, &BROKER)?;
        }
        config.add_pem_trust_hint(&BROKER);
        let has_own = self.is_set("ssl.certificate.location") || self.is_set("ssl.certificate.pem");
        match self.get("ssl.keystore.location") {
            Some(path) if !path.is_empty() && !has_own => config.add_keystore(self, path),
            _ => Ok(()),
        }
    }

    fn translate(&self, given: &Property, settings: &mut Vec<Property>) -> Result<(), Error> {
        // kcat's prefix for topic properties. Some global ones have names that start like this too.
        let name = given.name.strip_prefix("topic.");
        let name = name.filter(|name| !name.starts_with("metadata.") && *name != "blacklist");
        let name = name.unwrap_or(&given.name);
        let mut set = |name: &str, value: &str| {
            settings.push(Property { name: name.into(), value: value.into(), ..*given });
        };
        if let Some(why) = self.unresolved_reference_error(&given.name) {
            // The file may also have the secrets of other services.
            let is_needed = given.is_essential() && !name.contains("registry");
            return if is_needed { Err(Error::new(why)) } else { Ok(()) };
        }
        match name {
            _ if OF_THE_REGISTRY.iter().any(|start| name.starts_with(start)) => {}
            _ if DECIDED_HERE.contains(&name) || name.starts_with("config.providers") => {}
            "bootstrap.servers" => {
                // Java ignores a listener's name before a server; librdkafka takes it for the protocol.
                let servers =
                    given.value.split(',').filter_map(|it| it.trim().rsplit("://").next());
                set(name, &servers.collect::<Vec<_>>().join(","));
            }
            // An application may wait long for a full fetch, which here would look like a silent broker.
            "fetch.min.bytes" if given.is_from_file => {}
            "fetch.max.wait.ms" | "fetch.wait.max.ms"
                if given.is_from_file
                    && given.value.parse().is_ok_and(|ms: u64| ms > MOST_FETCH_WAIT_MS) => {}
            "fetch.max.wait.ms" => set("fetch.wait.max.ms", &given.value),
            "connections.max.idle.ms" if given.value.starts_with('-') => set(name, "0"),
            "ssl.endpoint.identification.algorithm" if given.value.is_empty() => set(name, "none"),
            // A template leaves it empty for a cluster without SASL, and librdkafka rejects that.
            "sasl.mechanism" | "sasl.mechanisms" if given.value.is_empty() => {}
            "ssl.cipher.suites" => {
                let ciphers = tls::to_openssl_ciphers(&given.value);
                if !ciphers.is_empty() {
                    set(name, &ciphers);
                }
            }
            JAAS_CONFIG => {
                if self.protocol_has("SASL") {
                    login_modules::translate_jaas_config(&given.value)?
                        .iter()
                        .for_each(|(name, it)| set(name, it));
                }
            }
            TOKEN_ENDPOINT_URL => {
                set(name, &given.value);
                if self.get("sasl.oauthbearer.method").is_none() {
                    set("sasl.oauthbearer.method", "oidc");
                }
            }
            "ssl.truststore.certificates" => set("ssl.ca.pem", &tls::normalize_pem(&given.value)),
            "ssl.keystore.certificate.chain" => {
                set("ssl.certificate.pem", &tls::normalize_pem(&given.value))
            }
            "ssl.keystore.key" => set("ssl.key.pem", &tls::normalize_pem(&given.value)),
            // The stores are read later, with all their settings.
            "ssl.truststore.location"
            | "ssl.truststore.password"
            | "ssl.truststore.type"
            | "ssl.keystore.location"
            | "ssl.keystore.password"
            | "ssl.keystore.type" => {}
            "sasl.login.callback.handler.class" | "sasl.oauthbearer.header.urlencode" => {}
            "sasl.oauthbearer.jwt.retriever.class"
                if given.value.ends_with(".JwtBearerJwtRetriever") =>
            {
                set("sasl.oauthbearer.grant.type", "urn:ietf:params:oauth:grant-type:jwt-bearer");
            }
            "sasl.client.callback.handler.class" if self.token_command.is_some() => {}
            _ => set(name, &given.value),
        }
        Ok(())
    }

    pub(crate) fn is_set(&self, name: &str) -> bool {
        self.get(name).is_some_and(|value| !value.is_empty())
    }

    /// Java only reads its stores and logins if the protocol needs them.
    fn protocol_has(&self, part: &str) -> bool {
        let protocol = self.get("security.protocol").unwrap_or("plaintext").to_ascii_uppercase();
        protocol.split('_').any(|has| has == part)
    }
}

pub(crate) const JAAS_CONFIG: &str = "sasl.jaas.config";
pub(crate) const TOKEN_ENDPOINT_URL: &str = "sasl.oauthbearer.token.endpoint.url";

/// This is the default of both clients.
const MOST_FETCH_WAIT_MS: u64 = 500;

/// Pairs of settings, each with its default, of which librdkafka needs the first to be at most the
/// second. Java does not. The default of `fetch.max.bytes` grows as far as needed.
const BOUNDS: [[(&str, u64); 2]; 2] = [
    [("message.max.bytes", 1_000_000), ("fetch.max.bytes", u64::MAX)],
    [("reconnect.backoff.ms", 100), ("reconnect.backoff.max.ms", 10_000)],
];

/// Lowers the first setting of each pair to the second.
fn fit_bounds(settings: &mut Vec<Property>) {
    const LEAST_MESSAGE_BYTES: u64 = 1000;
    for pair @ [(lower, _), (upper, _)] in BOUNDS {
        let given = pair.map(|(name, _)| {
            settings.iter().rfind(|it| it.name == name).and_then(|it| it.value.parse::<u64>().ok())
        });
        let ([low, high], [(_, low_default), (_, high_default)]) = (given, pair);
        let high = high.unwrap_or(high_default);
        if low.unwrap_or(low_default) > high {
            let least = if lower == "message.max.bytes" { LEAST_MESSAGE_BYTES } else { 0 };
            settings.retain(|setting| ![lower, upper].contains(&setting.name.as_str()));
            settings.extend([lower, upper].map(|name| Property {
                name: name.into(),
                value: high.max(least).to_string(),
                is_from_file: true,
            }));
        }
    }
}

/// The settings for groups, commits and creating topics.
const DECIDED_HERE: [&str; 16] = [
    "allow.auto.create.topics",
    "auto.commit.enable",
    "auto.commit.interval.ms",
    "auto.offset.reset",
    "enable.auto.commit",
    "enable.auto.offset.store",
    "enable.partition.eof",
    "group.id",
    "group.instance.id",
    "group.protocol",
    "group.protocol.type",
    "group.remote.assignor",
    "heartbeat.interval.ms",
    "max.poll.interval.ms",
    "partition.assignment.strategy",
    "session.timeout.ms",
];

/// How the names of a Schema Registry's properties start. They are often in the same file.
const OF_THE_REGISTRY: [&str; 3] = ["schema.registry.", "basic.auth.", "bearer.auth."];

#[cfg(test)]
mod tests;
