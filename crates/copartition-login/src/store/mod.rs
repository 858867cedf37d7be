//! Reads Java's truststores and keystores into memory, and converts their content to PEM.
//!
//! A truststore holds the certificates that a client trusts. A keystore holds the client's own
//! private key and certificate. Both use the same file formats: JKS, PKCS12 or PEM.

mod jks;
#[cfg_attr(target_family = "wasm", path = "no_pkcs12.rs")]
mod pkcs12;

use copartition_message::shell_quote;

pub(crate) use self::pkcs12::subject_and_issuer;
use crate::{text_file, tls};

const JKS_MAGIC: &[u8] = &[0xfe, 0xed, 0xfe, 0xed];
const JCEKS_MAGIC: &[u8] = &[0xce, 0xce, 0xce, 0xce];
/// A PKCS12 file has no magic number. It starts with the DER tag of a sequence.
const DER_SEQUENCE_TAG: u8 = 0x30;

/// The content of a truststore or keystore in the format JKS, PKCS12 or PEM.
#[derive(Default)]
pub struct KeyStore {
    /// The text of a PEM file. It needs no conversion, so the other fields are empty then.
    pem: Option<String>,
    /// The certificates that are marked as trusted, in DER.
    trusted_certificates: Vec<Vec<u8>>,
    key_entries: Vec<KeyEntry>,
}

/// A private key in a [`KeyStore`], with its certificate chain.
pub struct KeyEntry {
    /// The entry's name in the store.
    pub(crate) alias: String,
    /// The key's own certificate, followed by the issuer of each certificate, in DER.
    chain: Vec<Vec<u8>>,
    private_key: PrivateKey,
}

/// The bytes of a private key.
enum PrivateKey {
    /// An unencrypted key, as PKCS #8 in DER.
    #[cfg_attr(target_family = "wasm", expect(dead_code, reason = "WebAssembly reads no PKCS12"))]
    Pkcs8(Vec<u8>),
    /// A key that is still encrypted, because each key in a JKS file has its own password.
    JksEncrypted(Vec<u8>),
}

/// The reason why a [`KeyStore`] cannot be used. [`message`](Self::message) words it for the user.
pub enum KeyStoreError {
    /// The file cannot be read, or is too large. The message names the file.
    Unreadable(String),
    /// The store's password does not match the file's checksum.
    WrongPassword,
    /// The private key's password does not match the key's checksum.
    WrongKeyPassword,
    /// A truststore contains no certificate.
    NoCertificate,
    /// The file is truncated, or is not a key store.
    Damaged,
    /// The store has the format JCEKS, which is not supported.
    Jceks,
    /// A PKCS12 file uses a rare cipher or encoding, or is damaged.
    UnsupportedPkcs12,
}

impl KeyStore {
    /// Reads the file at `path`, and parses it like [`parse`](Self::parse).
    ///
    /// # Errors
    ///
    /// The file cannot be read, or `parse` rejects its content.
    pub fn read(path: &str, password: Option<&str>) -> Result<Self, KeyStoreError> {
        let bytes = text_file::read_bytes(path.as_ref())
            .map_err(|error| KeyStoreError::Unreadable(error.to_string()))?;
        Self::parse(&bytes, password)
    }

    /// Parses the content of a key store file.
    ///
    /// The format is detected from the content. keytool also writes PKCS12 into files that are
    /// named `.jks`, and Java accepts either format when the other is declared.
    ///
    /// # Errors
    ///
    /// The file is damaged or has an unsupported format, or the password is wrong.
    pub fn parse(bytes: &[u8], password: Option<&str>) -> Result<Self, KeyStoreError> {
        if bytes.starts_with(JKS_MAGIC) {
            return jks::parse(bytes, password);
        }
        if bytes.starts_with(JCEKS_MAGIC) {
            return Err(KeyStoreError::Jceks);
        }

        let text = text_file::decode(bytes);
        if text.contains("-----BEGIN ") {
            Ok(Self { pem: Some(text), ..Self::default() })
        } else if bytes.first() == Some(&DER_SEQUENCE_TAG) {
            pkcs12::parse(bytes, password.unwrap_or_default())
        } else {
            Err(KeyStoreError::Damaged)
        }
    }

    /// Returns the file's text if its format is PEM.
    pub fn as_pem(&self) -> Option<&str> {
        self.pem.as_deref()
    }

