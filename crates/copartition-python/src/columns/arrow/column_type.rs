use copartition::Error;
use copartition::key::ArrowExtension;

use super::c_data::{ArrowSchema, SchemaView, check_not_released};
use crate::convert::hint::FLOAT_COLUMN_HINT;

/// The layout of an Arrow column's values in its buffers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ValueLayout {
    /// Only nulls.
    Null,
    /// 32-bit offsets and bytes.
    Offsets,
    /// 64-bit offsets and bytes.
    LargeOffsets,
    /// Views of 16 bytes, and buffers that they point to.
    Views,
    /// Values of this many bytes.
    Fixed(usize),
    /// UUIDs of 16 bytes, which stand for their text.
    Uuid,
    /// Whole numbers.
    Integer(IntegerType),
}

/// A type of whole numbers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum IntegerType {
    Int8,
    UInt8,
    Int16,
    UInt16,
    Int32,
    UInt32,
    Int64,
    UInt64,
}

/// The type of a schema's arrays, and the column to read.
pub(crate) struct ColumnType {
    pub(super) layout: ValueLayout,
    /// The layout of the dictionary, if the values are its indices.
    pub(super) dictionary: Option<ValueLayout>,
    /// The index of the column, and the number of columns.
    pub(super) child: Option<(usize, usize)>,
}

impl ColumnType {
    /// Reads a schema. `column` is the name of the column in a table; a table with one column does
    /// not need it.
    ///
    /// # Errors
    ///
    /// `key_type` if it has another type, `offsets` if the schema is invalid; `name` is the
    /// column's name in messages.
    pub(crate) fn from_schema(
        schema: &ArrowSchema,
        column: Option<&str>,
        name: &str,
    ) -> Result<Self, Error> {
        if SchemaView::new(schema).format()? != "+s" {
            return match column {
                None => Self::from_field(schema, name),
                Some(column) => {
                    let got = format!("column {column:?} of an object without columns");
                    Err(Error::argument_type(name, "a table where column is given", got))
                }
            };
        }
        let children = SchemaView::new(schema).children()?;
        let wanted = |child: &ArrowSchema| {
            column.is_none_or(|name| SchemaView::new(child).name() == name.as_bytes())
        };
        let mut found = children.iter().enumerate().filter(|(_, child)| wanted(child));
        match (found.next(), found.next()) {
            (Some((index, child)), None) => {
                Ok(Self { child: Some((index, children.len())), ..Self::from_field(child, name)? })
            }
            (first, _) => {
                let names = children
                    .iter()
                    .map(|child| String::from_utf8_lossy(SchemaView::new(child).name()));
                let names = names.map(|name| format!("{name:?}")).collect::<Vec<_>>().join(", ");
                let got = match (column, first) {
                    (Some(column), None) => format!("{column:?} of {names}"),
                    (Some(column), Some(_)) => format!("{column:?}, which exists twice"),
                    (None, _) => format!("a table of {names}"),
                };
                Err(Error::argument_type(name, &expected_single_column(name), got))
            }
        }
    }

    /// Returns whether the values are whole numbers.
    pub(crate) fn has_integer_values(&self) -> bool {
        matches!(self.dictionary.unwrap_or(self.layout), ValueLayout::Integer(_))
    }

    /// Checks a column that Polars has exported. Polars has no bytes of a fixed width: it uses that
    /// layout for the memory addresses in a column of Python objects.
    ///
    /// # Errors
    ///
    /// `key_type` for such a column.
    pub(crate) fn reject_polars_objects(self, name: &str) -> Result<Self, Error> {
        if !matches!(self.layout, ValueLayout::Fixed(_)) {
            return Ok(self);
        }
        let got = "Polars' dtype Object: convert the values to what the producer sends, such as UUIDs to \
                   text with .map_elements(format, return_dtype=polars.String)";
        Err(Error::argument_type(name, "a column of text, bytes or whole numbers", got))
    }

    /// The same for a column that is not a table.
    ///
    /// # Errors
    ///
    /// As [`of`](Self::of).
    pub(crate) fn from_field(schema: &ArrowSchema, name: &str) -> Result<Self, Error> {
        let layout = ValueLayout::from_schema(schema, name)?;
        let dictionary = match schema.dictionary().map(check_not_released).transpose()? {
            None => None,
            Some(values)
                if matches!(layout, ValueLayout::Integer(_)) && values.dictionary().is_none() =>
            {
                Some(ValueLayout::from_schema(values, name)?)
            }
            Some(_) => return Err(Error::column("the Arrow dictionary has no whole numbers")),
        };
        Ok(Self { layout, dictionary, child: None })
    }
}

/// What must be given instead of a table.
pub(crate) fn expected_single_column(name: &str) -> String {
    format!("one column, such as {name}[\"id\"]")
}

impl ValueLayout {
    fn from_schema(schema: &ArrowSchema, name: &str) -> Result<Self, Error> {
        let schema = SchemaView::new(schema);
        let extension = schema.metadata(ArrowExtension::NAME)?;
        let extension =
            ArrowExtension::of(extension, schema.metadata(ArrowExtension::METADATA)?, name)?;
        Ok(match schema.format()? {
            "w:16" if extension == ArrowExtension::Uuid => Self::Uuid,
            "n" => Self::Null,
            "u" | "z" => Self::Offsets,
            "U" | "Z" => Self::LargeOffsets,
            "vu" | "vz" => Self::Views,
            "c" => Self::Integer(IntegerType::Int8),
            "C" => Self::Integer(IntegerType::UInt8),
            "s" => Self::Integer(IntegerType::Int16),
            "S" => Self::Integer(IntegerType::UInt16),
            "i" => Self::Integer(IntegerType::Int32),
            "I" => Self::Integer(IntegerType::UInt32),
            "l" => Self::Integer(IntegerType::Int64),
            "L" => Self::Integer(IntegerType::UInt64),
            format => {
                let width = format.strip_prefix("w:").and_then(|width| width.parse::<i32>().ok());
                match width.and_then(|width| usize::try_from(width).ok()) {
                    Some(width) => Self::Fixed(width),
                    None => {
                        let wanted = "a column of text, bytes or whole numbers";
                        let got = match format {
                            "e" | "f" | "g" => format!("floats{FLOAT_COLUMN_HINT}"),
                            _ => format!(
                                "one of Arrow format {format:?}: cast it to the type that the producer sends"
                            ),
                        };
                        return Err(Error::argument_type(name, wanted, got));
                    }
                }
            }
        })
    }

    /// Returns whether an array of this layout has this many buffers.
    pub(super) fn has_buffers(self, count: usize) -> bool {
        match self {
            // Early versions of Arrow had a bitmap.
            Self::Null => count <= 1,
            Self::Offsets | Self::LargeOffsets => count == 3,
            Self::Views => count >= 3,
            Self::Fixed(_) | Self::Uuid | Self::Integer(_) => count == 2,
        }
    }
}
