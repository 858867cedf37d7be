//! Generates the partitioners that hash only a [`KeyPart`], such as `java+before=:`.
//!
//! Const evaluation builds one row for each combination of a base partitioner and a key part.
//! Looking up such a name therefore returns static data, like every other name, and allocates
//! nothing. Row `i` combines base `i / KeyPart::COUNT` with key part `i % KeyPart::COUNT`.

#![expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]

use core::mem::discriminant;

use super::defaults::{JAVA, LIBRDKAFKA, SARAMA};
use super::{Keyed, Partitioner};
use crate::{KeyPart, Rule};

/// The partitioners that can be combined with a key part.
const BASES: [Partitioner; 3] = [JAVA, LIBRDKAFKA, SARAMA];

/// The number of generated partitioners.
pub(super) const ROW_COUNT: usize = BASES.len() * KeyPart::COUNT;

/// Returns the index of the generated row that applies `base` to `part` of a key, or `None` if
/// `base` does not behave like any of the [`BASES`].
pub(super) fn find_row_index(base: &Partitioner, part: KeyPart) -> Option<usize> {
    let base_index = BASES.iter().position(|known| has_same_placements(known, base))?;
    let part_index = KeyPart::all().position(|known| known == part)?;
    Some(base_index * KeyPart::COUNT + part_index)
}

/// Returns whether two partitioners have the same rule, input and kinds of policy for empty and
/// null keys. Their assigners may differ, because those do not affect a
/// [`Placement`](super::Placement). For example, kafka-python matches Java.
fn has_same_placements(left: &Partitioner, right: &Partitioner) -> bool {
    left.rule().map(Rule::name) == right.rule().map(Rule::name)
        && left.hashed_input == right.hashed_input
        && discriminant(&left.empty_key) == discriminant(&right.empty_key)
        && discriminant(&left.null_key) == discriminant(&right.null_key)
}

/// Builds the partitioner for row `index`.
pub(super) const fn build_row(index: usize) -> Partitioner {
    Partitioner {
        name: NAMES[index].partitioner.as_str(),
        aliases: &[],
        keyed: Keyed::Rule(&RULES[index]),
        ..BASES[index / KeyPart::COUNT]
    }
}

/// Returns the rule of the base partitioner of row `index`.
const fn base_rule(index: usize) -> &'static Rule {
    BASES[index / KeyPart::COUNT].rule().expect("each base has a rule")
}

/// The rule of each row. The array starts with placeholders, because const code cannot collect.
static RULES: [Rule; ROW_COUNT] = {
    let mut rules = [const { base_rule(0).with_key_part("", KeyPart::from_index(0)) }; ROW_COUNT];
    let mut index = 0;
    while index < ROW_COUNT {
        rules[index] =
            base_rule(index).with_key_part(NAMES[index].rule.as_str(), KeyPart::from_index(index));
        index += 1;
    }
    rules
};

/// The names of each row's partitioner and rule.
static NAMES: [RowNames; ROW_COUNT] = {
    let mut names = [RowNames { partitioner: ConstName::EMPTY, rule: ConstName::EMPTY }; ROW_COUNT];
    let mut index = 0;
    while index < ROW_COUNT {
        let base = BASES[index / KeyPart::COUNT];
        let part = KeyPart::from_index(index);
        names[index] = RowNames {
            partitioner: ConstName::new(base.name, part),
            rule: ConstName::new(base_rule(index).name(), part),
        };
        index += 1;
    }
    names
};

/// The names of one row, such as `java+before=:` and `murmur2+before=:`. Each capacity fits the
/// longest such name, and a longer name is a compile error.
#[derive(Clone, Copy)]
struct RowNames {
    partitioner: ConstName<47>,
    rule: ConstName<27>,
}

/// A name in a fixed-capacity buffer, because const code cannot allocate a `String`.
#[derive(Clone, Copy)]
struct ConstName<const CAPACITY: usize> {
    bytes: [u8; CAPACITY],
    len: u8,
}

impl<const CAPACITY: usize> ConstName<CAPACITY> {
    const EMPTY: Self = Self { bytes: [0; CAPACITY], len: 0 };

    /// Builds the name `BASE+CUT=SEPARATOR`.
    const fn new(base: &str, part: KeyPart) -> Self {
        let name = Self::EMPTY.append(base.as_bytes()).append(b"+");
        let name = name.append(part.cut().name().as_bytes()).append(b"=");
        match part.separator() {
            b' ' => name.append(KeyPart::SPACE.as_bytes()),
            separator => name.append(&[separator]),
        }
    }

    const fn append(mut self, suffix: &[u8]) -> Self {
        let (_, free) = self.bytes.split_at_mut(self.len as usize);
        let (destination, _) = free.split_at_mut(suffix.len());
        destination.copy_from_slice(suffix);
        self.len += suffix.len() as u8;
        self
    }

    const fn as_str(&self) -> &str {
        match str::from_utf8(self.bytes.split_at(self.len as usize).0) {
            Ok(name) => name,
            // A name is built only from strings and ASCII separators.
            Err(_) => unreachable!(),
        }
    }
}
