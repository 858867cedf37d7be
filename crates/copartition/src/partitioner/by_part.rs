//! The partitioners that place a part of the key, such as `java+before=:`.
//!
//! The compiler makes a row for each combination. So a name finds static data, as every other name does,
//! and nothing is allocated.

#![expect(clippy::indexing_slicing, reason = "it runs in the compiler, where a panic is an error")]

use core::mem::discriminant;

use super::defaults::{JAVA, LIBRDKAFKA, SARAMA};
use super::{Keyed, Partitioner};
use crate::{KeyPart, Rule};

/// The partitioners that can place a part.
const BASES: [Partitioner; 3] = [JAVA, LIBRDKAFKA, SARAMA];

pub(super) const COUNT: usize = BASES.len() * KeyPart::COUNT;

/// Returns the number of the row that places a part as `base` places a key.
pub(super) fn find(base: &Partitioner, part: KeyPart) -> Option<usize> {
    // How a client spreads unassigned records changes no result, so kafka-python gets Java's row.
    let placement = |of: &Partitioner| {
        let policies = (discriminant(&of.empty_key), discriminant(&of.null_key));
        (of.rule().map(Rule::name), of.hashed_input, policies)
    };
    let base = BASES.iter().position(|known| placement(known) == placement(base))?;
    Some(base * KeyPart::COUNT + KeyPart::all().position(|known| known == part)?)
}

pub(super) const fn row(index: usize) -> Partitioner {
    let (name, keyed) = (NAMES[index].0.as_str(), Keyed::Rule(&RULES[index]));
    Partitioner { name, aliases: &[], keyed, ..BASES[index / KeyPart::COUNT] }
}

const fn base_rule(index: usize) -> &'static Rule {
    BASES[index / KeyPart::COUNT].rule().expect("each base has a rule")
}

static RULES: [Rule; COUNT] = {
    let mut rules = [const { base_rule(0).of_part("", KeyPart::at(0)) }; COUNT];
    let mut index = 0;
    while index < COUNT {
        rules[index] = base_rule(index).of_part(NAMES[index].1.as_str(), KeyPart::at(index));
        index += 1;
    }
    rules
};

/// The names of each partitioner and of its rule.
static NAMES: [(Name<47>, Name<27>); COUNT] = {
    let mut names = [(Name::EMPTY, Name::EMPTY); COUNT];
    let mut index = 0;
    while index < COUNT {
        let (base, part) = (BASES[index / KeyPart::COUNT], KeyPart::at(index));
        names[index] = (Name::new(base.name, part), Name::new(base_rule(index).name(), part));
        index += 1;
    }
    names
};

/// A text that the compiler can put together.
#[derive(Clone, Copy)]
struct Name<const ROOM: usize> {
    bytes: [u8; ROOM],
    len: u8,
}

impl<const ROOM: usize> Name<ROOM> {
    const EMPTY: Self = Self { bytes: [0; ROOM], len: 0 };

    const fn new(base: &str, part: KeyPart) -> Self {
        let name = Self::EMPTY.with(base.as_bytes()).with(b"+");
        let name = name.with(part.cut().name().as_bytes()).with(b"=");
        match part.separator() {
            b' ' => name.with(KeyPart::SPACE.as_bytes()),
            separator => name.with(&[separator]),
        }
    }

    const fn with(mut self, more: &[u8]) -> Self {
        let (_, free) = self.bytes.split_at_mut(self.len as usize);
        free.split_at_mut(more.len()).0.copy_from_slice(more);
        self.len += more.len() as u8;
        self
    }

    const fn as_str(&self) -> &str {
        match str::from_utf8(self.bytes.split_at(self.len as usize).0) {
            Ok(name) => name,
            Err(_) => unreachable!(),
        }
    }
}
