//! Finds the setting that makes one client partition keys like another.
//!
//! For example, librdkafka matches Java with `partitioner=murmur2_random`. The search goes through
//! the client's rows in [`CLIENTS`](super::CLIENTS), each of which describes one setting over a
//! range of versions. The partitioner to match is called `like` in the public API, and `target` in
//! the helper functions.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::{
    Client, ClientName, Resolved, Usage, VersionNote, ambiguity, client_rows, condition, drop_in,
    index, resolve, resolve_client, rewrite, unknown_partitioner, variant, version,
};
#[cfg(doc)]
use crate::ErrorId;
use crate::{EmptyKey, Error, Keyed, NullKey, Partitioner};

/// The [`distance`] for an empty or null key for which neither partitioner computes a partition, if
/// they spread such records differently, for example one by round robin and one at random.
const DIFFERENT_ASSIGNER_PENALTY: u32 = 1;

/// The [`distance`] for any other difference in the handling of an empty or null key.
const DIFFERENT_POLICY_PENALTY: u32 = 4;

/// The [`distance`] for hashing a different input, such as a separate partition key. Such a setting
/// matches only if the program passes the record's key as that input, so this outweighs both policy
/// penalties together.
const DIFFERENT_INPUT_PENALTY: u32 = 9;

/// The setting that makes a client put every key where another partitioner does.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct MatchingSetting<'a> {
    /// The name of the client to configure.
    pub client: &'static str,
    /// The client's version, if one was given.
    pub version: Option<&'a str>,
    /// The row of the setting that the client has now, if its name has one that is not the default,
    /// as `java:ignore_keys` does.
    pub variant: Option<&'static Client>,
    /// The partitioner to match.
    pub like: &'static Partitioner,
    /// The client's row with the matching setting, or `None` if neither this version nor a newer
    /// one has such a setting.
    pub row: Option<&'static Client>,
    /// Whether this version of the client has the setting. If this is false and `row` is `Some`,
    /// the client must be upgraded first.
    pub possible: bool,
    /// The first version of the client with which this setting matches; `None` if all known ones
    /// do.
    pub since: Option<&'static str>,
    /// A warning that the result may not apply to the client's version or back end.
    pub version_note: Option<VersionNote>,
    /// A warning that `like` may be wrong for the version or back end in the name to match.
    pub like_version_note: Option<VersionNote>,
    /// What must be true for the other client to use the partitioner `like`, as a clause to print
    /// after "only if". `None` if nothing else is needed.
    pub like_condition: Option<&'static str>,
    /// What must be true for a setting or a [`drop_in`] partitioner to reach the client, if the
    /// name is that of a framework around it, such as `nestjs`.
    pub framework_condition: Option<&'static str>,
}

