//! Parses JKS, Java's own format for key stores.
//!
//! The format is defined by OpenJDK's `JavaKeyStore` and `KeyProtector`. We do not use the crate
//! `jks` 0.3.3, because it allocates whatever size a damaged file claims, and rejects passwords
//! outside ASCII.

use der::Decode;
use der::asn1::AnyRef;
use sha1::{Digest, Sha1};

use super::{KeyEntry, KeyStore, KeyStoreError, PrivateKey};

/// The length of a SHA-1 digest, which is also the length of JKS's checksums and salts.
const DIGEST_BYTES: usize = 20;

/// The tag of an entry with a private key and its certificate chain.
const PRIVATE_KEY_TAG: u32 = 1;
/// The tag of an entry with one trusted certificate.
const TRUSTED_CERTIFICATE_TAG: u32 = 2;

/// The file's checksum is the digest of the password, these fixed words, and the content.
const CHECKSUM_SALT: &[u8] = b"Mighty Aphrodite";

/// Parses a JKS file. Like Java, this verifies the file's checksum only if there is a password.
pub(super) fn parse(bytes: &[u8], password: Option<&str>) -> Result<KeyStore, KeyStoreError> {
    let mut reader = JksReader { unread: bytes, version: 0 };
    let store = reader.read_store().ok_or(KeyStoreError::Damaged)?;

    let (content, _) = bytes.split_at(bytes.len() - reader.unread.len());
    let checksum = reader.read_bytes(DIGEST_BYTES).ok_or(KeyStoreError::Damaged)?;
    if let Some(password) = password
        && digest(password, &[CHECKSUM_SALT, content]) != checksum
    {
        return Err(KeyStoreError::WrongPassword);
    }
    Ok(store)
}

/// Decrypts the private key of a JKS entry, and returns it as PKCS #8 in DER.
///
/// The encrypted data consists of a salt, the key XORed with a key stream, and a checksum. The key
/// stream is a chain of digests, which starts with the digest of the password and the salt.
pub(super) fn decrypt(encrypted_key_info: &[u8], password: &str) -> Result<Vec<u8>, KeyStoreError> {
    let fields = Vec::<AnyRef<'_>>::from_der(encrypted_key_info).unwrap_or_default();
    let [_algorithm, data] = fields.as_slice() else { return Err(KeyStoreError::Damaged) };
    let (salt, rest) = data.value().split_first_chunk().ok_or(KeyStoreError::Damaged)?;
    let (ciphertext, checksum) = rest.split_last_chunk().ok_or(KeyStoreError::Damaged)?;

    let salt_and_digests =
        std::iter::successors(Some(*salt), |previous| Some(digest(password, &[previous])));
    let key_stream = salt_and_digests.skip(1).flatten();
    let key: Vec<u8> = ciphertext.iter().zip(key_stream).map(|(byte, mask)| byte ^ mask).collect();

    if digest(password, &[&key]) != *checksum {
        return Err(KeyStoreError::WrongKeyPassword);
    }
    Ok(key)
}

/// Returns the SHA-1 digest of the password in big-endian UTF-16, followed by `parts`.
fn digest(password: &str, parts: &[&[u8]]) -> [u8; DIGEST_BYTES] {
    let mut sha1 = Sha1::new();
    for code_unit in password.encode_utf16() {
        sha1.update(code_unit.to_be_bytes());
    }
    for part in parts {
        sha1.update(part);
    }
    sha1.finalize().into()
}

/// A cursor in a JKS file. Each method returns `None` if the file ends early or has an unknown
/// version or tag.
struct JksReader<'a> {
    unread: &'a [u8],
    /// The file's format version, 1 or 2. It is 0 until the header is read.
    version: u32,
}

impl<'a> JksReader<'a> {
    /// Reads the header and all entries, up to the final checksum.
    fn read_store(&mut self) -> Option<KeyStore> {
        let _magic = self.read_u32()?;
        self.version = self.read_u32().filter(|version| [1, 2].contains(version))?;
        let entry_count = self.read_u32()?;

        let mut store = KeyStore::default();
        for _ in 0..entry_count {
            let tag = self.read_u32()?;
            let alias = self.read_string()?;
            let _creation_time = self.read_bytes(8)?;
            match tag {
                PRIVATE_KEY_TAG => store.key_entries.push(self.read_key_entry(alias)?),
                TRUSTED_CERTIFICATE_TAG => {
                    store.trusted_certificates.push(self.read_certificate()?);
                }
                _ => return None,
            }
        }
        Some(store)
    }

    /// Reads an encrypted private key and its certificate chain.
    fn read_key_entry(&mut self, alias: String) -> Option<KeyEntry> {
        let private_key = PrivateKey::JksEncrypted(self.read_length_prefixed()?);
        let chain_length = self.read_u32()?;
        let chain = (0..chain_length).map(|_| self.read_certificate()).collect::<Option<_>>()?;
        Some(KeyEntry { alias, chain, private_key })
    }

    /// Reads a certificate in DER. In version 2, the name of its type comes first.
    fn read_certificate(&mut self) -> Option<Vec<u8>> {
        if self.version == 2 {
            let _certificate_type = self.read_string()?;
        }
        self.read_length_prefixed()
    }

    /// Reads a 32-bit length, and then that many bytes.
    fn read_length_prefixed(&mut self) -> Option<Vec<u8>> {
        let length = usize::try_from(self.read_u32()?).ok()?;
        Some(self.read_bytes(length)?.to_vec())
    }

    /// Reads a 16-bit length, and then a string of that many bytes.
    fn read_string(&mut self) -> Option<String> {
        let length = u16::from_be_bytes(self.read_bytes(2)?.try_into().ok()?);
        Some(String::from_utf8_lossy(self.read_bytes(length.into())?).into())
    }

    fn read_u32(&mut self) -> Option<u32> {
        Some(u32::from_be_bytes(self.read_bytes(4)?.try_into().ok()?))
    }

    fn read_bytes(&mut self, count: usize) -> Option<&'a [u8]> {
        self.unread.split_off(..count)
    }
}
