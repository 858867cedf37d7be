//! Finds keys that name the same entity in two forms, in one topic or in two.
//!
//! Nearly every topic has one form, which costs one look at each distinct key. Only with several forms
//! are keys decoded: a bounded number of each form is indexed, and all keys are looked up there.
//! A key's plain spelling is looked up in the topic itself. Only variants of a spelling need an index.

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::{HashMap, HashSet};

use super::number_ranges::{NumberRanges, are_numbers};
use crate::key::entity::{Entity, EntityCandidates, MAX_KEY_FIELDS};
use crate::key::key_form::{KeyBody, KeyForm, MAX_CLASSIFIED_KEY_BYTES, is_text};
use crate::key::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use crate::key::spelling::{SPELLINGS, Spelling, has_upper_uuid};
use crate::observed::{ActivityBuilder, KeyOccurrence, ObservedTopic};

/// The keys of one form in one topic.
#[derive(Clone, Debug)]
pub(crate) struct FormGroup {
    /// Which of the topics it is in.
    pub(crate) topic_index: usize,
    pub(super) form: KeyForm,
    /// How its keys depart from the plain spelling in the other group.
    spelling: Option<&'static Spelling>,
    pub(super) keys: usize,
    /// The records that `log`, `times` and `offsets` are those of.
    pub(super) records: u64,
    pub(super) log: ActivityBuilder,
    /// The times of its first and last record.
    pub(super) times: Option<[i64; 2]>,
    /// The first and last offset on each partition.
    offsets: BTreeMap<u32, [i64; 2]>,
}

/// The entities that are in two groups.
#[derive(Clone, Debug)]
pub(crate) struct DuplicateIds {
    /// The groups: by their topics, and then the older one first.
    pub(crate) groups: [FormGroup; 2],
    /// A key of each group, for the same entity.
    pub(super) examples: [Vec<u8>; 2],
    /// How many entities.
    pub(crate) id_count: usize,
    /// Those whose records are not all on one partition.
    pub(crate) split_id_count: usize,
    /// Those that are deleted under one key, and still exist under the other.
    pub(super) undead_ids: usize,
    /// Whether these numbers are estimated from a sample.
    pub(crate) is_estimate: bool,
    /// Whether one form has a field more.
    pub(super) has_added_field: bool,
    /// Whether they may as well be the ids of two types, such as customer 1 and order 1.
    pub(crate) may_be_different_types: bool,
    /// Whether each topic has both forms. Without twins within a topic, they are two types then.
    pub(crate) both_topics_have_both_forms: bool,
}

impl DuplicateIds {
    /// Returns how each group is written, such as `with schema id 7`.
    pub(crate) fn describe_forms(&self) -> [String; 2] {
        let ([one, other], [key, others]) = (&self.groups, &self.examples);
        let words = |group: &FormGroup, beside: &FormGroup, keys: [&[u8]; 2]| match (
            group.spelling,
            beside.spelling,
        ) {
            (Some(Spelling { describe_variant: Some(variant), .. }), Some(_)) => variant(keys[0]),
            (Some(own), _) => own.descriptions[0].into(),
            (_, Some(others)) => others.descriptions[1].into(),
            _ => group.form.describe_difference(beside.form, keys),
        };
        [words(one, other, [key, others]), words(other, one, [others, key])]
    }

    pub(super) fn spelling(&self) -> Option<&'static Spelling> {
        self.groups.iter().find_map(|group| group.spelling)
    }

    /// Returns whether the keys differ in a way that may tell two ids apart, such as their letter case.
    pub(crate) fn may_be_intentional(&self) -> bool {
        self.spelling().is_some_and(|spelling| spelling.looks_intentional.is_some())
    }

    /// Returns what makes the two forms one.
    pub(crate) fn hint(&self) -> &'static str {
        match self.spelling() {
            Some(spelling) => spelling.hint,
            None if self.are_of_two_schemas() => {
                "use one key schema in all producers, and never change it. With a registry, set \
                 auto.register.schemas=false"
            }
            None => "use the same key serializer, with the same settings, in all producers",
        }
    }

    /// Returns whether other twins have the same two forms.
    pub(crate) fn has_same_forms(&self, other: &Self) -> bool {
        match [self, other].map(|twins| twins.spelling().map(|it| it.name)) {
            [None, None] => {
                self.groups.iter().all(|group| other.groups.iter().any(|it| it.form == group.form))
            }
            [one, other] => one == other,
        }
    }

    /// Returns whether the keys differ in their schema, and not in their serializer.
    fn are_of_two_schemas(&self) -> bool {
        let [one, other] = self.groups.each_ref().map(|group| group.form);
        let is_envelope = |form: KeyForm| matches!(form.body, KeyBody::Envelope(_));
        self.has_added_field
            || one
                .schema_prefix
                .zip(other.schema_prefix)
                .is_some_and(|(a, b)| a != b && a.format() == b.format())
            || is_envelope(one) && is_envelope(other) && one.body != other.body
    }
}

