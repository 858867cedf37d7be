//! The small ways in which two producers can write the same id as different bytes.
//!
//! `user-1` with a trailing space, in UTF-16 or in capitals is a different key to Kafka than plain
//! `user-1`. Each such deviation is a [`Spelling`], and [`SPELLINGS`] lists them. `forms`
//! normalizes every key that has a spelling. If the topic also has the normalized key, the id is
//! duplicated.

use super::encoding::Encoding;
use super::json_escapes::{describe_escapes, strip_optional_escapes};
use super::key_form::{is_plain_text, is_text};
use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use super::uuids::{
    HEX_UUID_LEN, find_uuids, swap_guid_byte_order, uuid_version, with_lowercase_uuids,
};

/// One way in which a key can deviate from the plain spelling of its id.
#[derive(Debug)]
pub(crate) struct Spelling {
    /// The spelling's name in results.
    pub(crate) encoding: Encoding,
    /// The suggested fix that makes the producers agree.
    pub(crate) hint: &'static str,
    /// The words for keys that have this spelling, and then for keys that do not.
    pub(crate) descriptions: [&'static str; 2],
    /// Whether only text can have this spelling, so that a match in a binary number means nothing.
    pub(crate) needs_text: bool,
    /// Whether a producer writes only some of its keys in this spelling, as it escapes only certain
    /// characters. Its other keys then look like those of a producer without the spelling.
    pub(crate) is_partial: bool,
    /// Returns whether a key has this spelling. It runs for every distinct key, so it must be
    /// cheap.
    pub(crate) matches: KeyPredicate,
    /// Converts a key that has this spelling to the plain spelling.
    pub(crate) normalize: fn(&[u8]) -> Vec<u8>,
    /// Set if one id can have this spelling in several variants, such as with one trailing space or
    /// with two.
    pub(crate) describe_variant: Option<VariantDescriber>,
    /// Set if applications may use this spelling on purpose, to tell two ids apart. Duplicates are
    /// then a notice instead of a fault. The function returns whether a key looks intentional.
    pub(crate) looks_intentional: Option<KeyPredicate>,
    /// Set if unrelated keys can look like duplicates by chance. That happens if many keys on the
    /// side with the spelling pass the first test, and many on the plain side pass the second.
    pub(crate) lookalike_tests: Option<[KeyPredicate; 2]>,
    /// Returns whether a key is the same with and without this spelling. The number of such keys
    /// shows how many duplicates to expect by chance.
    pub(crate) is_symmetric: KeyPredicate,
}

type KeyPredicate = fn(&[u8]) -> bool;

/// Describes the variant of the first key. The second key is the same id in another variant.
type VariantDescriber = fn(&[u8], &[u8]) -> String;

/// The defaults for the entries of [`SPELLINGS`]: a spelling of text that has no variants, is never
/// intentional, and never matches by chance.
const DEFAULTS: Spelling = Spelling {
    encoding: Encoding::Text,
    hint: "",
    descriptions: [""; 2],
    needs_text: true,
    is_partial: false,
    matches: |_| false,
    normalize: <[u8]>::to_vec,
    describe_variant: None,
    looks_intentional: None,
    lookalike_tests: None,
    is_symmetric: |_| false,
};

/// All known spellings.
pub(crate) static SPELLINGS: [Spelling; 11] = [
    Spelling {
        encoding: Encoding::UuidUpper,
        hint: "write UUIDs in the same case in all producers",
        descriptions: ["with UUIDs in upper case", "with UUIDs in lower case"],
        matches: has_upper_uuid,
        normalize: with_lowercase_uuids,
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::UuidBytesLe,
        hint: "use one byte order in all producers. The standard one is Guid.ToByteArray(true) in \
               .NET 8",
        descriptions: [
            "as 16-byte UUIDs in .NET's byte order",
            "as 16-byte UUIDs in the standard order",
        ],
        needs_text: false,
        matches: is_dotnet_guid,
        normalize: to_standard_uuid_order,
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::MessageIndexes,
        hint: "write the message index in all producers, as Confluent's serializers do, or in none",
        descriptions: ["with Protobuf's message index", "without Protobuf's message index"],
        needs_text: false,
        matches: |key| split_around_message_indexes(key).is_some(),
        normalize: strip_message_indexes,
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::Json,
        hint: "make the JSON serializers of all producers escape the same characters, in the same \
               way",
        descriptions: ["as JSON with optional escapes", "as JSON without optional escapes"],
        // A key with a schema id is not text.
        needs_text: false,
        is_partial: true,
        matches: |key| strip_optional_escapes(key).is_some(),
        normalize: |key| strip_optional_escapes(key).unwrap_or_else(|| key.into()),
        describe_variant: Some(describe_escapes),
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::TrailingSpace,
        hint: "trim the key in all producers",
        descriptions: ["with white space at the end", "without white space at the end"],
        matches: has_trailing_whitespace,
        normalize: |key| key.trim_ascii_end().into(),
        describe_variant: Some(|key, _| describe_trailing_whitespace(key)),
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::TrailingNul,
        hint: "send the text without NUL bytes. In C, the key's length is strlen, not strlen + 1 \
               or sizeof",
        descriptions: ["with NUL bytes at the end", "without NUL bytes at the end"],
        matches: has_trailing_nuls,
        normalize: |key| trim_trailing_nuls(key).into(),
        describe_variant: Some(|key, _| format!("with NUL bytes up to a length of {}", key.len())),
        // Among binary numbers of different widths, 0x4100 looks like 0x41 followed by a NUL.
        lookalike_tests: Some([|key| !is_text(trim_trailing_nuls(key)), |_| true]),
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::LittleEndian,
        hint: "if both keys mean one id, use one byte order in all producers. Java's is \
               big-endian: in C, call htobe64 or htonl",
        descriptions: ["as little-endian numbers", "as big-endian numbers"],
        needs_text: false,
        matches: is_little_endian_number,
        normalize: |key| key.iter().rev().copied().collect(),
        // Ids that count upwards in one byte order are non-zero at both ends only once there are
        // very many of them, and some are then each other's reverse. That does not happen among
        // `long`s whose last four bytes are zero, so there a single duplicate is evidence.
        lookalike_tests: Some([
            |key| !key.starts_with(&[0]) && !key.ends_with(&[0; 4]),
            |key| !key.ends_with(&[0]),
        ]),
        is_symmetric: is_palindromic_number,
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::Utf16le,
        hint: "write text as UTF-8 in all producers. In .NET, that is Encoding.UTF8, not \
               Encoding.Unicode",
        descriptions: ["in UTF-16LE", "in UTF-8"],
        matches: |key| utf16_to_utf8(key, u16::from_le_bytes).is_some(),
        normalize: |key| utf16_to_utf8(key, u16::from_le_bytes).unwrap_or_else(|| key.into()),
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::Utf16be,
        hint: "write text as UTF-8 in all producers. In Java, that is StandardCharsets.UTF_8",
        descriptions: ["in UTF-16BE", "in UTF-8"],
        matches: |key| utf16_to_utf8(key, u16::from_be_bytes).is_some(),
        normalize: |key| utf16_to_utf8(key, u16::from_be_bytes).unwrap_or_else(|| key.into()),
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::Capitals,
        hint: "use the same case in all producers",
        descriptions: ["with capital letters", "in lower case"],
        matches: |key| has_capital(key) && is_text(key) && !has_upper_uuid(key),
        normalize: |key| String::from_utf8_lossy(key).to_lowercase().into(),
        looks_intentional: Some(looks_case_sensitive),
        ..DEFAULTS
    },
    Spelling {
        encoding: Encoding::LeadingZeros,
        hint: "pad the number in all producers, or in none",
        descriptions: ["with leading zeros", "without leading zeros"],
        matches: |key| matches!(key, [b'0', _, ..]) && key.iter().all(u8::is_ascii_digit),
        normalize: strip_leading_zeros,
        describe_variant: Some(|key, _| format!("with {} digits", key.len())),
        // `007` and `7` may be different ids, but no single key can show that.
        looks_intentional: Some(|_| false),
        ..DEFAULTS
    },
];

/// Returns the spellings that a key has. Bit `i` stands for entry `i` of [`SPELLINGS`].
#[inline]
pub(crate) fn find_spellings(key: &[u8]) -> u16 {
    if is_plain_text(key) {
        return 0;
    }
    select_spellings(|spelling| (spelling.matches)(key))
}

/// Returns the bits of [`find_spellings`] that stand for [partial](Spelling::is_partial) spellings.
pub(crate) fn partial_spellings() -> u16 {
    select_spellings(|spelling| spelling.is_partial)
}

/// Returns whether a key has a [partial](Spelling::is_partial) spelling.
pub(crate) fn has_partial_spelling(key: &[u8]) -> bool {
    SPELLINGS.iter().any(|spelling| spelling.is_partial && (spelling.matches)(key))
}

/// Returns a bit set of the entries of [`SPELLINGS`] that satisfy `predicate`.
#[inline]
fn select_spellings(predicate: impl Fn(&Spelling) -> bool) -> u16 {
    let spellings = SPELLINGS.iter().enumerate();
    spellings.map(|(index, spelling)| u16::from(predicate(spelling)) << index).sum()
}

/// Returns whether a key contains a UUID that has a capital letter.
pub(crate) fn has_upper_uuid(key: &[u8]) -> bool {
    key.len() >= HEX_UUID_LEN
        && has_capital(key)
        && find_uuids(key).any(|range| key.get(range).is_some_and(has_capital))
}

/// Returns whether a key is 16 bytes that are a valid UUID when read in .NET's byte order.
fn is_dotnet_guid(key: &[u8]) -> bool {
    key.try_into().is_ok_and(|guid| uuid_version(&swap_guid_byte_order(guid)).is_some())
}

fn to_standard_uuid_order(key: &[u8]) -> Vec<u8> {
    match key.try_into() {
        Ok(guid) => swap_guid_byte_order(guid).into(),
        Err(_) => key.into(),
    }
}

fn strip_message_indexes(key: &[u8]) -> Vec<u8> {
    match split_around_message_indexes(key) {
        Some((prefix, message)) => [prefix, message].concat(),
        None => key.into(),
    }
}

/// Returns the schema id prefix before a key's Protobuf message indexes, and the message after
/// them. Returns `None` if the key has no such indexes.
///
/// The indexes select a message type in the `.proto` file. They are a single zero for the first
/// type. Otherwise they are their doubled count, of which up to three are recognized, and then the
/// indexes. After a prefix, this accepts `00 08 2a` and rejects the bare message `08 2a`.
fn split_around_message_indexes(key: &[u8]) -> Option<(&[u8], &[u8])> {
    let (prefix, payload) = SchemaIdPrefix::split(key, PrefixDetection::Strict)?;
    let [doubled_count @ (0 | 2 | 4 | 6), rest @ ..] = payload else { return None };
    let message = rest.get(usize::from(doubled_count / 2)..)?;

    // A message starts with a tag and a value. The tag is a field number from 1, followed by three
    // bits for the wire type.
    let [tag, _, ..] = message else { return None };
    let (field_number, wire_type) = (tag >> 3, tag & 0b111);
    if field_number == 0 || !matches!(wire_type, 0 | 1 | 2 | 5) {
        return None;
    }
    Some((key.get(..prefix.byte_len())?, message))
}

/// Returns whether a key is text that ends with whitespace, and is not only whitespace.
fn has_trailing_whitespace(key: &[u8]) -> bool {
    matches!(key, [.., b' ' | b'\t'..=b'\r']) && !key.trim_ascii_end().is_empty() && is_text(key)
}

fn describe_trailing_whitespace(key: &[u8]) -> String {
    let (_, whitespace) = key.split_at(key.trim_ascii_end().len());
    format!("with \"{}\" at the end", whitespace.escape_ascii())
}

/// Returns whether a key is text followed by NUL bytes, like a C string with its terminator.
fn has_trailing_nuls(key: &[u8]) -> bool {
    matches!(key, [1..=0xff, .., 0]) && is_text(trim_trailing_nuls(key))
}

fn trim_trailing_nuls(mut key: &[u8]) -> &[u8] {
    while let [rest @ .., 0] = key {
        key = rest;
    }
    key
}

/// Returns whether a key is a binary `int` or `long` that is smaller when read as little-endian.
///
/// Ids tend to be small, so the byte order that gives the smaller number is taken to be the real
/// one. This accepts `2a 00 00 00` and rejects `00 00 00 2a`.
pub(crate) fn is_little_endian_number(key: &[u8]) -> bool {
    matches!(key.len(), 4 | 8) && key.iter().rev().lt(key) && !is_text(key)
}

/// Returns whether a key is a non-zero `int` or `long` that is the same in both byte orders.
fn is_palindromic_number(key: &[u8]) -> bool {
    matches!(key.len(), 4 | 8) && key.iter().rev().eq(key) && key.iter().any(|byte| *byte != 0)
}

/// Converts a key from UTF-16 to UTF-8 without a byte order mark, or returns `None` if it does not
/// look like UTF-16 text. `decode_unit` selects the byte order.
///
/// Nearly any bytes are valid UTF-16, so at least half of the characters must be printable ASCII.
/// As little-endian, this accepts `69 00 64 00` (`id`) and rejects `01 00 64 37`.
fn utf16_to_utf8(key: &[u8], decode_unit: fn([u8; 2]) -> u16) -> Option<Vec<u8>> {
    const BYTE_ORDER_MARK: u16 = 0xfeff;
    // Each ASCII character has one zero byte, and text does not start with a NUL character.
    if matches!(key, [0, 0, ..]) || !key.contains(&0) {
        return None;
    }

    let (byte_pairs, []) = key.as_chunks::<2>() else { return None };
    let (first_pair, later_pairs) = byte_pairs.split_first()?;
    let byte_pairs =
        if decode_unit(*first_pair) == BYTE_ORDER_MARK { later_pairs } else { byte_pairs };
    let code_units = || byte_pairs.iter().map(|pair| decode_unit(*pair));

    let ascii_count = code_units().filter(|unit| (0x20..0x7f).contains(unit)).count();
    if ascii_count * 2 < byte_pairs.len() {
        return None;
    }
    let text: String = char::decode_utf16(code_units()).collect::<Result<_, _>>().ok()?;
    if is_text(text.as_bytes()) { Some(text.into_bytes()) } else { None }
}

fn has_capital(bytes: &[u8]) -> bool {
    // Unlike `any`, this has no early exit, so the compiler can vectorize it.
    bytes.iter().fold(false, |found, byte| found | byte.is_ascii_uppercase())
}

/// Returns whether a key looks like a case-sensitive id, such as base62 or base64.
///
/// People capitalize the start of a word or all of it, but such ids have capitals anywhere. This
/// accepts `x7Kq9aB`, and rejects `Alice` and `ALICE`.
fn looks_case_sensitive(key: &[u8]) -> bool {
    let has_capital_inside_word =
        key.windows(2).any(|pair| matches!(pair, [b'a'..=b'z' | b'0'..=b'9', b'A'..=b'Z']));
    has_capital_inside_word && key.iter().any(u8::is_ascii_lowercase)
}

/// Removes the leading zeros of a decimal number. The last digit is kept, so `000` becomes `0`.
fn strip_leading_zeros(key: &[u8]) -> Vec<u8> {
    let zeros = key.iter().take(key.len() - 1).take_while(|digit| **digit == b'0').count();
    key.iter().skip(zeros).copied().collect()
}
