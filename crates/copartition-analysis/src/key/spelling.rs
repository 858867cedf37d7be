//! The ways to spell one id differently within one form, and how to get the plain spelling of each.

use super::key_form::{is_text, uuid_version, uuids};
use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};

/// A departure from the plain spelling of a key.
#[derive(Debug)]
pub(crate) struct Spelling {
    /// Its name in answers.
    pub(crate) name: &'static str,
    /// What makes the producers agree.
    pub(crate) hint: &'static str,
    /// How keys are written with it, and how without.
    pub(crate) descriptions: [&'static str; 2],
    /// Whether only text can have it, so that it means nothing in a binary number.
    pub(crate) needs_text: bool,
    /// Whether a key has it. This is asked of every distinct key, so it must be cheap.
    pub(crate) matches: KeyTest,
    /// Returns such a key without it.
    pub(crate) normalize: fn(&[u8]) -> Vec<u8>,
    /// If one id can have it in several ways, this says in which way a key has it.
    pub(crate) describe_variant: Option<fn(&[u8]) -> String>,
    /// `None` if it never tells two ids apart. Otherwise it is only a notice, and this says whether a key
    /// looks as if it were meant.
    pub(crate) looks_intentional: Option<KeyTest>,
    /// If a topic has many keys of each of these two kinds, a few look like twins by chance.
    pub(crate) lookalike_tests: Option<[KeyTest; 2]>,
    /// Whether a key is the same with and without it. Such keys show how many twins are chance.
    pub(crate) is_symmetric: KeyTest,
}

type KeyTest = fn(&[u8]) -> bool;

/// The defaults of a row: a spelling of text without variants, which is never meant and never a coincidence.
const FAULT: Spelling = Spelling {
    name: "",
    hint: "",
    descriptions: [""; 2],
    needs_text: true,
    matches: |_| false,
    normalize: <[u8]>::to_vec,
    describe_variant: None,
    looks_intentional: None,
    lookalike_tests: None,
    is_symmetric: |_| false,
};

pub(crate) static SPELLINGS: [Spelling; 10] = [
    Spelling {
        name: "uuid-upper",
        hint: "write UUIDs in the same case in all producers",
        descriptions: ["with UUIDs in upper case", "with UUIDs in lower case"],
        matches: has_upper_uuid,
        normalize: with_lower_uuids,
        ..FAULT
    },
    Spelling {
        name: "uuid-bytes-le",
        needs_text: false,
        hint: "use one byte order in all producers. The standard one is Guid.ToByteArray(true) in .NET 8",
        descriptions: [
            "as 16-byte UUIDs in .NET's byte order",
            "as 16-byte UUIDs in the standard order",
        ],
        matches: |key| key.try_into().is_ok_and(|guid| uuid_version(&swapped(guid)).is_some()),
        normalize: |key| key.try_into().map_or_else(|_| key.into(), |guid| swapped(guid).into()),
        ..FAULT
    },
    Spelling {
        name: "message-indexes",
        needs_text: false,
        hint: "write the message index in all producers, as Confluent's serializers do, or in none",
        descriptions: ["with Protobuf's message index", "without Protobuf's message index"],
        matches: |key| around_indexes(key).is_some(),
        normalize: |key| around_indexes(key).map_or_else(|| key.into(), |parts| parts.concat()),
        ..FAULT
    },
    Spelling {
        name: "trailing-space",
        hint: "trim the key in all producers",
        descriptions: ["with white space at the end", "without white space at the end"],
        matches: |key| {
            matches!(key, [.., b' ' | b'\t'..=b'\r'])
                && !key.trim_ascii_end().is_empty()
                && is_text(key)
        },
        normalize: |key| key.trim_ascii_end().into(),
        describe_variant: Some(|key| {
            let end = key.get(key.trim_ascii_end().len()..).unwrap_or_default();
            format!("with \"{}\" at the end", end.escape_ascii())
        }),
        ..FAULT
    },
    Spelling {
        name: "trailing-nul",
        hint: "send the text without NUL bytes. In C, the key's length is strlen, not strlen + 1 or sizeof",
        descriptions: ["with NUL bytes at the end", "without NUL bytes at the end"],
        matches: |key| matches!(key, [1..=0xff, .., 0]) && is_text(without_nuls(key)),
        normalize: |key| without_nuls(key).into(),
        describe_variant: Some(|key| format!("with NUL bytes up to a length of {}", key.len())),
        // Among numbers of different widths, 0x4100 looks like 0x41 and a NUL.
        lookalike_tests: Some([|key| !is_text(without_nuls(key)), |_| true]),
        ..FAULT
    },
    Spelling {
        name: "little-endian",
        needs_text: false,
        hint: "if both keys mean one id, use one byte order in all producers. Java's is big-endian: in C, call htobe64 or htonl",
        descriptions: ["as little-endian numbers", "as big-endian numbers"],
        // Of the two orders, the one that gives the smaller number is taken as the right one.
        matches: |key| matches!(key.len(), 4 | 8) && key.iter().rev().lt(key) && !is_text(key),
        normalize: |key| key.iter().rev().copied().collect(),
        // Ids of one order that count upwards fill both ends only once there are very many. They
        // do not crowd among the longs whose last half is zero, so there a single twin counts.
        lookalike_tests: Some([
            |key| !key.starts_with(&[0]) && !key.ends_with(&[0; 4]),
            |key| !key.ends_with(&[0]),
        ]),
        is_symmetric: |key| {
            matches!(key.len(), 4 | 8) && key.iter().rev().eq(key) && key.iter().any(|it| *it != 0)
        },
        ..FAULT
    },
    Spelling {
        name: "utf-16le",
        hint: "write text as UTF-8 in all producers. In .NET, that is Encoding.UTF8, not Encoding.Unicode",
        descriptions: ["in UTF-16LE", "in UTF-8"],
        matches: |key| from_utf16(key, u16::from_le_bytes).is_some(),
        normalize: |key| from_utf16(key, u16::from_le_bytes).unwrap_or_else(|| key.into()),
        ..FAULT
    },
    Spelling {
        name: "utf-16be",
        hint: "write text as UTF-8 in all producers. In Java, that is StandardCharsets.UTF_8",
        descriptions: ["in UTF-16BE", "in UTF-8"],
        matches: |key| from_utf16(key, u16::from_be_bytes).is_some(),
        normalize: |key| from_utf16(key, u16::from_be_bytes).unwrap_or_else(|| key.into()),
        ..FAULT
    },
    Spelling {
        name: "capitals",
        hint: "use the same case in all producers",
        descriptions: ["with capital letters", "in lower case"],
        matches: |key| has_capital(key) && is_text(key) && !has_upper_uuid(key),
        normalize: |key| String::from_utf8_lossy(key).to_lowercase().into(),
        // People capitalize a word's start or all of it. Base62 and base64 have capitals anywhere.
        looks_intentional: Some(|key| {
            key.windows(2).any(|pair| matches!(pair, [b'a'..=b'z' | b'0'..=b'9', b'A'..=b'Z']))
                && key.iter().any(u8::is_ascii_lowercase)
        }),
        ..FAULT
    },
    Spelling {
        name: "leading-zeros",
        hint: "pad the number in all producers, or in none",
        descriptions: ["with leading zeros", "without leading zeros"],
        matches: |key| matches!(key, [b'0', _, ..]) && key.iter().all(u8::is_ascii_digit),
        normalize: |key| {
            let zeros = key.iter().take(key.len() - 1).take_while(|digit| **digit == b'0').count();
            key.iter().skip(zeros).copied().collect()
        },
        describe_variant: Some(|key| format!("with {} digits", key.len())),
        looks_intentional: Some(|_| false),
        ..FAULT
    },
];

fn without_nuls(key: &[u8]) -> &[u8] {
    key.iter().rposition(|byte| *byte != 0).and_then(|last| key.get(..=last)).unwrap_or_default()
}

/// Returns UTF-16 text as UTF-8, without a byte order mark. Nearly any bytes are valid UTF-16, so at least
/// half of the characters must be ASCII.
fn from_utf16(key: &[u8], unit: fn([u8; 2]) -> u16) -> Option<Vec<u8>> {
    const BYTE_ORDER_MARK: u16 = 0xfeff;
    if matches!(key, [0, 0, ..]) || !key.contains(&0) {
        return None;
    }
    let (pairs @ [first, rest @ ..], []) = key.as_chunks() else { return None };
    let pairs = if unit(*first) == BYTE_ORDER_MARK { rest } else { pairs };
    let units = || pairs.iter().map(|pair| unit(*pair));
    let ascii = || units().filter(|unit| (0x20..0x7f).contains(unit)).count();
    if ascii() * 2 < pairs.len() {
        return None;
    }
    let text: String = char::decode_utf16(units()).collect::<Result<_, _>>().ok()?;
    Some(text.into_bytes()).filter(|text| is_text(text))
}

fn has_capital(bytes: &[u8]) -> bool {
    // Without an early exit, the compiler looks at many bytes at once.
    bytes.iter().fold(false, |has, byte| has | byte.is_ascii_uppercase())
}

pub(crate) fn has_upper_uuid(key: &[u8]) -> bool {
    key.len() >= 32 && has_capital(key) && uuids(key).any(|at| key.get(at).is_some_and(has_capital))
}

pub(crate) fn with_lower_uuids(key: &[u8]) -> Vec<u8> {
    let mut lower = key.to_vec();
    for at in uuids(key) {
        lower.get_mut(at).into_iter().for_each(<[u8]>::make_ascii_lowercase);
    }
    lower
}

/// Changes between a UUID's bytes and those of .NET's `Guid.ToByteArray()`, whose first three groups are
/// little-endian.
pub(crate) const fn swapped(uuid: [u8; 16]) -> [u8; 16] {
    let [a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p] = uuid;
    [d, c, b, a, f, e, h, g, i, j, k, l, m, n, o, p]
}

/// Returns the frame before Protobuf's message indexes, and the message after them. They are a zero for
/// the file's first message, or twice their number and then each of them.
fn around_indexes(key: &[u8]) -> Option<[&[u8]; 2]> {
    let (frame, payload) = SchemaIdPrefix::split(key, PrefixDetection::Strict)?;
    let [count @ (0 | 2 | 4 | 6), rest @ ..] = payload else { return None };
    let message @ [tag @ 8..=0xff, _, ..] = rest.get(usize::from(count / 2)..)? else {
        return None;
    };
    // The lowest three bits of a field's tag are its wire type.
    matches!(tag % 8, 0 | 1 | 2 | 5).then_some([key.get(..frame.byte_len())?, message])
}