/// Keys that have more forms, such as JSON with ids as names, are not of a few producers.
const MOST_FORMS: usize = 64;
/// With more ids, the bytes are no schema ids but the start of binary keys.
const MOST_SCHEMA_IDS: usize = 16;
/// How many keys are indexed, of all forms together.
const MOST_INDEXED: usize = 100_000;
/// The index of variants copies its keys, so this limits its memory.
const LONGEST_VARIED_KEY: usize = 128;
/// If more than one in so many keys with a spelling look as if it were meant, it is meant in all.
const MEANT_ONE_IN: usize = 5;
/// Of keys that count upwards, about one in 256 has a twin by chance. Real twins must be far more common.
const TWIN_ONE_IN: f64 = 32.0;
/// How many lengths of payloads are tried for an added field, the shortest first.
const MOST_LENGTHS: usize = 16;

/// A key, and where its records are.
type Key<'a> = (&'a [u8], &'a [KeyOccurrence]);

/// Finds the twins within each topic and between the topics, those with the most entities first.
pub(crate) fn find_duplicate_ids(topics: &[&ObservedTopic]) -> Vec<DuplicateIds> {
    let numbers: Vec<NumberRanges> = topics
        .iter()
        .map(|topic| NumberRanges::from_keys(topic.unsorted_keys().map(|(key, _)| key)))
        .collect();
    let mut found = in_two_forms(topics, &numbers);
    let counts: Vec<_> = topics.iter().map(|topic| spelled_keys(topic)).collect();
    for (row, spelling) in SPELLINGS.iter().enumerate() {
        let sides = topics.iter().zip(&counts).zip(&numbers).enumerate();
        let sides = sides.map(|(topic, ((observed, counts), numbers))| Side {
            topic,
            observed,
            numbers,
            spelled_keys: counts.get(row).copied().unwrap_or(0),
        });
        for other in sides.clone() {
            let variants = spelling.describe_variant.map(|_| other.variants(spelling));
            for spelled in sides.clone() {
                found.extend(in_two_spellings(spelling, spelled, other, None));
                let variants = variants.as_ref();
                found.extend(
                    variants.and_then(|it| in_two_spellings(spelling, spelled, other, Some(it))),
                );
            }
        }
    }
    found.sort_by_key(|twins| std::cmp::Reverse(twins.id_count));
    // A digit and a NUL are also UTF-16. The spelling that explains more ids is the right one.
    let mut told = HashSet::new();
    found.retain(|it| {
        told.insert((it.groups.each_ref().map(|of| of.topic_index), it.examples.clone()))
    });
    found
}

/// Counts a topic's keys with each of [`SPELLINGS`].
fn spelled_keys(observed: &ObservedTopic) -> [usize; SPELLINGS.len()] {
    let mut counts = [0; SPELLINGS.len()];
    for (key, _) in observed.unsorted_keys() {
        for (count, spelling) in counts.iter_mut().zip(&SPELLINGS) {
            *count += usize::from((spelling.matches)(key));
        }
    }
    counts
}

/// A topic, and how many of its keys have one spelling.
#[derive(Clone, Copy)]
struct Side<'a> {
    topic: usize,
    observed: &'a ObservedTopic,
    numbers: &'a NumberRanges,
    spelled_keys: usize,
}

/// For each plain spelling, the least of the keys that have it with a variant.
type Variants<'a> = HashMap<Vec<u8>, &'a [u8]>;

