//! What the Node.js wrapper calls until it uses the options of each question.

#![allow(missing_docs, reason = "the options of each question have the docs")]

use std::collections::HashSet;

use copartition::{PartitionCount, Partitioner, Resolved, resolve};

use crate::records::Source;
use crate::*;

/// Which partitioners are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asked {
    /// Those that a current client uses by default or with a setting.
    Current,
    /// All, including those of retired clients and the rules under their own names.
    All,
}

pub fn explain(key: Option<&[u8]>, n: PartitionCount, asked: Asked, shown: &Shown) -> Explanation {
    ExplainOptions { all: asked == Asked::All, shown: *shown }.answer(key, n)
}

pub fn keys_for(
    partitioner: &Partitioner,
    n: PartitionCount,
    given: &[u32],
    prefix: &str,
    each: usize,
) -> Result<KeysFor, Error> {
    let partitioner = Some(resolve(partitioner.name()).map_err(Error::asked)?);
    KeysForOptions {
        partitioner,
        partition: given.into(),
        prefix: Some(prefix.into()),
        each: Some(each),
    }
    .answer(n)
}

pub fn check_config(
    client: &str,
    given: &[String],
    like: &str,
) -> Result<CheckedConfig, copartition::Error> {
    CheckConfigOptions { settings: given.into(), like: Some(like.into()) }.answer(client)
}

pub fn to_identify(count: PartitionCount) -> Observed {
    identify::to_identify(count, limits::IDENTIFIED_KEY_MEMORY)
}

pub fn to_split(count: PartitionCount, key_memory: usize) -> Observed {
    Observed::within(count, usize::MAX, key_memory).with_rest(split_keys::fitting_rule)
}

impl Verify {
    pub fn new(resolved: Resolved, history: Vec<Era>, top: usize, shown: &Shown) -> Self {
        Self::with_history(
            resolved,
            history,
            VerifyOptions { top: Some(top), shown: *shown, ..Default::default() },
        )
    }

    pub fn since(mut self, since: i64) -> Self {
        self.options.since = Some(since);
        self
    }

    pub fn only(mut self, keys: HashSet<Vec<u8>>) -> Self {
        self.options.only = Some(keys);
        self
    }

    pub fn add(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        Analysis::add(self, source)
    }

    pub fn answer(mut self, allowed: Allowed, min_keys: Option<usize>) -> Verified {
        (self.options.max_mismatch, self.options.min_keys) = (Some(allowed), min_keys);
        self.finish().expect("verify only fails while it reads")
    }
}

impl ChooseKey {
    pub const PARTITIONS: u32 = defaults::PARTITIONS_TO_CHOOSE_FOR;

    pub fn new(
        n: PartitionCount,
        keys: &[Vec<String>],
        entity: Option<&str>,
    ) -> Result<Self, Error> {
        ChooseKeyOptions {
            partitions: Some(n),
            keys: keys.into(),
            entity: entity.map(Into::into),
            ..Default::default()
        }
        .start()
    }

    pub fn add(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        Analysis::add(self, source)
    }

    pub fn answer(mut self, shown: &Shown) -> Result<KeyChoice, Error> {
        self.options.shown = *shown;
        self.finish()
    }
}
