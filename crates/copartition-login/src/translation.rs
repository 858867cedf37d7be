//! Translates the user's [`Properties`] into a [`ClientConfig`] for librdkafka.
//!
//! Most settings have the same name in both clients, and are copied. This module handles the
//! exceptions, and calls the modules for JAAS login modules, key stores and the token endpoint.

use std::sync::Arc;

use copartition_message::Error;

use crate::client_config::ClientConfig;
use crate::login_modules::translate_jaas_config;
use crate::properties::{JAAS_CONFIG, Properties, Property, TOKEN_ENDPOINT_URL};
use crate::tls;
use crate::tls_server::BROKER;
use crate::token::TokenCommand;

/// The settings for consumer groups, offset commits and topic creation. Our tools choose these
/// themselves, so the user's values are dropped.
const TOOL_CONTROLLED_SETTINGS: [&str; 16] = [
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

/// The name prefixes of a Schema Registry's settings, which are often in the same file.
const SCHEMA_REGISTRY_PREFIXES: [&str; 3] = ["schema.registry.", "basic.auth.", "bearer.auth."];

/// The longest fetch wait that is accepted from a file. It is the default of both clients.
const MAX_FETCH_WAIT_MS: u64 = 500;

/// Two numeric settings of which librdkafka requires `lower <= upper`. Java has no such rule.
struct OrderedSettings {
    lower: &'static str,
    lower_default: u64,
    upper: &'static str,
    upper_default: u64,
    /// The smallest value that is assigned to the two settings to resolve a conflict.
    min_value: u64,
}

const ORDERED_SETTINGS: [OrderedSettings; 2] = [
    OrderedSettings {
        lower: "message.max.bytes",
        lower_default: 1_000_000,
        upper: "fetch.max.bytes",
        // librdkafka raises the default of `fetch.max.bytes` as far as needed.
        upper_default: u64::MAX,
        min_value: 1000,
    },
    OrderedSettings {
        lower: "reconnect.backoff.ms",
        lower_default: 100,
        upper: "reconnect.backoff.max.ms",
        upper_default: 10_000,
        min_value: 0,
    },
];

impl Properties {
    /// Translates the settings to librdkafka's names, and reads the key stores that they refer to.
    ///
    /// Settings for consumer groups, offset commits and topic creation are dropped. The file may
    /// belong to an application, whose consumer group must not be affected.
    ///
    /// # Errors
    ///
    /// librdkafka cannot use the login module or a key store, an essential setting has an
    /// unresolved reference, or the mechanism needs a token command and there is none.
    pub fn to_librdkafka_config(&self) -> Result<ClientConfig, Error> {
        let token_command = self.token_command.clone();
        let mut config = ClientConfig { token_command, ..ClientConfig::default() };
        for (index, entry) in self.entries().iter().enumerate() {
            let mut later_entries = self.entries().iter().skip(index + 1);
            let is_overridden = later_entries.any(|later| later.name == entry.name);
            if !is_overridden {
                self.translate_entry(entry, &mut config.settings)?;
            }
        }

        if self.token_command.is_some() {
            replace_token_source(&mut config);
        } else if self.needs_token() {
            return Err(self.missing_token_error());
        }

        if self.protocol_uses("SSL") {
            self.add_broker_stores(&mut config)?;
            config.add_pem_key_hint();
        }
        if self.protocol_uses("SASL") {
            self.add_token_endpoint(&mut config)?;
        }

        for pair in &ORDERED_SETTINGS {
            pair.resolve_conflict(&mut config.settings);
        }
        Ok(config)
    }

    /// Returns the error for a mechanism that needs a token, but has no source of tokens.
    fn missing_token_error(&self) -> Error {
        let flag = self.token_flag();
        if self.is_msk_iam() {
            Error::new(format_args!(
                "MSK IAM needs a token: keep this file, and add {flag} PROGRAM. The manual has a \
                 program for AWS's signer, under \"Amazon MSK\" in docs/logins.md"
            ))
        } else {
            Error::new(format_args!(
                "OAUTHBEARER needs a token: set sasl.oauthbearer.token.endpoint.url to an https \
                 address, or add {flag} PROGRAM, as docs/logins.md describes"
            ))
        }
    }

    /// Makes the client authenticate with the tokens that `command` prints. The security protocol
    /// becomes `SASL_SSL`, unless one is already set.
    ///
    /// # Errors
    ///
    /// The settings select a security protocol or a SASL mechanism that does not use tokens.
    pub fn set_token_command(&mut self, command: Arc<TokenCommand>) -> Result<(), Error> {
        if !self.is_set("security.protocol") {
            self.add("security.protocol", "SASL_SSL");
        }

        if !self.protocol_uses("SASL") {
            return Err(token_command_needs(self.token_flag(), "security.protocol=SASL_SSL"));
        }
        if !matches!(self.sasl_mechanism().as_str(), "" | "OAUTHBEARER" | "AWS_MSK_IAM") {
            return Err(token_command_needs(self.token_flag(), "sasl.mechanism=OAUTHBEARER"));
        }
        self.token_command = Some(command);
        Ok(())
    }

    /// Returns whether the client reads aborted records and open transactions. A file's
    /// `isolation.level` is ignored.
    pub fn reads_uncommitted(&self) -> bool {
        let level = self.entries().iter().rfind(|entry| entry.name == "isolation.level");
        level.is_some_and(|level| !level.is_from_file && level.value == "read_uncommitted")
    }

    /// Returns whether authentication needs a token that librdkafka cannot obtain by itself.
    pub fn needs_token(&self) -> bool {
        if !self.protocol_uses("SASL") {
            return false;
        }
        self.is_msk_iam() || (self.sasl_mechanism() == "OAUTHBEARER" && !self.has_token_source())
    }

    /// Returns whether librdkafka can fetch a token from an endpoint, or create an unsecured one.
    fn has_token_source(&self) -> bool {
        self.get(TOKEN_ENDPOINT_URL).is_some_and(|url| !url.starts_with("file:"))
            || self.get("sasl.oauthbearer.method").is_some_and(|method| method != "default")
            || self.is_set("enable.sasl.oauthbearer.unsecure.jwt")
            || self
                .get(JAAS_CONFIG)
                .is_some_and(|jaas| jaas.contains("unsecuredLoginStringClaim_sub"))
    }

    /// Returns whether the settings select IAM authentication of Amazon MSK, either by its
    /// mechanism or by one of its Java classes.
    fn is_msk_iam(&self) -> bool {
        let class_settings = [
            JAAS_CONFIG,
            "sasl.login.callback.handler.class",
            "sasl.client.callback.handler.class",
        ];
        let mut classes = class_settings.into_iter().filter_map(|name| self.get(name));
        self.sasl_mechanism() == "AWS_MSK_IAM"
            || classes.any(|class| class.contains(".msk.auth.iam."))
    }

    /// Returns the SASL mechanism in upper case, or an empty string if none is set.
    fn sasl_mechanism(&self) -> String {
        let aliases = ["sasl.mechanism", "sasl.mechanisms"];
        let entry = self.entries().iter().rfind(|entry| aliases.contains(&entry.name.as_str()));
        entry.map(|entry| entry.value.to_ascii_uppercase()).unwrap_or_default()
    }

    /// Returns whether the security protocol includes `layer`, which is `SASL` or `SSL`. Java reads
    /// login modules and key stores only if the protocol needs them, and so do we.
    fn protocol_uses(&self, layer: &str) -> bool {
        let protocol = self.get("security.protocol").unwrap_or("plaintext").to_ascii_uppercase();
        protocol.split('_').any(|part| part == layer)
    }

    /// Adds the truststore and the keystore for broker connections.
    ///
    /// librdkafka's own certificate settings take precedence over a store, so that `-X` can
    /// override the store of a shared file.
    fn add_broker_stores(&self, config: &mut ClientConfig) -> Result<(), Error> {
        if !self.is_set(BROKER.ca_file_setting) && !self.is_set(BROKER.ca_pem_setting) {
            config.add_truststore(self, &BROKER)?;
        }
        config.add_pem_trust_hint(&BROKER);

        let has_librdkafka_certificate =
            self.is_set("ssl.certificate.location") || self.is_set("ssl.certificate.pem");
        if let Some(path) = self.get("ssl.keystore.location")
            && !path.is_empty()
            && !has_librdkafka_certificate
        {
            config.add_keystore(self, path)?;
        }
        Ok(())
    }

    /// Appends the librdkafka settings that correspond to one entry. There may be none or several.
    fn translate_entry(&self, entry: &Property, settings: &mut Vec<Property>) -> Result<(), Error> {
        let Property { value, is_from_file, .. } = entry;
        let name = strip_kcat_topic_prefix(&entry.name);

        if let Some(error) = self.unresolved_reference_error(&entry.name) {
            // The file may also refer to the secrets of other services, which are not needed here.
            let is_needed = entry.is_essential() && !name.contains("registry");
            return if is_needed { Err(Error::new(error)) } else { Ok(()) };
        }
        if is_not_for_librdkafka(name) {
            return Ok(());
        }

        let mut set = |name: &str, value: &str| {
            let (name, value) = (name.into(), value.into());
            settings.push(Property { name, value, is_from_file: *is_from_file });
        };
        match name {
            "bootstrap.servers" => set(name, &strip_listener_names(value)),

            // A file may belong to an application that reads aborted records. A check must not.
            "isolation.level" if *is_from_file => {}

            // An application may wait long for a full fetch. To our tools, that would look like a
            // broker that does not respond.
            "fetch.min.bytes" if *is_from_file => {}
            "fetch.max.wait.ms" | "fetch.wait.max.ms"
                if *is_from_file && value.parse().is_ok_and(|ms: u64| ms > MAX_FETCH_WAIT_MS) => {}
            "fetch.max.wait.ms" => set("fetch.wait.max.ms", value),

            // The two clients disable these features with different values.
            "connections.max.idle.ms" if value.starts_with('-') => set(name, "0"),
            "ssl.endpoint.identification.algorithm" if value.is_empty() => set(name, "none"),

            // A template leaves the mechanism empty for a cluster without SASL, and librdkafka
            // rejects an empty value.
            "sasl.mechanism" | "sasl.mechanisms" if value.is_empty() => {}
            JAAS_CONFIG => {
                if self.protocol_uses("SASL") {
                    for (name, value) in translate_jaas_config(value)? {
                        set(name, &value);
                    }
                }
            }
            TOKEN_ENDPOINT_URL => {
                set(name, value);
                if self.get("sasl.oauthbearer.method").is_none() {
                    set("sasl.oauthbearer.method", "oidc");
                }
            }
            "sasl.login.callback.handler.class" | "sasl.oauthbearer.header.urlencode" => {}
            "sasl.oauthbearer.jwt.retriever.class" if value.ends_with(".JwtBearerJwtRetriever") => {
                set("sasl.oauthbearer.grant.type", "urn:ietf:params:oauth:grant-type:jwt-bearer");
            }
            "sasl.client.callback.handler.class" if self.token_command.is_some() => {}

            "ssl.cipher.suites" => {
                let ciphers = tls::to_openssl_ciphers(value);
                if !ciphers.is_empty() {
                    set(name, &ciphers);
                }
            }
            "ssl.truststore.certificates" => set("ssl.ca.pem", &tls::normalize_pem(value)),
            "ssl.keystore.certificate.chain" => {
                set("ssl.certificate.pem", &tls::normalize_pem(value));
            }
            "ssl.keystore.key" => set("ssl.key.pem", &tls::normalize_pem(value)),
            // `add_broker_stores` translates each store later, with all of its settings together.
            "ssl.truststore.location"
            | "ssl.truststore.password"
            | "ssl.truststore.type"
            | "ssl.keystore.location"
            | "ssl.keystore.password"
            | "ssl.keystore.type" => {}

            _ => set(name, value),
        }
        Ok(())
    }
}

impl OrderedSettings {
    /// If `lower` exceeds `upper`, assigns the value of `upper` to both, but at least `min_value`.
    fn resolve_conflict(&self, settings: &mut Vec<Property>) {
        let last_value = |name: &str| {
            let setting = settings.iter().rfind(|setting| setting.name == name)?;
            setting.value.parse::<u64>().ok()
        };
        let lower_value = last_value(self.lower).unwrap_or(self.lower_default);
        let upper_value = last_value(self.upper).unwrap_or(self.upper_default);
        if lower_value <= upper_value {
            return;
        }

        let names = [self.lower, self.upper];
        let value = upper_value.max(self.min_value).to_string();
        settings.retain(|setting| !names.contains(&setting.name.as_str()));
        for name in names {
            settings.push(Property { name: name.into(), value: value.clone(), is_from_file: true });
        }
    }
}

/// Selects OAUTHBEARER and removes the file's own source of tokens, which `--token-command`
/// replaces. The SASL extensions are kept.
fn replace_token_source(config: &mut ClientConfig) {
    config.settings.retain(|Property { name, .. }| {
        let is_token_source = name.contains("oauthbearer") && !name.ends_with("extensions");
        !is_token_source && !name.starts_with("sasl.mechanism")
    });
    config.set("sasl.mechanism", "OAUTHBEARER");
}

/// Returns the error for settings that cannot use a token command without `required_setting`.
fn token_command_needs(flag: &str, required_setting: &str) -> Error {
    Error::new(format_args!(
        "{flag} needs {required_setting}, but a different value is set; add -X \
         {required_setting}, or remove {flag}"
    ))
}

/// Removes `topic.`, kcat's prefix for topic-level properties. The global properties
/// `topic.metadata.*` and `topic.blacklist` keep their names.
fn strip_kcat_topic_prefix(name: &str) -> &str {
    match name.strip_prefix("topic.") {
        Some(rest) if !rest.starts_with("metadata.") && rest != "blacklist" => rest,
        _ => name,
    }
}

/// Returns whether a setting is for a Schema Registry or a config provider, or is one that our
/// tools choose themselves.
fn is_not_for_librdkafka(name: &str) -> bool {
    SCHEMA_REGISTRY_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
        || TOOL_CONTROLLED_SETTINGS.contains(&name)
        || name.starts_with("config.providers")
}

/// Removes `NAME://` from each bootstrap server. Java ignores such a listener name, but librdkafka
/// would take it for the security protocol.
fn strip_listener_names(servers: &str) -> String {
    let addresses = servers.split(',').filter_map(|server| server.trim().rsplit("://").next());
    addresses.collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests;
