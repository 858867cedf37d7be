//! Writes a topic into a file, and joins, pads, cuts and encodes it.

use std::io::Write;

use copartition::PartitionCount;
use fastrand::Rng;
use flate2::{Compression, write::GzEncoder};

use super::formats::{FORMATS, Family, Format, LOG_LINES, MORE_FORMATS};
use super::topic::{self, Record};

pub(crate) struct File {
    pub(crate) name: &'static str,
    pub(crate) count: PartitionCount,
    pub(crate) text: String,
    pub(crate) bytes: Vec<u8>,
    /// Its records. Only the first `whole_records` are not cut.
    pub(crate) records: Vec<Record>,
    pub(crate) whole_records: usize,
    pub(crate) has_two_topics: bool,
    /// What was done to it.
    pub(crate) story: Vec<&'static str>,
}

/// How all keys of a file are written.
#[derive(Clone, Copy)]
enum Spelling {
    Text,
    Padded,
    Base64,
    Hex,
}

impl File {
    /// A tricky topic is written in one format, since joining and padding would make its keys ambiguous.
    pub(crate) fn draw(random: &mut Rng, is_tricky: bool) -> Self {
        let count = PartitionCount::try_from(random.choice([6, 12, 12, 24, 50]).unwrap()).unwrap();
        let records = topic::draw(random, count, is_tricky);
        let mut story = Vec::new();
        let mut happens = |random: &mut Rng, percent: u8, what| {
            let happens = random.u8(..100) < percent;
            story.extend(happens.then_some(what));
            happens
        };
        let first = if is_tricky && random.u8(..3) > 0 {
            random.choice(MORE_FORMATS)
        } else {
            random.choice(FORMATS)
        }
        .unwrap();
        happens(random, if first.family == Family::Printed { 100 } else { 0 }, "printed");
        let mut formats = vec![first];
        if !is_tricky && happens(random, 45, "joined") {
            let is_any = happens(random, 25, "other format");
            let others: Vec<_> =
                FORMATS.iter().filter(|it| is_any || it.family == first.family).collect();
            for _ in 0..random.u8(1..3) {
                formats.push(if random.u8(..3) == 0 {
                    first
                } else {
                    **random.choice(&others).unwrap()
                });
            }
        }
        let names_topic = |it: &Format| it.record.contains("$T") || it.start.contains("$T");
        let has_two_topics = !is_tricky
            && formats.len() == 1
            && names_topic(&first)
            && happens(random, 60, "two topics");
        formats.extend(has_two_topics.then_some(first));
        let is_plain_text = formats.iter().all(|it| {
            matches!(it.family, Family::Table | Family::Headerless)
                || it.record.starts_with("{\"key\":\"$K")
        });
        let is_headerless = formats.iter().all(|it| it.family == Family::Headerless);
        let spelling = match () {
            () if is_tricky => Spelling::Text,
            () if is_headerless && happens(random, 15, "padded") => Spelling::Padded,
            () if is_plain_text && happens(random, 15, "encoded keys") => {
                random.choice([Spelling::Base64, Spelling::Hex]).unwrap()
            }
            () => Spelling::Text,
        };
        let (has_logs, has_marks) =
            (happens(random, 20, "log lines"), happens(random, 15, "marks"));
        let line_end = if happens(random, 15, "CRLF") { "\r\n" } else { "\n" };

        let (mut text, mut spans) = (String::new(), Vec::new());
        let mut ends: Vec<_> =
            (1..formats.len()).map(|_| random.usize(5..records.len() - 5)).collect();
        ends.push(records.len());
        ends.sort_unstable();
        let mut second_topic_from = usize::MAX;
        for (part, (format, end)) in formats.iter().zip(ends).enumerate() {
            let topic = if has_two_topics && part > 0 { "payments" } else { "orders" };
            let put = |text: &mut String, more: &str| {
                *text += &more.replace("$T", topic).replace('\n', line_end);
            };
            let from = spans.len();
            if from == end {
                continue;
            }
            put(&mut text, if has_marks { "\u{feff}" } else { "" });
            put(&mut text, format.start);
            for (offset, record) in records.iter().enumerate().take(end).skip(from) {
                put(&mut text, if offset > from { format.between } else { "" });
                let start = text.len();
                put(&mut text, &written(format, record, offset, spelling));
                spans.push(start..text.len());
                if topic != "orders" {
                    second_topic_from = second_topic_from.min(offset);
                }
                if has_logs && text.ends_with('\n') && random.u8(..15) == 0 {
                    put(&mut text, random.choice(LOG_LINES).unwrap());
                }
            }
            put(&mut text, format.end);
        }
        if happens(random, 20, "cut") {
            // Most cuts are in the last line, where they are hardest to see.
            let most = if random.bool() { 6 } else { text.len() / 2 };
            let length =
                (0..=text.len() - random.usize(1..most)).rfind(|at| text.is_char_boundary(*at));
            text.truncate(length.unwrap());
        }
        let whole_records = spans.iter().filter(|span| span.end <= text.len()).count();
        let mut records = records;
        records.truncate(spans.iter().filter(|span| span.start < text.len()).count());

        let mut bytes = text.clone().into_bytes();
        if happens(random, 10, "UTF-16") {
            let mark = if has_marks { "" } else { "\u{feff}" };
            bytes =
                mark.encode_utf16().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
        }
        if happens(random, 10, "gzip") {
            let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
            gzip.write_all(&bytes).unwrap();
            bytes = gzip.finish().unwrap();
        }
        // Without a header or a known tool, a faulty topic may leave the columns unproved.
        let is_guessed =
            matches!(first.family, Family::Headerless | Family::Log | Family::JsonRows)
                || first.record.starts_with("Partition: ")
                || first.record.contains(r#""value":"paid""#)
                || first.start.contains("customer");
        // Columns without names are found in the first rows, where null keys may leave one out.
        let hides_keys = first.family == Family::Headerless
            && records.iter().take(topic::LONG).all(|it| it.key.is_none());
        if story.is_empty() {
            story.push(if hides_keys || is_guessed && !topic::is_right(&records, count) {
                "guessed"
            } else {
                "plain"
            });
        }
        story.extend((records.len() > topic::LONG).then_some("long"));
        let name = match first.family {
            Family::Table if random.bool() => "orders.csv",
            Family::JsonLines | Family::JsonDocument if random.bool() => "orders.json",
            _ => "orders.txt",
        };
        let has_two_topics = second_topic_from < whole_records;
        Self { name, count, text, bytes, records, whole_records, has_two_topics, story }
    }

    pub(crate) fn has_one_layout(&self) -> bool {
        !self.story.iter().any(|it| ["joined", "two topics"].contains(it))
    }
}

fn written(format: &Format, record: &Record, offset: usize, spelling: Spelling) -> String {
    let pattern = format
        .record
        .replace("$D", &format!("2026-11-30 09:{:02}:{:02}", offset / 60 % 60, offset % 60));
    let text = match &record.key {
        None => filled(
            &pattern.replace("$Q", "$K").replace(format.null.0, format.null.1),
            'K',
            format.null.1,
        ),
        Some(key) => {
            let plain = String::from_utf8_lossy(key);
            let spelled = match spelling {
                Spelling::Text => escaped(format, &plain),
                Spelling::Padded => format!("{plain:24}"),
                Spelling::Base64 => base64(key),
                Spelling::Hex => {
                    key.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat()
                }
            };
            let logged =
                if plain.contains([' ', '"']) { format!("{plain:?}") } else { plain.into() };
            let text = pattern.replace("$S", &key.len().to_string()).replace("$Q", &logged);
            filled(&text, 'K', &spelled).replace("$B", &base64(key))
        }
    };
    filled(&filled(&text, 'P', &record.partition.to_string()), 'O', &offset.to_string())
}

fn filled(pattern: &str, letter: char, field: &str) -> String {
    let width = if letter == 'K' { 26 } else { 9 };
    let text = pattern.replace(&format!("$<{letter}"), &format!("{field:<width$}"));
    let text = text.replace(&format!("$>{letter}"), &format!("{field:>width$}"));
    text.replace(&format!("${letter}"), field)
}

/// Only CSV and JSON escape anything.
fn escaped(format: &Format, key: &str) -> String {
    match (format.family, format.record.contains("\"$K\"")) {
        (Family::Table, true) => key.replace('"', "\"\""),
        (Family::Table, false) if key.contains([',', '"']) => {
            format!("\"{}\"", key.replace('"', "\"\""))
        }
        (_, true) => key.replace('"', "\\\""),
        (_, false) => key.into(),
    }
}

fn base64(bytes: &[u8]) -> String {
    const DIGITS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let digits = bytes.chunks(3).flat_map(|three| {
        let bits = (0..3).fold(0, |bits, at| bits << 8 | usize::from(*three.get(at).unwrap_or(&0)));
        (0..4)
            .map(move |at| if at > three.len() { b'=' } else { DIGITS[bits >> (18 - 6 * at) & 63] })
    });
    digits.map(char::from).collect()
}
