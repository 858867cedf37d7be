use std::io::Read;

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{Batch, Blocks, LogEntry, Source};

use super::byte_order_mark;
use super::fields::Fields;

/// One key a line.
pub(super) struct Lines {
    name: String,
    blocks: Blocks,
    fields: Fields,
    /// The lines, if each is converted to a key.
    texts: Batch,
    line: u64,
    carriage_returns: u64,
    starts_with_mark: bool,
    starts_with_brace: bool,
    /// The format of the input, if its first bytes show that it is another one.
    looks_like: Option<&'static str>,
}

impl Lines {
    pub(super) fn new(name: String, input: Box<dyn Read>, fields: &Fields) -> Result<Self, Error> {
        fields.none_named(&name, "lines")?;
        if fields.by.is_some() {
            let why = "one key per line has nothing for --by; name another format with --input";
            return Err(Error::of(&name, why));
        }
        Ok(Self {
            name,
            blocks: Blocks::new(input),
            fields: fields.clone(),
            texts: Batch::new(),
            line: 0,
            carriage_returns: 0,
            starts_with_mark: false,
            starts_with_brace: false,
            looks_like: None,
        })
    }
}

impl Source for Lines {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let Self { name, blocks, fields, texts, line, .. } = self;
        let as_it_is = fields.key_format == KeyFormat::Utf8;
        let lines = if as_it_is { &mut *batch } else { &mut *texts };
        if !lines.take_lines(blocks, name, *line)? {
            return Ok(false);
        }
        if *line == 0 {
            let first = lines.records().next().and_then(|record| record.key).unwrap_or_default();
            self.starts_with_mark = first.starts_with(byte_order_mark::UTF8);
            self.starts_with_brace = first.starts_with(b"{");
            self.looks_like = looks_like(first);
        }
        self.carriage_returns += lines.carriage_returns();
        *line += lines.len() as u64;
        if as_it_is {
            if let Some(null_token) = &fields.null_token {
                batch.forget(null_token);
            }
            return Ok(true);
        }
        for record in texts.records() {
            let key = fields.key_into(record.key.unwrap_or_default(), batch);
            let valid = key.map_err(|why| Error::at(name, record.line, why))?;
            batch.push(valid, None, 1, record.line, LogEntry::default());
        }
        Ok(true)
    }

    fn warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        if self.starts_with_mark {
            warnings.push(format!(
                "{}: the first key starts with a byte order mark, which is kept as a part of the key",
                self.name
            ));
        }
        if let Some(format) = self.looks_like {
            warnings.push(format!(
                "{}: looks like {format}, but each line was read as a key",
                self.name
            ));
        }
        if self.carriage_returns > 0 {
            warnings.push(format!(
                "{}: lines that end in a carriage return, which is kept as a part of the key: {}",
                self.name, self.carriage_returns
            ));
        }
        warnings
    }

    fn is_perhaps_ndjson(&self) -> bool {
        self.starts_with_brace
    }
}

fn looks_like(line: &[u8]) -> Option<&'static str> {
    const STARTS: [(&[u8], &str); 4] = [
        (b"\x1f\x8b\x08", "gzip (the file's name must end in .gz)"),
        (b"\x28\xb5\x2f\xfd", "zstd (the file's name must end in .zst)"),
        (b"PAR1", "parquet (the file's name must end in .parquet)"),
        (b"CreateTime:", "the output of kafka-console-consumer (use --input console-consumer)"),
    ];
    STARTS.into_iter().find_map(|(start, format)| line.starts_with(start).then_some(format))
}
