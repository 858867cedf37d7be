//! The questions of the analysis. Each returns its answer as JSON, which
//! `node/runtime/document.cjs` turns into objects.
//!
//! The argument `list` is a function that converts an iterable to an array, and everything else to
//! undefined.

mod records;

use std::collections::HashSet;

use copartition::key::KeyFormat;
use copartition_analysis::records::JsonEventSource;
use copartition_analysis::{
    self as analysis, Analysis, CheckConfigOptions, ChooseKeyOptions, CompareOptions,
    ExplainOptions, IdentifyOptions, KeysForOptions, MismatchLimit, PlanOptions, SimulatedAssigner,
    SplitKeysOptions, SpreadOptions, VerifyOptions,
};
use napi::{Env, ValueType};
use napi_derive::napi;
use serde::Serialize;

use self::records::{Column, Columns, Records};
use crate::convert::argument::{ClientName, Count, Like, Optional, PartitionerName};
use crate::convert::error::{CallError, throw_on_error};
use crate::convert::hint::KeyName;
use crate::convert::key;
use crate::convert::options::OptionsReader;
use crate::convert::text::KeyBuffer;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;
use crate::convert::{integer, key_format, name, partition_count};

#[napi(catch_unwind)]
fn identify(
    list: Value<'_>,
    keys: Value<'_>,
    observed: Value<'_>,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<String> {
    json(list.env, || {
        let records = OptionsReader::read(options, |given| {
            let records = topic_records(observed, given)?;
            Ok(Records { labels: given.get_value(c"labels")?, ..records })
        })?;
        run(IdentifyOptions::default().start(partitions.0)?, records.columns(list, "keys", keys)?)
    })
}

#[napi(catch_unwind)]
fn split_keys(
    list: Value<'_>,
    keys: Value<'_>,
    observed: Value<'_>,
    partitions: Count,
    options: Value<'_>,
) -> napi::Result<String> {
    json(list.env, || {
        let records = OptionsReader::read(options, |given| topic_records(observed, given))?;
        run(SplitKeysOptions::default().start(partitions.0)?, records.columns(list, "keys", keys)?)
    })
}

#[napi(catch_unwind)]
fn verify(
    list: Value<'_>,
    keys: Value<'_>,
    observed: Value<'_>,
    partitions: Count,
    partitioner: Optional<PartitionerName>,
    options: Value<'_>,
) -> napi::Result<String> {
    json(list.env, || {
        let (records, options) = OptionsReader::read(options, |given| {
            let records = Records {
                observed: Some(observed),
                format: key_format::read_option(given)?,
                offsets: given.get_value(c"offsets")?,
                timestamps: given.get_value(c"timestamps")?,
                ..Default::default()
            };
            let options = VerifyOptions {
                partitioner: partitioner.0.as_ref().map(|name| name.0),
                since: given.get(c"since", time)?,
                history: given.get(c"history", key::read_text)?,
                only_keys: given
                    .get(c"only", |keys, name| read_key_set(list, name, keys, records.format))?,
                max_mismatch: given.get(c"maxMismatch", read_allowed)?,
                min_keys: given.get(c"minKeys", read_size)?,
                top: given.get(c"top", read_size)?,
                ..Default::default()
            };
            Ok((records, options))
        })?;
        run(options.start(partitions.0)?, records.columns(list, "keys", keys)?)
    })
}

#[napi(catch_unwind)]
fn spread(
    list: Value<'_>,
    keys: Value<'_>,
    partitions: Count,
    partitioner: Optional<PartitionerName>,
    options: Value<'_>,
) -> napi::Result<String> {
    let assigner =
        |it, name| Ok(SimulatedAssigner::parse_option(name, &key::read_text(it, name)?)?);
    let seed = |it, name| Ok(integer::read_number(it, name, 0..=*integer::SAFE.end())? as u64);
    json(list.env, || {
        let (records, options) = OptionsReader::read(options, |given| {
            let records = weighted_records(given)?;
            let options = SpreadOptions {
                partitioner: partitioner.0.as_ref().map(|name| name.0),
                unassigned: given.get(c"unassigned", assigner)?,
                seed: given.get(c"seed", seed)?,
                top: given.get(c"top", read_size)?,
                ..Default::default()
            };
            Ok((records, options))
        })?;
        run(options.start(partitions.0)?, records.columns(list, "keys", keys)?)
    })
}

