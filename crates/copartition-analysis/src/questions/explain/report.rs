//! Presents the result of `explain` as a report, as JSON lines and as CSV.
//!
//! The report groups the clients whose defaults do the same with the key. Two groups can reach the
//! same partition by coincidence, so it also says how often their rules differ for other keys.

use copartition::{
    Assigner, CLIENTS, Client, EmptyKey, NullKey, PartitionCount, Partitioner, Usage, resolve,
};

use super::{
    ClientCondition, ClientsOnPartition, EquivalentClients, Explanation, PartitionerAnswer,
    PartitionerKind, SameHere,
};
use crate::answer::{AnalysisResult, CsvTable, RowSink, StandaloneRow};
use crate::clients::describe_policy;
use crate::key::Policy;
use crate::order;
use crate::questions::plan::{Partitioning, expected_moved_share};
use crate::report::{Report, ReportBlock, Severity, TableColumn, TableRow, format_optional_number};

impl AnalysisResult for Explanation {
    fn to_report(&self, _name: &str, _max_rows: usize) -> Report {
        let (key, partition_count) = (self.query.key.to_text(), self.query.partitions);
        let groups = self.group_clients(|row| row.usage == Usage::Default);
        let headline = self.headline(&groups);
        let title = format!("Where each client puts {key}, with {partition_count} partitions");
        let mut report = Report::new(title, headline, Severity::Ok).with_subject(&key);
        if partition_count > 1 {
            self.add_defaults(&mut report, &groups);
        }

        // Only `--all` lists rules under their own names. Suggest it if there are none.
        if self.answers.iter().all(|answer| answer.kind == PartitionerKind::Client) {
            let purpose = "see every setting and version, and how empty and null keys are handled";
            report.add_next_step(purpose, "explain --all");
        }

        report.start_details();
        self.add_all_partitioners(&mut report);
        report.add_list("Defaults that depend on the version", self.list_defaults_by_version());
        let equivalent_rules = self.equivalent_rules.iter().map(|pair| {
            let SameHere { rules: [one, other], diverging_count } = pair;
            format!(
                "{one} and {other}: identical with {partition_count} partitions, but not with \
                 {diverging_count}"
            )
        });
        report.add_list("Rules that agree for this partition count", equivalent_rules.collect());
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.answers
            .iter()
            .try_for_each(|answer| rows.write_standalone(&StandaloneRow::new(&self.query, answer)))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let header = [
            "partitioner",
            "kind",
            "default",
            "keyed",
            "hash",
            "placement",
            "partition",
            "empty_key",
            "null_key",
            "hashed_input",
            "is_assumed",
        ];
        let rows = self.answers.iter().map(|answer| {
            vec![
                answer.partitioner.name().into(),
                answer.kind.to_string(),
                answer.default.to_string(),
                answer.keyed.to_string(),
                CsvTable::optional_cell(answer.hash),
                answer.placement.to_string(),
                CsvTable::optional_cell(answer.partition),
                answer.empty_key.to_string(),
                answer.null_key.to_string(),
                answer.hashed_input.name().into(),
                answer.is_assumed.to_string(),
            ]
        });
        CsvTable::new(header, rows)
    }
}

/// Clients whose defaults do the same with the key, for the same reason.
struct ClientGroup {
    partition: Option<u32>,
    partitioner: &'static Partitioner,
    /// The rule that gives the partition, or how the client chooses a partition.
    reason: String,
    /// The clients' names, the best known first.
    clients: Vec<&'static str>,
    /// The conditions of those clients that have two partitioners.
    conditions: Vec<ClientCondition>,
}

/// The best-known clients, in the order in which the report lists them.
const POPULAR_CLIENTS: [&str; 11] = [
    "java",
    "kafka-python",
    "aiokafka",
    "kafkajs",
    "franz-go",
    "librdkafka",
    "confluent-kafka",
    "kcat",
    "rdkafka",
    "sarama",
    "kafka-go",
];