impl<'a> Side<'a> {
    fn variants(self, spelling: &Spelling) -> Variants<'a> {
        let mut variants = Variants::new();
        let keys = self.observed.unsorted_keys().map(|(key, _)| key);
        let keys = keys.filter(|key| key.len() <= LONGEST_VARIED_KEY && (spelling.matches)(key));
        for key in keys.take(self.spelled_keys.min(MOST_INDEXED)) {
            let least = variants.entry((spelling.normalize)(key)).or_insert(key);
            *least = key.min(least);
        }
        variants
    }
}

/// Looks up one topic's keys in another topic, or in the same one: their plain spelling, or else the
/// other topic's `variants`.
fn in_two_spellings(
    spelling: &'static Spelling,
    spelled: Side<'_>,
    plain: Side<'_>,
    variants: Option<&Variants<'_>>,
) -> Option<DuplicateIds> {
    let keys = spelled.spelled_keys;
    let plain_keys = plain.observed.key_count().saturating_sub(plain.spelled_keys);
    let most_ids = keys.min(variants.map_or(plain_keys, HashMap::len));
    let twin_of = |key: &[u8]| {
        let twin = (spelling.normalize)(key);
        let Some(variants) = variants else { return twin };
        // Only the greater of two variants finds the other, so that they are one pair.
        variants.get(&twin).map_or(key, |least| key.min(least)).to_vec()
    };
    if most_ids == 0 {
        return None;
    }
    // A few keys among very many are enough for a fault. For a notice a sample will do.
    let step = if spelling.looks_intentional.is_some() { keys } else { most_ids }
        .div_ceil(MOST_INDEXED / 2);
    let asked =
        spelled.observed.unsorted_keys().filter(|it| (spelling.matches)(it.0)).step_by(step);
    let form = KeyForm { schema_prefix: None, body: KeyBody::Binary };
    let mut groups = [spelled, plain].map(|side| FormGroup::new(side.topic, form, keys));
    let (mut matches, mut meant, mut example) = (Matches::default(), 0, None);
    // A key that starts with a zero may be a small number like its twin, as 0x00010000 and 0x00000100 are.
    let mut clear_twins = 0;
    for (place, (key, seen)) in asked.enumerate() {
        meant += usize::from(spelling.looks_intentional.is_some_and(|is_meant| is_meant(key)));
        let twin = twin_of(key);
        let both = [(key, seen), (&twin, plain.observed.occurrences(&twin))];
        if both[1].1.is_empty() || key == twin {
            continue;
        }
        if spelling.needs_text && are_numbers([(key, spelled.numbers), (&twin, plain.numbers)]) {
            continue;
        }
        // The bytes of some GUIDs are a UUID in both orders. They do not show which key is whose, and
        // such a pair can be found from each of its keys.
        let is_mutual = variants.is_none() && (spelling.matches)(&twin);
        let has = |side: Side<'_>, key| !side.observed.occurrences(key).is_empty();
        if is_mutual && *key < *twin && has(spelled, &twin) && has(plain, key) {
            continue;
        }
        matches.add(place, both, true);
        clear_twins += usize::from(!key.starts_with(&[0]));
        for (group, (_, seen)) in groups.iter_mut().zip(both).filter(|_| !is_mutual) {
            seen.iter().for_each(|seen| group.add(seen));
        }
        example = example.into_iter().chain([(is_mutual, key)]).min();
    }
    let (_, key) = example.filter(|_| meant * MEANT_ONE_IN <= keys / step)?;
    if let Some([one, other]) = spelling.lookalike_tests {
        // Numbers of another width cannot have made this key by chance.
        let may_be_twin = |other: &[u8]| other.len() == key.len();
        let count = |side: Side<'_>, is_it: fn(&[u8]) -> bool| {
            side.observed.nonempty_keys().filter(|(key, _)| may_be_twin(key) && is_it(key)).count()
        };
        let lookalikes = count(spelled, one).min(count(plain, other));
        let twins = (clear_twins * step) as f64 / plain.observed.sampling_rate();
        // An id may have two fields, such as a shard and a counter. Each two ids (a, a) and (b, b) then
        // come with the twins (a, b) and (b, a). This bound is four times that number.
        let symmetric = [spelled, plain].map(|side| count(side, spelling.is_symmetric) as f64);
        let by_chance = 2.0 * symmetric[0] * symmetric[1] / plain.observed.sampling_rate();
        if clear_twins < lookalikes.clamp(1, 2)
            || twins * TWIN_ONE_IN < lookalikes as f64
            || twins < by_chance
        {
            return None;
        }
    }
    let (examples, plain_key) = ([key.to_vec(), twin_of(key)], (spelling.normalize)(key));
    for (group, key) in groups.iter_mut().zip(&examples) {
        // Text in UTF-16 is still text, although its zeros look like a number or a schema id.
        let key = if !is_text(key) && is_text(&plain_key) { &plain_key } else { key };
        // A large number starts like a schema id.
        group.form = KeyForm::detect(
            key,
            spelling.lookalike_tests.map_or(PrefixDetection::Strict, |_| PrefixDetection::Disabled),
        );
    }
    groups[0].spelling = Some(spelling);
    groups[1].spelling = variants.map(|_| spelling);
    matches.examples = Some(examples);
    let kept = spelled.observed.sampling_rate() * plain.observed.sampling_rate();
    matches.twins(groups.each_ref(), false, step as f64 / kept)
}