impl<'a> MatchingSetting<'a> {
    /// Finds the setting that makes `client` match the partitioner named `like`. `client` is a name
    /// with an optional version and current setting, such as `kafkajs@1` or `java:ignore_keys`. If
    /// only a newer version has a matching setting, that setting is returned.
    ///
    /// If several settings put all non-empty keys on the right partitions, the one whose handling
    /// of empty and null keys is closest wins. Ties go to the client's default.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::UnknownClient`] if `client` is not known, and
    /// [`ErrorId::UnknownPartitioner`] if its version or `like` is not known.
    ///
    /// ```
    /// let found = copartition::MatchingSetting::find("librdkafka", "java")?;
    /// assert_eq!(found.row.unwrap().written, "partitioner=murmur2_random");
    /// assert_eq!(found.empty_key_differs(), None);
    /// assert_eq!(found.null_key_differs(), Some(("sticky".into(), "built_in".into())));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn find(client: &'a str, like: &str) -> Result<Self, Error> {
        rewrite::refuse(client)?;
        let parsed = ClientName::parse(client);
        // Spring Cloud's versions, such as 2023.0, do not show which hash Spring Cloud Stream uses.
        if parsed.written_version.is_some() && ambiguity::missing_versions(&parsed).is_some() {
            return Err(unknown_partitioner(client));
        }
        Self::find_with(client, || resolve(like))
    }

    /// Like [`find`](Self::find), for the names in a stored result, which the release that wrote it
    /// may have accepted although this one refuses them.
    #[doc(hidden)]
    pub fn find_stored(client: &'a str, like: &str) -> Result<Self, Error> {
        let parsed = ClientName::parse(like);
        Self::find_with(client, || match ambiguity::missing_versions(&parsed) {
            Some([older, _]) => resolve_client(&format!("{}@{older}", parsed.client)),
            None => resolve_client(like),
        })
    }

    fn find_with(
        client: &'a str,
        resolve_target: impl FnOnce() -> Result<Resolved, Error>,
    ) -> Result<Self, Error> {
        let ClientName { package, client: name, version, .. } = ClientName::parse(client);
        // On failure, repeat the lookup so that the error quotes the name with its version.
        let mut rows = client_rows(name).or_else(|_| client_rows(client))?.peekable();
        // This also rejects a version or a setting that the client does not have.
        let variant = resolve_client(client)?.client.filter(|row| !row.default);
        let target = resolve_target()?;

        let canonical_name = rows.peek().map_or("", |row| row.name);
        let rows = rows.filter(|row| !variant.is_some_and(|named| variant::rules_out(named, row)));
        let row = find_best_row(rows, version, target.partitioner);
        Ok(Self {
            client: canonical_name,
            version,
            variant,
            like: target.partitioner,
            row,
            possible: row.is_some_and(|row| row.covers_version(version)),
            since: row.and_then(|row| first_matching_version(row, target.partitioner)),
            version_note: VersionNote::with_setting(client, row)?,
            like_version_note: target.version_note,
            like_condition: target.client.and_then(Client::condition),
            framework_condition: condition::for_framework(package),
        })
    }

    /// Returns what else must be true for the client to match, as a clause to print after
    /// "only if". If no setting matches, returns the condition of the [`drop_in`] code, or else
    /// that of the user's own code in the client's [`hook`](super::hook).
    ///
    /// If the [`variant`](Self::variant) would stay in force, the condition also says to undo it.
    pub fn condition(&self) -> Option<&'static str> {
        if let Some(named) = self.variant
            && let Some(condition) = variant::undo_condition(self.client, named, self.row)
        {
            return Some(condition);
        }
        match self.row {
            // A default needs no setting, so there is nothing that a framework must pass on.
            Some(row) if row.default => row.condition(),
            Some(row) => row.condition().or(self.framework_condition),
            None => {
                self.drop_in_condition().or_else(|| condition::for_hook(self.client, self.like))
            }
        }
    }

    /// Returns what else must be true for the [`drop_in`] code to work, even if a setting matches.
    pub fn drop_in_condition(&self) -> Option<&'static str> {
        // There is no condition if there is no drop-in.
        drop_in(self.client, self.like)?;
        condition::for_drop_in(self.client).or(self.framework_condition)
    }

    /// Returns the partitioner that the setting gives the client.
    pub fn partitioner(&self) -> Option<&'static Partitioner> {
        self.row.and_then(Client::partitioner)
    }

    /// Returns the empty-key policies of the setting and of `like`, in that order, if they differ.
    /// Returns `None` if they are equal or no setting matches.
    pub fn empty_key_differs(&self) -> Option<(String, String)> {
        self.policy_difference(Partitioner::empty_key)
    }

    /// Returns the null-key policies of the setting and of `like`, in that order, if they differ.
    /// Returns `None` if they are equal or no setting matches.
    pub fn null_key_differs(&self) -> Option<(String, String)> {
        self.policy_difference(Partitioner::null_key)
    }

    /// Returns one `policy` of the setting and of `like` as text, in that order, if they differ.
    fn policy_difference<P: PartialEq + ToString>(
        &self,
        policy: fn(&Partitioner) -> P,
    ) -> Option<(String, String)> {
        let setting_policy = policy(self.partitioner()?);
        let target_policy = policy(self.like);
        if setting_policy == target_policy {
            return None;
        }
        Some((setting_policy.to_string(), target_policy.to_string()))
    }
}

