//! The blocks of a program's settings, and which of them are producers.
//!
//! A block is what the names of a client's settings start with: a section, a binding, a connector, or
//! any other prefix. It is known by a setting that only a Kafka client has. A block inherits the
//! settings of the blocks around it, unless both have the address of a broker, or the outer one is
//! called a producer and has settings of its own.
//!
//! Caches, databases and sinks have partitioners too. A block with no other sign of Kafka is doubtful: it
//! is checked by itself, and never takes the place of a producer around or beside it.

use super::super::client_config::ClientConfig;
use super::super::setting::Setting;
use super::entry::{Entry, Origin};
use super::name_level::Level;
use super::role::{PRODUCER_LISTS, Role, has_named_members};

/// What a setting shows about the block that it is in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mark {
    /// The block has a client with a connection of its own.
    Address,
    /// The block has a client, which is a producer unless it is marked as a consumer.
    Client,
    Producer,
    /// The block has a partitioner, under a name that says nothing of Kafka or of producers.
    Partitioner,
    /// A level of the block's name says that it is a producer, so it is more than the defaults of others.
    CalledProducer,
    Consumer,
    /// The block may have a client, or only name something for another block's client, such as a topic.
    Hint,
}

/// The marks that only a Kafka client has.
const KAFKA_MARKS: [Mark; 3] = [Mark::Address, Mark::Client, Mark::Producer];

/// How the names of such settings end, in letters only. The longer of two similar names is first.
const MARKS: &[(&str, Mark)] = &[
    ("bootstrapservers", Mark::Address),
    ("bootstrapserver", Mark::Address),
    ("metadatabrokerlist", Mark::Address),
    ("brokerlist", Mark::Address),
    ("seedbrokers", Mark::Address),
    ("brokers", Mark::Address),
    ("connectorclass", Mark::Client),
    ("requestrequiredacks", Mark::Producer),
    ("acks", Mark::Producer),
    ("enableidempotence", Mark::Producer),
    ("keyserializer", Mark::Producer),
    ("valueserializer", Mark::Producer),
    ("lingerms", Mark::Producer),
    ("transactionalid", Mark::Producer),
    ("autooffsetreset", Mark::Consumer),
    ("consumergroup", Mark::Consumer),
    ("groupid", Mark::Consumer),
    ("group", Mark::Consumer),
    ("clientid", Mark::Hint),
    ("topicname", Mark::Hint),
    ("topic", Mark::Hint),
];
/// Names that are the address of a broker only if the level before them says Kafka.
const ADDRESSES: [&str; 6] = ["addresses", "broker", "host", "hosts", "servers", "url"];
/// Parts of the words with which a name says that its partitioner is Kafka's.
const KAFKA_WORDS: [&str; 3] = ["kafka", "producer", "redpanda"];

/// The evidence in one setting: which block it is in, and whether that block is a producer.
pub(super) struct Signs {
    pub(super) role: Role,
    /// Of two settings with the same meaning, the one with the greater number counts.
    pub(super) precedence: usize,
    /// Whether it may change a result, by itself or together with another setting.
    pub(super) is_relevant: bool,
    /// Whether it is wrong, or is not understood.
    is_problem: bool,
    /// Whether it reaches every producer of its program.
    pub(super) is_shared: bool,
    path: Path,
    /// Each mark with the path of its block, and that block's name for people.
    marks: Vec<(Mark, Path, String)>,
}

/// Identifies a block: the levels of its name, without fillers such as `config` or `properties`.
type Path = Vec<String>;

