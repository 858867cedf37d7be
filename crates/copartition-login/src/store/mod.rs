//! Reads Java's truststores and keystores into memory.

mod jks;
#[cfg_attr(target_family = "wasm", path = "no_pkcs12.rs")]
mod pkcs12;

use copartition_message::shell_quote;

pub(crate) use self::pkcs12::subject_and_issuer;
use crate::{text_file, tls};

/// The content of a JKS, PKCS12 or PEM file.
#[derive(Default)]
pub struct KeyStore {
    /// The text of a PEM file, which needs no conversion.
    pem: Option<String>,
    /// The certificates that are marked as trusted, in DER.
    trusted: Vec<Vec<u8>>,
    keys: Vec<KeyEntry>,
}

/// A private key with its certificate.
pub struct KeyEntry {
    pub(crate) alias: String,
    /// The key's own certificate, and then each one's issuer.
    chain: Vec<Vec<u8>>,
    key: PrivateKey,
}

enum PrivateKey {
    #[cfg_attr(target_family = "wasm", expect(dead_code, reason = "it reads no PKCS12"))]
    Pkcs8(Vec<u8>),
    /// In JKS, each key has a password of its own.
    Protected(Vec<u8>),
}

/// Why a store was not read.
pub enum KeyStoreError {
    /// The file cannot be opened, or is too large. The text names it.
    Unreadable(String),
    /// The password does not match the checksum.
    WrongPassword,
    /// The password of the private key does not match its checksum.
    WrongKeyPassword,
    /// A truststore has nothing to trust.
    NoCertificate,
    /// The file ends early, or is no store at all.
    Damaged,
    /// The store has the type JCEKS.
    Jceks,
    /// A PKCS12 file has a rare cipher or encoding, or is damaged.
    UnsupportedPkcs12,
}

impl KeyStore {
    /// Reads a file. The content tells the type, because keytool writes
    /// PKCS12 into files named `.jks` too, and Java reads either type as the other.
    ///
    /// # Errors
    ///
    /// [`KeyStoreError::message`] has the way out of each.
    pub fn read(path: &str, password: Option<&str>) -> Result<Self, KeyStoreError> {
        let bytes = text_file::read_bytes(path.as_ref());
        Self::parse(&bytes.map_err(|why| KeyStoreError::Unreadable(why.to_string()))?, password)
    }

    /// Parses the content of a file.
    ///
    /// # Errors
    ///
    /// [`KeyStoreError::message`] has the way out of each.
    pub fn parse(bytes: &[u8], password: Option<&str>) -> Result<Self, KeyStoreError> {
        const DER_SEQUENCE: u8 = 0x30;
        let text = String::from_utf8_lossy(bytes);
        match *bytes {
            [0xfe, 0xed, 0xfe, 0xed, ..] => jks::parse(bytes, password),
            [0xce, 0xce, 0xce, 0xce, ..] => Err(KeyStoreError::Jceks),
            _ if text.contains("-----BEGIN ") => {
                Ok(Self { pem: Some(text.into()), ..Self::default() })
            }
            [DER_SEQUENCE, ..] => pkcs12::parse(bytes, password.unwrap_or_default()),
            _ => Err(KeyStoreError::Damaged),
        }
    }

    /// Returns the file's text if it is PEM.
    pub fn as_pem(&self) -> Option<&str> {
        self.pem.as_deref()
    }

    /// Returns what Java trusts, as PEM: the trusted certificates, and the own certificate of each key.
    ///
    /// # Errors
    ///
    /// There is none. A client would then trust the system's certificates instead.
    pub fn trusted_certificates_pem(&self) -> Result<String, KeyStoreError> {
        let of_keys = self.keys.iter().filter_map(|key| key.chain.first());
        let pem = self
            .pem
            .clone()
            .unwrap_or_else(|| certificates_pem(self.trusted.iter().chain(of_keys)));
        if pem.is_empty() { Err(KeyStoreError::NoCertificate) } else { Ok(pem) }
    }

    /// Returns the private keys of a JKS or PKCS12 file, in its order.
    pub fn key_entries(&self) -> &[KeyEntry] {
        &self.keys
    }
}

impl KeyEntry {
    /// Returns the certificate and its issuers as PEM.
    pub fn chain_pem(&self) -> String {
        certificates_pem(self.chain.iter())
    }

    /// Returns the private key as PEM, without encryption.
    ///
    /// # Errors
    ///
    /// The key has another password.
    pub fn private_key_pem(&self, password: Option<&str>) -> Result<String, KeyStoreError> {
        let der = match &self.key {
            PrivateKey::Pkcs8(der) => der,
            PrivateKey::Protected(bytes) => &jks::decrypt(bytes, password.unwrap_or_default())?,
        };
        Ok(tls::to_pem("PRIVATE KEY", der))
    }
}

fn certificates_pem<'a>(certificates: impl Iterator<Item = &'a Vec<u8>>) -> String {
    certificates.map(|der| tls::to_pem("CERTIFICATE", der)).collect()
}

impl KeyStoreError {
    /// Says what is wrong with the file `path`, and the way out. `store` is how the names of its
    /// properties start, such as `ssl.truststore`.
    pub fn message(&self, store: &str, path: &str) -> String {
        let wanted = format!("{path}: {store}.location must be JKS, PKCS12 or PEM");
        match self {
            Self::Unreadable(why) => format!("{store}.location: {why}"),
            Self::WrongPassword => format!(
                "{path}: {store}.password must be the password of this store, got another or none; \
                 if it is right, the file is damaged"
            ),
            Self::WrongKeyPassword => format!(
                "{path}: {}.password must be the password of this store's private key, got another \
                 or none",
                store.trim_end_matches("store")
            ),
            Self::NoCertificate => format!(
                "{path}: {store}.location must have a trusted certificate, got none; {} adds one",
                import_command(path, 0)
            ),
            Self::Damaged => format!(
                "{wanted}, got a damaged file or another kind; get it again, and decode it if it is \
                 base64"
            ),
            Self::Jceks => {
                format!(
                    "{wanted}, got JCEKS; {}",
                    conversion_hint(store, path, "-srcstoretype JCEKS")
                )
            }
            Self::UnsupportedPkcs12 => format!(
                "{wanted}, got a damaged file, another kind, or PKCS12 with a rare cipher; if Java \
                 reads it, {}",
                conversion_hint(store, path, "-srcstoretype PKCS12")
            ),
        }
    }
}

/// Says how to write a new store from a file. keytool reads all that Java reads, which OpenSSL does not.
pub(crate) fn conversion_hint(store: &str, path: &str, options: &str) -> String {
    let new = format!("{}-new.jks", store.rsplit('.').next().unwrap_or_default());
    format!(
        "`keytool -importkeystore -srckeystore {} {options} -destkeystore {new} -deststoretype JKS` \
         writes a new store: give it the same password, and set {store}.location={new}",
        shell_quote(path)
    )
}

/// Returns the command that adds `ca.pem` to a truststore. The number of its certificates makes a new
/// alias each time.
pub(crate) fn import_command(path: &str, certificates: usize) -> String {
    format!(
        "`keytool -importcert -alias added-{certificates} -file ca.pem -keystore {}`",
        shell_quote(path)
    )
}
