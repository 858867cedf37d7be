//! The input formats that `--input` can name, and their file extensions.

use super::compression;

/// The format of a file or stream with records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum InputFormat {
    /// One key per line. An empty line is an empty key.
    Lines,
    /// A delimited table in any common dialect, usually with commas.
    Csv,
    /// A delimited table in any common dialect, usually with tabs.
    Tsv,
    /// JSON objects: one per line, indented or in arrays. A null or missing field is a null key. If
    /// a wanted field exists twice, that is an error.
    Ndjson,
    /// The output of `kcat -J`: JSON whose keys are bytes.
    Kcat,
    /// The output of kafka-console-consumer with `print.key=true`.
    ConsoleConsumer,
    /// The output of kafka-dump-log with `--print-data-log`.
    DumpLog,
    /// A Parquet file, which cannot be read as a stream: [`open_parquet`](crate::open_parquet)
    /// reads it.
    Parquet,
}

impl InputFormat {
    /// Every format.
    pub const ALL: [Self; 8] = [
        Self::Lines,
        Self::Csv,
        Self::Tsv,
        Self::Ndjson,
        Self::Kcat,
        Self::ConsoleConsumer,
        Self::DumpLog,
        Self::Parquet,
    ];

    /// Returns the format's name, such as `ndjson`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lines => "lines",
            Self::Csv => "csv",
            Self::Tsv => "tsv",
            Self::Ndjson => "ndjson",
            Self::Kcat => "kcat",
            Self::ConsoleConsumer => "console-consumer",
            Self::DumpLog => "dump-log",
            Self::Parquet => "parquet",
        }
    }

    /// Finds a format by its name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.name() == name)
    }

    /// Returns the format for a file's extension: `.csv`, `.tsv`, `.ndjson`, `.jsonl`, `.json` or
    /// `.parquet`. A final `.gz` or `.zst` is ignored.
    pub fn from_file_name(name: &str) -> Option<Self> {
        let (_, extension) = compression::strip_compression_extension(name).rsplit_once('.')?;
        match extension.to_ascii_lowercase().as_str() {
            "csv" => Some(Self::Csv),
            "tsv" => Some(Self::Tsv),
            "ndjson" | "jsonl" | "json" => Some(Self::Ndjson),
            "parquet" => Some(Self::Parquet),
            _ => None,
        }
    }
}
