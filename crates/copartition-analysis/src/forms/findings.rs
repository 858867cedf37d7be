//! What the forms of a topic's keys show: one entity under two keys, and scattered windows.

use serde::Serialize;

use super::damaged_keys::{DAMAGED_KEYS_HINT, count_damaged_keys, has_replacement};
use super::duplicate_ids::{DuplicateIds, FormGroup, find_duplicate_ids};
use super::internal_layout::InternalKeyLayout;
use crate::key::schema_id_prefix::SchemaIdPrefix;
use crate::key::{KeyDisplay, ShownKey};
use crate::observed::{Activity, ObservedTopic};
use crate::report::{format_key_count, format_time, truncate_for_display};

/// Ids that are in a topic as two different keys, because their serializer or their schema differs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TwoEncodings {
    /// The encoding of one key: that of the newer form, or that of the older one if the newer is text.
    pub encoding: &'static str,
    /// How many such ids there are.
    pub ids: usize,
    /// How many of them have records on more than one partition.
    pub split_ids: usize,
    /// How many of them are deleted under one key, and still have a value that is not newer under the other.
    pub undead_ids: usize,
    /// Whether these numbers are estimated from a sample of the keys.
    pub estimated: bool,
    /// The two forms, the older one first.
    pub forms: Vec<KeysOfForm>,
    #[serde(skip)]
    pub(crate) hint: &'static str,
}

/// The keys of a topic that are written in one way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeysOfForm {
    /// The encoding: text, int, long, uuid-bytes, uuid-upper, uuid-hex, json (a string in quotes),
    /// json-object, envelope, struct, schema-id, apicurio, glue, binary, uuid-bytes-le (.NET's byte order),
    /// trailing-space, trailing-nul, little-endian, utf-16le, utf-16be, capitals or leading-zeros.
    pub encoding: &'static str,
    /// The id of their schema in its registry; null if they have none, or if it is a UUID, as in AWS Glue.
    pub schema_id: Option<u32>,
    /// What tells them from the other form, in words.
    pub written: String,
    /// The time of their first record in milliseconds since 1970; null if the input has no times.
    pub first_timestamp: Option<i64>,
    /// The same for their last record.
    pub last_timestamp: Option<i64>,
    /// One of the keys, for the same id in both forms; null in an answer that lists no keys.
    pub example: Option<ShownKey>,
    #[serde(skip)]
    pub(crate) records: u64,
    #[serde(skip)]
    pub(crate) activity: Option<Activity>,
}

impl TwoEncodings {
    fn new(twins: &DuplicateIds, shown: Option<&KeyDisplay>) -> Self {
        let form = |((group, written), key): ((&FormGroup, String), &Vec<u8>)| KeysOfForm {
            encoding: group.name(key),
            schema_id: group.form.schema_prefix.and_then(SchemaIdPrefix::numeric_id),
            written,
            records: group.records,
            activity: group.log.build(),
            first_timestamp: group.times.map(|[first, _]| first),
            last_timestamp: group.times.map(|[_, last]| last),
            example: shown.map(|shown| ShownKey::new(Some(key), shown)),
        };
        let forms = twins.groups.iter().zip(twins.describe_forms()).zip(&twins.examples);
        let forms: Vec<KeysOfForm> = forms.map(form).collect();
        Self {
            encoding: forms
                .iter()
                .map(|it| it.encoding)
                .rfind(|it| *it != "text")
                .unwrap_or("text"),
            ids: twins.id_count,
            split_ids: twins.split_id_count,
            undead_ids: twins.undead_ids,
            estimated: twins.is_estimate,
            forms,
            hint: twins.hint(),
        }
    }

    /// `with schema id 2 and with schema id 3`.
    fn both(&self) -> String {
        self.forms.iter().map(|form| form.written.as_str()).collect::<Vec<_>>().join(" and ")
    }

    /// `3 ids occur with leading zeros and without leading zeros`.
    fn occurrence(&self) -> String {
        let occur = if self.ids == 1 { "id occurs" } else { "ids occur" };
        format!("{} {occur} {}", self.format_count(self.ids), self.both())
    }

    pub(crate) fn format_count(&self, ids: usize) -> String {
        format!("{}{ids}", if self.estimated { "about " } else { "" })
    }

    /// Describes both forms, and when each was written.
    fn facts(&self) -> Vec<(&'static str, String)> {
        let mut facts = Vec::new();
        for (label, form) in ["written", "and"].into_iter().zip(&self.forms) {
            let mut text = form.written.clone();
            if form.first_timestamp.is_some() {
                text += &format!(
                    ", {} to {}",
                    format_time(form.first_timestamp),
                    format_time(form.last_timestamp)
                );
            }
            text.extend(
                form.example.iter().map(|key| format!(": {}", truncate_for_display(key.to_text()))),
            );
            facts.push((label, text));
        }
        let (split, ids) = (self.format_count(self.split_ids), self.ids);
        facts.push(("split", format!("{split} of {ids} ids are on more than one partition")));
        facts
    }
}

