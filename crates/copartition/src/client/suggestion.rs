//! The suggestions in an error for an unknown client or partitioner.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::package::PACKAGES;
use super::resemblance::closest;
use super::{CLIENTS, Client, is_version, parts};
use crate::{PARTITIONERS, Partitioner, Rule};

/// Words that people type for a client, although its name does not contain them.
const WORDS: &[(&[&str], &[&str])] = &[
    (&["default"], &["java", "librdkafka", "kafkajs"]),
    (&["DefaultPartitioner"], &["java", "kafkajs", "kafka-python"]),
    (&["kafka"], &["java", "librdkafka"]),
    (&["apache", "jvm", "kotlin"], &["java"]),
    (&["micronaut", "camel", "nifi"], &["java"]),
    (&["akka", "alpakka", "zio-kafka", "fs2-kafka", "reactor-kafka"], &["java"]),
    (&["scala"], &["java", "scala-producer"]),
    (&["spring", "spring-boot"], &["spring-kafka", "spring-cloud-stream"]),
    (&["k6"], &["xk6-kafka"]),
    (&["openresty"], &["lua-resty-kafka"]),
    (&["kstreams"], &["kafka-streams"]),
    (&["mm2"], &["mirrormaker"]),
    (&["c", "c++", "cpp", "cppkafka"], &["librdkafka"]),
    (&["c#", "csharp"], &["confluent-kafka-dotnet"]),
    (&["kafkacat"], &["kcat"]),
    (&["python", "python3", "py"], &["kafka-python", "confluent-kafka", "aiokafka"]),
    (&["go", "golang"], &["sarama", "franz-go", "kafka-go", "confluent-kafka-go"]),
    (&["opentelemetry"], &["otel"]),
    (&["metricbeat"], &["beats"]),
    (
        &["js", "javascript", "typescript", "nodejs"],
        &["kafkajs", "confluent-kafka-javascript", "node-rdkafka", "platformatic"],
    ),
    (&["nestjs"], &["kafkajs"]),
    (&["rust", "kafka-rs"], &["rdkafka", "kafka-rust"]),
    (&["elixir"], &["brod", "kafka_ex"]),
    (&["erlang"], &["brod"]),
];

/// Words that people type for a partitioner, and the word in its name.
const HASHES: &[(&[&str], &[&str])] = &[
    (&["murmur", "murmurhash", "murmurhash2"], &["murmur2", "librdkafka:murmur2_random"]),
    (&["fnv"], &["librdkafka:fnv1a_random", "sarama:hash"]),
    (&["crc"], &["librdkafka:consistent_random"]),
];

/// Returns what to try instead of an unknown partitioner.
pub(super) fn for_partitioner(name: &str) -> String {
    let (client, version, setting) = parts(name);
    let known = CLIENTS.iter().find(|row| row.name == client).map(|row| row.name);
    if let (Some(client), Some(version)) = (known, version) {
        // Go versions start with v, such as v1.40.
        let number = version.trim_start_matches('v');
        if !is_version(number) {
            return did_you_mean(&[client]);
        }
        let defaults: Vec<&Client> = rows(client).filter(|row| row.default).collect();
        if !defaults.iter().any(|row| row.covers(Some(number))) {
            let versions: Vec<String> = defaults.iter().map(|row| row.versions()).collect();
            return format!("{client} is known at: {}", versions.join("; "));
        }
        if number != version {
            return did_you_mean(&[format!("{client}@{number}")]);
        }
    }
    let Some(setting) = setting else {
        let mut found = closest(client, clients().chain(partitioners()));
        let all = found.clone();
        found.retain(|name| parts(name).0 == *name || !all.contains(&parts(name).0));
        return did_you_mean(&found);
    };
    let clients = known.map_or_else(|| closest(client, clients()), |client| [client].into());
    let found = closest(setting, clients.iter().flat_map(|client| settings(client)));
    let found = found.into_iter().map(|(client, setting)| match setting {
        "" => client.into(),
        setting => format!("{client}:{setting}"),
    });
    match (found.collect::<Vec<_>>().as_slice(), clients.first()) {
        ([], None) => did_you_mean(&closest(name, partitioners())),
        ([], Some(client)) => {
            let settings: Vec<_> = current(client).filter_map(Client::setting_name).collect();
            if settings.is_empty() {
                return did_you_mean(&[client]);
            }
            format!("settings of {client}: {}", settings.join(", "))
        }
        (found, _) => did_you_mean(found),
    }
}

/// Returns what to try instead of an unknown client.
pub(super) fn for_client(name: &str) -> String {
    did_you_mean(&closest(parts(name).0, clients()))
}

fn did_you_mean(names: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    match &*names {
        [] => "known are java, librdkafka, sarama, kafkajs, kafka-python and others".into(),
        [name] => format!("did you mean {name}?"),
        [names @ .., last] => format!("did you mean {} or {last}?", names.join(", ")),
    }
}

/// What people call each client, and its name.
fn clients() -> impl Iterator<Item = (&'static str, &'static str)> {
    let defaults = CLIENTS.iter().filter(|row| row.default && row.is_current());
    each(WORDS).chain(defaults.map(|row| (row.name, row.name))).chain(PACKAGES.iter().copied())
}

/// What people call each partitioner, and its name.
fn partitioners() -> impl Iterator<Item = (&'static str, &'static str)> {
    let names = PARTITIONERS.iter().flat_map(|partitioner| {
        let name = partitioner.name();
        let of_today = name.split_once(':').filter(|(client, _)| !client.contains('@'));
        let setting = of_today.map(|(_, setting)| setting);
        let names = [name].into_iter().chain(setting).chain(partitioner.aliases().iter().copied());
        names.map(move |spelled| (spelled, name))
    });
    each(HASHES).chain(names)
}

fn each(
    table: &'static [(&[&str], &[&str])],
) -> impl Iterator<Item = (&'static str, &'static str)> {
    table.iter().flat_map(|(words, names)| {
        words.iter().flat_map(|word| names.iter().map(|name| (*word, *name)))
    })
}

/// What people write after a client's name, and the client and setting that it means.
fn settings(client: &'static str) -> Vec<(&'static str, Name)> {
    let default = current(client).find(|row| row.default).and_then(Client::partitioner);
    let rule = default.and_then(Partitioner::rule).map(Rule::name);
    let own: Vec<&str> = current(client).filter_map(Client::setting_name).collect();
    // A binding has every partitioner of its library, and rows for the common ones.
    let library = default.and_then(|partitioner| partitioner.name().split_once(':'));
    let of_library = PARTITIONERS.iter().filter_map(|partitioner| {
        let name = partitioner.name().split_once(':')?;
        let is_missing = name.0 == library?.0 && !own.contains(&name.1);
        is_missing.then_some((name.1, name))
    });
    let of_default = [Some("default"), rule].into_iter().flatten();
    let own = own.iter().map(|setting| (*setting, (client, *setting)));
    own.chain(of_library).chain(of_default.map(|spelled| (spelled, (client, "")))).collect()
}

/// A client and one of its settings; an empty text stands for its default.
type Name = (&'static str, &'static str);

fn rows(client: &str) -> impl Iterator<Item = &'static Client> {
    CLIENTS.iter().filter(move |row| row.name == client)
}

fn current(client: &str) -> impl Iterator<Item = &'static Client> {
    rows(client).filter(|row| row.is_current())
}
