//! Converts the environment variables of Redpanda's `rpk` to Kafka client properties.
//!
//! The variables describe one cluster, that of `RPK_BROKERS`. Without it, all of them are ignored.

use std::sync::Once;

use copartition_input::Properties;

use crate::stderr::print_note;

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

/// The client properties that `rpk`'s variables stand for.
pub(super) struct RpkEnvironment(Properties);

impl RpkEnvironment {
    /// Reads the variables. Returns `None` if `RPK_BROKERS` is unset or empty.
    pub(super) fn read() -> Option<Self> {
        let mut properties = Properties::default();
        properties.add("bootstrap.servers", &non_empty_env("RPK_BROKERS")?);

        let tls_files: Vec<_> = TLS_VARIABLES
            .iter()
            .filter_map(|variable| Some((variable.property, non_empty_env(variable.name)?)))
            .collect();
        let has_tls =
            !tls_files.is_empty() || non_empty_env("RPK_TLS_ENABLED").as_deref() == Some("true");
        let user = non_empty_env("RPK_USER");
        let protocol = match (has_tls, user.is_some()) {
            (false, false) => "PLAINTEXT",
            (true, false) => "SSL",
            (false, true) => "SASL_PLAINTEXT",
            (true, true) => "SASL_SSL",
        };
        properties.add("security.protocol", protocol);

        for (property, file) in &tls_files {
            properties.add(property, file);
        }
        if let Some(user) = user {
            let mechanism = non_empty_env("RPK_SASL_MECHANISM").unwrap_or("SCRAM-SHA-256".into());
            properties.add("sasl.mechanism", &mechanism);
            properties.add("sasl.username", &user);
            properties.add("sasl.password", &non_empty_env("RPK_PASS").unwrap_or_default());
        }
        Some(Self(properties))
    }

    /// Returns `properties`, which come from flags alone, with all variables as their defaults.
    pub(super) fn add_to_flags(&self, properties: &Properties) -> Properties {
        properties.with_defaults(self.settings())
    }

    /// Returns `properties`, which include a file, with the variables that fill their gaps.
    ///
    /// The file may be for another cluster, which must not get `rpk`'s login. So no variable is
    /// used if `properties` name a broker that is not in `RPK_BROKERS`.
    pub(super) fn add_to_file(&self, properties: Properties) -> Properties {
        let rpk_brokers = list_brokers(&self.0);
        if list_brokers(&properties).iter().all(|broker| rpk_brokers.contains(broker)) {
            let gaps = self.settings().filter(|(name, _)| !has_alternative(&properties, name));
            return properties.with_defaults(gaps);
        }

        if self.0.is_secured() {
            // A command reads its properties for each topic, and again for a Schema Registry.
            static NOTE: Once = Once::new();
            NOTE.call_once(|| {
                print_note(
                    "not using rpk's login and TLS variables for brokers that are not in \
                     RPK_BROKERS",
                );
            });
        }
        properties
    }

    fn settings(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.entries().iter().map(|entry| (entry.name.as_str(), entry.value.as_str()))
    }
}

/// Returns whether `properties` have their own version of the TLS setting `name`, under another
/// name. A setting of the same name overrides a default anyway, and so does a JAAS login.
fn has_alternative(properties: &Properties, name: &str) -> bool {
    let variable = TLS_VARIABLES.iter().find(|variable| variable.property == name);
    let alternatives = variable.map(|variable| variable.alternatives).unwrap_or_default();
    alternatives.iter().any(|alternative| properties.is_set(alternative))
}

/// Returns each bootstrap server in lower case, without a listener name or the default port.
fn list_brokers(properties: &Properties) -> Vec<String> {
    let normalize = |broker: &str| {
        let address = broker.split_once("://").map_or(broker, |(_, address)| address);
        address.strip_suffix(":9092").unwrap_or(address).to_ascii_lowercase()
    };
    let brokers = properties.get("bootstrap.servers").unwrap_or_default().split([',', ' ']);
    brokers.map(str::trim).filter(|broker| !broker.is_empty()).map(normalize).collect()
}

/// Returns the value of an environment variable, unless it is unset or empty.
fn non_empty_env(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brokers_are_compared_without_case_listener_name_and_default_port() {
        let mut properties = Properties::default();
        properties.add("bootstrap.servers", "A:9092, SSL://b:9093 c,[::1]:9092,d:19092,");
        assert_eq!(list_brokers(&properties), ["a", "b:9093", "c", "[::1]", "d:19092"]);
    }
}
