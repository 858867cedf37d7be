//! Java's own format of a store.
//!
//! The crate `jks` 0.3.3 is not used: it allocates whatever size a damaged file claims, and it rejects
//! passwords outside ASCII. The layout is that of OpenJDK's `JavaKeyStore` and `KeyProtector`.

use der::Decode;
use der::asn1::AnyRef;
use sha1::{Digest, Sha1};

use super::{KeyEntry, KeyStore, KeyStoreError, PrivateKey};

const DIGEST_BYTES: usize = 20;
const PRIVATE_KEY: u32 = 1;
const TRUSTED_CERTIFICATE: u32 = 2;
/// The format puts these words between the password and the content of its checksum.
const CHECKSUM_SALT: &[u8] = b"Mighty Aphrodite";

/// Parses a file. Like Java, it compares the checksum only if there is a password.
pub(super) fn parse(bytes: &[u8], password: Option<&str>) -> Result<KeyStore, KeyStoreError> {
    let mut reader = Reader { rest: bytes, version: 0 };
    let store = reader.store().ok_or(KeyStoreError::Damaged)?;
    let (content, _) = bytes.split_at(bytes.len() - reader.rest.len());
    let checksum = reader.bytes(DIGEST_BYTES).ok_or(KeyStoreError::Damaged)?;
    match password {
        Some(it) if digest(it, &[CHECKSUM_SALT, content]) != checksum => {
            Err(KeyStoreError::WrongPassword)
        }
        _ => Ok(store),
    }
}

/// Decrypts a private key, which is stored as a salt, the encrypted bytes and a checksum.
pub(super) fn decrypt(protected: &[u8], password: &str) -> Result<Vec<u8>, KeyStoreError> {
    let fields = Vec::<AnyRef<'_>>::from_der(protected).unwrap_or_default();
    let [_algorithm, data] = fields.as_slice() else { return Err(KeyStoreError::Damaged) };
    let (salt, rest) = data.value().split_first_chunk().ok_or(KeyStoreError::Damaged)?;
    let (encrypted, checksum) = rest.split_last_chunk().ok_or(KeyStoreError::Damaged)?;
    let blocks = std::iter::successors(Some(*salt), |last| Some(digest(password, &[last])));
    let key_stream = blocks.skip(1).flatten();
    let key: Vec<u8> = encrypted.iter().zip(key_stream).map(|(byte, mask)| byte ^ mask).collect();
    if digest(password, &[&key]) == *checksum {
        Ok(key)
    } else {
        Err(KeyStoreError::WrongKeyPassword)
    }
}

fn digest(password: &str, parts: &[&[u8]]) -> [u8; DIGEST_BYTES] {
    let mut sha1 = Sha1::new();
    password.encode_utf16().for_each(|unit| sha1.update(unit.to_be_bytes()));
    parts.iter().for_each(|part| sha1.update(part));
    sha1.finalize().into()
}

/// Each method returns `None` if the file ends early or has an unknown value.
struct Reader<'a> {
    rest: &'a [u8],
    version: u32,
}

impl<'a> Reader<'a> {
    fn store(&mut self) -> Option<KeyStore> {
        let _magic = self.number()?;
        self.version = self.number().filter(|version| [1, 2].contains(version))?;
        let mut store = KeyStore::default();
        for _ in 0..self.number()? {
            let (kind, alias, _created) = (self.number()?, self.text()?, self.bytes(8)?);
            match kind {
                PRIVATE_KEY => {
                    let key = PrivateKey::Protected(self.block()?);
                    let chain = (0..self.number()?).map(|_| self.certificate());
                    store.keys.push(KeyEntry { alias, chain: chain.collect::<Option<_>>()?, key });
                }
                TRUSTED_CERTIFICATE => store.trusted.push(self.certificate()?),
                _ => return None,
            }
        }
        Some(store)
    }

    fn certificate(&mut self) -> Option<Vec<u8>> {
        if self.version == 2 {
            let _type = self.text()?;
        }
        self.block()
    }

    fn block(&mut self) -> Option<Vec<u8>> {
        let length = usize::try_from(self.number()?).ok()?;
        Some(self.bytes(length)?.to_vec())
    }

    fn text(&mut self) -> Option<String> {
        let length = u16::from_be_bytes(self.bytes(2)?.try_into().ok()?);
        Some(String::from_utf8_lossy(self.bytes(length.into())?).into())
    }

    fn number(&mut self) -> Option<u32> {
        Some(u32::from_be_bytes(self.bytes(4)?.try_into().ok()?))
    }

    fn bytes(&mut self, count: usize) -> Option<&'a [u8]> {
        self.rest.split_off(..count)
    }
}
