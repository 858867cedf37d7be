//! Extracts fields from a JSON object by their dotted paths, such as `key.payload`.
//!
//! Each wanted field fills a [slot](crate#glossary).

use super::json_scanner::{JsonScanner, ScanError};
use super::row::{Cell, OwnedCell, Row};

/// A tree of the wanted fields of an object and of the objects nested in it.
#[derive(Clone, Default)]
pub(super) struct FieldPaths {
    fields: Vec<WantedField>,
}

/// A field that is wanted itself, or that contains wanted fields.
#[derive(Clone, Default)]
struct WantedField {
    name: Vec<u8>,
    /// The slots that this field's value fills.
    slots: Vec<usize>,
    /// One of the slots that this field or a nested one fills, to name the field in errors.
    first_slot: usize,
    nested: FieldPaths,
}

/// A path with more dots is only split at its first dot. Each dot may separate two names or be a
/// part of one name, which doubles the ways to read the path.
const MAX_AMBIGUOUS_DOTS: usize = 6;

impl FieldPaths {
    /// Makes the field at `path` fill `slot`. `a.b` matches both `{"a.b":1}` and `{"a":{"b":1}}`.
    pub(super) fn add(&mut self, path: &str, slot: usize) {
        self.find_or_add(path, slot).slots.push(slot);
        let dots = path.match_indices('.');
        let max_splits = if dots.clone().count() > MAX_AMBIGUOUS_DOTS { 1 } else { usize::MAX };
        for (dot, _) in dots.take(max_splits) {
            let (name, rest) = (&path[..dot], &path[dot + 1..]);
            self.find_or_add(name, slot).nested.add(rest, slot);
        }
    }

    /// Returns the slots that a top-level field fills; `None` if fields inside its value are
    /// wanted.
    pub(super) fn slots_for_field(&self, name: &[u8]) -> Option<&[usize]> {
        match self.fields.iter().find(|field| field.name == name) {
            Some(field) => field.nested.fields.is_empty().then_some(&field.slots),
            None => Some(&[]),
        }
    }

    /// Parses the object at the scanner's position into `row`. Wanted fields of an object that is
    /// embedded in a string, such as the payload in the output of `kcat -J`, are added to
    /// `embedded_cells` instead, since they cannot borrow from the input.
    pub(super) fn parse_object<'a>(
        &self,
        scanner: &mut JsonScanner<'a>,
        row: &mut Row<'a>,
        embedded_cells: &mut Vec<(usize, OwnedCell)>,
    ) -> Result<(), ScanError> {
        let mut seen_fields = 0_u64;
        scanner.scan_object(|scanner, name| {
            let mut fields = self.fields.iter().zip(0..);
            let found = fields.find(|(field, _)| bytes_equal(&field.name, name));
            scanner.names_hash = hash_name(scanner.names_hash, name);
            let Some((field, index)) = found else {
                return scanner.scan_value(1).map(drop);
            };

            // One bit for each of the first 64 wanted fields detects duplicates.
            let bit = 1_u64.checked_shl(index).unwrap_or(0);
            if seen_fields & bit != 0 {
                return Err(ScanError::DuplicateField(field.first_slot));
            }
            seen_fields |= bit;

            let cell = if field.nested.fields.is_empty() {
                scanner.scan_value(1)?
            } else {
                field.nested.parse_nested_value(scanner, row, embedded_cells)?
            };
            for &slot in &field.slots {
                if !row.get(slot).is_absent() {
                    return Err(ScanError::DuplicateField(slot));
                }
                row.set(slot, cell);
            }
            Ok(())
        })
    }

    /// Parses a value that may contain wanted fields: an object, or a string that holds an object.
    #[inline(never)]
    fn parse_nested_value<'a>(
        &self,
        scanner: &mut JsonScanner<'a>,
        row: &mut Row<'a>,
        embedded_cells: &mut Vec<(usize, OwnedCell)>,
    ) -> Result<Cell<'a>, ScanError> {
        if scanner.peek()? == b'{' {
            let start = scanner.position;
            self.parse_object(scanner, row, embedded_cells)?;
            // A field after the nested object must not hash like one inside it.
            scanner.names_hash = hash_name(scanner.names_hash, b"}");
            return Ok(Cell::NestedJson(scanner.text_since(start)));
        }

        let cell = scanner.scan_value(1)?;
        let text = cell.text().unwrap_or_default();
        // This row only collects cells, so its line number, 0, is never used.
        let (mut embedded, mut embedded_row) =
            (JsonScanner::new(&text), Row::new(0, row.key_fields.len()));
        if matches!(embedded.peek(), Ok(b'{'))
            && self.parse_object(&mut embedded, &mut embedded_row, embedded_cells).is_ok()
        {
            let cells = (0..super::row::FIXED_SLOT_COUNT + row.key_fields.len())
                .map(|index| (index, embedded_row.get(index)));
            let cells = cells.filter(|(_, cell)| !cell.is_absent());
            embedded_cells.extend(cells.map(|(slot, cell)| (slot, cell.to_owned_cell())));
        }
        Ok(cell)
    }

    #[expect(clippy::indexing_slicing, reason = "the field was found or added just before")]
    fn find_or_add(&mut self, name: &str, slot: usize) -> &mut WantedField {
        let found = self.fields.iter().position(|field| field.name == name.as_bytes());
        let index = found.unwrap_or_else(|| {
            self.fields.push(WantedField {
                name: name.into(),
                first_slot: slot,
                ..WantedField::default()
            });
            self.fields.len() - 1
        });
        &mut self.fields[index]
    }
}

/// Mixes every byte of a field name into a hash, and then its length.
#[inline(always)]
fn hash_name(hash: u64, name: &[u8]) -> u64 {
    let (words, rest) = name.as_chunks();
    let hash = words.iter().fold(hash, |hash, word| mix(hash, u64::from_le_bytes(*word)));
    let last_word = rest.iter().fold(0, |word, byte| word << 8 | u64::from(*byte));
    mix(hash, last_word << 8 | u64::from(name.len() as u8))
}

/// Mixes a word into a hash with a folded multiplication, in which each bit affects all others.
#[inline(always)]
fn mix(hash: u64, word: u64) -> u64 {
    let product = u128::from(!(hash ^ word)) * 0x9e37_79b9_7f4a_7c15;
    product as u64 ^ (product >> 64) as u64
}

/// Compares two names byte by byte. Names are so short that calling `memcmp` would take longer.
#[inline(always)]
fn bytes_equal(left: &[u8], right: &[u8]) -> bool {
    left.len() == right.len() && left.iter().zip(right).all(|(left, right)| left == right)
}
