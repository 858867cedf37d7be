//! The servers whose TLS certificate librdkafka verifies, and the messages of a failed handshake.

/// A server whose certificate the client checks.
pub(crate) struct TlsServer {
    pub(crate) name: &'static str,
    /// librdkafka's settings for a file of trusted certificates, and for their text.
    pub(crate) settings: [&'static str; 2],
    /// What librdkafka says if the check fails.
    pub(crate) symptoms: &'static [&'static str],
}

pub(crate) const BROKER: TlsServer = TlsServer {
    name: "broker",
    settings: ["ssl.ca.location", "ssl.ca.pem"],
    symptoms: &["certificate verify failed"],
};

pub(crate) const TOKEN_ENDPOINT: TlsServer = TlsServer {
    name: "token endpoint",
    settings: ["https.ca.location", "https.ca.pem"],
    symptoms: &["SSL certificate "],
};

/// What librdkafka says if a broker does not accept the client's certificate.
pub(crate) const CLIENT_CERTIFICATE_REJECTED: &[&str] =
    &["alert bad certificate", "alert certificate "];
