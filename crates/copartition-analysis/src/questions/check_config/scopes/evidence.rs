//! Collects what one setting's name reveals about the structure of a configuration.
//!
//! A **block** is a group of settings whose names start with the same levels, such as an INI
//! section, a Spring Cloud Stream binding or a Kafka Connect connector. Files do not declare which
//! blocks are Kafka clients, so that is inferred from the names in them. For example, `orders.acks`
//! shows that the block `orders` is a producer, while `db.host` shows nothing. Each such clue is a
//! [`Marker`] on a block. The **levels** of a name are the texts between its dots.
//!
//! A setting's `Role` says which kind of client it configures: `Producer` is the producer of the
//! application's records, and `Reader` is a consumer or an admin client. `blocks.rs` combines the
//! markers of all settings.

use super::super::client_config::ClientConfig;
use super::super::setting::{Precedence, Setting};
use super::entry::{Entry, Origin};
use super::name_level::NameLevel;
use super::role::{PRODUCER_COLLECTIONS, Role, has_user_named_children};

/// What a setting shows about a block that contains it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Marker {
    /// The block has a broker address, and so a client with its own connection.
    BrokerAddress,
    /// The block is a binding, a connector or an exporter. It is a producer unless it is marked as
    /// a consumer.
    Client,
    /// The block has a setting that only producers have, or is named as a producer.
    Producer,
    /// The block selects a partitioner, under a name that mentions neither Kafka nor producers.
    Partitioner,
    /// The block is named as a producer, so it is more than the defaults of the blocks inside it.
    NamedProducer,
    /// The block has a setting that only consumers have, or is a sink connector.
    Consumer,
    /// The block may be a client, or may only name something, such as a topic, for another block.
    Weak,
}

impl Marker {
    /// Returns whether the marker shows a Kafka client that may produce records.
    pub(super) const fn proves_kafka_client(self) -> bool {
        matches!(self, Self::BrokerAddress | Self::Client | Self::Producer)
    }
}

/// The endings of setting names that mark their block, in lower case and without separators. The
/// first match is used, so the longer of two similar endings comes first.
const MARKER_SUFFIXES: &[(&str, Marker)] = &[
    ("bootstrapservers", Marker::BrokerAddress),
    ("bootstrapserver", Marker::BrokerAddress),
    ("metadatabrokerlist", Marker::BrokerAddress),
    ("brokerlist", Marker::BrokerAddress),
    ("seedbrokers", Marker::BrokerAddress),
    ("brokers", Marker::BrokerAddress),
    ("connectorclass", Marker::Client),
    ("requestrequiredacks", Marker::Producer),
    ("acks", Marker::Producer),
    ("enableidempotence", Marker::Producer),
    ("keyserializer", Marker::Producer),
    ("valueserializer", Marker::Producer),
    ("lingerms", Marker::Producer),
    ("transactionalid", Marker::Producer),
    ("autooffsetreset", Marker::Consumer),
    ("consumergroup", Marker::Consumer),
    ("groupid", Marker::Consumer),
    ("group", Marker::Consumer),
    ("clientid", Marker::Weak),
    ("topicname", Marker::Weak),
    ("topic", Marker::Weak),
];

/// Names that are a broker address only if the preceding level mentions Kafka, as in `kafka.host`.
const GENERIC_ADDRESS_NAMES: [&str; 6] = ["addresses", "broker", "host", "hosts", "servers", "url"];

/// Substrings of a setting's name which show that its partitioner is that of a Kafka producer.
const KAFKA_WORDS: [&str; 3] = ["kafka", "producer", "redpanda"];

/// Identifies a block: the levels of its name in compact form, without fillers such as `config` or
/// `properties`. So `Kafka.Orders` and `orders.properties` are the same block.
type BlockPath = Vec<String>;

/// A marker on a particular block.
pub(super) struct BlockMarker {
    pub(super) marker: Marker,
    pub(super) block_path: BlockPath,
    /// The block's name as it is written in the file, for reports.
    pub(super) block_name: String,
}

/// A marker on the block whose name is the first `level_count` levels of a setting's name.
#[derive(Clone, Copy)]
struct PrefixMarker {
    marker: Marker,
    level_count: usize,
}

/// What one setting reveals: which blocks contain it, and whether those blocks are producers.
pub(super) struct SettingEvidence {
    pub(super) role: Role,
    pub(super) precedence: Precedence,
    /// Whether the setting can affect the result, by itself or together with another setting.
    pub(super) is_relevant: bool,
    /// Whether this is a producer's setting that is wrong or not understood.
    has_problem: bool,
    /// Whether the setting reaches every producer of its program.
    pub(super) is_shared: bool,
    /// The setting's entire name, in the form of a block's path.
    pub(super) path: BlockPath,
    pub(super) markers: Vec<BlockMarker>,
}

