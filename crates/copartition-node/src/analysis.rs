//! The functions of the analysis: each reads its columns and returns the document's JSON, which
//! `node/runtime/document.cjs` turns into objects.
//!
//! The first argument `list` is a function that converts an iterable to an array, and everything
//! else to undefined.

use std::collections::HashSet;
use std::ffi::CStr;

use copartition::key::KeyFormat;
use copartition::{ErrorId, PartitionCount, Resolved};
use copartition_analysis::records::JsonEvents;
use copartition_analysis::{
    self as analysis, Allowed, Asked, ChooseKey, Era, Identified, Moves, Observed, Shown, Side,
    SimulatedAssigner, SpreadCounter, Topic, Verify,
};
use napi_sys as sys;
use serde::Serialize;

use crate::boundary::{Arguments, Callback, callback};
use crate::columns::{Column, Columns};
use crate::failure::Failure;
use crate::settings::text;
use crate::text::Room;
use crate::value::{Env, Value};
use crate::{count, key, key_format, options, whole_number};

/// Every function by its name in the module.
pub(crate) const ALL: [(&CStr, Callback); 11] = [
    (c"identify", callback!(identify)),
    (c"splitKeys", callback!(split_keys)),
    (c"verify", callback!(verify)),
    (c"spread", callback!(spread)),
    (c"compare", callback!(compare)),
    (c"plan", callback!(plan)),
    (c"explain", callback!(explain)),
    (c"chooseKey", callback!(choose_key)),
    (c"keysFor", callback!(keys_for)),
    (c"probeKeys", callback!(probe_keys)),
    (c"checkConfig", callback!(check_config)),
];

type Returned<'env> = Result<Value<'env>, Failure>;