impl Signs {
    pub(super) fn read(entry: &Entry, setting: &Setting<'_>, client: &ClientConfig<'_>) -> Self {
        let levels = entry.outer.iter().map(String::as_str).chain(setting.levels());
        let mut levels: Vec<Level> = levels.map(Level::new).collect();
        // The items of a list of brokers are one setting.
        levels.pop_if(|last| last.is_index());
        let outer = levels.split_last().map_or(&[][..], |(_, outer)| outer);
        let role = if entry.is_template { Role::Other } else { Role::from_levels(outer) };
        let alone = client.with(vec![setting.clone()]);
        let is_relevant = alone.is_relevant();
        let says_kafka = |level: &Level| KAFKA_WORDS.iter().any(|it| level.letters.contains(it));
        let is_kafkas = levels.iter().skip(entry.outer.len()).any(says_kafka);
        let mark = match is_kafkas {
            // A transform of Connect sends its records through the producer of its connector.
            _ if outer.iter().any(|level| level.is(&["transforms"])) => Mark::Client,
            true => Mark::Producer,
            false => Mark::Partitioner,
        };
        let chooses = is_relevant
            .then(|| alone.levels_before_partitioner())
            .flatten()
            .map(|own| (mark, entry.outer.len() + own));
        // Debezium Server's connector has no producer of its own: its sink writes the records.
        let is_source = outer.windows(2).any(|pair| ends_in_debezium(pair, "source"));
        let by_name = if is_source { Vec::new() } else { marks(&levels, setting) };
        let marks = chooses.into_iter().chain(by_name).filter_map(|(mark, depth)| {
            let block = levels.get(..depth)?;
            // A binding with the settings of a consumer is an input.
            let mark = match role {
                Role::Producer => mark,
                Role::Reader if mark == Mark::Client => Mark::Consumer,
                _ => return None,
            };
            Some((mark, path(block), name(block)))
        });
        let mut marks: Vec<_> = marks.collect();
        let depth = marks.iter().find(|(mark, ..)| *mark != Mark::Hint).map_or(0, |it| it.1.len());
        let says = |word| usize::from(outer.iter().any(|level| level.has(&[word])));
        let is_argument = matches!(entry.origin, Origin::Argument { replaces: None });
        // Python's `configparser` gives the section DEFAULT to all others.
        let is_default = outer.iter().any(|level| level.written == "DEFAULT");
        let is_for_all = is_argument && chooses.is_some() && depth == 0;
        // An argument without a prefix applies to the file's producers, and does not add one.
        marks.retain(|(mark, ..)| !is_for_all || *mark != Mark::Partitioner);
        Self {
            role,
            // The deeper block wins. Within a block, `override` wins, and then `producer`.
            precedence: 4 * depth + 2 * says("override") + says("producer"),
            is_relevant,
            is_problem: role == Role::Producer && is_relevant && alone.has_problem(),
            is_shared: is_default || is_for_all,
            path: path(&levels),
            marks,
        }
    }

    pub(super) fn shows_producer(&self) -> bool {
        let shows = |mark| mark == Mark::Partitioner || KAFKA_MARKS.contains(&mark);
        self.is_problem || self.marks.iter().any(|(mark, ..)| shows(*mark))
    }
}

/// Returns the marks of a setting's name, each with the number of levels of its block.
fn marks(levels: &[Level], setting: &Setting<'_>) -> Vec<(Mark, usize)> {
    let Some((last, outer)) = levels.split_last() else { return Vec::new() };
    let start_of = |name: &str| {
        let mut rest = name;
        levels.iter().rposition(|level| {
            rest = rest.strip_suffix(level.letters.as_str()).unwrap_or("?");
            rest.is_empty()
        })
    };
    let by_name = MARKS.iter().find_map(|&(name, mark)| {
        let is_address = mark == Mark::Address && last.letters.ends_with(name);
        Some((mark, start_of(name).or(is_address.then_some(outer.len()))?))
    });
    let is_address = last.is(&ADDRESSES) && outer.last().is_some_and(|it| it.has(&["kafka"]));
    // Strimzi writes the class of a connector as `class`.
    let is_connector = last.is(&["class"]) && setting.value().ends_with("Connector");
    let mut marks: Vec<_> = by_name
        .or(is_address.then_some((Mark::Address, outer.len())))
        .or(is_connector.then_some((Mark::Client, outer.len())))
        .into_iter()
        .collect();
    if let Some((mark @ Mark::Client, _)) = marks.first_mut()
        && setting.value().contains("Sink")
    {
        *mark = Mark::Consumer;
    }
    for (at, level) in outer.iter().enumerate() {
        if level.is(&PRODUCER_LISTS) && at + 1 < outer.len() {
            marks.push((Mark::Client, at + 2));
        } else if level.noun() == "producer" {
            // In a list, each item is a producer, and the list itself is none.
            let depth = at + 1 + usize::from(outer.get(at + 1).is_some_and(Level::is_index));
            marks.extend([(Mark::Producer, depth), (Mark::CalledProducer, depth)]);
        } else if level.has(&["kafka"]) {
            marks.push((Mark::Hint, at + 1));
        }
    }
    marks
}

fn ends_in_debezium(levels: &[Level], part: &str) -> bool {
    matches!(levels, [.., one, next] if one.is(&["debezium"]) && next.is(&[part]))
}

fn path(levels: &[Level]) -> Path {
    let is_member =
        |at: usize| at.checked_sub(1).and_then(|it| levels.get(it)).is_some_and(has_named_members);
    // Debezium Server has only one sink, which also sends the records of its transforms.
    let is_only_sink = |at| ends_in_debezium(levels.get(..=at).unwrap_or_default(), "sink");
    let is_distinctive =
        |(at, level): &(usize, &Level)| is_member(*at) || !level.is_filler() && !is_only_sink(*at);
    let distinctive = levels.iter().enumerate().filter(is_distinctive);
    distinctive.map(|(_, level)| level.letters.clone()).collect()
}