fn in_two_forms(topics: &[&ObservedTopic], numbers: &[NumberRanges]) -> Vec<DuplicateIds> {
    let forms: Vec<Forms<'_>> = topics.iter().map(|topic| Forms::new(topic)).collect();
    let mut counts: HashMap<(usize, KeyForm), usize> = HashMap::new();
    for (topic, forms) in forms.iter().enumerate() {
        forms.keys().for_each(|(form, _)| *counts.entry((topic, form)).or_default() += 1);
    }
    if counts.keys().map(|(_, form)| form).collect::<HashSet<_>>().len() < 2 {
        return Vec::new();
    }
    let group = |((topic, form), keys)| FormGroup::new(topic, form, keys);
    let mut groups: Vec<FormGroup> = counts.into_iter().map(group).collect();
    groups.sort_unstable_by_key(|group| (group.keys, group.topic_index, group.form));
    groups.drain(..groups.len().saturating_sub(MOST_FORMS));
    let places: HashMap<(usize, KeyForm), usize> =
        groups.iter().map(|group| (group.topic_index, group.form)).zip(0..).collect();
    let grouped = || {
        let all = forms.iter().enumerate();
        let all = all.flat_map(|(topic, forms)| forms.keys().map(move |it| (topic, it)));
        all.filter_map(|(topic, (form, key))| Some((*places.get(&(topic, form))?, form, key)))
    };
    let index = Index::new(&mut groups, numbers, grouped());
    let mut matches = BTreeMap::new();
    grouped().for_each(|(at, form, key)| index.look_up(&groups, at, form, key, &mut matches));
    let found = matches.into_iter().filter_map(|((indexed, other, added), found)| {
        let pair = [groups.get(indexed)?, groups.get(other)?];
        // Each of the two keys is in a topic's sample by its own chance.
        let kept: f64 = pair
            .iter()
            .filter_map(|it| topics.get(it.topic_index))
            .map(|it| it.sampling_rate())
            .product();
        let twins = found.twins(pair, added > 0, step(pair[0], groups.len()) as f64 / kept)?;
        let is_in_both =
            |it: &&FormGroup| (0..topics.len()).all(|topic| places.contains_key(&(topic, it.form)));
        Some(DuplicateIds { both_topics_have_both_forms: pair.iter().all(is_in_both), ..twins })
    });
    let mut found: Vec<DuplicateIds> = found.collect();
    found.sort_by_key(|twins| std::cmp::Reverse(twins.id_count));
    // Two groups can match in several ways, of which one is right.
    let mut told = HashSet::new();
    found.retain(|twins| told.insert(twins.groups.each_ref().map(|it| (it.topic_index, it.form))));
    found
}

/// The forms of a topic's keys.
struct Forms<'a> {
    observed: &'a ObservedTopic,
    /// How readily a key is taken to have a frame, and how readily one of eight bytes is.
    strictness: [PrefixDetection; 2],
    /// The lengths of the keys that are numbers, although they start like a frame.
    number_widths: BTreeSet<usize>,
}

