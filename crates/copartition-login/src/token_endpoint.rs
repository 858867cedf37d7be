//! Translates how Java connects to the endpoint that issues OAuth tokens.

use copartition_message::Error;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::client_config::{ClientConfig, FailureHint};
use crate::properties::{Properties, Property};
use crate::tls_server::TOKEN_ENDPOINT;
use crate::translation::{JAAS_CONFIG, TOKEN_ENDPOINT_URL};
use crate::{login_modules, tls};

/// Java's `URLEncoder` escapes these characters, and writes a space as a plus sign.
const URL_ENCODED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'.').remove(b'-').remove(b'*').remove(b'_').remove(b' ');

impl Properties {
    /// Completes the settings for the token endpoint, if there is one.
    pub(crate) fn add_token_endpoint(&self, config: &mut ClientConfig) -> Result<(), Error> {
        if self
            .get("sasl.oauthbearer.header.urlencode")
            .is_some_and(|it| it.eq_ignore_ascii_case("true"))
        {
            for it in config
                .settings
                .iter_mut()
                .filter(|it| it.name.starts_with("sasl.oauthbearer.client."))
            {
                it.value =
                    utf8_percent_encode(&it.value, URL_ENCODED).to_string().replace(' ', "+");
            }
        }
        match config.get(TOKEN_ENDPOINT_URL) {
            Some(url) if url.to_ascii_lowercase().starts_with("https:") => {
                self.add_endpoint_stores(config)
            }
            _ => Ok(()),
        }
    }

    /// Java takes the TLS settings for a token endpoint from the options of the login module.
    fn add_endpoint_stores(&self, config: &mut ClientConfig) -> Result<(), Error> {
        let options = login_modules::tls_options(self.get(JAAS_CONFIG).unwrap_or_default());
        if !TOKEN_ENDPOINT.settings.iter().any(|own| self.is_set(own)) {
            config
                .add_truststore(&options, &TOKEN_ENDPOINT)
                .map_err(|why| Error::in_source(JAAS_CONFIG, why))?;
            if let Some(certificates) = options.get("ssl.truststore.certificates") {
                config.set("https.ca.pem", &tls::normalize_pem(certificates));
            }
        }
        config.add_pem_trust_hint(&TOKEN_ENDPOINT);
        default_to_system_certificates(config);
        for Property { name, .. } in options.entries() {
            // librdkafka has no such name, so the client lists it among the ignored properties.
            let name = format!("{name} in {JAAS_CONFIG}");
            if ["ssl.keystore.location ", "ssl.keystore.key "].iter().any(|it| name.starts_with(it))
            {
                let text = format!(
                    "{name} was not used, since librdkafka sends no certificate to a token endpoint. \
                     Fetch the token with --token-command"
                );
                config.failure_hints.push(FailureHint { symptoms: &["OAUTHBEARER token"], text });
            }
            if !name.starts_with("ssl.truststore.") {
                config.settings.push(Property { name, value: String::new(), is_from_file: true });
            }
        }
        Ok(())
    }
}

/// Confluent's builds of librdkafka 2.16 for Linux look only at Red Hat's path, even with `probe`, and
/// fail on other systems.
fn default_to_system_certificates(config: &mut ClientConfig) {
    let [as_file, as_text] = TOKEN_ENDPOINT.settings;
    let is_default =
        config.get(as_file).is_none_or(|it| it == "probe") && config.get(as_text).is_none();
    if cfg!(target_os = "linux")
        && is_default
        && let Some(file) = openssl_probe::probe().cert_file
    {
        // A librdkafka that does not have this setting may ignore it.
        let value = file.to_string_lossy().into();
        config.settings.push(Property { name: as_file.into(), value, is_from_file: true });
    }
}