/// Each topic is `{ name, keys, observed, partitions, keyFormat }`.
#[napi(catch_unwind)]
fn compare(list: Value<'_>, topics: Value<'_>, options: Value<'_>) -> napi::Result<String> {
    json(list.env, || {
        let options = OptionsReader::read(options, |given| {
            Ok(CompareOptions { top: given.get(c"top", read_size)?, ..Default::default() })
        })?;
        let topics = Column::read(list, "topics", topics)?.elements(|given, place| {
            if given.value_type()? != ValueType::Object {
                return Err(type_error(place, "an object", given));
            }
            let name = key::read_text(given.get_property(c"name")?, format_args!("{place}.name"))?;
            let records = Records {
                format: key_format::read_option(&mut OptionsReader::Given(given))?,
                observed: Some(given.get_property(c"observed")?),
                ..Default::default()
            };
            let columns =
                records.columns(list, &format!("{name}.keys"), given.get_property(c"keys")?)?;
            let mut topic =
                options.new_topic(name, partition_count::read(given.get_property(c"partitions")?)?);
            columns.read(|source| topic.read_source(source))?;
            Ok(topic)
        })?;
        Ok(options.run(&topics)?)
    })
}

#[napi(catch_unwind)]
fn plan(env: Env, list: Value<'_>, options: Value<'_>) -> napi::Result<String> {
    json(env, || {
        let (partitions, options, keys, records) = OptionsReader::read(options, |given| {
            let partitions = given.get_value(c"partitions")?;
            let options = PlanOptions {
                to_partitions: given.get(c"to", |it, _| partition_count::read(it))?,
                partitioner: given.get(c"partitioner", |it, _| name::partitioner(it))?,
                to_partitioner: given.get(c"toPartitioner", |it, _| name::partitioner(it))?,
                ..Default::default()
            };
            Ok((partitions, options, given.get_value(c"keys")?, weighted_records(given)?))
        })?;
        let undefined = Value::new(env, ())?;
        let n = partition_count::read(partitions.unwrap_or(undefined))?;
        if keys.or(records.observed).or(records.weights).is_none() && records.format.is_none() {
            return Ok(options.run_without_records(n)?);
        }
        run(options.start(n)?, records.columns(list, "keys", keys.unwrap_or(undefined))?)
    })
}

#[napi(catch_unwind)]
fn explain(key: Value<'_>, partitions: Count, options: Value<'_>) -> napi::Result<String> {
    json(key.env, || {
        let (format, options) = OptionsReader::read(options, |given| {
            let format = key_format::read_option(given)?;
            Ok((format, ExplainOptions { all: given.get_flag(c"all")?, ..Default::default() }))
        })?;
        let (mut buffer, mut encoded) = (KeyBuffer::new(), Vec::new());
        let bytes = match format {
            // SAFETY: only `answer` uses the key, and it runs no JavaScript.
            None => unsafe { key::read_optional(key, &mut buffer) }?,
            Some(it) => key_format::encode(key, KeyName::Single, it, &mut buffer, &mut encoded)?,
        };
        Ok(options.run(bytes, partitions.0))
    })
}

/// Each event is JSON.
#[napi(catch_unwind)]
fn choose_key(
    list: Value<'_>,
    events: Value<'_>,
    partitions: Optional<Count>,
    options: Value<'_>,
) -> napi::Result<String> {
    let candidates = |keys, name| {
        Column::read(list, name, keys)?.elements(|key, place| match key.to_string_lossy()? {
            Some(field) => Ok(vec![field]),
            None => texts(list, &place.to_string(), key),
        })
    };
    json(list.env, || {
        let (options, weight) = OptionsReader::read(options, |given| {
            let options = ChooseKeyOptions {
                partitions: partitions.0.as_ref().map(|n| n.0),
                keys: given.get(c"keys", candidates)?.unwrap_or_default(),
                entity: given.get(c"entity", key::read_text)?,
                ..Default::default()
            };
            Ok((options, given.get(c"weight", key::read_text)?))
        })?;
        let mut analysis = options.start()?;
        let events = Records::default().columns(list, "events", events)?;
        events.read(|texts| analysis.read_source(&mut JsonEventSource::new(texts, weight)))?;
        Ok(analysis.finish()?)
    })
}

#[napi(catch_unwind)]
fn keys_for(
    list: Value<'_>,
    partitions: Count,
    partitioner: Optional<PartitionerName>,
    options: Value<'_>,
) -> napi::Result<String> {
    let one_or_many = |it: Value<'_>, name| match it.as_f64()? {
        Some(_) => Ok(vec![integer::read_index(it, name)?]),
        None => Column::read(list, name, it)?.elements(|it, _| integer::read_index(it, name)),
    };
    let positive = |it, name| Ok(integer::read_number(it, name, 1..=u32::MAX.into())? as usize);
    json(list.env, || {
        let options = OptionsReader::read(options, |given| {
            Ok(KeysForOptions {
                partitioner: partitioner.0.as_ref().map(|name| name.0),
                partitions: given.get(c"partition", one_or_many)?.unwrap_or_default(),
                keys_per_partition: given.get(c"each", positive)?,
                prefix: given.get(c"prefix", key::read_text)?,
            })
        })?;
        Ok(options.run(partitions.0)?)
    })
}

