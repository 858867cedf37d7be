//! Certificates, keys and ciphers: from Java's forms to OpenSSL's.

use std::fs::File;
use std::io::Read;
use std::path::Path;

/// Gives PEM its line ends again. A value that is continued with `\` has none, and OpenSSL needs them.
pub(super) fn pem(text: &str) -> String {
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
pub(super) fn ciphers(list: &str) -> String {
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

/// Whether a store is PKCS#12. keytool writes that also into a file named `.jks`, and Java reads it as
/// either type.
pub(super) fn is_pkcs12(path: &str) -> bool {
    const DER_SEQUENCE: u8 = 0x30;
    let mut first = [0];
    // A pipe can be read only once.
    Path::new(path).is_file()
        && File::open(path).and_then(|mut file| file.read_exact(&mut first)).is_ok()
        && first == [DER_SEQUENCE]
}
