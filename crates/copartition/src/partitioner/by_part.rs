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

pub(super) const ROW_COUNT: usize = BASES.len() * KeyPart::COUNT;

/// Returns the number of the row that places a part as `base` places a key.
pub(super) fn find_row_index(base: &Partitioner, part: KeyPart) -> Option<usize> {
    // How a client spreads unassigned records changes no result, so kafka-python gets Java's row.
    let placement = |of: &Partitioner| {
        let policies = (discriminant(&of.empty_key), discriminant(&of.null_key));
        (of.rule().map(Rule::name), of.hashed_input, policies)
    };
    let base = BASES.iter().position(|known| placement(known) == placement(base))?;
    Some(base * KeyPart::COUNT + KeyPart::all().position(|known| known == part)?)
}

pub(super) const fn build_row(index: usize) -> Partitioner {
    let (name, keyed) = (NAMES[index].0.as_str(), Keyed::Rule(&RULES[index]));
    Partitioner { name, aliases: &[], keyed, ..BASES[index / KeyPart::COUNT] }
}

const fn base_rule(index: usize) -> &'static Rule {
    BASES[index / KeyPart::COUNT].rule().expect("each base has a rule")
}

static RULES: [Rule; ROW_COUNT] = {
    let mut rules = [const { base_rule(0).with_key_part("", KeyPart::from_index(0)) }; ROW_COUNT];
    let mut index = 0;
    while index < ROW_COUNT {
        rules[index] =
            base_rule(index).with_key_part(NAMES[index].1.as_str(), KeyPart::from_index(index));
        index += 1;
    }
    rules
};

/// The names of each partitioner and of its rule.
static NAMES: [(ConstName<47>, ConstName<27>); ROW_COUNT] = {
    let mut names = [(ConstName::EMPTY, ConstName::EMPTY); ROW_COUNT];
    let mut index = 0;
    while index < ROW_COUNT {
        let (base, part) = (BASES[index / KeyPart::COUNT], KeyPart::from_index(index));
        names[index] =
            (ConstName::new(base.name, part), ConstName::new(base_rule(index).name(), part));
        index += 1;
    }
    names
};

/// A text that the compiler can put together.
#[derive(Clone, Copy)]
struct ConstName<const ROOM: usize> {
    bytes: [u8; ROOM],
    len: u8,
}

impl<const ROOM: usize> ConstName<ROOM> {
    const EMPTY: Self = Self { bytes: [0; ROOM], len: 0 };

    const fn new(base: &str, part: KeyPart) -> Self {
        let name = Self::EMPTY.append(base.as_bytes()).append(b"+");
        let name = name.append(part.cut().name().as_bytes()).append(b"=");
        match part.separator() {
            b' ' => name.append(KeyPart::SPACE.as_bytes()),
            separator => name.append(&[separator]),
        }
    }

    const fn append(mut self, more: &[u8]) -> Self {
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