impl SettingEvidence {
    /// Examines `setting`, which was parsed from `entry`, without regard to other settings.
    pub(super) fn collect(entry: &Entry, setting: &Setting<'_>, client: &ClientConfig<'_>) -> Self {
        let levels = split_into_levels(entry, setting);
        let parent_levels = without_last_level(&levels);
        let role = if entry.is_inert { Role::Other } else { Role::from_levels(parent_levels) };

        let isolated_config = client.with_settings(vec![setting.clone()]);
        let is_relevant = isolated_config.has_relevant_setting();
        let partitioner_marker = if is_relevant {
            find_partitioner_marker(&isolated_config, &levels, entry.context_levels.len())
        } else {
            None
        };
        // The partitioner's marker comes first, so that its block decides the precedence.
        let mut markers: Vec<_> = partitioner_marker
            .into_iter()
            .chain(find_name_markers(&levels, setting))
            .filter_map(|marker| marker.to_block_marker(&levels, role))
            .collect();
        let precedence = compute_precedence(&markers, parent_levels);

        // An argument that selects a partitioner outside any block applies to all producers of the
        // file, and does not add a producer of its own.
        let is_global_argument = matches!(entry.origin, Origin::Argument { replaces: None })
            && partitioner_marker.is_some()
            && precedence.block_depth == 0;
        if is_global_argument {
            markers.retain(|marked| marked.marker != Marker::Partitioner);
        }
        // Python's `configparser` copies the section DEFAULT into all other sections.
        let is_in_default_section = parent_levels.iter().any(|level| level.original == "DEFAULT");

        Self {
            role,
            precedence,
            is_relevant,
            has_problem: role == Role::Producer && is_relevant && isolated_config.has_problem(),
            is_shared: is_in_default_section || is_global_argument || entry.reference.is_some(),
            path: to_block_path(&levels),
            markers,
        }
    }

    /// Returns whether the setting suggests that its program has a producer.
    pub(super) fn indicates_producer(&self) -> bool {
        self.has_problem
            || self.markers.iter().any(|marked| {
                marked.marker == Marker::Partitioner || marked.marker.proves_kafka_client()
            })
    }
}

impl PrefixMarker {
    /// Names the marked block. Returns `None` if a setting with this `role` leaves no such marker.
    fn to_block_marker(self, levels: &[NameLevel], role: Role) -> Option<BlockMarker> {
        let block_levels = levels.get(..self.level_count)?;
        let marker = match role {
            Role::Producer => self.marker,
            // A binding that has consumer settings is an input.
            Role::Reader if self.marker == Marker::Client => Marker::Consumer,
            _ => return None,
        };
        Some(BlockMarker {
            marker,
            block_path: to_block_path(block_levels),
            block_name: to_block_name(block_levels),
        })
    }
}

/// Returns the levels of the entry's context, followed by those of the setting's name.
fn split_into_levels(entry: &Entry, setting: &Setting<'_>) -> Vec<NameLevel> {
    let context_levels = entry.context_levels.iter().map(String::as_str);
    let mut levels: Vec<_> = context_levels.chain(setting.levels()).map(NameLevel::new).collect();
    // The items of a list, such as `brokers.0` and `brokers.1`, count as one setting.
    levels.pop_if(|last| last.is_index());
    levels
}

fn without_last_level(levels: &[NameLevel]) -> &[NameLevel] {
    levels.split_last().map_or(&[], |(_, parent_levels)| parent_levels)
}

/// Returns the precedence of a setting. Its block is that of its first marker that is not weak.
fn compute_precedence(markers: &[BlockMarker], parent_levels: &[NameLevel]) -> Precedence {
    let strong_marker = markers.iter().find(|marked| marked.marker != Marker::Weak);
    let has_word = |word| parent_levels.iter().any(|level| level.has_any_word(&[word]));
    Precedence {
        block_depth: strong_marker.map_or(0, |marked| marked.block_path.len()),
        has_override_level: has_word("override"),
        has_producer_level: has_word("producer"),
    }
}

/// Returns a marker if the only setting in `isolated_config` selects a partitioner, or tries to.
///
/// `orders.kafka.partitioner` marks its block as a producer. `cache.partitioner` leaves only
/// [`Marker::Partitioner`], because nothing in its name points to Kafka. The first
/// `context_level_count` levels, such as the name of an embedded file, do not count as such words.
fn find_partitioner_marker(
    isolated_config: &ClientConfig<'_>,
    levels: &[NameLevel],
    context_level_count: usize,
) -> Option<PrefixMarker> {
    let level_count = context_level_count + isolated_config.partitioner_prefix_depth()?;

    let is_transform = without_last_level(levels).iter().any(|level| level.is_any(&["transforms"]));
    let mentions_kafka = levels
        .iter()
        .skip(context_level_count)
        .any(|level| KAFKA_WORDS.iter().any(|word| level.compact.contains(word)));
    let marker = if is_transform {
        // A Kafka Connect transform sends its records through the producer of its connector.
        Marker::Client
    } else if mentions_kafka {
        Marker::Producer
    } else {
        Marker::Partitioner
    };
    Some(PrefixMarker { marker, level_count })
}