/// Returns the row closest to `target` among those that apply to `version`. If none of them
/// matches, returns the current matching row that needs the smallest upgrade.
fn find_best_row(
    rows: impl Iterator<Item = &'static Client>,
    version: Option<&str>,
    target: &Partitioner,
) -> Option<&'static Client> {
    let matching_rows = rows.filter_map(|row| Some((row, distance(row.partitioner()?, target)?)));
    let (in_version, in_other_versions): (Vec<_>, Vec<_>) =
        matching_rows.partition(|(row, _)| row.covers_version(version));

    let best = in_version.into_iter().min_by_key(|&(row, distance)| {
        // `false` sorts first, so a deprecated setting is recommended only if there is no other.
        let is_deprecated = index::rows(row.name).any(|other| {
            other.written == row.written && other.is_current() && other.usage == Usage::Retired
        });
        // Redpanda Connect's output `redpanda` replaces its output `kafka`, which matches as well.
        (is_deprecated, distance, !row.default, row.setting != "redpanda")
    });
    if let Some((row, _)) = best {
        return Some(row);
    }

    let upgrades = in_other_versions.into_iter().filter(|(row, _)| row.is_current());
    let (row, _) = upgrades.min_by(|(left, left_distance), (right, right_distance)| {
        let by_version =
            version::order(left.since.unwrap_or_default(), right.since.unwrap_or_default());
        by_version.then(left_distance.cmp(right_distance))
    })?;
    Some(row)
}

/// Returns the first version in which `row` matches `target`, or `None` if all known versions do.
fn first_matching_version(row: &'static Client, target: &Partitioner) -> Option<&'static str> {
    let distance_of = |row: &Client| distance(row.partitioner()?, target);
    if row.default {
        // A default matches in earlier versions too, if the previous default did.
        let matched_before = row.earlier_default().and_then(distance_of).is_some();
        return if matched_before { None } else { row.since };
    }
    // So does a setting that once matched even better, as Redpanda Connect's did for an empty key.
    let better_predecessor = index::rows(row.name).find(|other| {
        (other.written, other.until) == (row.written, row.since)
            && distance_of(other).is_some_and(|earlier| Some(earlier) < distance_of(row))
    });
    better_predecessor.unwrap_or(row).since
}

/// Scores how much two partitioners differ in their hashed input and their handling of empty and
/// null keys, where 0 means not at all. Returns `None` if they can differ for non-empty keys.
fn distance(left: &Partitioner, right: &Partitioner) -> Option<u32> {
    // A rule is the function from a key and a partition count to a partition. Its name identifies
    // it.
    let agree_on_keys = match (left.keyed(), right.keyed()) {
        (Keyed::Rule(left), Keyed::Rule(right)) => left.name() == right.name(),
        (Keyed::Ignored(left), Keyed::Ignored(right)) => left == right,
        (Keyed::Partition0, Keyed::Partition0) | (Keyed::Caller, Keyed::Caller) => true,
        _ => false,
    };
    if !agree_on_keys {
        return None;
    }

    let empty_key_penalty = match (left.empty_key(), right.empty_key()) {
        (left, right) if left == right => 0,
        (EmptyKey::Unassigned(_), EmptyKey::Unassigned(_)) => DIFFERENT_ASSIGNER_PENALTY,
        _ => DIFFERENT_POLICY_PENALTY,
    };
    let null_key_penalty = match (left.null_key(), right.null_key()) {
        (left, right) if left == right => 0,
        (NullKey::Unassigned(_), NullKey::Unassigned(_)) => DIFFERENT_ASSIGNER_PENALTY,
        _ => DIFFERENT_POLICY_PENALTY,
    };
    let input_penalty = match (left.hashed_input(), right.hashed_input()) {
        (left, right) if left == right => 0,
        (left, right) if left.can_equal(right) => DIFFERENT_INPUT_PENALTY,
        _ => return None,
    };
    Some(empty_key_penalty + null_key_penalty + input_penalty)
}
