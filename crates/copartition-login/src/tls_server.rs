//! The two kinds of server whose TLS certificate librdkafka verifies: brokers and the OAuth token
//! endpoint. Each has its own settings for trusted certificates, and its own error messages.

/// A kind of server whose certificate the client verifies.
pub(crate) struct TlsServer {
    /// The server's name in messages.
    pub(crate) name: &'static str,
    /// librdkafka's setting for the path of a file with the trusted certificates.
    pub(crate) ca_file_setting: &'static str,
    /// librdkafka's setting for the trusted certificates themselves, as PEM text.
    pub(crate) ca_pem_setting: &'static str,
    /// The substrings of librdkafka's error messages that mean that the verification failed.
    pub(crate) untrusted_symptoms: &'static [&'static str],
}

/// A Kafka broker.
pub(crate) const BROKER: TlsServer = TlsServer {
    name: "broker",
    ca_file_setting: "ssl.ca.location",
    ca_pem_setting: "ssl.ca.pem",
    untrusted_symptoms: &["certificate verify failed"],
};

/// The HTTPS server that issues OAuth tokens.
pub(crate) const TOKEN_ENDPOINT: TlsServer = TlsServer {
    name: "token endpoint",
    ca_file_setting: "https.ca.location",
    ca_pem_setting: "https.ca.pem",
    untrusted_symptoms: &["SSL certificate "],
};
