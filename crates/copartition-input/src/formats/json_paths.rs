//! Picks fields from a JSON object by their dotted paths.

use super::json_scanner::{JsonScanner, ScanError};
use super::row::{Cell, OwnedCell, Row};

/// The wanted members of an object, and of the objects in it.
#[derive(Clone, Default)]
pub(super) struct FieldPaths {
    members: Vec<Member>,
}

#[derive(Clone, Default)]
struct Member {
    name: Vec<u8>,
    /// The slots that get its value.
    slots: Vec<usize>,
    /// One of the slots that it leads to.
    leads_to: usize,
    inside: FieldPaths,
}

/// Each dot of a path may be a part of a name, which doubles the ways to read the path.
const MOST_DOTS_IN_NAMES: usize = 6;

impl FieldPaths {
    pub(super) fn add(&mut self, path: &str, slot: usize) {
        self.member(path, slot).slots.push(slot);
        let dots = path.match_indices('.');
        let tried = if dots.clone().count() > MOST_DOTS_IN_NAMES { 1 } else { usize::MAX };
        for (dot, _) in dots.take(tried) {
            let (name, rest) = path.split_at(dot);
            self.member(name, slot).inside.add(rest.get(1..).unwrap_or_default(), slot);
        }
    }

    /// Returns the slots that get a member's value; `None` if fields inside that value are wanted.
    pub(super) fn slots_for_field(&self, name: &[u8]) -> Option<&[usize]> {
        match self.members.iter().find(|member| member.name == name) {
            Some(member) => member.inside.members.is_empty().then_some(&member.slots),
            None => Some(&[]),
        }
    }

    /// Reads the object that starts at the scanner's place. The fields of an object that is written
    /// as text, such as the payload in the output of `kcat -J`, are added to `in_texts`.
    pub(super) fn parse_object<'a>(
        &self,
        scanner: &mut JsonScanner<'a>,
        row: &mut Row<'a>,
        in_texts: &mut Vec<(usize, OwnedCell)>,
    ) -> Result<(), ScanError> {
        let mut seen = 0_u64;
        scanner.scan_object(|scanner, name| {
            let mut members = self.members.iter().zip(0..);
            let found = members.find(|(member, _)| is_same(&member.name, name));
            scanner.names_hash = mixed(scanner.names_hash, name, found.is_some());
            let Some((member, at)) = found else {
                return scanner.scan_value(1).map(drop);
            };
            let mark = 1_u64.checked_shl(at).unwrap_or(0);
            if seen & mark != 0 {
                return Err(ScanError::DuplicateField(member.leads_to));
            }
            seen |= mark;
            let cell = match member.inside.members.is_empty() {
                true => scanner.scan_value(1)?,
                false => member.inside.read_value(scanner, row, in_texts)?,
            };
            for &slot in &member.slots {
                if !row.get(slot).is_absent() {
                    return Err(ScanError::DuplicateField(slot));
                }
                row.set(slot, cell);
            }
            Ok(())
        })
    }

    #[inline(never)]
    fn read_value<'a>(
        &self,
        scanner: &mut JsonScanner<'a>,
        row: &mut Row<'a>,
        in_texts: &mut Vec<(usize, OwnedCell)>,
    ) -> Result<Cell<'a>, ScanError> {
        if scanner.peek()? == b'{' {
            let start = scanner.position;
            self.parse_object(scanner, row, in_texts)?;
            return Ok(Cell::NestedJson(scanner.text_since(start)));
        }
        let cell = scanner.scan_value(1)?;
        let text = cell.text().unwrap_or_default();
        let (mut inner, mut found) = (JsonScanner::new(&text), Row::new(0, row.key_fields.len()));
        if matches!(inner.peek(), Ok(b'{'))
            && self.parse_object(&mut inner, &mut found, in_texts).is_ok()
        {
            let cells = (0..super::row::FIXED_SLOT_COUNT + row.key_fields.len())
                .map(|at| (at, found.get(at)));
            let cells = cells.filter(|(_, cell)| !cell.is_absent());
            in_texts.extend(cells.map(|(slot, cell)| (slot, cell.to_owned_cell())));
        }
        Ok(cell)
    }

    #[expect(clippy::indexing_slicing, reason = "the member was found or added just before")]
    fn member(&mut self, name: &str, slot: usize) -> &mut Member {
        let found = self.members.iter().position(|member| member.name == name.as_bytes());
        let at = found.unwrap_or_else(|| {
            self.members.push(Member { name: name.into(), leads_to: slot, ..Member::default() });
            self.members.len() - 1
        });
        &mut self.members[at]
    }
}

/// Adds a name to a hash. Its length and its ends are enough to tell sets of members apart.
#[inline(always)]
fn mixed(hash: u64, name: &[u8], is_wanted: bool) -> u64 {
    let [first, last] = [name.first(), name.last()].map(|byte| byte.copied().unwrap_or(0));
    let word = u32::from_le_bytes([first, last, name.len() as u8, is_wanted.into()]);
    (hash.rotate_left(5) ^ u64::from(word)).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

/// Names are so short that a call of `memcmp` would take longer than this.
#[inline(always)]
fn is_same(one: &[u8], other: &[u8]) -> bool {
    one.len() == other.len() && one.iter().zip(other).all(|(one, other)| one == other)
}
