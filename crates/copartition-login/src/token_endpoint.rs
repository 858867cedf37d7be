//! Translates the Java client's settings for the OAuth token endpoint, the HTTP server from which
//! librdkafka fetches tokens.

use copartition_message::Error;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::client_config::ClientConfig;
use crate::failure_hints::FailureHint;
use crate::properties::{JAAS_CONFIG, Properties, Property, TOKEN_ENDPOINT_URL};
use crate::tls_server::TOKEN_ENDPOINT;
use crate::{login_modules, tls};

/// The characters that Java's `URLEncoder` writes with `%`. It writes a space as a plus sign.
const JAVA_URL_ENCODED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'.').remove(b'-').remove(b'*').remove(b'_').remove(b' ');

impl Properties {
    /// Completes the settings for the token endpoint: URL-encodes the client credentials if the
    /// user asks for that, and adds the trusted certificates if the endpoint uses HTTPS.
    pub(crate) fn add_token_endpoint(&self, config: &mut ClientConfig) -> Result<(), Error> {
        let url_encode = self.get("sasl.oauthbearer.header.urlencode");
        if url_encode.is_some_and(|value| value.eq_ignore_ascii_case("true")) {
            url_encode_client_credentials(config);
        }

        let url = config.get(TOKEN_ENDPOINT_URL).unwrap_or_default();
        if url.to_ascii_lowercase().starts_with("https:") {
            self.add_token_endpoint_tls(config)?;
        }
        Ok(())
    }

    /// Adds the TLS settings for the token endpoint. Java takes them from the `ssl.*` options of
    /// the JAAS login module. librdkafka's own `https.ca.*` settings take precedence.
    fn add_token_endpoint_tls(&self, config: &mut ClientConfig) -> Result<(), Error> {
        let tls_options = login_modules::tls_options(self.get(JAAS_CONFIG).unwrap_or_default());
        let has_librdkafka_certificates = self.is_set(TOKEN_ENDPOINT.ca_file_setting)
            || self.is_set(TOKEN_ENDPOINT.ca_pem_setting);
        if !has_librdkafka_certificates {
            config
                .add_truststore(&tls_options, &TOKEN_ENDPOINT)
                .map_err(|error| Error::in_source(JAAS_CONFIG, error))?;
            if let Some(certificates) = tls_options.get("ssl.truststore.certificates") {
                config.set(TOKEN_ENDPOINT.ca_pem_setting, &tls::normalize_pem(certificates));
            }
        }

        config.add_pem_trust_hint(&TOKEN_ENDPOINT);
        default_to_system_certificates(config);
        report_unused_options(&tls_options, self.token_flag(), config);
        Ok(())
    }
}

/// URL-encodes the settings `sasl.oauthbearer.client.*`, such as the client's id and secret, the
/// way Java does.
fn url_encode_client_credentials(config: &mut ClientConfig) {
    for Property { name, value, .. } in &mut config.settings {
        if name.starts_with("sasl.oauthbearer.client.") {
            *value = utf8_percent_encode(value, JAVA_URL_ENCODED).to_string().replace(' ', "+");
        }
    }
}

/// Tells the user about the login module's TLS options that librdkafka has no equivalent for, which
/// is all except those of the truststore.
fn report_unused_options(tls_options: &Properties, token_flag: &str, config: &mut ClientConfig) {
    for option in tls_options.entries() {
        let display_name = format!("{} in {JAAS_CONFIG}", option.name);

        let is_client_certificate =
            matches!(option.name.as_str(), "ssl.keystore.location" | "ssl.keystore.key");
        if is_client_certificate {
            let text = format!(
                "{display_name} was not used, since librdkafka sends no certificate to a token \
                 endpoint. Fetch the token with {token_flag}"
            );
            config.failure_hints.push(FailureHint { symptoms: &["OAUTHBEARER token"], text });
        }

        // librdkafka does not know this name, so the client lists it among the ignored properties.
        if !option.name.starts_with("ssl.truststore.") {
            let unknown = Property { name: display_name, value: String::new(), is_from_file: true };
            config.settings.push(unknown);
        }
    }
}

/// On Linux, makes librdkafka trust the system's CA file if no other certificates are set.
///
/// Confluent's Linux builds of librdkafka 2.16 look only at Red Hat's path, even with the value
/// `probe`, and fail on other distributions.
fn default_to_system_certificates(config: &mut ClientConfig) {
    let ca_file = config.get(TOKEN_ENDPOINT.ca_file_setting);
    let uses_default_certificates = ca_file.is_none_or(|file| file == "probe")
        && config.get(TOKEN_ENDPOINT.ca_pem_setting).is_none();
    if cfg!(target_os = "linux")
        && uses_default_certificates
        && let Some(system_ca_file) = openssl_probe::probe().cert_file
    {
        config.settings.push(Property {
            name: TOKEN_ENDPOINT.ca_file_setting.into(),
            value: system_ca_file.to_string_lossy().into(),
            // This lets a librdkafka that does not have the setting ignore it.
            is_from_file: true,
        });
    }
}
