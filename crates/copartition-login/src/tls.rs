//! Converts certificates, private keys and cipher names from Java's forms to OpenSSL's.
//!
//! DER is the binary encoding of a certificate or key. PEM is DER in base64, between a `BEGIN` line
//! and an `END` line.

use base64::prelude::{BASE64_STANDARD, Engine as _};

/// The number of base64 characters in each line of PEM.
const PEM_LINE_LENGTH: usize = 64;

/// Restores the line breaks of PEM text. A property value that was continued with `\` has none, and
/// OpenSSL needs them.
pub(crate) fn normalize_pem(text: &str) -> String {
    let mut pem = String::new();
    for section in text.split("-----").map(str::trim).filter(|section| !section.is_empty()) {
        if section.starts_with("BEGIN ") || section.starts_with("END ") {
            pem.extend(["-----", section, "-----\n"]);
        } else if section.contains(':') {
            // An old encrypted key has `Name: value` headers. They are only valid on lines of their
            // own, so this section must not be wrapped again.
            pem.extend([section, "\n"]);
        } else {
            let base64: Vec<char> = section.chars().filter(|c| !c.is_whitespace()).collect();
            for line in base64.chunks(PEM_LINE_LENGTH) {
                pem.extend(line);
                pem.push('\n');
            }
        }
    }
    pem
}

/// Encodes DER as PEM. `label` names the content, such as `CERTIFICATE`.
pub(crate) fn to_pem(label: &str, der: &[u8]) -> String {
    let base64 = BASE64_STANDARD.encode(der);
    normalize_pem(&format!("-----BEGIN {label}-----{base64}-----END {label}-----"))
}

/// Returns the DER of each certificate in a PEM text, and skips those with invalid base64.
pub(crate) fn certificates_from_pem(pem: &str) -> impl Iterator<Item = Vec<u8>> {
    pem.split("-----BEGIN CERTIFICATE-----").skip(1).filter_map(|after_begin_line| {
        let base64: String = after_begin_line.split('-').next()?.split_whitespace().collect();
        BASE64_STANDARD.decode(base64).ok()
    })
}

/// Converts Java's comma-separated list of cipher suites to OpenSSL's colon-separated list. The
/// suites of TLS 1.3 are dropped, because librdkafka cannot choose among them.
pub(crate) fn to_openssl_ciphers(java_list: &str) -> String {
    let names = java_list.split(',').map(str::trim).filter(|name| !name.is_empty());
    names.filter_map(to_openssl_cipher).collect::<Vec<_>>().join(":")
}

/// Converts a standard name such as `TLS_RSA_WITH_AES_128_CBC_SHA` to OpenSSL's `AES128-SHA`.
///
/// Returns `None` for a suite of TLS 1.3, whose name has no `_WITH_`. A name that starts with
/// neither `TLS_` nor `SSL_` is already in OpenSSL's syntax, and is returned unchanged.
fn to_openssl_cipher(name: &str) -> Option<String> {
    let Some(standard_name) = name.strip_prefix("TLS_").or(name.strip_prefix("SSL_")) else {
        return Some(name.into());
    };

    let (key_exchange, cipher) = standard_name.split_once("_WITH_")?;
    let cipher =
        cipher.replace("AES_", "AES").replace("_CBC", "").replace("POLY1305_SHA256", "POLY1305");
    // OpenSSL omits the key exchange if it is plain RSA.
    let name = if key_exchange == "RSA" { cipher } else { format!("{key_exchange}_{cipher}") };
    Some(name.replace('_', "-"))
}