#[napi(catch_unwind)]
fn probe_keys(env: Env, partitions: Count) -> napi::Result<String> {
    json(env, || Ok(analysis::make_probe_keys(partitions.0)))
}

/// Each setting is `name=value`.
#[napi(catch_unwind)]
fn check_config(
    list: Value<'_>,
    client: ClientName,
    settings: Optional<Value<'_>>,
    like: Optional<Like>,
) -> napi::Result<String> {
    json(list.env, || {
        let settings = settings.0.map_or(Ok(Vec::new()), |it| texts(list, "settings", it))?;
        Ok(CheckConfigOptions { settings, target_partitioner: like.0.map(|name| name.0) }
            .run(&client.0)?)
    })
}

fn json<T: Serialize>(
    env: Env,
    ask: impl FnOnce() -> Result<T, CallError>,
) -> napi::Result<String> {
    serde_json::to_string(&throw_on_error(env, ask)?)
        .map_err(|why| napi::Error::from_reason(why.to_string()))
}

fn run<A: Analysis>(mut analysis: A, columns: Columns<'_>) -> Result<A::Output, CallError> {
    columns.read(|source| analysis.read_source(source))?;
    Ok(analysis.finish()?)
}

/// Collects a topic's columns besides its keys. `observed` has the partition of each record.
fn topic_records<'env>(
    observed: Value<'env>,
    given: &mut OptionsReader<'env>,
) -> Result<Records<'env>, CallError> {
    Ok(Records {
        observed: Some(observed),
        format: key_format::read_option(given)?,
        weights: given.get_value(c"weights")?,
        offsets: given.get_value(c"offsets")?,
        timestamps: given.get_value(c"timestamps")?,
        tombstones: given.get_value(c"tombstones")?,
        labels: None,
    })
}

fn weighted_records<'env>(given: &mut OptionsReader<'env>) -> Result<Records<'env>, CallError> {
    Ok(Records {
        format: key_format::read_option(given)?,
        observed: given.get_value(c"observed")?,
        weights: given.get_value(c"weights")?,
        ..Default::default()
    })
}

fn read_size(number: Value<'_>, what: &str) -> Result<usize, CallError> {
    Ok(integer::read_u32(number, what)? as usize)
}

fn texts(list: Value<'_>, what: &str, texts: Value<'_>) -> Result<Vec<String>, CallError> {
    Column::read(list, what, texts)?.elements(|text, place| key::read_text(text, place))
}

/// Milliseconds since 1970, text, or a `Date`.
fn time(time: Value<'_>, what: &str) -> Result<i64, CallError> {
    if let Some(text) = time.to_string_lossy()? {
        return Ok(analysis::parse_timestamp_or_age(&text)?);
    }
    if let Some(milliseconds) = time.as_date_millis()?.filter(|time| !time.is_nan()) {
        return Ok(milliseconds as i64);
    }
    let wanted = "a Date, milliseconds since 1970, or text like 2026-11-30T02:10:08Z";
    match time.value_type()? {
        ValueType::Number | ValueType::BigInt => integer::read_long(time, what),
        _ => Err(type_error(what, wanted, time)),
    }
}

fn read_allowed(most: Value<'_>, what: &str) -> Result<MismatchLimit, CallError> {
    match most.value_type()? {
        ValueType::String | ValueType::Number => {
            Ok(MismatchLimit::parse_option(what, &most.coerce_to_string()?)?)
        }
        _ => Err(type_error(what, "a number or a string", most)),
    }
}

fn read_key_set(
    list: Value<'_>,
    what: &str,
    keys: Value<'_>,
    format: Option<KeyFormat>,
) -> Result<HashSet<Vec<u8>>, CallError> {
    let keys = Column::read(list, what, keys)?.elements(|key, place| {
        let (name, mut buffer, mut encoded) =
            (KeyName::Other(&place), KeyBuffer::new(), Vec::new());
        let bytes = match format {
            None => return key::copy_required(key, name),
            Some(format) => key_format::encode(key, name, format, &mut buffer, &mut encoded)?,
        };
        bytes.map(<[u8]>::to_vec).ok_or_else(|| type_error(place, key::REQUIRED_KEY_TYPES, key))
    })?;
    Ok(keys.into_iter().collect())
}

impl From<copartition_analysis::Error> for CallError {
    fn from(error: copartition_analysis::Error) -> Self {
        Self::Range(copartition_analysis::Error::ID, error.with_camel_case_options().to_string())
    }
}
