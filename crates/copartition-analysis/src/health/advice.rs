//! What to change in the producers of a topic, given who wrote it when.

use copartition::{Resolved, Rule};

use super::{FindingKind, Health, keys, records};
use crate::arguments::time_text;
use crate::clients::{Fix, RemedySetting, clients_of};
use crate::inference::{Effect, Identification, LeftBehind, Part, Verdict};
use crate::observed::Observed;
use crate::report::{key_count, percent, time};

/// The share of a topic from which its producers are not the ones to change.
const NEARLY_ALL: f64 = 0.75;

/// Explains a few keys that are on every partition about equally.
pub(crate) const WHY_BROADCAST: &str = "probably a producer sends such a key to every partition on purpose, as \
     a heartbeat or a control record. That needs no fix, unless its records need an order or a join";

/// Finds the settings that make the producers of a mixture agree, and checks each against the records.
///
/// A setting is a fix only if both rules are seen to write the same keys, or if no key comes again.
pub(crate) fn advise(found: &mut Identification, observed: &Observed) {
    let Some(like) = rule_that_stays(found, observed) else { return };
    let may_repeat = observed.origin().is_compacted == Some(true)
        || keys(observed).any(|(_, seen)| records(seen) > 1);
    let is_handed_over =
        observed.origin().is_compacted == Some(true) && found.is_handed_over(observed);
    let mut old_keys = 0;
    for fix in Fix::to_match(like, &found.rules()) {
        let effect = found.effect(fix.rule, fix.like.rule().unwrap_or(like), observed);
        let are_apart = effect.has_own_keys || effect.shared_keys == 0 && effect.moved_keys > 0;
        if !are_apart && effect.shared_keys > 0 || is_handed_over {
            old_keys += effect.moved_keys;
        }
        if effect.keeps_old_count || are_apart && may_repeat {
            found.held_back.push((fix, effect));
        } else {
            found.moved_keys += found.end_of(fix.rule).map_or(effect.moved_keys, |_| 0);
            found.fixes.push(fix);
        }
    }
    let is_alone = found.current_rules().iter().map(|rule| rule.name()).eq([like.name()]);
    found.left_behind = (is_alone && old_keys > 0)
        .then_some(LeftBehind { keys: old_keys.min(found.keys), current: like });
}

/// Returns the rule that the others are to match.
///
/// It is one that still writes, since a change there would split its keys. Of several, it is one that the
/// others have a setting for, and that was there first. No setting makes a producer write like Kafka's own.
fn rule_that_stays(found: &Identification, observed: &Observed) -> Option<&'static Rule> {
    let all = found.rules();
    if all.len() < 2 || found.kafkas_form().is_some() {
        return None;
    }
    let mut current = all.clone();
    let mut prefer = |is_better: &dyn Fn(&Rule) -> bool| {
        if current.iter().any(|rule| is_better(rule)) {
            current.retain(|rule| is_better(rule));
        }
    };
    prefer(&|rule| found.end_of(rule).is_none());
    prefer(&|rule| found.still_writes(rule));
    // A producer with an old partition count has to change anyway.
    prefer(&|rule| found.is_up_to_date(rule));
    // Records of a producer's own keys are no part of the conflict.
    let shared = |rule: &Rule| {
        found.period_on_shared_keys(&found.parts_of(rule).collect::<Vec<_>>(), observed)
    };
    prefer(&|rule| shared(rule).is_some());
    prefer(&|rule| {
        shared(rule).zip(found.period).is_some_and(|(own, all)| own.goes_on_in(all) != Some(false))
    });
    let of_current: f64 = current.iter().map(|rule| found.share_of(rule)).sum();
    // To move nearly all keys of a topic costs more than to write a partitioner for a small producer.
    let is_established = |rule: &&Rule| {
        found.is_newcomer(rule, observed) == Some(false)
            && found.share_of(rule) >= NEARLY_ALL * of_current
    };
    let can_be_matched = |rule: &Rule| {
        let fixes = Fix::to_match(rule, &current);
        !clients_of(rule).is_empty() && fixes.iter().all(Fix::is_for_the_commonest)
    };
    let rank = |rule: &&Rule| {
        let is_newcomer = found.is_newcomer(rule, observed) == Some(true);
        (!is_established(rule), !can_be_matched(rule), clients_of(rule).is_empty(), is_newcomer)
    };
    // Of equals, the first one has the biggest part.
    current.iter().copied().min_by_key(rank)
}