/// What the forms of a topic's keys show.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyFormFindings {
    pub(crate) internal_layout: Option<InternalKeyLayout>,
    pub(crate) two_encodings: Vec<TwoEncodings>,
    /// Ids that differ only in letter case or in leading zeros. That may be meant, so it is no fault.
    pub(crate) two_spellings: Vec<TwoEncodings>,
    /// Ids in two schemas that may as well be of two types.
    pub(crate) ambiguous_schemas: Vec<TwoEncodings>,
    /// The keys inside a layout whose records are on more than one partition, and all of them.
    pub(crate) split_inner_keys: usize,
    inner_keys: usize,
    /// The number of binary keys in which a UTF-8 decoder has replaced bytes.
    pub(crate) damaged_keys: usize,
}

/// More pairs of forms are read in JSON.
const MOST_TOLD: usize = 3;

impl KeyFormFindings {
    /// Looks at the keys of a topic. Without `shown`, no key is an example.
    pub(crate) fn find(observed: &ObservedTopic, shown: Option<&KeyDisplay>) -> Self {
        let mut found = Self {
            internal_layout: InternalKeyLayout::detect(observed),
            damaged_keys: count_damaged_keys(observed),
            ..Self::default()
        };
        let inner = found.internal_layout.map(|layout| layout.unwrap_keys(observed));
        if let Some(inner) = &inner {
            found.inner_keys = inner.key_count();
            found.split_inner_keys = inner.split_key_count();
        }
        for twins in find_duplicate_ids(&[inner.as_ref().unwrap_or(observed)]) {
            // Replacement characters can look like a schema id.
            if found.damaged_keys > 0 && twins.examples.iter().any(|key| has_replacement(key)) {
                continue;
            }
            let all = match twins.may_be_different_types {
                true => &mut found.ambiguous_schemas,
                false if twins.may_be_intentional() => &mut found.two_spellings,
                false => &mut found.two_encodings,
            };
            all.push(TwoEncodings::new(&twins, shown));
        }
        found
    }

    /// What to add to an answer's sentence.
    pub(crate) fn headline_suffix(&self) -> String {
        // With three forms, one id is in three pairs.
        let most = self.two_encodings.iter().max_by_key(|it| it.ids);
        let mut text = match most {
            None => String::new(),
            Some(it) if it.ids == 1 => "; 1 id is written in two ways".into(),
            Some(it) => format!("; {} ids are written in two ways", it.format_count(it.ids)),
        };
        if self.damaged_keys > 0 {
            let keys = format_key_count(self.damaged_keys);
            text += &format!("; replacement characters (U+FFFD, ef bf bd) have damaged {keys}");
        }
        if let Some(layout) = self.internal_layout.filter(|_| self.split_inner_keys > 0) {
            let Self { split_inner_keys: scattered, inner_keys, .. } = self;
            let what = if layout.form.is_window() { "windows" } else { "records" };
            text += &format!(
                "; the {what} of {scattered} of {inner_keys} inner keys are on more than one partition"
            );
        }
        text
    }

    /// Describes the forms in which ids are written twice, and damaged keys.
    pub(crate) fn to_facts(&self) -> impl Iterator<Item = (&'static str, String)> {
        let faults = self.two_encodings.iter().take(MOST_TOLD).flat_map(TwoEncodings::facts);
        let mut damage = Vec::new();
        if self.damaged_keys > 0 {
            let harm = "joins miss these keys, and different ids can become one key, of which compaction keeps one value";
            damage = vec![("harm", harm.into()), ("fix", DAMAGED_KEYS_HINT.into())];
        }
        faults.chain(damage).chain(self.notice_facts())
    }

    /// What may be a fault, and may be meant.
    pub(crate) fn notice_facts(&self) -> impl Iterator<Item = (&'static str, String)> {
        let of_types = self.ambiguous_schemas.iter().take(1).map(|it| {
            let fine = "That is fine for two types of keys. If they are two versions of one schema";
            format!("{}, side by side. {fine}, each id is two keys", it.occurrence())
        });
        let of_spellings = self.two_spellings.iter().map(|it| {
            format!(
                "{}. That is fine if they are different ids. If not, {}",
                it.occurrence(),
                it.hint
            )
        });
        of_types.chain(of_spellings).map(|text| ("check", text))
    }

    /// The fault in one line, for an answer about something else.
    pub(crate) fn fault_summary(&self) -> Option<String> {
        let both = self.two_encodings.first().map(|it| format!(" ({})", it.both()));
        let told = self.headline_suffix();
        Some(told.strip_prefix("; ")?.replacen(
            "two ways",
            &format!("two ways{}", both.unwrap_or_default()),
            1,
        ))
    }
}
