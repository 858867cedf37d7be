use super::compressed;

/// The formats of inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum InputFormat {
    /// One key per line. An empty line is an empty key. A `\r` before `\n` is a part of the key,
    /// and so is a byte order mark at the start; there is a warning for both.
    Lines,
    /// Comma-separated values with a header line, strictly as in RFC 4180. An empty field is an
    /// empty key; empty lines are ignored.
    Csv,
    /// The same with tabs instead of commas.
    Tsv,
    /// One JSON object per line. A null or missing field is a null key. If a named field exists
    /// twice, that is an error. Empty lines are ignored. Without a key field, it must be the output
    /// of `kcat -J`.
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
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.name() == name)
    }

    /// Returns the format for a file's extension: `.csv`, `.tsv`, `.ndjson`, `.jsonl` and `.json`,
    /// each also with `.gz` or `.zst`, and `.parquet`.
    pub fn of_file(name: &str) -> Option<Self> {
        let (_, extension) = compressed::plain_name(name).rsplit_once('.')?;
        match extension.to_ascii_lowercase().as_str() {
            "csv" => Some(Self::Csv),
            "tsv" => Some(Self::Tsv),
            "ndjson" | "jsonl" | "json" => Some(Self::Ndjson),
            "parquet" => Some(Self::Parquet),
            _ => None,
        }
    }

    /// Returns the format of an input that starts like the output of `kcat -J` or of
    /// kafka-console-consumer.
    pub fn of_start(start: &[u8]) -> Option<Self> {
        let has = |text: &str| memchr::memmem::find(start, text.as_bytes()).is_some();
        if start.starts_with(b"{\"topic\":") && has("\"partition\":") && has("\"offset\":") {
            return Some(Self::Ndjson);
        }
        let columns: [&[u8]; 3] = [b"CreateTime:", b"LogAppendTime:", b"Partition:"];
        let is_printed = columns.iter().any(|column| start.starts_with(column));
        is_printed.then_some(Self::ConsoleConsumer)
    }

    /// Whether the format has fixed fields, including the partition, and accepts no names.
    pub const fn has_own_fields(self) -> bool {
        matches!(self, Self::Kcat | Self::ConsoleConsumer | Self::DumpLog)
    }
}