/// Returns the settings with which the producers of wrong records match the partitioner that a user
/// expects; nothing if these producers are not known.
pub(crate) fn fixes_to_match(found: &Identification, expected: &Resolved) -> Vec<Fix> {
    if found.verdict == Verdict::TooFew || found.by_hand.is_some() {
        return Vec::new();
    }
    let own = expected.partitioner.rule().map(Rule::name);
    let others = found.rules().into_iter().filter(|rule| Some(rule.name()) != own);
    others.map(|rule| Fix::new(rule, expected.partitioner)).collect()
}

/// Why the settings that match an expected partitioner would split keys that are whole now.
#[derive(Clone, Copy, Debug)]
pub(crate) enum FixRisk {
    /// One other partitioner wrote the whole topic.
    Consistent,
    OwnKeys,
    /// The producers to change are the only ones that still write.
    OnlyWriters,
    /// They wrote this share of the records.
    NearlyAll(f64),
}

impl FixRisk {
    /// Checks fixes against all records of a topic, also the right ones.
    pub(crate) fn of(fixes: &[Fix], whole: &Identification, health: &Health) -> Option<Self> {
        let is_changed = |rule: &Rule| fixes.iter().any(|fix| fix.rule.name() == rule.name());
        let current = whole.current_rules();
        if health.is_harmed_by_a_fix() || whole.held_back.iter().any(|(_, it)| it.has_own_keys) {
            Some(Self::OwnKeys)
        } else if (1..whole.rules().len()).contains(&current.len())
            && current.into_iter().all(is_changed)
        {
            Some(Self::OnlyWriters)
        } else {
            let share = whole.share_of(fixes.first()?.rule);
            (share >= NEARLY_ALL).then_some(Self::NearlyAll(share))
        }
    }

    /// Warns of a fix that moves this share of the records to match the partitioner `like`.
    pub(crate) fn warning(self, moved: f64, like: &str) -> String {
        let why = match self {
            Self::Consistent => "the topic is consistent: one partitioner wrote all of it".into(),
            Self::OwnKeys => "a producer has keys of its own, which are not split".into(),
            Self::OnlyWriters => "only these producers still write the topic".into(),
            Self::NearlyAll(share) => {
                format!("these producers wrote {} of the topic", percent(share))
            }
        };
        format!(
            "{why}. The fix moves the keys of {} of the records, away from their old records. Apply \
             it only if the topic must match {like}, such as for a join",
            percent(moved)
        )
    }
}

/// Returns the value of `--history` for ascending partition counts, with the time of each change that
/// the records show.
///
/// While producers learn of a new count, both are in use, and any one time would fail some right records.
/// A stale count always gets a time, since its records are to fail.
pub(crate) fn history_of(counts: &[u32], found: &Identification) -> String {
    let mut before = None;
    let mut era = |&count: &u32| {
        let older = || found.parts.iter().filter(|part| part.count.get() < count);
        let old = older().max_by_key(|part| part.count)?;
        found.parts.iter().find(|part| part.count.get() == count)?;
        let first = found.period_after(old)?.first;
        let is_stale = found.stale_part().is_some_and(|stale| stale.count == old.count);
        let is_sharp = !found.is_sampled
            && older().all(|part| part.period().is_some_and(|period| period.last < first));
        ((is_stale || is_sharp) && before < Some(first)).then(|| {
            before = Some(first);
            format!("{count}@{}", time_text(first))
        })
    };
    let first = counts.iter().take(1).map(ToString::to_string);
    let later = counts.iter().skip(1).map(|count| era(count).unwrap_or_else(|| count.to_string()));
    first.chain(later).collect::<Vec<_>>().join(",")
}

/// Returns what to do about a producer that uses an old partition count.
pub(crate) fn fix_of_stale(stale: &Part) -> String {
    format!(
        "find the producer that computes partitions with {}. Remove that number from its code or its \
         settings, or restart it if it never reads the topic's metadata again",
        stale.count.get()
    )
}

impl Health {
    /// Whether a setting would split keys that are whole now: each producer repeats keys of its own.
    pub(crate) fn is_harmed_by_a_fix(&self) -> bool {
        let may_repeat = self.repeated_keys > 0 || self.is_compacted == Some(true);
        self.has(FindingKind::SeparatePartitioners) && may_repeat
    }