impl<'a> Forms<'a> {
    fn new(observed: &'a ObservedTopic) -> Self {
        let mut ids = [BTreeSet::new(), BTreeSet::new()];
        let mut number_widths = BTreeSet::new();
        for (key, _) in observed.unsorted_keys() {
            let Some((frame, payload)) = SchemaIdPrefix::split(key, PrefixDetection::Strict) else {
                continue;
            };
            let [others, of_eight] = &mut ids;
            let ids = if key.len() == 8 { of_eight } else { others };
            if ids.len() <= MOST_SCHEMA_IDS {
                ids.insert(frame);
            }
            // A long of 2^24 or more looks like a schema id, but no short payload ends in such a byte.
            if key.len() <= 8 && payload.last().is_some_and(|byte| *byte >= 0x80) {
                number_widths.insert(key.len());
            }
        }
        let [others, of_eight] = ids.map(|ids| ids.len() <= MOST_SCHEMA_IDS);
        let strictness =
            |may_be| if may_be { PrefixDetection::Strict } else { PrefixDetection::Disabled };
        Self { observed, strictness: [others, of_eight].map(strictness), number_widths }
    }

    fn keys(&self) -> impl Iterator<Item = (KeyForm, Key<'a>)> {
        let [others, of_eight] = self.strictness;
        let keys = self.observed.unsorted_keys();
        let keys = keys.filter(|(key, _)| (1..=MAX_CLASSIFIED_KEY_BYTES).contains(&key.len()));
        keys.map(move |(key, seen)| {
            let strictness = match key.len() {
                width if self.number_widths.contains(&width) => PrefixDetection::Disabled,
                8 => of_eight,
                _ => others,
            };
            (KeyForm::detect(key, strictness), (key, seen))
        })
    }
}

/// One in so many keys of a group is indexed.
fn step(group: &FormGroup, groups: usize) -> usize {
    group.keys.div_ceil(MOST_INDEXED / groups).max(1)
}

/// Some keys of each group, by the entities that they may name.
struct Index<'a> {
    /// Each key with its group.
    keys: Vec<(usize, Key<'a>)>,
    /// Each entity with its place in `keys`, sorted.
    entities: Vec<(Entity, usize)>,
    /// The lengths of the payloads behind schema ids.
    lengths: Vec<usize>,
    /// The binary numbers of each topic.
    numbers: &'a [NumberRanges],
}

/// The matches of an indexed group with another one, by the place of an added field; 0 for none.
type AllMatches = BTreeMap<(usize, usize, usize), Matches>;

