//! Guesses the format of lines that name their fields, such as `partition=3 offset=17 key=user-1`.

use std::borrow::Cow;

use regex_lite::{Captures, Regex};

use super::candidate_format::CandidateFormat;
use super::{line_format, sample};
use crate::formats::field_names;
use crate::formats::input_head::InputHead;
use crate::formats::line_format::{escape_literal, has_key_label};
use crate::formats::read_options::ReadOptions;
use crate::formats::row::{
    KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT,
};

/// Labels are looked for in this many bytes of a line.
const LONGEST_LINE: usize = 2000;

/// A label must be in this many of the first lines. Other words are parts of a field.
const MOST_LINES: usize = 20;

/// Each format is tried on the whole sample.
const MOST_FORMATS: usize = 40;

/// The text before a label, its name, perhaps a size, and the text before its field. Only a usual name can
/// do without a colon or an equals sign.
const LABEL: &str = r#"(?i)(^|[ ,;:|\t({]+)['"]?(?:([a-z_][\w.]*)( ?\(-?\d+ bytes\))?['"]?( ?[:=] ?)|(partition|offset|key|value|payload|timestamp|topic) )"#;

/// A record's topic, partition and offset as Java's client prints them, and the text before its key.
const POSITION: &str = r"^([\w.-]+)-\d+@\d+([ \t:,|]+(?:(?i)key ?[:=] ?)?)";

/// What programs print around a key.
const AROUND_KEYS: [(&str, &str); 5] =
    [("b'", "'"), ("'", "'"), ("\"", "\""), ("", ""), ("[", "]")];

/// What may stand between a key and a value that has no label.
const AFTER_KEYS: [&str; 8] = [": ", ", ", " - ", " -> ", " => ", " | ", "\t", " "];

/// A label as a part of a line format, and the field after it in the first line.
struct Field<'a> {
    label: String,
    letter: &'static str,
    text: &'a str,
}

/// Returns the guesses: where a key ends, and which label is the key's, is not certain.
pub(super) fn guess_candidates(start: &InputHead, fields: &ReadOptions) -> Vec<CandidateFormat> {
    let cut = |line| String::from_utf8_lossy(<[u8]>::get(line, ..LONGEST_LINE).unwrap_or(line));
    let first: Vec<_> = sample::record_lines(start).take(MOST_LINES).map(cut).collect();
    // A program logs other lines too. Most lists of keys end here, before a regular expression is compiled.
    let with_key = || start.lines().filter(|line| has_key_label(line)).map(cut);
    let has_partition = |line: &Cow<'_, str>| line.to_ascii_lowercase().contains("partition");
    let mut lines: Vec<_> = with_key().filter(has_partition).take(MOST_LINES).collect();
    if lines.len() < 2 {
        lines.clone_from(&first);
    }
    let mut formats = formats_with_position(&first);
    let mut offered = formats.len();
    // The first line may be about the program's start, or have a null key.
    let models = [lines.get(lines.len() / 2), lines.first(), lines.last()].into_iter().flatten();
    for model in models.filter(|line| has_key_label(line.as_bytes())) {
        for format in formats_with_labels(model, &lines, start) {
            if !formats.contains(&format) && formats.len() < MOST_FORMATS {
                formats.push(format);
            }
        }
        offered = if offered == 0 { formats.len() } else { offered };
    }
    let guess = |(at, format): (usize, &String)| {
        let guess = line_format::guess_from_line_format(start, fields, format)?;
        let with_quotes = ["\"%k\"", "'%k'", "b'%k'"].map(|key| format.replace("%k", key));
        let is_offered = at < offered && !with_quotes.iter().any(|it| formats.contains(it));
        Some(CandidateFormat { flags: guess.flags.filter(|_| is_offered), ..guess })
    };
    formats.iter().enumerate().filter_map(guess).collect()
}