/// `identify(list, keys, observed, partitions, options)`.
fn identify([list, keys, at, n, given]: Arguments<'_, 5>) -> Returned<'_> {
    let names = [&OF_RECORDS[..], &[c"labels"]].concat();
    let given = options::read(given, &names)?;
    let observed = observed([list, keys, at, n], given, analysis::to_identify)?;
    answer(list.env, &Identified::new(&observed))
}

/// `splitKeys(list, keys, observed, partitions, options)`.
fn split_keys([list, keys, at, n, given]: Arguments<'_, 5>) -> Returned<'_> {
    let given = options::read(given, &OF_RECORDS)?;
    let observed = observed([list, keys, at, n], given, all_keys)?;
    answer(list.env, &analysis::split_keys(&observed, &Shown::default()))
}

/// `verify(list, keys, observed, partitions, partitioner, options)`.
fn verify([list, keys, at, n, by, given]: Arguments<'_, 6>) -> Returned<'_> {
    let now = count::read(n)?;
    let resolved = resolved(by)?;
    let given = options::read(
        given,
        &[
            c"keyFormat",
            c"offsets",
            c"timestamps",
            c"since",
            c"history",
            c"only",
            c"maxMismatch",
            c"minKeys",
            c"top",
        ],
    )?;
    let format = key_format(given)?;
    let history = match options::get(given, c"history")? {
        Some(history) => Some(key::read_text(history, "history")?),
        None => None,
    };
    let history = Era::history_until(history.as_deref(), now)?;
    let allowed = match options::get(given, c"maxMismatch")? {
        Some(most) => allowed(most)?,
        None => Allowed::Records(0),
    };
    let min_keys = match options::get(given, c"minKeys")? {
        Some(least) => Some(whole(least, "minKeys")?),
        None => None,
    };
    let mut verify = Verify::new(resolved, history, top(given)?, &Shown::default());
    if let Some(since) = options::get(given, c"since")? {
        verify = verify.since(time(since, "since")?);
    }
    if let Some(only) = options::get(given, c"only")? {
        verify = verify.only(only_keys(list, only, format)?);
    }
    let mut columns = Columns::of(list, "keys", keys, format)?;
    columns.observed = Some(Column::read(list, "observed", at)?);
    columns.offsets = column(list, given, c"offsets")?;
    columns.timestamps = column(list, given, c"timestamps")?;
    columns.read(|source| verify.add(source))?;
    answer(list.env, &verify.answer(allowed, min_keys))
}

/// `spread(list, keys, partitions, partitioner, options)`.
fn spread([list, keys, n, by, given]: Arguments<'_, 5>) -> Returned<'_> {
    let n = count::read(n)?;
    let resolved = resolved(by)?;
    let names = [c"keyFormat", c"observed", c"weights", c"unassigned", c"seed", c"top"];
    let given = options::read(given, &names)?;
    let assigner = match options::get(given, c"unassigned")? {
        Some(unassigned) => assigner(unassigned)?,
        None => SimulatedAssigner::Apart,
    };
    let seed = match options::get(given, c"seed")? {
        Some(seed) => whole_number::read(seed, "seed", 0..=*whole_number::SAFE.end())?,
        None => 0,
    };
    let top = top(given)?;
    let mut counter = SpreadCounter::new(&resolved, n, assigner, seed.unsigned_abs())?;
    let columns = weighted(list, keys, given)?;
    columns.read(|source| counter.add(source))?;
    answer(list.env, &counter.answer(top, &Shown::default()))
}

/// `compare(list, topics, options)`; each topic is `{ name, keys, observed, partitions, keyFormat }`.
fn compare([list, topics, given]: Arguments<'_, 3>) -> Returned<'_> {
    let top = top(options::read(given, &[c"top"])?)?;
    let topics = Column::read(list, "topics", topics)?.elements(|topic, place| {
        if topic.kind()? != "object" {
            return Err(key::unfit_argument(place, "an object", topic));
        }
        let name = key::read_text(topic.property(c"name")?, format_args!("{place}.name"))?;
        let keys = topic.property(c"keys")?;
        let format = key_format(Some(topic))?;
        let mut columns = Columns::of(list, &format!("{name}.keys"), keys, format)?;
        columns.observed = Some(Column::read(list, "observed", topic.property(c"observed")?)?);
        let n = count::read(topic.property(c"partitions")?)?;
        let mut observed = Observed::new(n, usize::MAX);
        columns.read(|source| observed.add(source))?;
        Ok(Topic { input: name.clone(), name, arguments: String::new(), observed })
    })?;
    if topics.len() < 2 {
        let got = topics.len();
        let why = format_args!("topics must be at least 2, got {got}");
        return Err(analysis::Error::asked(why).into());
    }
    answer(list.env, &analysis::compare(&topics, &Shown::default(), top))
}

/// `plan(list, { partitions, to, partitioner, toPartitioner, keys, keyFormat, observed, weights })`.
fn plan([list, given]: Arguments<'_, 2>) -> Returned<'_> {
    let env = list.env;
    let given = options::read(
        given,
        &[
            c"partitions",
            c"to",
            c"partitioner",
            c"toPartitioner",
            c"keys",
            c"keyFormat",
            c"observed",
            c"weights",
        ],
    )?;
    let n = count::read(options::get(given, c"partitions")?.map_or_else(|| env.undefined(), Ok)?)?;
    let by = options::get(given, c"partitioner")?;
    let (is_named, from) = (by.is_some(), resolved(by.map_or_else(|| env.undefined(), Ok)?)?);
    let (m, to) = (options::get(given, c"to")?, options::get(given, c"toPartitioner")?);
    if m.is_none() && to.is_none() {
        return Err(analysis::Error::asked("to or toPartitioner must be given").into());
    }
    let m = m.map_or(Ok(n), count::read)?;
    let (is_kept, to) = (to.is_none(), to.map_or(Ok(from), resolved)?);
    let mut moves = Moves::new(Side { resolved: from, count: n }, Side { resolved: to, count: m });
    let columns = [c"keys", c"keyFormat", c"observed", c"weights"];
    let [keys, format, observed, weights] = columns.map(|column| options::get(given, column));
    let (keys, others) = (keys?, [format?, observed?, weights?]);
    if keys.is_some() || others.iter().any(Option::is_some) {
        let keys = keys.map_or_else(|| env.undefined(), Ok)?;
        weighted(list, keys, given)?.read(|source| moves.add(source))?;
        if !is_named {
            moves.find_partitioner(is_kept);
        }
    }
    answer(env, &moves.plan(&Shown::default()))
}

/// `explain(key, partitions, { keyFormat, all })`.
fn explain([key, n, given]: Arguments<'_, 3>) -> Returned<'_> {
    let n = count::read(n)?;
    let given = options::read(given, &[c"keyFormat", c"all"])?;
    let asked = if options::truth(given, c"all")? { Asked::All } else { Asked::Current };
    let (mut room, mut encoded) = (Room::new(), Vec::new());
    let bytes = match key_format(given)? {
        None => key::read(key, &mut room)?,
        Some(format) => key_format::encode(key, "key", format, &mut room, &mut encoded)?,
    };
    answer(key.env, &analysis::explain(bytes, n, asked, &Shown::default()))
}

/// `chooseKey(list, events, partitions, { keys, entity, weight })`; each event is JSON.
fn choose_key([list, events, n, given]: Arguments<'_, 4>) -> Returned<'_> {
    let n = match n.kind()? {
        "undefined" => PartitionCount::try_from(i64::from(ChooseKey::PARTITIONS))?,
        _ => count::read(n)?,
    };
    let given = options::read(given, &[c"keys", c"entity", c"weight"])?;
    let (entity, weight) = (field(given, c"entity")?, field(given, c"weight")?);
    let keys = match options::get(given, c"keys")? {
        Some(keys) => Column::read(list, "keys", keys)?.elements(|key, place| {
            if let Some(field) = key.string()? {
                return Ok(vec![field]);
            }
            let fields = Column::read(list, &place.to_string(), key)?;
            fields.elements(|field, place| key::read_text(field, place))
        })?,
        None => Vec::new(),
    };
    let mut choose = ChooseKey::new(n, &keys, entity.as_deref())?;
    let columns = Columns::of(list, "events", events, None)?;
    columns.read(|texts| choose.add(&mut JsonEvents::new(texts, weight)))?;
    answer(list.env, &choose.answer(&Shown::default())?)
}

/// `keysFor(list, partitions, partitioner, { partition, each, prefix })`.
fn keys_for([list, n, by, given]: Arguments<'_, 4>) -> Returned<'_> {
    let n = count::read(n)?;
    let partitioner = resolved(by)?.partitioner;
    let given = options::read(given, &[c"partition", c"each", c"prefix"])?;
    let partition = |value| whole_number::read(value, "partition", 0..=i32::MAX.into());
    let partitions = match options::get(given, c"partition")? {
        Some(one) if one.number()?.is_some() => vec![partition(one)? as u32],
        Some(many) => Column::read(list, "partition", many)?
            .elements(|value, _| partition(value).map(|partition| partition as u32))?,
        None => Vec::new(),
    };
    let each = match options::get(given, c"each")? {
        Some(each) => whole_number::read(each, "each", 1..=u32::MAX.into())? as usize,
        None => 1,
    };
    let prefix = match options::get(given, c"prefix")? {
        Some(prefix) => key::read_text(prefix, "prefix")?,
        None => "key-".into(),
    };
    answer(list.env, &analysis::keys_for(partitioner, n, &partitions, &prefix, each)?)
}

/// `probeKeys(partitions)`.
fn probe_keys([n]: Arguments<'_, 1>) -> Returned<'_> {
    answer(n.env, &analysis::probe_keys(count::read(n)?))
}

/// `checkConfig(list, client, settings, like)`; each setting is `name=value`.
fn check_config([list, client, settings, like]: Arguments<'_, 4>) -> Returned<'_> {
    let name = text(client, ErrorId::UnknownClient)?;
    let settings = match settings.kind()? {
        "undefined" => Vec::new(),
        _ => Column::read(list, "settings", settings)?
            .elements(|setting, place| key::read_text(setting, place))?,
    };
    let like = match like.kind()? {
        "undefined" => JAVA.into(),
        _ => text(like, ErrorId::UnknownPartitioner)?,
    };
    answer(list.env, &analysis::check_config(&name, &settings, &like)?)
}

/// The default partitioner.
const JAVA: &str = "java";

/// The options about records that all questions about a topic have.
const OF_RECORDS: [&CStr; 5] = [c"keyFormat", c"weights", c"offsets", c"timestamps", c"tombstones"];

fn observed<'env>(
    [list, keys, at, n]: [Value<'env>; 4],
    given: Option<Value<'env>>,
    start: impl FnOnce(PartitionCount) -> Observed,
) -> Result<Observed, Failure> {
    let n = count::read(n)?;
    let mut columns = Columns::of(list, "keys", keys, key_format(given)?)?;
    columns.observed = Some(Column::read(list, "observed", at)?);
    columns.weights = column(list, given, c"weights")?;
    columns.labels = column(list, given, c"labels")?;
    columns.offsets = column(list, given, c"offsets")?;
    columns.timestamps = column(list, given, c"timestamps")?;
    columns.tombstones = column(list, given, c"tombstones")?;
    let mut observed = start(n);
    columns.read(|source| observed.add(source))?;
    Ok(observed)
}

/// Starts to keep all keys.
fn all_keys(n: PartitionCount) -> Observed {
    analysis::to_split(n, analysis::limits::KEY_MEMORY)
}

/// Keys with the options `observed` and `weights`.
fn weighted<'env>(
    list: Value<'env>,
    keys: Value<'env>,
    given: Option<Value<'env>>,
) -> Result<Columns<'env>, Failure> {
    let mut columns = Columns::of(list, "keys", keys, key_format(given)?)?;
    columns.observed = column(list, given, c"observed")?;
    columns.weights = column(list, given, c"weights")?;
    Ok(columns)
}

fn key_format(given: Option<Value<'_>>) -> Result<Option<KeyFormat>, Failure> {
    options::get(given, c"keyFormat")?.map(key_format::read).transpose()
}

/// An option with the name of a field.
fn field(given: Option<Value<'_>>, name: &CStr) -> Result<Option<String>, Failure> {
    let field = options::get(given, name)?;
    field.map(|field| key::read_text(field, name.to_string_lossy())).transpose()
}

fn column<'env>(
    list: Value<'env>,
    given: Option<Value<'env>>,
    name: &CStr,
) -> Result<Option<Column<'env>>, Failure> {
    match options::get(given, name)? {
        Some(values) => Column::read(list, &name.to_string_lossy(), values).map(Some),
        None => Ok(None),
    }
}

fn answer<'env>(env: &'env Env, document: &impl Serialize) -> Returned<'env> {
    let json = serde_json::to_string(document);
    env.text(&json.map_err(|_| Failure::Node(sys::Status::napi_generic_failure))?)
}

fn resolved(name: Value<'_>) -> Result<Resolved, Failure> {
    match name.kind()? {
        "undefined" => Ok(copartition::resolve(JAVA)?),
        _ => Ok(copartition::resolve(&text(name, ErrorId::UnknownPartitioner)?)?),
    }
}

fn whole(number: Value<'_>, what: &str) -> Result<usize, Failure> {
    Ok(whole_number::read(number, what, 0..=u32::MAX.into())? as usize)
}

fn top(given: Option<Value<'_>>) -> Result<usize, Failure> {
    options::get(given, c"top")?.map_or(Ok(10), |top| whole(top, "top"))
}

/// Milliseconds since 1970, text, or a `Date`.
fn time(time: Value<'_>, what: &str) -> Result<i64, Failure> {
    if let Some(text) = time.string()? {
        return Ok(analysis::moment_of(&text)?);
    }
    if let Some(milliseconds) = time.date()?.filter(|time| !time.is_nan()) {
        return Ok(milliseconds as i64);
    }
    match time.kind()? {
        "number" | "bigint" => whole_number::read_long(time, what),
        _ => {
            let wanted = "a Date, milliseconds since 1970, or text like 2026-11-30T02:10:08Z";
            Err(key::unfit_argument(what, wanted, time))
        }
    }
}

fn allowed(most: Value<'_>) -> Result<Allowed, Failure> {
    let given = match (most.string()?, most.number()?) {
        (Some(text), _) => text,
        (None, Some(_)) => most.printed()?.unwrap_or_default(),
        (None, None) => {
            return Err(key::unfit_argument("maxMismatch", "a number or a string", most));
        }
    };
    given.parse().map_err(|why| {
        analysis::Error::asked(format_args!("maxMismatch {why}, got {given}")).into()
    })
}

fn assigner(unassigned: Value<'_>) -> Result<SimulatedAssigner, Failure> {
    let given = key::read_text(unassigned, "unassigned")?;
    given.parse().map_err(|why| {
        analysis::Error::asked(format_args!("unassigned: {why}, got {given:?}")).into()
    })
}

fn only_keys(
    list: Value<'_>,
    only: Value<'_>,
    format: Option<KeyFormat>,
) -> Result<HashSet<Vec<u8>>, Failure> {
    let keys = Column::read(list, "only", only)?.elements(|key, place| {
        let (mut room, mut encoded) = (Room::new(), Vec::new());
        let bytes = match format {
            None => Some(key::read_part(key, place, &mut room)?),
            Some(format) => key_format::encode(key, place, format, &mut room, &mut encoded)?,
        };
        bytes.map(<[u8]>::to_vec).ok_or_else(|| key::unfit_argument(place, key::DATA, key))
    })?;
    Ok(keys.into_iter().collect())
}