    /// Says that records which count as wrong may be meant, if their keys are not split.
    pub(crate) fn why_pinned(&self) -> Option<&'static str> {
        let why = "each of these keys stays on one partition. A producer may choose it on purpose, such \
                   as for a large tenant";
        (self.has(FindingKind::PinnedKeys) && !self.may_strays_split).then_some(why)
    }

    /// Returns when the cause of a finding ended, if it has.
    pub(crate) fn end_of(&self, kind: FindingKind) -> Option<String> {
        let finding = self.findings.iter().find(|finding| finding.kind == kind)?;
        finding.until.map(|until| time(Some(until)))
    }

    /// Returns what the forms of the keys show, and what to do about it.
    pub(crate) fn form_facts(&self) -> Vec<(&'static str, String)> {
        let mut facts = self.forms.facts();
        let fix = facts.iter().position(|(name, _)| *name == "fix");
        if let Some((at, end)) = fix.zip(self.end_of(FindingKind::TwoKeyForms)) {
            let note =
                format!("only one form was written after {end}. Keep it: a change moves keys");
            facts.insert(at, ("note", note));
        }
        facts
    }

    /// Returns what to do about the producers, and what that does not mend, as names and values.
    pub(crate) fn advice(&self, found: &Identification) -> Vec<(String, String)> {
        let mut facts: Vec<(&str, String)> = Vec::new();
        let causes = [FindingKind::StalePartitionCount, FindingKind::MisplacedRecords];
        let ends = causes.into_iter().filter(|kind| self.has(*kind)).map(|kind| self.end_of(kind));
        if let Some(end) = ends.collect::<Option<Vec<_>>>().and_then(|all| all.into_iter().max()) {
            facts.push(("note", format!("the last such record is from {end}: it has stopped")));
        }
        if let Some(stale) = found.stale_part().filter(|_| !self.is_harmed_by_a_fix()) {
            facts.push(("fix", fix_of_stale(stale)));
        }
        let are_apart = found.split_keys == 0 && !self.has(FindingKind::TwoKeyForms);
        if found.strays.broadcast_keys.is_some() {
            facts.push(("why", WHY_BROADCAST.into()));
        } else if self.has(FindingKind::PinnedKeys) && self.may_strays_split {
            let check = "too few keys repeat to tell whether other producers write the keys of these \
                         records too. If they do, the keys will be split. More records can show it";
            facts.push(("check", check.into()));
        } else if are_apart && (self.is_harmed_by_a_fix() || self.has(FindingKind::PinnedKeys)) {
            let note = "no key is on two partitions. Change a producer only if the topic is joined with \
                        another one: the change moves its keys away from their old records";
            facts.push(("note", note.into()));
            facts.extend(Fix::to_agree(&found.rules()).iter().map(|fix| ("joins", setting(fix))));
        } else if found.strays.pinned_keys.is_some() && found.strays.partition.is_none() {
            let why = "probably a producer chooses the partition of some keys itself, such as for a \
                       large tenant";
            let fix = "if that is meant, all producers must choose the same partition for these keys. \
                       Their other records stay where they are";
            facts.extend([("why", why.into()), ("fix", fix.into())]);
        } else if let Some(partition) = found.strays.partition {
            let why = format!(
                "probably a producer sets partition {partition} in its records{}",
                if partition == 0 { ", as a field that was left at zero does" } else { "" }
            );
            let fix = format!(
                "let that producer send its records without a partition, so that the key decides. The \
                 other producers, with {} of the records, need no change",
                percent(1.0 - found.unexplained_share)
            );
            facts.extend([("why", why), ("fix", fix)]);
        }
        if !(are_apart && self.is_harmed_by_a_fix()) {
            let current =
                found.held_back.iter().filter(|(fix, _)| found.end_of(fix.rule).is_none());
            let has_two_forms = self.has(FindingKind::TwoKeyForms);
            facts.extend(current.map(|(fix, effect)| match effect {
                Effect { shares_ids: true, keeps_old_count: false, .. } if has_two_forms => {
                    ("fix", with_one_form(fix))
                }
                _ => ("check", to_check(fix, effect)),
            }));
        }
        facts.extend(found.left_behind.iter().flat_map(|old| old.facts()));
        let are_unique = self.has(FindingKind::SeparatePartitioners) && !self.is_harmed_by_a_fix();
        if are_unique && !found.fixes.is_empty() {
            let note = "no key has two records, so none is split. If no key ever comes again, the setting \
                        below is needed only for a join with another topic";
            facts.push(("note", note.into()));
        }
        let facts = facts.into_iter().map(|(name, text)| (name.into(), text));
        facts.chain(settings(found, are_unique)).collect()
    }
}

