//! The setting that makes one client match another.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::version::{self, is_within};
use super::{Client, VersionNote, client_rows, condition, drop_in, parts, resolve, split_name};
use crate::{EmptyKey, Error, Keyed, NullKey, Partitioner};

/// The setting that makes a client put every key where another partitioner does.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct MatchingSetting<'a> {
    /// The name of the client to be set.
    pub client: &'static str,
    /// The client's version, if one was given.
    pub version: Option<&'a str>,
    /// The partitioner to match.
    pub like: &'static Partitioner,
    /// The client's row with that setting; `None` if no version of the client has one.
    pub row: Option<&'static Client>,
    /// Whether this version has the setting. If only `row` is there, the client must be updated first.
    pub possible: bool,
    /// The first version of the client with which this setting matches; `None` if all known ones do.
    pub since: Option<&'static str>,
    /// Why the answer may be wrong for the client's name; `None` if there is no doubt.
    pub version_note: Option<VersionNote>,
    /// The same for a version in the name of the partitioner to match.
    pub like_version_note: Option<VersionNote>,
    /// What must be true for the other client to use the partitioner `like`, as the words after
    /// "only if"; `None` if nothing else is needed.
    pub like_condition: Option<&'static str>,
    /// What must be true for a setting or a drop-in to reach the client, if the name is that of a
    /// framework around it, such as `nestjs`.
    pub framework_condition: Option<&'static str>,
}

impl<'a> MatchingSetting<'a> {
    /// Finds the setting that makes `client` match the partitioner named `like`. `client` is its name,
    /// perhaps with a version: `kafkajs@1`. If only a newer version has such a setting, that one is
    /// returned.
    ///
    /// Of several settings that put every key of one byte or more on the same partition, the one with the
    /// nearest policies for empty and null keys is taken, the client's default first.
    ///
    /// # Errors
    ///
    /// `unknown_client`, a version that is not known, and `unknown_partitioner`.
    ///
    /// ```
    /// let found = copartition::MatchingSetting::find("librdkafka", "java")?;
    /// assert_eq!(found.row.unwrap().written, "partitioner=murmur2_random");
    /// assert_eq!(found.empty_key_differs(), None);
    /// assert_eq!(found.null_key_differs(), Some(("sticky".into(), "built_in".into())));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn find(client: &'a str, like: &str) -> Result<Self, Error> {
        let (name, version, _) = parts(client);
        // An error has the whole name.
        let mut rows = client_rows(name).or_else(|_| client_rows(client))?.peekable();
        resolve(client)?;
        let asked = client;
        let (package, ..) = split_name(asked);
        let other = resolve(like)?;
        let like = other.partitioner;
        let client = rows.peek().map_or("", |row| row.name);
        let row = find_best_row(rows, version, like);
        let possible = row.is_some_and(|row| is_within(version, row.since, row.until));
        let since = row.and_then(|row| first_matching_version(row, like));
        let version_note = VersionNote::with_setting(asked, row)?;
        Ok(Self {
            client,
            version,
            like,
            row,
            possible,
            since,
            version_note,
            like_version_note: other.version_note,
            like_condition: other.client.and_then(Client::condition),
            framework_condition: condition::for_framework(package),
        })
    }

    /// Returns what else must be true for the client to match, as the words after "only if". Without a
    /// setting, it is the condition of the [`drop_in`] line.
    pub fn condition(&self) -> Option<&'static str> {
        match self.row {
            Some(row) if row.default => row.condition(),
            Some(row) => row.condition().or(self.framework_condition),
            None => self.drop_in_condition(),
        }
    }

    /// Returns what else must be true for the [`drop_in`] line to work, also if there is a setting.
    pub fn drop_in_condition(&self) -> Option<&'static str> {
        drop_in(self.client, self.like)?;
        condition::for_drop_in(self.client).or(self.framework_condition)
    }

    /// Returns the partitioner that the setting gives the client.
    pub fn partitioner(&self) -> Option<&'static Partitioner> {
        self.row.and_then(Client::partitioner)
    }

    /// Returns what happens to an empty key with the setting, and with the other partitioner; `None` if
    /// that is the same, or if there is no such setting.
    pub fn empty_key_differs(&self) -> Option<(String, String)> {
        self.difference(Partitioner::empty_key)
    }

    /// Returns the same for a null key.
    pub fn null_key_differs(&self) -> Option<(String, String)> {
        self.difference(Partitioner::null_key)
    }

    fn difference<P: PartialEq + ToString>(
        &self,
        policy: fn(&Partitioner) -> P,
    ) -> Option<(String, String)> {
        let (set, like) = (policy(self.partitioner()?), policy(self.like));
        (set != like).then(|| (set.to_string(), like.to_string()))
    }
}

/// Finds the row of a client that matches best; if this version has none, the oldest newer one.
fn find_best_row(
    rows: impl Iterator<Item = &'static Client>,
    version: Option<&str>,
    like: &Partitioner,
) -> Option<&'static Client> {
    let alike = rows.filter_map(|row| Some((row, distance(row.partitioner()?, like)?)));
    let (here, others): (Vec<_>, Vec<_>) =
        alike.partition(|(row, _)| is_within(version, row.since, row.until));
    // A setting that its makers have deprecated is advised only if there is no other.
    let is_deprecated = |row: &Client| row.is_current() && row.usage == super::Usage::Retired;
    let rank = |&(row, distance): &(&Client, u32)| (is_deprecated(row), distance, !row.default);
    let here = here.into_iter().min_by_key(rank);
    let newer = others.into_iter().filter(|(row, _)| row.is_current()).min_by(|one, other| {
        let [since, bound] = [one, other].map(|(row, _)| row.since.unwrap_or_default());
        version::order(since, bound).then(one.1.cmp(&other.1))
    });
    here.or(newer).map(|(row, _)| row)
}

/// The first version with which a row matches. A default matches for longer if the one before it put
/// keys on the same partitions.
fn first_matching_version(row: &'static Client, like: &Partitioner) -> Option<&'static str> {
    let before = row.earlier_default().filter(|_| row.default);
    let differs =
        |before: &Client| before.partitioner().is_some_and(|it| distance(it, like).is_none());
    row.since.filter(|_| !row.default || row.accepts_older || before.is_some_and(differs))
}

/// Counts the differences between two partitioners for empty and null keys; `None` if they differ
/// for other keys.
fn distance(one: &Partitioner, other: &Partitioner) -> Option<u32> {
    let is_same = match (one.keyed(), other.keyed()) {
        (Keyed::Rule(one), Keyed::Rule(other)) => one.name() == other.name(),
        (Keyed::Ignored(one), Keyed::Ignored(other)) => one == other,
        (Keyed::Partition0, Keyed::Partition0) | (Keyed::Caller, Keyed::Caller) => true,
        _ => false,
    };
    let empty = match (one.empty_key(), other.empty_key()) {
        (one, other) if one == other => 0,
        (EmptyKey::Unassigned(_), EmptyKey::Unassigned(_)) => 1,
        _ => 4,
    };
    let missing = match (one.null_key(), other.null_key()) {
        (one, other) if one == other => 0,
        (NullKey::Unassigned(_), NullKey::Unassigned(_)) => 1,
        _ => 4,
    };
    let input = match [one.hashed_input(), other.hashed_input()] {
        [one, other] if one == other => 0,
        // Such a setting matches only if the program passes the key to it, so any other is better.
        [one, other] if one.can_equal(other) => 9,
        _ => return None,
    };
    is_same.then_some(empty + missing + input)
}
