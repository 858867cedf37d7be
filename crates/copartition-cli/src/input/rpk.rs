//! Converts the environment variables of Redpanda's `rpk` to Kafka client properties.
//!
//! The variables describe one cluster, that of `RPK_BROKERS`. Without it, all of them are ignored.

use std::collections::BTreeMap;

use copartition_input::Properties;

use crate::error::{CliError, CliResult};

const TLS_ENABLED: &str = "RPK_TLS_ENABLED";
const SKIP_VERIFY: &str = "RPK_TLS_INSECURE_SKIP_VERIFY";

/// The SASL mechanisms with which `rpk` sends a user and a password.
const MECHANISMS: [&str; 3] = ["SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"];

/// The older names that `rpk` also reads, each with the variable that overrides it.
const OLD_TLS_NAMES: [(&str, &str); 4] = [
    ("REDPANDA_TLS_CA", "RPK_TLS_CA"),
    ("REDPANDA_TLS_TRUSTSTORE", "RPK_TLS_CA"),
    ("REDPANDA_TLS_CERT", "RPK_TLS_CERT"),
    ("REDPANDA_TLS_KEY", "RPK_TLS_KEY"),
];

/// A variable that names a TLS file.
struct TlsVariable {
    name: &'static str,
    /// The equivalent property.
    property: &'static str,
    /// The other properties with which a file can give the same certificates or key.
    alternatives: &'static [&'static str],
}

const TLS_VARIABLES: [TlsVariable; 3] = [
    TlsVariable {
        name: "RPK_TLS_CA",
        property: "ssl.ca.location",
        alternatives: &["ssl.ca.pem", "ssl.truststore.certificates", "ssl.truststore.location"],
    },
    TlsVariable {
        name: "RPK_TLS_CERT",
        property: "ssl.certificate.location",
        alternatives: &[
            "ssl.certificate.pem",
            "ssl.keystore.certificate.chain",
            "ssl.keystore.location",
        ],
    },
    TlsVariable {
        name: "RPK_TLS_KEY",
        property: "ssl.key.location",
        alternatives: &["ssl.key.pem", "ssl.keystore.key", "ssl.keystore.location"],
    },
];

/// The environment variables for `rpk` that are not empty, by name.
pub(super) struct RpkEnvironment(BTreeMap<String, String>);

impl RpkEnvironment {
    /// Reads the variables. Returns `None` if `RPK_BROKERS` is unset or empty.
    pub(super) fn read() -> Option<Self> {
        let variables: BTreeMap<String, String> = std::env::vars_os()
            .map(|(name, value)| (name.to_string_lossy().into(), value.to_string_lossy().into()))
            .filter(|(name, value): &(String, String)| {
                (name.starts_with("RPK_") || name.starts_with("REDPANDA_")) && !value.is_empty()
            })
            .collect();
        variables.contains_key("RPK_BROKERS").then_some(Self(variables))
    }

    /// Returns the value of `RPK_BROKERS`.
    pub(super) fn brokers(&self) -> &str {
        self.get("RPK_BROKERS").unwrap_or_default()
    }

    /// Returns whether the variables have a user, or turn TLS on.
    pub(super) fn has_login(&self) -> bool {
        self.get("RPK_USER").is_some() || self.has_tls().unwrap_or(true)
    }

    /// Returns whether the variables have a user, and leave open whether to use TLS.
    pub(super) fn has_login_without_tls_setting(&self) -> bool {
        self.get("RPK_USER").is_some()
            && self.get(TLS_ENABLED).is_none()
            && !self.has_tls().unwrap_or(true)
    }