impl<'a> Index<'a> {
    /// Also notes when each group was written.
    fn new(
        groups: &mut [FormGroup],
        numbers: &'a [NumberRanges],
        all: impl Iterator<Item = (usize, KeyForm, Key<'a>)>,
    ) -> Self {
        let (mut keys, mut entities, mut lengths) = (Vec::new(), Vec::new(), BTreeSet::new());
        let mut passed = vec![0_usize; groups.len()];
        let count = groups.len();
        for (at, form, key @ (bytes, seen)) in all {
            let (Some(group), Some(passed)) = (groups.get_mut(at), passed.get_mut(at)) else {
                continue;
            };
            seen.iter().for_each(|seen| group.add(seen));
            if passed.is_multiple_of(step(group, count)) {
                let named = EntityCandidates::from_key(bytes, form, &[]).current;
                entities.extend(named.into_iter().map(|entity| (entity, keys.len())));
                keys.push((at, key));
                lengths.extend(form.schema_prefix.map(|_| form.payload(bytes).len()));
            }
            *passed += 1;
        }
        entities.sort_unstable();
        Self { keys, entities, numbers, lengths: lengths.into_iter().take(MOST_LENGTHS).collect() }
    }

    /// Returns whether two keys, each with its topic, match only because a binary number was read as text.
    fn match_by_chance(
        &self,
        [(one, one_topic), (other, other_topic)]: [(&[u8], usize); 2],
    ) -> bool {
        let (Some(one_numbers), Some(other_numbers)) =
            (self.numbers.get(one_topic), self.numbers.get(other_topic))
        else {
            return false;
        };
        if one_topic != other_topic
            && (one_numbers.is_binary_number_resembling_digits(one)
                || other_numbers.is_binary_number_resembling_digits(other))
        {
            return true;
        }
        // The numbers that read as `[1 ]` and `[ 1]` are not the same JSON.
        is_text(one) && is_text(other) && are_numbers([(one, one_numbers), (other, other_numbers)])
    }

    /// Matches a key with at most one key of each other group.
    fn look_up(
        &self,
        groups: &[FormGroup],
        at: usize,
        form: KeyForm,
        key: Key<'a>,
        all: &mut AllMatches,
    ) {
        let EntityCandidates { current: whole, before_added_field: before } =
            EntityCandidates::from_key(key.0, form, &self.lengths);
        let readings = whole.into_iter().map(|it| (0, it)).chain(before);
        let mut matched = [0_u64; MAX_KEY_FIELDS + 1];
        for (added, entity) in readings {
            let as_whole = matched[0];
            let Some(matched) = matched.get_mut(added) else { continue };
            let first = self.entities.partition_point(|(it, _)| it.digest < entity.digest);
            let same = self.entities.iter().skip(first).take(MOST_FORMS);
            for (indexed, place) in same.take_while(|(it, _)| it.digest == entity.digest) {
                let Some(&(of, twin)) = self.keys.get(*place) else { continue };
                let (Some(group), Some(own)) = (groups.get(of), groups.get(at)) else { continue };
                // Two payloads are compared as bytes: two small fields look like one that may be null.
                let is_guess = group.form.schema_prefix.and(form.schema_prefix).is_some()
                    && (group.form.body, form.body) == (KeyBody::Binary, KeyBody::Binary)
                    && (entity.is_guess || indexed.is_guess)
                    && !entity.is_distinctive;
                // Two topics have different types anyway, and their values are what is joined.
                let is_other = group.topic_index == own.topic_index
                    && (is_guess || entity.is_different_type(indexed));
                let is_known = (as_whole | *matched) >> of & 1 == 1;
                if group.form == form || twin.0 == key.0 || is_other || is_known {
                    continue;
                }
                if self.match_by_chance([(twin.0, group.topic_index), (key.0, own.topic_index)]) {
                    continue;
                }
                *matched |= 1 << of;
                // Equal entities are found from both sides. The smaller group is indexed more fully.
                if added > 0 || of < at {
                    let matches = all.entry((of, at, added)).or_default();
                    matches.add(*place, [twin, key], entity.is_distinctive);
                }
            }
        }
    }
}

impl FormGroup {
    fn new(topic: usize, form: KeyForm, keys: usize) -> Self {
        Self {
            topic_index: topic,
            form,
            spelling: None,
            keys,
            records: 0,
            log: ActivityBuilder::default(),
            times: None,
            offsets: [].into(),
        }
    }

    /// Returns the name in answers of the way in which one of its keys is written.
    pub(super) fn name(&self, key: &[u8]) -> &'static str {
        match (self.form.name(), self.spelling) {
            ("text" | "uuid-bytes" | "int" | "long", Some(spelling)) => spelling.name,
            ("text", None) if has_upper_uuid(key) => SPELLINGS[0].name,
            (name, _) => name,
        }
    }

    fn add(&mut self, seen: &KeyOccurrence) {
        let widened =
            |[from, to]: [i64; 2], [first, last]: [i64; 2]| [from.min(first), to.max(last)];
        let (first, last) = (seen.first(), seen.last());
        self.records = self.records.saturating_add(seen.records);
        self.log.add(seen);
        if let Some(times) = first.timestamp.zip(last.timestamp).map(<[i64; 2]>::from) {
            self.times = Some(widened(self.times.unwrap_or(times), times));
        }
        if let Some(offsets) = first.offset.zip(last.offset).map(<[i64; 2]>::from) {
            let known = self.offsets.entry(seen.partition).or_insert(offsets);
            *known = widened(*known, offsets);
        }
    }

