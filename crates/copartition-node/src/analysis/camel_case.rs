//! Writes a result as JSON with its field names in camelCase, so that JavaScript need not copy a
//! large result to rename them.

use std::io::{self, Write};

use serde::Serialize;
use serde_json::Serializer;
use serde_json::ser::Formatter;

/// The fields whose objects have data as their names, such as the user's labels.
const MAP_FIELDS: [&str; 2] = ["labels", "partitions"];

/// Serializes a result like `serde_json::to_string`, but with `split_keys` named `splitKeys`.
pub(super) fn to_json(result: &impl Serialize) -> io::Result<String> {
    let mut json = Vec::new();
    result.serialize(&mut Serializer::with_formatter(&mut json, CamelCase::default()))?;
    String::from_utf8(json).map_err(io::Error::other)
}

/// Writes compact JSON, and renames the fields outside of the objects of [`MAP_FIELDS`].
#[derive(Default)]
struct CamelCase {
    is_in_name: bool,
    /// Whether the next value belongs to one of [`MAP_FIELDS`].
    is_before_map: bool,
    /// The number of open objects, counted from the one that belongs to such a field.
    map_depth: usize,
}

impl Formatter for CamelCase {
    fn begin_array<W: Write + ?Sized>(&mut self, writer: &mut W) -> io::Result<()> {
        self.is_before_map = false;
        writer.write_all(b"[")
    }

    fn begin_object<W: Write + ?Sized>(&mut self, writer: &mut W) -> io::Result<()> {
        if self.is_before_map || self.map_depth > 0 {
            self.map_depth += 1;
        }
        writer.write_all(b"{")
    }

    fn end_object<W: Write + ?Sized>(&mut self, writer: &mut W) -> io::Result<()> {
        self.is_before_map = false;
        self.map_depth = self.map_depth.saturating_sub(1);
        writer.write_all(b"}")
    }

    fn begin_object_key<W: Write + ?Sized>(
        &mut self,
        writer: &mut W,
        first: bool,
    ) -> io::Result<()> {
        self.is_in_name = true;
        writer.write_all(if first { b"" } else { b"," })
    }

    fn end_object_key<W: Write + ?Sized>(&mut self, _: &mut W) -> io::Result<()> {
        self.is_in_name = false;
        Ok(())
    }

    fn write_string_fragment<W: Write + ?Sized>(
        &mut self,
        writer: &mut W,
        text: &str,
    ) -> io::Result<()> {
        if !self.is_in_name || self.map_depth > 0 {
            return writer.write_all(text.as_bytes());
        }

        self.is_before_map = MAP_FIELDS.contains(&text);
        for (index, word) in text.as_bytes().split(|byte| *byte == b'_').enumerate() {
            match word {
                [first, rest @ ..] if index > 0 => {
                    writer.write_all(&[first.to_ascii_uppercase()])?;
                    writer.write_all(rest)?;
                }
                _ => writer.write_all(word)?,
            }
        }
        Ok(())
    }
}