    /// Returns `properties` with the variables as their defaults. Fails if a variable cannot be
    /// obeyed.
    pub(super) fn fill_gaps(&self, properties: &Properties) -> CliResult<Properties> {
        self.reject_unsupported_tls_variables()?;
        let user = self.get("RPK_USER");
        let protocol = match (self.has_tls()?, user.is_some()) {
            (false, false) => "PLAINTEXT",
            (true, false) => "SSL",
            (false, true) => "SASL_PLAINTEXT",
            (true, true) => "SASL_SSL",
        };
        let mut defaults =
            vec![("bootstrap.servers", self.brokers()), ("security.protocol", protocol)];

        for variable in &TLS_VARIABLES {
            if let Some(file) = self.get(variable.name)
                && !variable.is_overridden(properties)
            {
                defaults.push((variable.property, file));
            }
        }
        // Properties that name the certificates to trust ask for the broker to be verified.
        let [ca_variable, ..] = &TLS_VARIABLES;
        if self.get_bool(SKIP_VERIFY)? == Some(true) && !ca_variable.is_overridden(properties) {
            defaults.push(("enable.ssl.certificate.verification", "false"));
        }
        if let Some(user) = user {
            if !properties.is_set("sasl.mechanism") && !properties.is_set("sasl.mechanisms") {
                defaults.push(("sasl.mechanism", self.mechanism()?));
            }
            defaults.push(("sasl.username", user));
            defaults.push(("sasl.password", self.get("RPK_PASS").unwrap_or_default()));
        }
        Ok(properties.with_defaults(defaults.into_iter()))
    }

    /// Returns whether to use TLS. As in `rpk`, each of the other TLS variables turns it on too,
    /// even `RPK_TLS_INSECURE_SKIP_VERIFY=false`.
    fn has_tls(&self) -> CliResult<bool> {
        Ok(self.get_bool(TLS_ENABLED)? == Some(true)
            || self.get(SKIP_VERIFY).is_some()
            || TLS_VARIABLES.iter().any(|variable| self.get(variable.name).is_some()))
    }

    /// Fails for a TLS variable that is not read, because ignoring it could expose the password.
    fn reject_unsupported_tls_variables(&self) -> CliResult<()> {
        for (old_name, name) in OLD_TLS_NAMES {
            if self.get(old_name).is_some() && self.get(name).is_none() {
                return Err(CliError::Message(format!("{old_name} is not supported: set {name}")));
            }
        }
        for name in self.0.keys().filter(|name| name.starts_with("RPK_TLS_")) {
            let is_supported = [TLS_ENABLED, SKIP_VERIFY].contains(&name.as_str())
                || TLS_VARIABLES.iter().any(|variable| variable.name == name);
            if !is_supported {
                return Err(CliError::Message(format!(
                    "{name} is not supported: unset it, and put the TLS settings in a file for -F"
                )));
            }
        }
        Ok(())
    }

    /// Returns the SASL mechanism, which `rpk` accepts in any letter case.
    fn mechanism(&self) -> CliResult<&'static str> {
        let value = self.get("RPK_SASL_MECHANISM").unwrap_or("SCRAM-SHA-256");
        MECHANISMS.into_iter().find(|name| name.eq_ignore_ascii_case(value)).ok_or_else(|| {
            let names = MECHANISMS.join(", ");
            CliError::Message(format!("RPK_SASL_MECHANISM must be one of {names}, got {value}"))
        })
    }

    /// Parses a variable like Go's `strconv.ParseBool`, which `rpk` uses.
    fn get_bool(&self, name: &str) -> CliResult<Option<bool>> {
        match self.get(name) {
            None => Ok(None),
            Some("1" | "t" | "T" | "true" | "True" | "TRUE") => Ok(Some(true)),
            Some("0" | "f" | "F" | "false" | "False" | "FALSE") => Ok(Some(false)),
            Some(value) => {
                Err(CliError::Message(format!("{name} must be true or false, got {value}")))
            }
        }
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }
}

impl TlsVariable {
    /// Returns whether `properties` have their own version of these certificates or this key.
    fn is_overridden(&self, properties: &Properties) -> bool {
        properties.is_set(self.property)
            || self.alternatives.iter().any(|name| properties.is_set(name))
    }
}
