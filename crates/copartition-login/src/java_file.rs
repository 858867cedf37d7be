//! Decides whether Kafka's scripts, which use Java's client, can use the user's properties file.

use crate::properties::{JAAS_CONFIG, Properties, Property};

/// The name prefixes of librdkafka's connection settings that Java's client ignores.
const LIBRDKAFKA_PREFIXES: [&str; 8] = [
    "enable.ssl.",
    "sasl.mechanisms",
    "sasl.password",
    "sasl.username",
    "ssl.ca.",
    "ssl.certificate.",
    "ssl.key.location",
    "ssl.key.pem",
];

impl Properties {
    /// Returns whether the connection uses TLS or SASL.
    pub fn is_secured(&self) -> bool {
        self.token_command.is_some()
            || self
                .get("security.protocol")
                .is_some_and(|name| !name.eq_ignore_ascii_case("plaintext"))
    }

    /// Returns whether the entire login comes from a file, in the format of Java's client. A file
    /// with `sasl.jaas.config` qualifies, and one with `sasl.username` does not.
    pub fn is_java_login_file(&self) -> bool {
        let is_unavailable_to_java = |property: &Property| {
            let has_prefix = |prefix: &&str| property.name.starts_with(prefix);
            LIBRDKAFKA_PREFIXES.iter().any(has_prefix)
                || (!property.is_from_file && ["sasl.", "security.", "ssl."].iter().any(has_prefix))
        };
        let protocol = self.get("security.protocol").unwrap_or_default().to_ascii_lowercase();
        let lacks_login_module = protocol.starts_with("sasl") && !self.is_set(JAAS_CONFIG);
        // Java's client resolves references only with providers that the file declares.
        let lacks_providers = self.has_references && !self.is_set("config.providers");

        self.token_command.is_none()
            && !lacks_login_module
            && !lacks_providers
            && !self.entries().iter().any(is_unavailable_to_java)
    }
}