/// Returns the markers that follow from the words in a setting's name.
fn find_name_markers(levels: &[NameLevel], setting: &Setting<'_>) -> Vec<PrefixMarker> {
    let parent_levels = without_last_level(levels);
    let mut markers = Vec::new();

    // Debezium Server's source connector has no producer of its own: the sink writes its records.
    if parent_levels.windows(2).any(|pair| ends_with_debezium_section(pair, "source")) {
        return markers;
    }

    if let Some(mut suffix_marker) = find_suffix_marker(levels, setting) {
        // A sink connector reads from Kafka.
        if suffix_marker.marker == Marker::Client && setting.text_after_name().contains("Sink") {
            suffix_marker.marker = Marker::Consumer;
        }
        markers.push(suffix_marker);
    }

    for (index, level) in parent_levels.iter().enumerate() {
        let through_level = index + 1;
        let through_child = index + 2;
        let child = parent_levels.get(index + 1);

        // An exporter of OpenTelemetry is named after its type, as in `exporters.kafka/logs`.
        let is_kafka_exporter = level.is_any(&["exporters"])
            && child.is_some_and(|child| child.original.split('/').next() == Some("kafka"));

        if is_kafka_exporter || (level.is_any(&PRODUCER_COLLECTIONS) && child.is_some()) {
            markers.push(PrefixMarker { marker: Marker::Client, level_count: through_child });
        } else if level.head_noun() == "producer" {
            // In a list of producers, each item is a producer, but the list itself is not.
            let is_list = child.is_some_and(NameLevel::is_index);
            let level_count = if is_list { through_child } else { through_level };
            markers.push(PrefixMarker { marker: Marker::Producer, level_count });
            markers.push(PrefixMarker { marker: Marker::NamedProducer, level_count });
        } else if level.has_any_word(&["kafka"]) {
            markers.push(PrefixMarker { marker: Marker::Weak, level_count: through_level });
        }
    }
    markers
}

/// Returns the marker that follows from the end of a setting's name, such as `bootstrap.servers`.
fn find_suffix_marker(levels: &[NameLevel], setting: &Setting<'_>) -> Option<PrefixMarker> {
    let (last, parent_levels) = levels.split_last()?;
    let mark_parent = |marker| Some(PrefixMarker { marker, level_count: parent_levels.len() });

    for &(suffix, marker) in MARKER_SUFFIXES {
        if let Some(level_count) = count_levels_before_suffix(levels, suffix) {
            return Some(PrefixMarker { marker, level_count });
        }
        // An address may also be the end of a longer level, such as `KafkaBrokers`.
        if marker == Marker::BrokerAddress && last.compact.ends_with(suffix) {
            return mark_parent(marker);
        }
    }

    let is_under_kafka = parent_levels.last().is_some_and(|level| level.has_any_word(&["kafka"]));
    if is_under_kafka && last.is_any(&GENERIC_ADDRESS_NAMES) {
        return mark_parent(Marker::BrokerAddress);
    }
    // Strimzi writes `class` instead of `connector.class`.
    if last.is_any(&["class"]) && setting.text_after_name().ends_with("Connector") {
        return mark_parent(Marker::Client);
    }
    None
}

/// If the last levels together spell `suffix`, returns the number of levels before them. For
/// `orders.bootstrap.servers` and the suffix `bootstrapservers`, that is 1.
fn count_levels_before_suffix(levels: &[NameLevel], suffix: &str) -> Option<usize> {
    let mut unmatched = suffix;
    for (index, level) in levels.iter().enumerate().rev() {
        unmatched = unmatched.strip_suffix(level.compact.as_str())?;
        if unmatched.is_empty() {
            return Some(index);
        }
    }
    None
}

/// Returns whether the last two levels are `debezium` and `section`.
fn ends_with_debezium_section(levels: &[NameLevel], section: &str) -> bool {
    matches!(levels, [.., parent, last] if parent.is_any(&["debezium"]) && last.is_any(&[section]))
}

/// Returns the path of the block with these levels, which keeps only the distinctive levels.
fn to_block_path(levels: &[NameLevel]) -> BlockPath {
    let mut path = Vec::new();
    for (index, level) in levels.iter().enumerate() {
        if is_distinctive(levels, index) {
            path.push(level.compact.clone());
        }
    }
    path
}

/// Returns the levels as they are written, up to the last distinctive level.
fn to_block_name(levels: &[NameLevel]) -> String {
    let last_distinctive = (0..levels.len()).rfind(|&index| is_distinctive(levels, index));
    let level_count = last_distinctive.map_or(0, |index| index + 1);
    let names = levels.iter().take(level_count).map(|level| level.original.as_str());
    names.collect::<Vec<_>>().join(".")
}

/// Returns whether the level at `index` distinguishes one block from another. `orders` does, and
/// `properties` does not, unless the user chose it as a name, as in `bindings.properties`.
fn is_distinctive(levels: &[NameLevel], index: usize) -> bool {
    let (up_to_level, _) = levels.split_at(index + 1);
    let Some((level, parent_levels)) = up_to_level.split_last() else { return false };
    if parent_levels.last().is_some_and(has_user_named_children) {
        return true;
    }
    // Debezium Server has only one sink, which also sends the records of its transforms.
    !level.is_filler() && !ends_with_debezium_section(up_to_level, "sink")
}
