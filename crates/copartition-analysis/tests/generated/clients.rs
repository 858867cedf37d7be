//! The client tables of the README and of `docs/clients/`.

use copartition::{CLIENTS, Client, Keyed, Known, RULES, Usage, client_rows};
use copartition_analysis::{Settings, find_matching_settings};

use super::page::table;

/// The README's clients.
const OFTEN_USED: [(&str, &str); 10] = [
    ("Python", "confluent-kafka"),
    ("Python", "kafka-python"),
    ("Node.js", "kafkajs"),
    ("Node.js", "confluent-kafka-javascript"),
    (".NET", "confluent-kafka-dotnet"),
    ("Go", "confluent-kafka-go"),
    ("Go", "sarama"),
    ("Go", "franz-go"),
    ("Go", "kafka-go"),
    ("C, C++", "librdkafka"),
];

/// The pages in `docs/clients/`, and what they are about. The first client of a page is followed by all
/// up to the next page's, in the order of [`CLIENTS`].
const PAGES: [(&str, &str, &str); 6] = [
    ("java", "Java", "java"),
    ("librdkafka", "librdkafka", "librdkafka"),
    ("go", "Go", "sarama"),
    ("nodejs", "Node.js", "kafkajs"),
    ("python", "Python", "kafka-python"),
    ("others", "Ruby, Rust, Erlang, Elixir, PHP, Lua, C#, Event Hubs", "ruby-kafka"),
];

/// What people call a client, if its name here is not clear, or a condition.
const KNOWN_AS: [(&str, &str); 26] = [
    ("java", "kafka-clients"),
    ("spring-cloud-stream", "with `partitionKeyExpression`"),
    ("beam", "Apache Beam's KafkaIO"),
    ("kafka-rest", "Confluent's REST proxy"),
    ("faststream.confluent", "FastStream"),
    ("faststream.kafka", "FastStream"),
    ("confluent-kafka", "Python"),
    ("confluent-kafka-dotnet", "Confluent.Kafka"),
    ("streamiz", ".NET"),
    ("clickhouse", "the Kafka engine"),
    ("rdkafka", "Rust"),
    ("rdkafka-ruby", "Karafka, WaterDrop"),
    ("cockroachdb", "changefeeds"),
    ("beats", "Filebeat and others"),
    ("otel", "OpenTelemetry's Kafka exporter"),
    ("redpanda-connect", "Benthos, with the output `kafka`"),
    ("platformatic", "@platformatic/kafka"),
    ("kafka-rust", "Rust"),
    ("brod", "Erlang"),
    ("kafka_ex", "Elixir"),
    ("kaffe", "Elixir"),
    ("phpkafka", "longlang/phpkafka"),
    ("dekaf", "C#"),
    ("canal", "with `partitionHash`"),
    ("event-hubs", "Azure's clients for .NET, Java, JavaScript and Go"),
    ("azure-eventhub", "Python"),
];

/// Which of the often used clients match Java, and what to set if not.
pub(crate) fn like_java() -> String {
    let rows = OFTEN_USED.map(|(language, name)| {
        let default = client_rows(name).unwrap().find(|row| row.usage == Usage::Default).unwrap();
        let matches = match default.partitioner().unwrap().keyed() {
            _ if matches_java(default) => format!("yes{}", since(default)),
            Keyed::Ignored(_) => "no: it ignores keys".into(),
            _ if name == "confluent-kafka-javascript" => "only with a `kafkaJS` block".into(),
            _ => "no".into(),
        };
        let link = format!("[{name}](docs/clients/{}.md)", page_of(name));
        let to_set = match matches_java(default) {
            true => to_match_java_before(default).unwrap_or_default(),
            false => to_match_java(name),
        };
        [language.into(), link, matches, to_set]
    });
    let head = "| language | client | matches Java? | to match Java, set |";
    format!("\n{}\n", table(head, rows.into_iter()))
}

/// The clients of each page.
pub(crate) fn index() -> String {
    let rows = PAGES.map(|(page, title, _)| {
        let names: Vec<String> = defaults(page).map(|row| known_as(row.name)).collect();
        [format!("[{title}](clients/{page}.md)"), names.join(", ")]
    });
    format!("\n{}\n", table("| page | clients |", rows.into_iter()))
}

/// The names of the rules, which are not those of a client.
pub(crate) fn rules() -> String {
    let rules: Vec<String> = RULES.iter().map(|rule| format!("`{}`", rule.name())).collect();
    format!("\n{}\n\n", rules.join(", "))
}

