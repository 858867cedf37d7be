//! Certificates, keys and ciphers: from Java's forms to OpenSSL's.

use base64::prelude::{BASE64_STANDARD, Engine as _};

/// Gives PEM its line ends again. A value that is continued with `\` has none, and OpenSSL needs them.
pub(crate) fn normalize_pem(text: &str) -> String {
    let mut pem = String::new();
    for part in text.split("-----").map(str::trim).filter(|part| !part.is_empty()) {
        if part.starts_with("BEGIN ") || part.starts_with("END ") {
            pem.extend(["-----", part, "-----\n"]);
        } else if part.contains(':') {
            // Headers, as an old encrypted key has them, are only valid in their own lines.
            pem.extend([part, "\n"]);
        } else {
            let base64: Vec<char> = part.chars().filter(|c| !c.is_whitespace()).collect();
            base64.chunks(64).for_each(|line| pem.extend(line.iter().chain(&['\n'])));
        }
    }
    pem
}

/// Returns a list of ciphers with OpenSSL's names. Those of TLS 1.3 are left out, since librdkafka cannot
/// choose among them.
pub(crate) fn to_openssl_ciphers(list: &str) -> String {
    let cipher = |name: &str| match name.strip_prefix("TLS_").or(name.strip_prefix("SSL_")) {
        None => Some(name.to_string()),
        Some(standard) => {
            let (exchange, cipher) = standard.split_once("_WITH_")?;
            let cipher = cipher.replace("AES_", "AES").replace("_CBC", "");
            let cipher = cipher.replace("POLY1305_SHA256", "POLY1305");
            let name = if exchange == "RSA" { cipher } else { format!("{exchange}_{cipher}") };
            Some(name.replace('_', "-"))
        }
    };
    let names = list.split(',').map(str::trim).filter(|name| !name.is_empty());
    names.filter_map(cipher).collect::<Vec<_>>().join(":")
}

/// Encodes DER as PEM. `label` is a kind such as `CERTIFICATE`.
pub(crate) fn to_pem(label: &str, der: &[u8]) -> String {
    normalize_pem(&format!(
        "-----BEGIN {label}-----{}-----END {label}-----",
        BASE64_STANDARD.encode(der)
    ))
}

/// Returns the DER of each certificate in a PEM text.
pub(crate) fn certificates_from_pem(text: &str) -> impl Iterator<Item = Vec<u8>> {
    text.split("-----BEGIN CERTIFICATE-----").skip(1).filter_map(|rest| {
        let base64: String = rest.split('-').next()?.split_whitespace().collect();
        BASE64_STANDARD.decode(base64).ok()
    })
}
