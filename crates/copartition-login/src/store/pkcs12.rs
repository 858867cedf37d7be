//! Parses PKCS12 key stores and X.509 certificates with the crate `p12-keystore`.
//!
//! A PKCS12 file is an unordered set of *bags*, each of which holds a private key or a certificate.
//! This module rebuilds each key's certificate chain from them.

use der::asn1::AnyRef;
use der::{Decode, TagNumber, Tagged};
use p12_keystore::error::Error;
use p12_keystore::{Certificate, CertificateBag, Pkcs12Archive, Pkcs12Limits, PrivateKeyBag};

use super::{KeyEntry, KeyStore, KeyStoreError, PrivateKey};

/// The longest certificate chain that is built. Java accepts no longer chain in a handshake.
const MAX_CHAIN_LENGTH: usize = 10;

/// The object identifier 2.5.29.14 in DER: the extension that identifies a certificate's own key.
const SUBJECT_KEY_ID: &[u8] = &[0x55, 29, 14];
/// The object identifier 2.5.29.35 in DER: the extension that identifies the issuer's key.
const AUTHORITY_KEY_ID: &[u8] = &[0x55, 29, 35];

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
    let issuer_key_id = authority_key_id(certificate);
    let candidates = bags
        .iter()
        .map(|bag| &bag.cert)
        .filter(|candidate| candidate.subject() == certificate.issuer());
    candidates.min_by_key(|candidate| {
        match (issuer_key_id, find_extension(candidate, SUBJECT_KEY_ID)) {
            (Some(expected), Some(actual)) if expected == actual.value() => KeyIdMatch::Same,
            (Some(_), Some(_)) => KeyIdMatch::Different,
            _ => KeyIdMatch::Unknown,
        }
    })
}

/// Returns the identifier of the key that has signed a certificate. It is the field with the tag 0
/// in the authority key identifier extension.
fn authority_key_id(certificate: &Certificate) -> Option<&[u8]> {
    let fields = sequence_fields(find_extension(certificate, AUTHORITY_KEY_ID)?);
    fields.into_iter().find(|field| field.tag().number() == TagNumber(0)).map(AnyRef::value)
}

/// Returns the value of a certificate's extension. RFC 5280, section 4.1, defines the structure.
fn find_extension<'a>(certificate: &'a Certificate, object_id: &[u8]) -> Option<AnyRef<'a>> {
    // The first field of a certificate is the signed part, whose last field wraps the extensions.
    let signed_part = *sequence_fields(AnyRef::from_der(certificate.as_der()).ok()?).first()?;
    let extensions = sequence_fields(unwrap_last_field(signed_part)?);

    // The first field of an extension is its object identifier, and the last wraps its value.
    let extension = extensions.into_iter().find(|extension| {
        sequence_fields(*extension).first().is_some_and(|id| id.value() == object_id)
    })?;
    unwrap_last_field(extension)
}

/// Parses the content of a DER sequence's last field as another DER value.
fn unwrap_last_field(sequence: AnyRef<'_>) -> Option<AnyRef<'_>> {
    AnyRef::from_der(sequence_fields(sequence).pop()?.value()).ok()
}

/// Returns the fields of a DER sequence, or nothing if the value is not a valid sequence.
fn sequence_fields(sequence: AnyRef<'_>) -> Vec<AnyRef<'_>> {
    sequence.decode_as().unwrap_or_default()
}

/// Returns the subject and the issuer of a certificate in DER, such as `CN=issuing` and `CN=root`.
pub(crate) fn subject_and_issuer(der: &[u8]) -> Option<(String, String)> {
    let certificate = Certificate::from_der(der).ok()?;
    Some((certificate.subject().into(), certificate.issuer().into()))
}