/// Returns a client's position in [`POPULAR_CLIENTS`]. All other clients come last.
fn rank(name: &str) -> usize {
    POPULAR_CLIENTS.iter().position(|known| *known == name).unwrap_or(POPULAR_CLIENTS.len())
}

impl ClientGroup {
    fn is_popular(&self) -> bool {
        self.rank() < POPULAR_CLIENTS.len()
    }

    /// Returns the rank of the group's best-known client.
    fn rank(&self) -> usize {
        self.clients.first().map_or(POPULAR_CLIENTS.len(), |name| rank(name))
    }
}

impl Explanation {
    /// Groups the clients by the partition that their default settings give the key. The best-known
    /// clients come first. A client with two partitioners is listed for both.
    ///
    /// ```
    /// use copartition::PartitionCount;
    /// use copartition_analysis::ExplainOptions;
    ///
    /// let n = PartitionCount::try_from(6)?;
    /// let places = ExplainOptions::default().run(Some(b"user-3"), n).clients_by_partition();
    /// let first = places.iter().map(|place| (place.partition, place.clients[0].names[0]));
    /// let expected = [(Some(5), "java"), (Some(0), "librdkafka"), (Some(2), "sarama")];
    /// assert_eq!(first.take(3).collect::<Vec<_>>(), expected);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn clients_by_partition(&self) -> Vec<ClientsOnPartition> {
        let groups = self
            .group_clients(|row| row.usage == Usage::Default || row.back_end_condition().is_some());
        let has_key = self.query.key.bytes().is_some();
        let mut partitions: Vec<ClientsOnPartition> = Vec::new();
        for group in &groups {
            let coincidence = if has_key
                && group.partition.is_some()
                && let Some(first) = groups.iter().find(|first| first.partition == group.partition)
                && first.reason != group.reason
            {
                Some(self.describe_difference(first, group))
            } else {
                None
            };
            let clients = EquivalentClients {
                names: group.clients.clone(),
                conditions: group.conditions.clone(),
                rule: group.reason.clone(),
                coincidence,
            };

            match partitions.iter_mut().find(|known| known.partition == group.partition) {
                Some(known) => known.clients.push(clients),
                None => partitions.push(ClientsOnPartition {
                    partition: group.partition,
                    clients: vec![clients],
                }),
            }
        }
        partitions
    }

    /// Says in one sentence whether the clients' defaults agree on the key's partition.
    fn headline(&self, groups: &[ClientGroup]) -> String {
        let partition_count = self.query.partitions;
        let mut partitions = Vec::new();
        for partition in groups.iter().filter_map(|group| group.partition) {
            if !partitions.contains(&partition) {
                partitions.push(partition);
            }
        }

        let count_clients = |has_partition| -> usize {
            let groups = groups.iter().filter(|group| group.partition.is_some() == has_partition);
            groups.map(|group| group.clients.len()).sum()
        };

        match partitions.as_slice() {
            _ if partition_count == 1 => "there is only partition 0".into(),
            [] => "each client chooses a partition at send time".into(),
            _ if count_clients(false) > count_clients(true) => {
                "most clients choose a partition at send time".into()
            }
            [only] if groups.iter().all(|group| group.partition.is_some()) => {
                format!("every client puts it on partition {only}")
            }
            [only] => {
                format!("goes to partition {only}, or to one that the client chooses at send time")
            }
            several => {
                format!(
                    "clients disagree, and put it on {} of the {partition_count} partitions",
                    several.len()
                )
            }
        }
    }

    /// Groups the rows for which `is_listed` is true by what they do with the key. Groups with a
    /// partition come first, and among those the best-known clients. A client is left out if it
    /// hashes another value, which the key lacks or is only assumed to be.
    fn group_clients(&self, is_listed: fn(&Client) -> bool) -> Vec<ClientGroup> {
        let mut groups: Vec<ClientGroup> = Vec::new();
        for client in CLIENTS.iter().filter(|client| is_listed(client)) {
            let mut answers = self.answers.iter();
            let answer = answers.find(|answer| answer.partitioner.name() == client.partitioner);
            let Some(answer) = answer.filter(|answer| answer.is_decided_by_key()) else { continue };
            let reason = self.describe_reason(answer);
            let condition = client
                .back_end_condition()
                .map(|condition| ClientCondition { client: client.name, condition });
            match groups
                .iter_mut()
                .find(|group| group.partition == answer.partition && group.reason == reason)
            {
                Some(group) => {
                    if !group.clients.contains(&client.name) {
                        group.clients.push(client.name);
                    }
                    group.conditions.extend(condition);
                }
                None => groups.push(ClientGroup {
                    partition: answer.partition,
                    partitioner: answer.partitioner,
                    reason,
                    clients: vec![client.name],
                    conditions: Vec::from_iter(condition),
                }),
            }
        }

        for group in &mut groups {
            order::sort_ascending_by(&mut group.clients, |name| rank(name) as u64);
        }
        // The sorts are stable, so the second decides, and the first breaks its ties.
        order::sort_ascending_by(&mut groups, |group| group.rank() as u64);
        order::sort_descending_by(&mut groups, |group| group.partition.is_some().into());
        groups
    }

    /// Lists the default of each version, for the clients whose default rule has changed.
    fn list_defaults_by_version(&self) -> Vec<String> {
        let defaults = CLIENTS.iter().filter(|client| client.default).filter_map(|client| {
            Some((
                client,
                self.answers
                    .iter()
                    .find(|answer| answer.partitioner.name() == client.partitioner)?,
            ))
        });
        let changed = defaults.clone().filter(|(client, answer)| {
            defaults.clone().any(|(other, other_answer)| {
                other.name == client.name && other_answer.keyed != answer.keyed
            })
        });
        let descriptions = changed.map(|(client, answer)| {
            let placement = answer.partition.map(|partition| format!("partition {partition}"));
            let placement = placement.unwrap_or_else(|| answer.placement.to_string());
            let checked = client.checked_versions().unwrap_or_default();
            format!("{} {}: {placement} (checked: {checked})", client.name, client.versions())
        });
        descriptions.collect()
    }

    /// Names the rule that gives the partition, or says how the client chooses a partition.
    fn describe_reason(&self, answer: &PartitionerAnswer) -> String {
        let policy = match self.query.key.bytes() {
            None => answer.null_key,
            Some([]) if answer.empty_key != Policy::Empty(EmptyKey::Hashed) => answer.empty_key,
            Some(_) => answer.keyed,
        };

        match (answer.partition, policy.assigner()) {
            (Some(0), _) if answer.partitioner.rule().is_none() => "always partition 0".into(),
            (Some(_), _) if policy == answer.keyed => policy.to_string(),
            (Some(_), _) => format!("{}, {}", answer.keyed, snake_case_to_words(policy)),
            (None, None)
                if matches!(
                    policy,
                    Policy::Empty(EmptyKey::Refused) | Policy::Null(NullKey::Refused)
                ) =>
            {
                policy.to_string()
            }
            (None, Some(assigner)) => describe_assigner(assigner).into(),
            (None, None) => describe_policy(policy),
        }
    }

    /// Adds a table of the popular clients' defaults, and lists the other clients below it. For a
    /// null key, all groups are in the table.
    fn add_defaults(&self, report: &mut Report, groups: &[ClientGroup]) {
        let has_key = self.query.key.bytes().is_some();
        let (in_table, below_table): (Vec<&ClientGroup>, Vec<&ClientGroup>) =
            groups.iter().partition(|group| group.is_popular() || !has_key);

        let row = |group: &&ClientGroup| {
            let partition = format_optional_number(group.partition.map(i64::from));
            TableRow::Cells(vec![partition, abbreviate_names(&group.clients), group.reason.clone()])
        };
        let text_columns = ["clients (default settings)", "rule"].map(TableColumn::text);
        let columns = [TableColumn::number("partition")].into_iter().chain(text_columns);
        report.add_table(columns, in_table.iter().map(row));

        let mut facts = self.list_below_table(&in_table, &below_table);
        facts.extend(self.list_clients_hashing_other_input());
        if !facts.is_empty() {
            report.add_block(ReportBlock::Facts(facts));
        }
    }

    /// Returns labeled lists of clients: first those that share a partition with an earlier table
    /// row by coincidence, and then the remaining clients that are not in the table.
    fn list_below_table(
        &self,
        in_table: &[&ClientGroup],
        below_table: &[&ClientGroup],
    ) -> Vec<(String, String)> {
        let has_key = self.query.key.bytes().is_some();
        let mut coincidences: Vec<(String, String)> = Vec::new();
        let mut remaining: Vec<(String, String)> = Vec::new();

        for (index, group) in in_table.iter().chain(below_table).enumerate() {
            let mut earlier_rows = in_table.iter().take(index);
            if has_key
                && let Some(partition) = group.partition
                && let Some(first) = earlier_rows.find(|row| row.partition == group.partition)
            {
                let label = format!("also partition {partition}");
                let is_continuation = coincidences.iter().any(|(known, _)| *known == label);
                let text = self.describe_coincidence(first, group, is_continuation);
                append_to_fact(&mut coincidences, label, text);
            } else if index >= in_table.len() {
                let label = match group.partition {
                    Some(partition) => format!("partition {partition}"),
                    None => "unassigned".into(),
                };
                append_to_fact(&mut remaining, label, group.clients.join(", "));
            }
        }
        [coincidences, remaining].concat()
    }

    /// Returns a labeled list of the clients whose default hashes something other than the key.
    fn list_clients_hashing_other_input(&self) -> Option<(String, String)> {
        let answers =
            self.answers.iter().filter(|answer| answer.default && !answer.is_decided_by_key());
        let clients = answers.map(|answer| {
            let (name, input) = (answer.partitioner.name(), answer.partitioner.hashed_input());
            match answer.partition {
                Some(partition) => {
                    format!("{name} (partition {partition} if this is {})", input.description())
                }
                None => format!("{name} (hashes {})", input.description()),
            }
        });
        let clients: Vec<String> = clients.collect();
        if clients.is_empty() {
            None
        } else {
            Some(("other hash input".into(), clients.join(", ")))
        }
    }

    /// Names the clients of `group`, which agree with `first` on this key, and says how often they
    /// differ from it. A continuation of a list gives only the percentage.
    fn describe_coincidence(
        &self,
        first: &ClientGroup,
        group: &ClientGroup,
        is_continuation: bool,
    ) -> String {
        // The table already lists a popular group, so its first name is enough.
        let names = if group.is_popular() {
            group.clients.first().copied().unwrap_or_default().into()
        } else {
            group.clients.join(", ")
        };
        if is_continuation && self.diverging_count(first, group).is_none() {
            format!("{names} ({:.0}%)", self.differing_percent(first, group))
        } else {
            format!("{names} ({})", self.describe_difference(first, group))
        }
    }

    /// Says how often the rules of two groups differ, although they agree on this key.
    fn describe_difference(&self, first: &ClientGroup, group: &ClientGroup) -> String {
        let reference = first.clients.first().copied().unwrap_or_default();
        match self.diverging_count(first, group) {
            Some(diverging_count) => {
                format!(
                    "same as {reference} for every key, but not with {diverging_count} partitions"
                )
            }
            None => match self.differing_percent(first, group) {
                // Such a percentage would be rounded to 0%.
                ..0.5 => format!("differs from {reference} for under 1% of all keys"),
                percent => format!("differs from {reference} for {percent:.0}% of all keys"),
            },
        }
    }

    /// If the rules of two groups agree on every key with this partition count, returns a count
    /// with which they differ.
    fn diverging_count(&self, first: &ClientGroup, group: &ClientGroup) -> Option<u32> {
        let rules = [first.reason.as_str(), group.reason.as_str()];
        let mut equivalent_pairs = self.equivalent_rules.iter();
        equivalent_pairs
            .find(|pair| rules.iter().all(|rule| pair.rules.contains(rule)))
            .map(|pair| pair.diverging_count)
    }

    /// Returns the expected percentage of all keys that two groups put on different partitions.
    fn differing_percent(&self, first: &ClientGroup, group: &ClientGroup) -> f64 {
        let share = PartitionCount::new(self.query.partitions).and_then(|count| {
            let partitioning = |group: &ClientGroup| {
                Some(Partitioning {
                    resolved: resolve(group.partitioner.name()).ok()?,
                    partition_count: count,
                })
            };
            Some(expected_moved_share(partitioning(first)?, partitioning(group)?))
        });
        share.unwrap_or_default() * 100.0
    }

    /// Adds a table of every partitioner. A star marks the default of a current client.
    fn add_all_partitioners(&self, report: &mut Report) {
        let rows = self.answers.iter().map(|answer| {
            let star = if is_default_of_named_client(answer) { "* " } else { "  " };
            TableRow::Cells(vec![
                format_optional_number(answer.partition.map(i64::from)),
                format!("{star}{}", answer.partitioner.name()),
                answer.hash.map_or_else(|| "-".into(), |hash| hash.to_string()),
                snake_case_to_words(answer.empty_key),
                snake_case_to_words(answer.null_key),
                snake_case_to_words(answer.hashed_input.name()),
            ])
        });
        report.add_heading("Every partitioner (* is that client's default)");
        report.add_table(
            [
                TableColumn::number("partition"),
                TableColumn::text("  partitioner"),
                TableColumn::number("hash"),
                TableColumn::text("empty key"),
                TableColumn::text("null key"),
                TableColumn::text("hash input"),
            ],
            rows,
        );
    }
}

