//! PKCS12 stores and X.509 certificates, through the crate `p12-keystore`.

use p12_keystore::error::Error;
use p12_keystore::{Certificate, CertificateBag, Pkcs12Archive, Pkcs12Limits, PrivateKeyBag};

use super::{KeyEntry, PrivateKey, Store, StoreError};

/// Java accepts no longer chain in a handshake.
const MOST_IN_CHAIN: usize = 10;

pub(super) fn parse(bytes: &[u8], password: &str) -> Result<Store, StoreError> {
    // Java has no scrypt, and a file could ask for a gigabyte of memory with it.
    let limits = Pkcs12Limits::default().allow_scrypt(false);
    let archive = Pkcs12Archive::from_pkcs12_with_limits(bytes, password, &limits);
    let Pkcs12Archive { keys, certs, .. } = archive.map_err(|why| match why {
        Error::MacError(_) => StoreError::Password,
        _ => StoreError::OtherPkcs12,
    })?;
    let keys = keys.into_iter().map(|key| entry(key, &certs).ok_or(StoreError::OtherPkcs12));
    let trusted = certs.iter().filter(|bag| bag.trusted).map(|bag| bag.cert.as_der().to_vec());
    Ok(Store { pem: None, trusted: trusted.collect(), keys: keys.collect::<Result<_, _>>()? })
}

/// Finds the certificates of a key, which the file has in any order.
fn entry(key: PrivateKeyBag, bags: &[CertificateBag]) -> Option<KeyEntry> {
    let id = key.local_key_id?;
    let own = bags.iter().find(|bag| bag.local_key_id.as_deref() == Some(id.as_ref()))?;
    let mut chain = vec![&own.cert];
    while let Some(last) = chain.last().filter(|last| last.subject() != last.issuer())
        && let Some(issuer) = bags.iter().find(|bag| bag.cert.subject() == last.issuer())
        && !chain.contains(&&issuer.cert)
        && chain.len() < MOST_IN_CHAIN
    {
        chain.push(&issuer.cert);
    }
    Some(KeyEntry {
        alias: key.friendly_name.unwrap_or_default(),
        chain: chain.into_iter().map(|certificate| certificate.as_der().to_vec()).collect(),
        key: PrivateKey::Pkcs8(key.key.as_der().to_vec()),
    })
}

/// Returns the two names of a certificate, such as `CN=issuing` and `CN=root`.
pub(crate) fn subject_and_issuer(der: &[u8]) -> Option<(String, String)> {
    let certificate = Certificate::from_der(der).ok()?;
    Some((certificate.subject().into(), certificate.issuer().into()))
}
