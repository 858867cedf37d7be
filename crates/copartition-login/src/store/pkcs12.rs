//! PKCS12 stores and X.509 certificates, through the crate `p12-keystore`.

use der::asn1::AnyRef;
use der::{Decode, TagNumber, Tagged};
use p12_keystore::error::Error;
use p12_keystore::{Certificate, CertificateBag, Pkcs12Archive, Pkcs12Limits, PrivateKeyBag};

use super::{KeyEntry, KeyStore, KeyStoreError, PrivateKey};

/// Java accepts no longer chain in a handshake.
const MOST_IN_CHAIN: usize = 10;

// These are the object identifiers 2.5.29.14 and 2.5.29.35 in DER.
const SUBJECT_KEY_ID: &[u8] = &[0x55, 29, 14];
const AUTHORITY_KEY_ID: &[u8] = &[0x55, 29, 35];

pub(super) fn parse(bytes: &[u8], password: &str) -> Result<KeyStore, KeyStoreError> {
    // Java has no scrypt, and a file could ask for a gigabyte of memory with it.
    let limits = Pkcs12Limits::default().allow_scrypt(false);
    let archive = Pkcs12Archive::from_pkcs12_with_limits(bytes, password, &limits);
    let Pkcs12Archive { keys, certs, .. } = archive.map_err(|why| match why {
        Error::MacError(_) => KeyStoreError::WrongPassword,
        _ => KeyStoreError::UnsupportedPkcs12,
    })?;
    let keys =
        keys.into_iter().map(|key| entry(key, &certs).ok_or(KeyStoreError::UnsupportedPkcs12));
    let trusted = certs.iter().filter(|bag| bag.trusted).map(|bag| bag.cert.as_der().to_vec());
    Ok(KeyStore { pem: None, trusted: trusted.collect(), keys: keys.collect::<Result<_, _>>()? })
}

/// Finds the certificates of a key, which the file has in any order.
fn entry(key: PrivateKeyBag, bags: &[CertificateBag]) -> Option<KeyEntry> {
    let id = key.local_key_id?;
    let own = bags.iter().find(|bag| bag.local_key_id.as_deref() == Some(id.as_ref()))?;
    let mut chain = vec![&own.cert];
    while let Some(last) = chain.last().filter(|last| last.subject() != last.issuer())
        && let Some(issuer) = issuer_of(last, bags)
        && !chain.contains(&issuer)
        && chain.len() < MOST_IN_CHAIN
    {
        chain.push(issuer);
    }
    Some(KeyEntry {
        alias: key.friendly_name.unwrap_or_default(),
        chain: chain.into_iter().map(|certificate| certificate.as_der().to_vec()).collect(),
        key: PrivateKey::Pkcs8(key.key.as_der().to_vec()),
    })
}

/// A renewed CA keeps its subject, so the identifier of its key decides, as in OpenJDK's `PKCS12KeyStore`.
fn issuer_of<'a>(certificate: &Certificate, bags: &'a [CertificateBag]) -> Option<&'a Certificate> {
    let wanted = issuer_key_id(certificate);
    let named = bags.iter().map(|bag| &bag.cert).filter(|it| it.subject() == certificate.issuer());
    named.min_by_key(|issuer| match wanted.zip(extension(issuer, SUBJECT_KEY_ID)) {
        Some((wanted, own)) if wanted == own.value() => 0,
        None => 1,
        Some(_) => 2,
    })
}

fn issuer_key_id(certificate: &Certificate) -> Option<&[u8]> {
    let fields = fields(extension(certificate, AUTHORITY_KEY_ID)?);
    fields.into_iter().find(|it| it.tag().number() == TagNumber(0)).map(AnyRef::value)
}

/// Returns the value of an extension. The layout is that of RFC 5280, section 4.1.
fn extension<'a>(certificate: &'a Certificate, id: &[u8]) -> Option<AnyRef<'a>> {
    let last_unwrapped = |sequence| AnyRef::from_der(fields(sequence).pop()?.value()).ok();
    let signed_part = *fields(AnyRef::from_der(certificate.as_der()).ok()?).first()?;
    let mut extensions = fields(last_unwrapped(signed_part)?).into_iter();
    last_unwrapped(extensions.find(|it| fields(*it).first().is_some_and(|own| own.value() == id))?)
}

fn fields(sequence: AnyRef<'_>) -> Vec<AnyRef<'_>> {
    sequence.decode_as().unwrap_or_default()
}

/// Returns the two names of a certificate, such as `CN=issuing` and `CN=root`.
pub(crate) fn subject_and_issuer(der: &[u8]) -> Option<(String, String)> {
    let certificate = Certificate::from_der(der).ok()?;
    Some((certificate.subject().into(), certificate.issuer().into()))
}