/// Returns the formats of lines such as `orders-3@17 user-1`.
fn formats_with_position(lines: &[Cow<'_, str>]) -> Vec<String> {
    let has_sign = |first: &&Cow<'_, str>| first.contains('@') && first.contains('-');
    let found = lines.first().filter(has_sign).and_then(|first| {
        let (all, [topic, before]) = Regex::new(POSITION).ok()?.captures(first)?.extract();
        Some((topic, escape_literal(before), first.get(all.len()..)?))
    });
    let Some((topic, before, rest)) = found else { return Vec::new() };
    // A field ends at the first hyphen, so a name with one must be written out.
    let topic = if topic.contains('-') { topic } else { "%t" };
    let values = AFTER_KEYS.into_iter().filter(|after| rest.contains(after));
    let ends = [String::new()].into_iter().chain(values.map(|after| escape_literal(after) + "%s"));
    ends.map(|end| format!("{topic}-%p@%o{before}%k{end}")).collect()
}

fn formats_with_labels(model: &str, lines: &[Cow<'_, str>], start: &InputHead) -> Vec<String> {
    let is_in_most =
        |text: &str| 2 * lines.iter().filter(|line| line.contains(text)).count() > lines.len();
    let found = fields_of(model, is_in_most).unwrap_or_default();
    let keys = found.iter().enumerate().filter(|(_, field)| field.letter == "%k");
    let rest = if found.iter().any(|field| field.letter == "%s") { "%h" } else { "%s" };
    let formats = keys.flat_map(|(at, key)| {
        let after_key = key.text.get(enclosed(key.text)..).unwrap_or_default();
        let ends = AFTER_KEYS.into_iter().filter(|after| after_key.contains(after));
        let ends = ends.map(|after| escape_literal(after) + rest);
        // A bracket that the key has not opened closes the whole record.
        let closing = after_key.trim_start_matches(|it| !")]}".contains(it));
        let closing = Some(escape_literal(closing)).filter(|it| !it.is_empty());
        // The same words in each line are the program's, as in `key user-1 sent to partition 3`.
        let next = found.get(at + 1).map_or("", |field| &field.label);
        let mut words = after_key.match_indices(' ').filter_map(|(at, _)| after_key.get(at..));
        let words = words.find(|words| is_in_most(&format!("{words}{next}"))).map(escape_literal);
        let ends: Vec<_> =
            closing.into_iter().chain(words).chain([String::new()]).chain(ends).collect();
        // Some loggers put only those keys in quotes that need them.
        let is_used = |before: &str| {
            key.text.starts_with(before)
                || memchr::memmem::find(start.text(), format!("{}{before}", key.label).as_bytes())
                    .is_some()
        };
        let around = AROUND_KEYS.into_iter().filter(|(before, _)| is_used(before));
        let keys = around.flat_map(|(before, after)| {
            ends.iter().map(move |end| format!("{before}%k{after}{end}"))
        });
        keys.map(|key| format_of(&found, at, &key, is_in_most)).collect::<Vec<_>>()
    });
    formats.filter(|format| ["%p", "%o", "%s"].iter().any(|it| format.contains(it))).collect()
}

/// Splits a line at its labels. The first field has no label if the line starts with other text.
fn fields_of<'a>(line: &'a str, is_in_most: impl Fn(&str) -> bool) -> Option<Vec<Field<'a>>> {
    let (mut fields, mut end) = (Vec::<Field<'a>>::new(), 0);
    let labels: Vec<_> = Regex::new(LABEL).ok()?.captures_iter(line).collect();
    let name = |found: &Captures<'a>| found.get(2).or(found.get(5));
    let lead = |found: &Captures<'a>| found.get(1).map_or("", |lead| lead.as_str());
    let known =
        labels.iter().filter(|it| name(it).is_some_and(|it| letter_of(it.as_str()) != "%h"));
    let separators: Vec<_> = known.map(lead).collect();
    for found in &labels {
        let (all, name) = (found.get(0)?, name(found)?);
        let letter = letter_of(name.as_str());
        // A key may have labels of its own, as `{"id":7}` and `tenant:6:user:7` do.
        let is_apart = lead(found).contains([' ', '\t']) || separators.contains(&lead(found));
        let is_in_key = |key: &Field<'_>| !is_apart || name.start() < end + enclosed(key.text);
        if fields.last().is_some_and(|last| last.letter == "%k" && is_in_key(last)) {
            continue;
        }
        let label = match found.get(3) {
            Some(size) => {
                let (before, after) =
                    (line.get(all.start()..size.start())?, line.get(size.end()..all.end())?);
                let space = if size.as_str().starts_with(' ') { " " } else { "" };
                let size = if letter == "%k" { "%K" } else { "%S" };
                format!("{}{space}({size} bytes){}", escape_literal(before), escape_literal(after))
            }
            None if is_in_most(all.as_str()) => escape_literal(all.as_str()),
            None => continue,
        };
        let text = line.get(end..all.start())?;
        match fields.last_mut() {
            Some(last) => last.text = text,
            None if text.is_empty() => {}
            None => fields.push(Field { label: String::new(), letter: "%h", text }),
        }
        end = all.end();
        fields.push(Field { label, letter, text: line.get(end..)? });
        let has = |letter| fields.iter().any(|field| field.letter == letter);
        // What follows may be labels inside the value.
        if letter == "%s" && has("%k") && has("%p") && !line.get(end..)?.contains("key") {
            break;
        }
    }
    Some(fields)
}

/// Returns where the quotes or brackets end that the first word of a text opens; 0 if there are none.
fn enclosed(text: &str) -> usize {
    let (mut depth, mut quote, mut is_escaped) = (0_usize, None, false);
    for (at, byte) in text.bytes().enumerate() {
        let was_open = depth > 0 || quote.is_some();
        match (byte, quote) {
            _ if std::mem::take(&mut is_escaped) => {}
            (b'\\', _) => is_escaped = true,
            (_, Some(open)) => quote = quote.filter(|_| byte != open),
            (b'"' | b'\'', None) if at == usize::from(text.starts_with('b')) => quote = Some(byte),
            (b'(' | b'[' | b'{', None) => depth += 1,
            (b')' | b']' | b'}', None) if was_open => depth -= 1,
            (b' ' | b'\t' | b',' | b';' | b'|', None) if !was_open => break,
            _ => {}
        }
        if was_open && depth == 0 && quote.is_none() {
            return at + 1;
        }
    }
    0
}

fn letter_of(name: &str) -> &'static str {
    let letters = [
        (KEY_SLOT, "%k"),
        (PARTITION_SLOT, "%p"),
        (OFFSET_SLOT, "%o"),
        (TIMESTAMP_SLOT, "%T"),
        (TOPIC_SLOT, "%t"),
        (VALUE_SLOT, "%s"),
    ];
    let is_of = |slot| field_names::is_conventional(name, slot);
    letters.into_iter().find(|(slot, _)| is_of(*slot)).map_or("%h", |(_, letter)| letter)
}