    /// Whether two groups of a topic were written side by side for most of the shorter one's time. A
    /// schema that evolves replaces the old one instead.
    fn is_beside(&self, other: &Self) -> bool {
        let on_both =
            self.offsets.iter().filter_map(|(at, span)| Some((*span, *other.offsets.get(at)?)));
        let mut spans: Vec<([i64; 2], [i64; 2])> = on_both.collect();
        if spans.is_empty() {
            spans.extend(self.times.zip(other.times));
        }
        let (mut both, mut shorter) = (0.0, 0.0);
        for ([from, to], [first, last]) in spans {
            both += to.min(last).saturating_sub(from.max(first)).max(0) as f64;
            shorter += to.saturating_sub(from).min(last.saturating_sub(first)) as f64;
        }
        both * 2.0 > shorter
    }
}

/// The keys of two groups that name the same entities.
#[derive(Default)]
struct Matches {
    /// The indexed keys that have a twin.
    ids: HashSet<usize>,
    /// The keys of the other group that have one.
    keys: usize,
    split_ids: usize,
    undead_ids: usize,
    distinctive_ids: usize,
    examples: Option<[Vec<u8>; 2]>,
}

/// Fewer keys may start with another one by chance.
const LEAST_WITH_ADDED_FIELD: usize = 3;

impl Matches {
    fn add(&mut self, place: usize, keys: [Key<'_>; 2], is_distinctive: bool) {
        self.keys += 1;
        if !self.ids.insert(place) {
            return;
        }
        let mut partitions = keys.iter().flat_map(|(_, seen)| *seen).map(|seen| seen.partition);
        let first = partitions.next();
        self.split_ids += usize::from(partitions.any(|at| Some(at) != first));
        let is_deleted =
            keys.map(|(_, seen)| seen.iter().all(|it| it.last().tombstone == Some(true)));
        let order =
            || KeyOccurrence::compare_tombstone_to_value(&keys.map(|(_, seen)| seen).concat());
        self.undead_ids +=
            usize::from(is_deleted[0] != is_deleted[1] && order().is_none_or(|it| it.is_ge()));
        self.distinctive_ids += usize::from(is_distinctive);
        let bytes = keys.map(|(key, _)| key);
        if self.examples.as_ref().is_none_or(|[one, other]| bytes < [one, other]) {
            self.examples = Some(bytes.map(<[u8]>::to_vec));
        }
    }

    /// `scale` is for how many entities each match stands.
    fn twins(
        self,
        groups: [&FormGroup; 2],
        has_added_field: bool,
        scale: f64,
    ) -> Option<DuplicateIds> {
        let ids = self.ids.len();
        // Several keys with the same start are an entity's children, such as the lines of an order.
        if has_added_field && (ids < LEAST_WITH_ADDED_FIELD || ids * 10 < self.keys * 9) {
            return None;
        }
        let examples = self.examples?;
        // A few random keys start like a frame, and the short rest of two may be the same.
        let is_random = |(group, key): (&&FormGroup, &Vec<u8>)| {
            group.keys == 1
                && group.form.schema_prefix.is_some_and(SchemaIdPrefix::has_large_id)
                && group.form.payload(key).len() < 4
        };
        if groups.iter().zip(&examples).any(is_random) {
            return None;
        }
        let [one, other] = groups;
        let scaled = |ids: usize| ((ids as f64 * scale).round() as usize).max(ids);
        let mut twins = DuplicateIds {
            groups: groups.map(FormGroup::clone),
            examples,
            id_count: scaled(ids),
            split_id_count: scaled(self.split_ids),
            undead_ids: scaled(self.undead_ids),
            is_estimate: scale > 1.0,
            has_added_field,
            may_be_different_types: false,
            both_topics_have_both_forms: false,
        };
        let may_be_types = has_added_field
            || self.distinctive_ids * 2 < ids
            || one
                .form
                .schema_prefix
                .zip(other.form.schema_prefix)
                .is_some_and(|(a, b)| a.may_be_numbers(b));
        twins.may_be_different_types = twins.are_of_two_schemas()
            && may_be_types
            && one.topic_index == other.topic_index
            && one.is_beside(other);
        let order = |it: &FormGroup| {
            (it.topic_index, it.times, it.offsets.values().min().copied(), it.form)
        };
        if order(other) < order(one) {
            twins.groups.reverse();
            twins.examples.reverse();
        }
        Some(twins)
    }
}
