//! Words the way out for an input that cannot be read as it is. An option is suggested only after the
//! sample was read with it.

use std::collections::HashSet;

use copartition_analysis::records::Batch;
use copartition_analysis::{Error, ErrorKind};

use super::options::Options;
use super::proof::{self, Decision};
use super::reading::{Otherwise, Reading};
use super::sample::Sample;
use super::spellings::Spelled;
use super::{candidates, key_list};
use crate::formats::encoding::Start;
use crate::formats::fields::{Fields, Purpose};
use crate::formats::format::InputFormat;
use crate::formats::recorder::Recorder;
use crate::formats::tools::HOW_TO_DUMP;

/// A message lists this many options.
const MOST_LISTED: usize = 4;

/// Each trial is a whole detection, so their number is limited.
const MOST_TRIED: usize = 12;

/// An input, and the options that the user has given for it.
pub(super) struct Hints<'a> {
    pub(super) start: &'a mut Start,
    pub(super) given: Option<InputFormat>,
    pub(super) fields: &'a Fields,
}

impl Hints<'_> {
    /// Makes the error for an input of which no reading is given or proved.
    pub(super) fn refusal(&mut self, otherwise: Otherwise, guesses: &[Spelled]) -> Error {
        let is_for_verdict = self.fields.purpose == Purpose::Partitions;
        let way_out = self.way_out(guesses);
        let name = &self.start.name;
        let (why, kind) = match otherwise {
            Otherwise::Error(why) => return why,
            Otherwise::NoKey(why) if way_out.is_some() || !is_for_verdict => {
                (why, ErrorKind::Other)
            }
            Otherwise::CannotTell(why) if way_out.is_some() => {
                (Error::of(name, format_args!("cannot tell: {why}")), ErrorKind::CannotTell)
            }
            Otherwise::Rivals(why) => (why, ErrorKind::CannotTell),
            Otherwise::CannotTell(_) => {
                let why = key_list::lack(self.start, self.fields).with_place("cannot tell");
                return Error::of(name, why).with_kind(ErrorKind::CannotTell);
            }
            _ => return Error::of(name, key_list::lack(self.start, self.fields)),
        };
        let may_be_keys = !is_for_verdict && self.given.is_none() && kind == ErrorKind::CannotTell;
        with_way_out(why, way_out)
            .with_hint(if may_be_keys { key_list::OR_LINES } else { "" })
            .with_kind(kind)
    }

    /// Lists the options of those guesses that can be read with them.
    pub(super) fn way_out(&mut self, guesses: &[Spelled]) -> Option<String> {
        let offered = || guesses.iter().filter(|it| it.reading.options.is_some() && !is_padded(it));
        // If the right guess fails only at a last line that is cut, the other ones are still wrong.
        let most = offered().map(|it| it.records).max()?;
        let is_cut = self.start.is_whole && !self.start.text().ends_with(b"\n");
        if is_cut && offered().any(|it| it.is_malformed && it.records + 1 >= most) {
            return None;
        }
        let (likely, mut unlikely): (Vec<_>, Vec<_>) =
            offered().filter(|it| !it.is_malformed).partition(|it| is_likely(it));
        unlikely.retain(|it| it.keys.len() < proof::MOST_KEYS);
        let mut working = |guesses: Vec<&Spelled>| -> Vec<Options> {
            let tried = guesses.into_iter().take(MOST_TRIED).filter_map(|it| self.options_for(it));
            tried.take(MOST_LISTED + 1).collect()
        };
        let options =
            Some(working(likely)).filter(|it| !it.is_empty()).unwrap_or_else(|| working(unlikely));
        let replaces = self.given.is_some() && options.iter().any(|it| it.line_format.is_some());
        let instead = if replaces { " instead of --input" } else { "" };
        let more = if options.len() > MOST_LISTED { ", or the like" } else { "" };
        let listed: Vec<_> = options.iter().take(MOST_LISTED).map(ToString::to_string).collect();
        match listed.as_slice() {
            [] => None,
            [only] => Some(format!("If this is right, add it{instead}: {only}")),
            several => Some(format!("Add the right one{instead}: {}{more}", several.join(", or "))),
        }
    }

    /// Returns the options with which the sample has the keys of a guess.
    fn options_for(&mut self, guess: &Spelled) -> Option<Options> {
        let options = guess.reading.options.clone().filter(|it| *it != Options::default())?;
        // With a named key, a table has no null keys unless an option names their text.
        let null_token = Sample::of(&guess.reading, self.start).null_text(&guess.reading.layout);
        let with_nulls = null_token.is_some().then(|| Options { null_token, ..options.clone() });
        [options].into_iter().chain(with_nulls).find(|options| {
            let fields = options.added_to(self.fields);
            let given = self.given.filter(|_| options.line_format.is_none());
            let readings = candidates::list(self.start, given, &fields);
            let Ok(Decision::Chosen(reading)) = readings.map(|it| proof::decide(self.start, it))
            else {
                return false;
            };
            let keys = Sample::of(&reading, self.start).keys(&reading.layout);
            keys.is_some_and(|keys| {
                keys.iter()
                    .map(|it| &it.0)
                    .take(proof::MOST_KEYS)
                    .eq(guess.keys.iter().map(|it| &it.0))
            }) && self.gives_records(&reading)
        })
    }

    /// Whether the reader itself gets keys from the sample, with valid partitions if they are needed.
    fn gives_records(&self, reading: &Reading) -> bool {
        let (mut recorder, mut batch) = (Recorder::new(reading.layout.clone()), Batch::new());
        let text = self.start.text().get(reading.skipped..).unwrap_or_default();
        let mut sink = recorder.sink(&mut batch, false);
        let read = (reading.container)().read(text, self.start.is_whole, &mut 0, &mut sink);
        let is_valid = |partition: Option<u32>| match partition {
            Some(partition) => self.fields.partitions.is_none_or(|count| partition < count.get()),
            None => self.fields.purpose != Purpose::Partitions,
        };
        read.is_ok()
            && batch.records().any(|record| record.key.is_some())
            && batch.records().all(|record| is_valid(record.partition))
    }
}

/// Adds options to an error. They have words of the input, so the redacted error does without them.
pub(super) fn with_way_out(why: Error, way_out: Option<String>) -> Error {
    let Some(way_out) = way_out else { return why };
    let whole = format!("{why}. {way_out}");
    why.with_hint(&format!(
        ". Without --redact, this message names the option that reads it. {HOW_TO_DUMP}"
    ))
    .shown_as(whole)
}

/// Options that leave spaces around the keys are not the right ones.
fn is_padded(guess: &Spelled) -> bool {
    guess.keys.iter().any(|(key, _)| key.starts_with(b" ") || key.ends_with(b" "))
}

/// Keys mostly differ from each other, and are no pieces of JSON.
fn is_likely(guess: &Spelled) -> bool {
    let keys: HashSet<_> = guess.keys.iter().map(|(key, _)| key).collect();
    let is_whole = |key: &&Vec<u8>| key.contains(&b'{') == key.contains(&b'}');
    keys.len() > 1 && keys.iter().any(is_whole)
}