    /// Returns the certificates that Java trusts in this store, as PEM. These are the certificates
    /// that are marked as trusted, and each private key's own certificate.
    ///
    /// # Errors
    ///
    /// The store has no such certificate. With an empty result, the client would trust the system's
    /// certificates instead.
    pub fn trusted_certificates_pem(&self) -> Result<String, KeyStoreError> {
        if let Some(pem) = &self.pem {
            return Ok(pem.clone());
        }

        let key_certificates = self.key_entries.iter().filter_map(|entry| entry.chain.first());
        let pem = certificates_to_pem(self.trusted_certificates.iter().chain(key_certificates));
        if pem.is_empty() { Err(KeyStoreError::NoCertificate) } else { Ok(pem) }
    }

    /// Returns the private keys of a JKS or PKCS12 file, in the file's order.
    pub fn key_entries(&self) -> &[KeyEntry] {
        &self.key_entries
    }
}

impl KeyEntry {
    /// Returns the key's certificate and its issuers as PEM.
    pub fn chain_pem(&self) -> String {
        certificates_to_pem(self.chain.iter())
    }

    /// Returns the private key as unencrypted PEM. Only a key from a JKS file needs `password`.
    ///
    /// # Errors
    ///
    /// The password is wrong, or the encrypted key is damaged.
    pub fn private_key_pem(&self, password: Option<&str>) -> Result<String, KeyStoreError> {
        let der = match &self.private_key {
            PrivateKey::Pkcs8(der) => der,
            PrivateKey::JksEncrypted(bytes) => &jks::decrypt(bytes, password.unwrap_or_default())?,
        };
        Ok(tls::to_pem("PRIVATE KEY", der))
    }
}

fn certificates_to_pem<'a>(certificates: impl Iterator<Item = &'a Vec<u8>>) -> String {
    certificates.map(|der| tls::to_pem("CERTIFICATE", der)).collect()
}

impl KeyStoreError {
    /// Returns the message for the user about the store at `path`, with a suggested fix. `prefix`
    /// is the common start of the store's property names, such as `ssl.truststore`.
    pub fn message(&self, prefix: &str, path: &str) -> String {
        let format_requirement = format!("{path}: {prefix}.location must be JKS, PKCS12 or PEM");
        match self {
            Self::Unreadable(error) => format!("{prefix}.location: {error}"),
            Self::WrongPassword => format!(
                "{path}: {prefix}.password is wrong or missing; if the password is correct, the \
                 file is damaged"
            ),
            Self::WrongKeyPassword => {
                // The password of a key in `ssl.keystore` is `ssl.key.password`.
                let key_prefix = prefix.trim_end_matches("store");
                format!(
                    "{path}: {key_prefix}.password is wrong or missing: it must be the password \
                     of this store's private key"
                )
            }
            Self::NoCertificate => format!(
                "{path}: {prefix}.location contains no trusted certificate; add one with {}",
                import_command(path, 0)
            ),
            Self::Damaged => format!(
                "{format_requirement}, but the file is damaged or in another format; get a fresh \
                 copy, and decode it if it is base64"
            ),
            Self::Jceks => format!(
                "{format_requirement}, got JCEKS; {}",
                conversion_hint(prefix, path, "-srcstoretype JCEKS")
            ),
            Self::UnsupportedPkcs12 => format!(
                "{format_requirement}, but the file is damaged, in another format, or PKCS12 with \
                 an unsupported cipher; if Java can read it, {}",
                conversion_hint(prefix, path, "-srcstoretype PKCS12")
            ),
        }
    }
}

/// Returns a hint that tells the user how to copy the store at `path` into a new JKS file. It uses
/// keytool, which can read every store that Java reads, unlike OpenSSL.
///
/// `prefix` is the common start of the store's property names, such as `ssl.keystore`.
pub(crate) fn conversion_hint(prefix: &str, path: &str, keytool_options: &str) -> String {
    let new_path = format!("{}-new.jks", prefix.rsplit('.').next().unwrap_or_default());
    format!(
        "`keytool -importkeystore -srckeystore {} {keytool_options} -destkeystore {new_path} \
         -deststoretype JKS` writes a new store: give it the same password, and set \
         {prefix}.location={new_path}",
        shell_quote(path)
    )
}

/// Returns the keytool command that adds `ca.pem` to the truststore at `path`. The new alias
/// contains the store's current number of certificates, so that it differs each time.
pub(crate) fn import_command(path: &str, certificate_count: usize) -> String {
    format!(
        "`keytool -importcert -alias added-{certificate_count} -file ca.pem -keystore {}`",
        shell_quote(path)
    )
}