/// Returns whether a partitioner is the default of the client in its name. `librdkafka:murmur2` is
/// not, although it is the default of a client that is built on librdkafka.
fn is_default_of_named_client(answer: &PartitionerAnswer) -> bool {
    let name = answer.partitioner.name();
    let is_default_of = |(client, _)| {
        let mut rows = CLIENTS.iter().filter(|row| row.name == client);
        rows.any(|row| row.partitioner == name && row.usage == Usage::Default)
    };
    answer.default && name.split_once(':').is_none_or(is_default_of)
}

/// Appends `text` to the fact with this label, or adds a new fact.
fn append_to_fact(facts: &mut Vec<(String, String)>, label: String, text: String) {
    match facts.iter_mut().find(|(known, _)| *known == label) {
        Some((_, list)) => *list += &format!(", {text}"),
        None => facts.push((label, text)),
    }
}

/// Says which partition an assigner chooses at send time.
fn describe_assigner(assigner: Assigner) -> &'static str {
    match assigner {
        Assigner::Random => "a random partition",
        Assigner::RoundRobin => "each partition in turn",
        Assigner::Sticky => "one partition for a while",
        Assigner::BuiltIn => "one for a while, avoids slow brokers",
        Assigner::Balanced => "the least busy partition",
        Assigner::Caller => "the one that your code names",
        other => other.name(),
    }
}

/// Turns a snake-case name into words.
fn snake_case_to_words(name: impl ToString) -> String {
    name.to_string().replace('_', " ")
}

/// Joins as many names as fit in a table cell, and counts the others.
fn abbreviate_names(names: &[&str]) -> String {
    /// The width of the joined names, without "and 3 more".
    const MAX_WIDTH: usize = 37;
    const SEPARATOR_WIDTH: usize = ", ".len();

    let mut width = 0;
    let fitting = names.iter().take_while(|name| {
        width += name.len() + SEPARATOR_WIDTH;
        // The last name has no separator after it.
        width <= MAX_WIDTH + SEPARATOR_WIDTH
    });
    let fitting_count = fitting.count().max(1);

    match names.len() - fitting_count {
        // One more name takes about as much space as "and 1 more".
        0 | 1 => names.join(", "),
        more => format!("{} and {more} more", names.split_at(fitting_count).0.join(", ")),
    }
}
