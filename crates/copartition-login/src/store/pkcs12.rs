//! Parses PKCS12 key stores and X.509 certificates with the crate `p12-keystore`.
//!
//! A PKCS12 file is an unordered set of *bags*, each of which holds a private key or a certificate.
//! This module rebuilds each key's certificate chain from them.

use p12_keystore::error::Error;
use p12_keystore::{Certificate, CertificateBag, Pkcs12Archive, Pkcs12Limits, PrivateKeyBag};
use x509_parser::extensions::ParsedExtension;
use x509_parser::parse_x509_certificate;

use super::{KeyEntry, KeyStore, KeyStoreError, PrivateKey};

/// The longest certificate chain that is built. Java accepts no longer chain in a handshake.
const MAX_CHAIN_LENGTH: usize = 10;

/// Parses and decrypts a PKCS12 file.
pub(super) fn parse(bytes: &[u8], password: &str) -> Result<KeyStore, KeyStoreError> {
    // Java does not support scrypt, and with it a file could demand a gigabyte of memory.
    let limits = Pkcs12Limits::default().allow_scrypt(false);
    let Pkcs12Archive { keys: key_bags, certs: certificate_bags, .. } =
        match Pkcs12Archive::from_pkcs12_with_limits(bytes, password, &limits) {
            Ok(archive) => archive,
            Err(Error::MacError(_)) => return Err(KeyStoreError::WrongPassword),
            Err(_) => return Err(KeyStoreError::UnsupportedPkcs12),
        };

    let trusted_bags = certificate_bags.iter().filter(|bag| bag.trusted);
    let trusted_certificates = trusted_bags.map(|bag| bag.cert.as_der().to_vec()).collect();
    let key_entries = key_bags
        .into_iter()
        .map(|key_bag| build_key_entry(key_bag, &certificate_bags))
        .collect::<Option<_>>()
        .ok_or(KeyStoreError::UnsupportedPkcs12)?;
    Ok(KeyStore { pem: None, trusted_certificates, key_entries })
}

/// Combines a private key with its certificate chain. Returns `None` if no certificate has the
/// key's local id.
fn build_key_entry(key_bag: PrivateKeyBag, bags: &[CertificateBag]) -> Option<KeyEntry> {
    let key_id = key_bag.local_key_id?;
    let leaf = bags.iter().find(|bag| bag.local_key_id.as_deref() == Some(key_id.as_ref()))?;

    // Follow the issuers up to a self-signed root, a missing issuer, or a cycle.
    let mut chain = vec![&leaf.cert];
    while let Some(last) = chain.last()
        && last.subject() != last.issuer()
        && let Some(issuer) = find_issuer(last, bags)
        && !chain.contains(&issuer)
        && chain.len() < MAX_CHAIN_LENGTH
    {
        chain.push(issuer);
    }

    Some(KeyEntry {
        alias: key_bag.friendly_name.unwrap_or_default(),
        chain: chain.into_iter().map(|certificate| certificate.as_der().to_vec()).collect(),
        private_key: PrivateKey::Pkcs8(key_bag.key.as_der().to_vec()),
    })
}

/// How a possible issuer's key identifier compares with the one that a certificate names. The best
/// result comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum KeyIdMatch {
    Same,
    /// One of the two certificates has no key identifier.
    Unknown,
    Different,
}

/// Returns the certificate in `bags` that has issued `certificate`.
///
/// A renewed CA keeps its subject, so several certificates may have the issuer's name. The key
/// identifier then decides, as in OpenJDK's `PKCS12KeyStore`.
fn find_issuer<'a>(
    certificate: &Certificate,
    bags: &'a [CertificateBag],
) -> Option<&'a Certificate> {
    let issuer_key_id = read_key_ids(certificate).authority;
    let candidates = bags
        .iter()
        .map(|bag| &bag.cert)
        .filter(|candidate| candidate.subject() == certificate.issuer());
    candidates.min_by_key(|candidate| match (issuer_key_id, read_key_ids(candidate).subject) {
        (Some(expected), Some(actual)) if expected == actual => KeyIdMatch::Same,
        (Some(_), Some(_)) => KeyIdMatch::Different,
        _ => KeyIdMatch::Unknown,
    })
}

/// The key identifiers in a certificate's extensions, each of which is optional.
#[derive(Default)]
struct KeyIds<'a> {
    /// The identifier of the certificate's own key.
    subject: Option<&'a [u8]>,
    /// The identifier of the key that has signed the certificate.
    authority: Option<&'a [u8]>,
}

fn read_key_ids(certificate: &Certificate) -> KeyIds<'_> {
    let mut ids = KeyIds::default();
    let Ok((_, parsed)) = parse_x509_certificate(certificate.as_der()) else { return ids };
    for extension in parsed.extensions() {
        match extension.parsed_extension() {
            ParsedExtension::SubjectKeyIdentifier(id) => ids.subject = Some(id.0),
            ParsedExtension::AuthorityKeyIdentifier(authority) => {
                ids.authority = authority.key_identifier.as_ref().map(|id| id.0);
            }
            _ => {}
        }
    }
    ids
}

/// Returns the subject and the issuer of a certificate in DER, such as `CN=issuing` and `CN=root`.
pub(crate) fn subject_and_issuer(der: &[u8]) -> Option<(String, String)> {
    let certificate = Certificate::from_der(der).ok()?;
    Some((certificate.subject().into(), certificate.issuer().into()))
}