/// Writes the line format in which the field at `key` is the key.
fn format_of(
    fields: &[Field<'_>],
    key: usize,
    key_format: &str,
    is_in_most: impl Fn(&str) -> bool,
) -> String {
    let has_partition = fields.iter().any(|field| field.letter == "%p");
    let mut format = String::new();
    for (at, field) in fields.iter().enumerate() {
        format += &field.label;
        let in_brackets = with_partition(field, fields).filter(|_| !has_partition);
        let is_early_value =
            field.letter == "%s" && fields.iter().skip(at + 1).any(|it| it.letter == "%s");
        let letter = match (field.letter, in_brackets.as_deref()) {
            _ if at == key => key_format,
            ("%t" | "%h", Some(both)) if !format.contains("%p") => both,
            (letter, _) if letter == "%k" || is_early_value || format.contains(letter) => "%h",
            (letter, _) => letter,
        };
        format += &match letter {
            "%p" | "%o" => around_number(field.text, letter, &is_in_most).unwrap_or(letter.into()),
            _ => letter.into(),
        };
    }
    format
}

/// Writes the format of a number with other text around it, as in `[3]`, `3}` or `3 in 12 ms`.
fn around_number(text: &str, letter: &str, is_in_most: impl Fn(&str) -> bool) -> Option<String> {
    let (before, rest) =
        text.split_at(text.find(|it: char| it.is_ascii_digit()).filter(|at| *at <= 1)?);
    let after = rest.trim_start_matches(|it: char| it.is_ascii_digit());
    let fixed = after.split(|it: char| it.is_ascii_digit()).next().filter(|it| is_in_most(it));
    let fixed = fixed.or(after.get(..1))?;
    let more = if fixed == after { "" } else { "%h" };
    Some(format!("{}{letter}{}{more}", escape_literal(before.trim_start()), escape_literal(fixed)))
}

/// Writes the format of a field that has a partition after its topic, as in `orders [3]`.
fn with_partition(field: &Field<'_>, all: &[Field<'_>]) -> Option<String> {
    let (before, rest) = field.text.split_once('[')?;
    let (_, rest) = rest.split_once(']').filter(|(number, _)| number.parse::<u32>().is_ok())?;
    let name = before.trim_end();
    let is_topic = field_names::may_be_topic(name.as_bytes())
        && (field.letter == "%t" || all.iter().all(|other| other.letter != "%t"));
    let start = if is_topic { before.replacen(name, "%t", 1) } else { "%h".into() };
    Some(start + if rest.is_empty() { "[%p]" } else { "[%p]%h" })
}