impl LeftBehind {
    fn facts(self) -> [(&'static str, String); 2] {
        let effect = "the next record of such a key goes to another partition than its old ones. In a \
                      compacted topic, the old value then stays, also after a delete";
        let repair = format!(
            "copy the records to a new topic with a producer that uses {}, in the order of their times: \
             python -m copartition.copy --help",
            self.current.name()
        );
        [("effect", effect.into()), ("repair", repair)]
    }
}

/// Says what to change in producers that differ in both their partitioner and the form of their keys.
fn with_one_form(fix: &Fix) -> String {
    format!(
        "the {} and the {} producers write the same ids in different forms. Change both the form (see \
         below) and the partitioner, because one change is not enough: {}",
        fix.whose(),
        fix.like.name(),
        setting(fix)
    )
}

/// Says what to find out before a setting that the records do not justify.
fn to_check(fix: &Fix, effect: &Effect) -> String {
    let (whose, like) = (fix.whose(), fix.like.name());
    let first = match effect {
        Effect { keeps_old_count: true, .. } => {
            "no setting helps while a producer has the old partition count. After that".into()
        }
        Effect { shared_keys: 0, .. } => format!(
            "no key was seen from both the {whose} and the {like} producers. Find out whether they \
             write the same ids: if not, a setting only splits keys. If they do"
        ),
        Effect { moved_keys, .. } => format!(
            "some {whose} producers have keys of their own: a setting for all of them would split {}. \
             Find out which of them write the split keys, and change only these. There",
            key_count(*moved_keys)
        ),
    };
    format!("{first}, {}", setting(fix))
}

/// Names the setting of the most common client in one line.
fn setting(fix: &Fix) -> String {
    let (whose, like) = (fix.whose(), fix.like.name());
    let is_theirs = |it: &&RemedySetting| it.clients.iter().any(|name| whose.starts_with(name));
    match fix.settings.iter().find(is_theirs) {
        Some(first) => format!("{} makes the {whose} producers match {like}", first.in_sentence()),
        None => format!("copartition settings {whose} --like {like} shows how to match {like}"),
    }
}

/// What to set, and what that does not mend.
fn settings(found: &Identification, are_keys_unique: bool) -> Vec<(String, String)> {
    let mut facts: Vec<(String, String)> = Vec::new();
    for fix in &found.fixes {
        let mut lines = fix.facts();
        if let (Some(end), Some((label, _))) = (found.end_of(fix.rule), lines.first_mut()) {
            *label = "if it returns".into();
            let (rule, end) = (fix.rule.name(), time(Some(end)));
            let none = match found.left_behind {
                Some(_) => "no setting repairs the old keys",
                None => "none is needed now",
            };
            facts.push(("fix".into(), format!("{none}: no {rule} since {end}")));
        }
        facts.extend(lines);
        let (whose, like) = (fix.whose(), fix.like.name());
        if !fix.settings.is_empty() && !fix.is_for_the_commonest() {
            let own = format!(
                "{whose} itself has no such setting; for what it takes: copartition settings {whose} \
                 --like {like}"
            );
            facts.push((String::new(), own));
        }
    }
    // A setting may exist only for the other way.
    let usual = Fix::to_agree(&found.rules());
    if let ([fix, ..], [other, ..]) = (found.fixes.as_slice(), usual.as_slice())
        && fix.like.name() != other.like.name()
    {
        let (whose, like) = (other.whose(), other.like.name());
        let undone =
            other.settings.first().map(|it| format!("remove {} where it is set; ", it.written));
        let others =
            format!("other clients: copartition settings CLIENT --like {}", fix.like.name());
        facts.retain(|(_, text)| *text != others);
        facts.push((String::new(), undone.unwrap_or_default() + &others));
        let setting = other.settings.first().map(|it| format!(": {}", it.in_sentence()));
        let text = format!(
            "if the topic is joined with one that {like} wrote, change the {whose} producers instead{}. \
             They wrote {} of the records, and most of their keys then move",
            setting.unwrap_or_default(),
            percent(found.share_of(other.rule))
        );
        facts.push(("joins".into(), text));
    }
    if found.moved_keys > 0 && !are_keys_unique {
        let check = format!(
            "the setting also moves {} that {} not split. Do not change a producer that has keys of \
             its own",
            key_count(found.moved_keys),
            if found.moved_keys == 1 { "is" } else { "are" }
        );
        facts.push(("check".into(), check));
    }
    if !facts.is_empty() {
        facts.push(("old data".into(), "stays where it is: a setting places new records".into()));
    }
    facts
}