/// The levels as they were written, up to the last one that tells blocks apart.
fn name(levels: &[Level]) -> String {
    let whole = path(levels).len();
    let length =
        (0..levels.len()).find(|&it| levels.get(..it).is_some_and(|it| path(it).len() == whole));
    let written = levels.iter().take(length.unwrap_or(levels.len())).map(|it| it.written.as_str());
    written.collect::<Vec<_>>().join(".")
}

/// The blocks of one program with one profile. The first one is the program itself.
pub(super) struct Blocks<'a>(Vec<Block<'a>>);

pub(super) struct Block<'a> {
    pub(super) name: &'a str,
    path: &'a [String],
    marks: Vec<Mark>,
    /// Whether only its partitioner suggests a producer, while another block has a better sign of one.
    pub(super) is_doubtful: bool,
}

impl<'a> Blocks<'a> {
    pub(super) fn find(settings: impl Iterator<Item = &'a Signs> + Clone) -> Self {
        let mut all = vec![Block { name: "", path: &[], marks: Vec::new(), is_doubtful: false }];
        let marks = settings.clone().flat_map(|signs| &signs.marks);
        for (mark, path, name) in marks.filter(|(mark, ..)| *mark != Mark::CalledProducer) {
            match all.iter_mut().find(|block| block.path == path) {
                Some(block) => block.marks.push(*mark),
                None => all.push(Block { name, path, marks: vec![*mark], is_doubtful: false }),
            }
        }
        let others = || all.iter().filter(|it| !it.has_only_partitioner() && !it.is_consumer());
        let has_other = others().any(|it| !it.marks.is_empty());
        let has_sure = others().any(|it| KAFKA_MARKS.iter().any(|mark| it.has(*mark)));
        for block in &mut all {
            block.is_doubtful = has_other && block.has_only_partitioner();
        }
        let needs_hints = !has_sure && all.iter().any(|it| it.is_doubtful);
        // A block with only a hint is a client if a producer beside it has such a hint too.
        let with_hint = all.iter().filter(|it| it.has(Mark::Hint) && it.produces());
        let parents: Vec<_> = with_hint.filter_map(Block::parent).collect();
        all.retain(|block| {
            let is_like_producer = block.parent().is_some_and(|parent| parents.contains(&parent));
            block.path.is_empty()
                || is_like_producer
                || needs_hints
                || block.marks.iter().any(|it| *it != Mark::Hint)
        });
        // A level such as `producer` that only holds other blocks is no producer itself.
        for signs in settings {
            let around = all.iter_mut().filter(|block| signs.path.starts_with(block.path));
            let Some(own) = around.max_by_key(|block| block.path.len()) else { continue };
            let mut marks = signs.marks.iter();
            if marks.any(|(mark, path, _)| *mark == Mark::CalledProducer && path == own.path) {
                own.marks.push(Mark::CalledProducer);
            }
        }
        Self(all)
    }

    /// Returns the producers. A block that another one inherits from only holds defaults.
    pub(super) fn producers(&self) -> impl Iterator<Item = &Block<'a>> {
        let possible = || self.0.iter().filter(|block| !block.is_consumer());
        possible().filter(move |block| {
            !possible().any(|inner| inner.path != block.path && inner.inherits(block))
        })
    }

    /// Whether a setting is one of this producer's.
    pub(super) fn reaches(&self, setting: &Signs, producer: &Block<'_>) -> bool {
        let around = self.0.iter().filter(|block| setting.path.starts_with(block.path));
        let own = around.max_by_key(|block| block.path.len());
        setting.role == Role::Producer
            && (setting.is_shared || own.is_some_and(|own| producer.inherits(own)))
    }
}

impl<'a> Block<'a> {
    fn has(&self, mark: Mark) -> bool {
        self.marks.contains(&mark)
    }

    fn produces(&self) -> bool {
        self.has(Mark::Producer) || self.has(Mark::Partitioner)
    }

    fn has_only_partitioner(&self) -> bool {
        let is_weak = |mark: &Mark| matches!(mark, Mark::Partitioner | Mark::Consumer);
        !self.path.is_empty() && self.has(Mark::Partitioner) && self.marks.iter().all(is_weak)
    }

    fn parent(&self) -> Option<&'a [String]> {
        self.path.split_last().map(|(_, parent)| parent)
    }

    /// A whole program with a consumer group may have a producer too.
    fn is_consumer(&self) -> bool {
        !self.path.is_empty() && self.has(Mark::Consumer) && !self.produces()
    }

    /// Whether this block gets the settings of `outer`. A binding (`Mark::Client`) gets its
    /// framework's defaults even if it has the address of another cluster.
    fn inherits(&self, outer: &Block<'_>) -> bool {
        let has_own_address = self.has(Mark::Address) && outer.has(Mark::Address);
        let is_apart = self.is_doubtful
            || (has_own_address || outer.has(Mark::CalledProducer)) && !self.has(Mark::Client);
        self.path == outer.path || self.path.starts_with(outer.path) && !is_apart
    }
}