/// What the clients of each page do, by the page's path.
pub(crate) fn pages() -> impl Iterator<Item = (String, String)> {
    PAGES.into_iter().map(|(page, ..)| {
        let by_default = table(
            "| client | a key | an empty key | a null key | to match Java | versions checked | tested with |",
            defaults(page).map(|row| {
                let [key, empty_key, null_key] = policies(row);
                let to_match_java = match matches_java(row) {
                    true => {
                        let before = to_match_java_before(row).map(|before| format!("; {before}"));
                        let before = before.unwrap_or_default();
format!("nothing to do{}{}{before}", since(row), only_if(row))
                    }
                    false => to_match_java(row.name),
                };
                let tested = match row.known {
                    Known::Run(versions) => versions.into(),
                    Known::Read { source, .. } => format!("not run, source read: {source}"),
                };
                let whose = row.numbering().map(|whose| format!(" ({whose})")).unwrap_or_default();
                let client = known_as(row.name);
                [client, key, empty_key, null_key, to_match_java, checked(row) + &whose, tested]
            }),
        );
        let others = table(
            "| name for `-P` | setting | versions | versions checked | a key | an empty key | a null key |",
            others(page).map(|row| {
                let [key, empty_key, null_key] = policies(row);
                let [name, written] = [&row.full_name(), row.written].map(|it| format!("`{it}`"));
                [name, written, row.versions(), checked(row), key, empty_key, null_key]
            }),
        );
        let text = format!("\n{by_default}\n## Other settings and versions\n\n{others}\n");
        (format!("docs/clients/{page}.md"), text)
    })
}

fn page_of(client: &str) -> &'static str {
    let at = |name: &str| CLIENTS.iter().position(|row| row.name == name);
    PAGES.iter().rfind(|(.., first)| at(first) <= at(client)).unwrap().0
}

fn rows(page: &str) -> impl Iterator<Item = &'static Client> {
    CLIENTS.iter().filter(move |row| row.usage != Usage::Port && page_of(row.name) == page)
}

fn defaults(page: &str) -> impl Iterator<Item = &'static Client> {
    rows(page).filter(|row| row.usage == Usage::Default)
}

/// All rows except current defaults: earlier defaults, and settings. Clients that are built on
/// librdkafka accept its settings.
fn others(page: &str) -> impl Iterator<Item = &'static Client> {
    rows(page).filter(move |row| {
        let is_of_librdkafka = row.partitioner.starts_with("librdkafka:");
        let is_binding = page == "librdkafka" && row.name != "librdkafka";
        let is_inherited = is_of_librdkafka && is_binding && !row.default && row.is_current();
        row.usage != Usage::Default && !is_inherited
    })
}

fn checked(row: &Client) -> String {
    row.checked_versions().unwrap_or_else(|| "none".into())
}

fn known_as(name: &str) -> String {
    let known_as = KNOWN_AS.iter().find(|(client, _)| *client == name);
    known_as.map_or_else(|| name.into(), |(_, known_as)| format!("{name} ({known_as})"))
}

fn matches_java(row: &Client) -> bool {
    let keyed = row.partitioner().unwrap().keyed();
    matches!(keyed, Keyed::Rule(rule) if rule.name() == "murmur2")
}

/// The setting that makes a client match Java, or the code that does.
fn to_match_java(client: &str) -> String {
    match find_matching_settings(client, "java").unwrap() {
        Settings { client_row: Some(row), .. } => {
            let since = row.since.map_or_else(String::new, |since| format!(" ({since} and later)"));
            format!("`{}`{since}{}", row.written, only_if(row))
        }
        Settings { hook: Some(hook), .. } => format!("no setting; in code: {hook}"),
        _ => "not possible".into(),
    }
}

fn only_if(row: &Client) -> String {
    row.condition().map_or_else(String::new, |condition| format!(", if {condition}"))
}

/// The version since which a client matches Java by default, if an older one did not.
fn since(default: &Client) -> String {
    let since = find_matching_settings(default.name, "java").unwrap().since;
    since.map_or_else(String::new, |since| format!(", since {since}"))
}

/// The setting with which older versions match Java, if they did not by default.
fn to_match_java_before(default: &Client) -> Option<String> {
    let since = find_matching_settings(default.name, "java").unwrap().since?;
    let earlier = client_rows(default.name).unwrap().find(|row| row.until == Some(since))?;
    let earlier = earlier.full_name();
    let is_possible = find_matching_settings(&earlier, "java").unwrap().possible;
    is_possible.then(|| format!("before {since}: {}", to_match_java(&earlier)))
}

/// What happens to a key, an empty key and a null key.
fn policies(row: &Client) -> [String; 3] {
    let partitioner = row.partitioner().unwrap();
    let [keyed, empty_key, null_key] = [
        partitioner.keyed().to_string(),
        partitioner.empty_key().to_string(),
        partitioner.null_key().to_string(),
    ];
    let words = |policy: &str| match policy {
        policy if policy.starts_with("hashed") => "hashed".into(),
        policy => policy.replace(':', ", ").replace('_', " "),
    };
    let key = match partitioner.keyed() {
        Keyed::Rule(rule) => format!("`{}`", rule.name()),
        _ => words(&keyed),
    };
    let key = match partitioner.input_setting() {
        Some(_) => format!("{key}, by {}", words(partitioner.hashed_input().name())),
        None => key,
    };
    [key, words(&empty_key), words(&null_key)]
}
