//! The wording of `explain`.

use copartition::{CLIENTS, PartitionCount, Partitioner, Usage, resolve};

use super::{ClientsOnPartition, EquivalentClients, Explanation, PartitionerAnswer, SameHere};
use crate::answer::{AnalysisResult, CsvTable, RowSink, StandaloneRow};
use crate::deprecated;
use crate::key::input_description;
use crate::order;
use crate::questions::plan::{Partitioning, expected_moved_share};
use crate::report::{Report, ReportBlock, Severity, TableColumn, TableRow, format_optional_number};

impl AnalysisResult for Explanation {
    fn to_report(&self, _name: &str, _most: usize) -> Report {
        let (key, n) = (self.query.key.to_text(), self.query.partitions);
        let lines = self.lines();
        let mut partitions = Vec::new();
        for partition in lines.iter().filter_map(|line| line.partition) {
            if !partitions.contains(&partition) {
                partitions.push(partition);
            }
        }
        let verdict = match partitions.as_slice() {
            _ if n == 1 => "there is only partition 0".into(),
            [] => "each client chooses a partition when it sends".into(),
            [one] if lines.iter().all(|line| line.partition.is_some()) => {
                format!("every client puts it on partition {one}")
            }
            [one] => format!("on partition {one}, or on one that the client chooses"),
            several => {
                format!("on {} different partitions of {n}, depending on the client", several.len())
            }
        };
        let title = format!("What clients do with {key} over {n} partitions");
        let mut report = Report::new(title, verdict, Severity::Ok).with_subject(&key);
        if n > 1 {
            self.add_defaults(&mut report, &lines);
        }
        // Rules under their own names are only there with the option `all`.
        if self.answers.iter().all(|answer| answer.kind == "client") {
            let what = "every setting and version, and what empty and null keys do";
            report.add_next_step(what, "explain --all");
        }
        report.start_details();
        self.add_all_partitioners(&mut report);
        report.add_list("Defaults that depend on the version", self.by_version());
        let same = self.same_here.iter().map(|SameHere { rules: [one, other], part_at }| {
            format!("{one} and {other}: the same with {n} partitions, not with {part_at}")
        });
        report.add_list("Rules that give the same partitions here", same.collect());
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
        ];
        let rows = self.answers.iter().map(|answer| {
            vec![
                answer.partitioner.name().into(),
                answer.kind.into(),
                answer.default.to_string(),
                answer.keyed.clone(),
                CsvTable::optional_cell(answer.hash),
                answer.placement.into(),
                CsvTable::optional_cell(answer.partition),
                answer.empty_key.clone(),
                answer.null_key.clone(),
            ]
        });
        let inputs =
            self.answers.iter().map(|it| [it.hashed_input.into(), it.is_assumed.to_string()]);
        deprecated::with_deprecated_columns(CsvTable::new(header, rows))
            .with_columns(["hashed_input", "is_assumed"], inputs)
    }
}

/// Clients whose defaults do the same with the key, for the same reason.
struct ClientLine {
    partition: Option<u32>,
    partitioner: &'static Partitioner,
    why: String,
    clients: Vec<&'static str>,
}

/// The clients that most people know come first.
const POPULAR: [&str; 11] = [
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

/// Returns a client's position in [`POPULAR`]. All other clients come last.
fn rank(name: &str) -> usize {
    POPULAR.iter().position(|known| *known == name).unwrap_or(POPULAR.len())
}

impl ClientLine {
    fn rank(&self) -> usize {
        self.clients.first().map_or(POPULAR.len(), |name| rank(name))
    }
}

impl Explanation {
    /// Returns the clients by the partition that they give the key when nothing is set, those that most
    /// people know first.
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
        let lines = self.lines();
        let mut places: Vec<ClientsOnPartition> = Vec::new();
        for line in &lines {
            let can_differ = line.partition.is_some() && self.query.key.bytes().is_some();
            let first = lines.iter().find(|it| it.partition == line.partition);
            let first = first.filter(|it| can_differ && it.why != line.why);
            let same = EquivalentClients {
                names: line.clients.clone(),
                rule: line.why.clone(),
                coincidence: first.map(|first| self.difference(first, line)),
            };
            match places.iter_mut().find(|place| place.partition == line.partition) {
                Some(place) => place.clients.push(same),
                None => {
                    places.push(ClientsOnPartition {
                        partition: line.partition,
                        clients: vec![same],
                    });
                }
            }
        }
        places
    }

    /// What clients do when nothing is set, those that most people know first.
    fn lines(&self) -> Vec<ClientLine> {
        let mut lines: Vec<ClientLine> = Vec::new();
        for client in CLIENTS.iter().filter(|client| client.usage == Usage::Default) {
            let mut answers = self.answers.iter();
            let answer = answers.find(|answer| answer.partitioner.name() == client.partitioner);
            let Some(answer) = answer.filter(|answer| answer.is_by_key()) else { continue };
            let why = self.why(answer);
            match lines.iter_mut().find(|it| it.partition == answer.partition && it.why == why) {
                Some(line) if line.clients.contains(&client.name) => {}
                Some(line) => line.clients.push(client.name),
                None => lines.push(ClientLine {
                    partition: answer.partition,
                    partitioner: answer.partitioner,
                    why,
                    clients: vec![client.name],
                }),
            }
        }
        for line in &mut lines {
            order::sort_ascending_by(&mut line.clients, |name| rank(name) as u64);
        }
        order::sort_ascending_by(&mut lines, |line| line.rank() as u64);
        order::sort_descending_by(&mut lines, |line| line.partition.is_some().into());
        lines
    }

    /// A line for each default of the clients that have changed what they do with a key.
    fn by_version(&self) -> Vec<String> {
        let defaults = CLIENTS.iter().filter(|row| row.default).filter_map(|row| {
            Some((row, self.answers.iter().find(|it| it.partitioner.name() == row.partitioner)?))
        });
        let changed = defaults.clone().filter(|(row, answer)| {
            defaults.clone().any(|(other, its)| other.name == row.name && its.keyed != answer.keyed)
        });
        let lines = changed.map(|(row, answer)| {
            let place = answer.partition.map(|partition| format!("partition {partition}"));
            let place = place.unwrap_or_else(|| answer.placement.into());
            let checked = row.checked_versions().unwrap_or_default();
            format!("{} {}: {place} (checked: {checked})", row.name, row.versions())
        });
        lines.collect()
    }

    /// The rule that gives the partition, or how the client chooses one.
    fn why(&self, answer: &PartitionerAnswer) -> String {
        let policy = match self.query.key.bytes() {
            None => &answer.null_key,
            Some([]) if answer.empty_key != "hashed" => &answer.empty_key,
            Some(_) => &answer.keyed,
        };
        match (answer.partition, policy.split_once(':')) {
            (Some(0), _) if answer.partitioner.rule().is_none() => "always partition 0".into(),
            (Some(_), _) if policy == &answer.keyed => policy.clone(),
            (Some(_), _) => format!("{}, {}", answer.keyed, words(policy)),
            (None, None) if policy == "refused" => policy.clone(),
            (None, Some((_, assigner))) => format!("none: {}", words(assigner)),
            (None, None) => format!("none: {}", words(policy)),
        }
    }

    /// A line for each family of clients that people know; then the others. Two clients may agree
    /// on this key but not on others: the line says so.
    fn add_defaults(&self, report: &mut Report, lines: &[ClientLine]) {
        let has_key = self.query.key.bytes().is_some();
        let (known, others): (Vec<&ClientLine>, Vec<&ClientLine>) =
            lines.iter().partition(|line| line.rank() < POPULAR.len() || !has_key);
        let row = |line: &&ClientLine| {
            let partition = format_optional_number(line.partition.map(i64::from));
            TableRow::Cells(vec![partition, abbreviate_names(&line.clients), line.why.clone()])
        };
        let texts = ["clients, by default", "rule"].map(TableColumn::text);
        let columns = [TableColumn::number("partition")].into_iter().chain(texts);
        report.add_table(columns, known.iter().map(row));
        let mut facts: Vec<(String, String)> = Vec::new();
        for (at, line) in known.iter().chain(&others).enumerate() {
            let mut before = known.iter().take(at);
            let same = before.find(|it| it.partition.is_some() && it.partition == line.partition);
            let (name, text) = match (line.partition, same) {
                (Some(partition), Some(first)) if has_key => {
                    let name = format!("on {partition} too");
                    let is_next = facts.iter().any(|fact| fact.0 == name);
                    (name, self.coincidence(first, line, is_next))
                }
                _ if at < known.len() => continue,
                (Some(partition), _) => (format!("on {partition}"), line.clients.join(", ")),
                (None, _) => ("unassigned".into(), line.clients.join(", ")),
            };
            match facts.iter_mut().find(|fact| fact.0 == name) {
                Some((_, texts)) => *texts += &format!(", {text}"),
                None => facts.push((name, text)),
            }
        }
        // Coincidences come first.
        order::sort_descending_by(&mut facts, |(name, _)| name.ends_with("too").into());
        facts.extend(self.not_by_key());
        if !facts.is_empty() {
            report.add_block(ReportBlock::Facts(facts));
        }
    }

    /// The clients that hash something else by default.
    fn not_by_key(&self) -> Option<(String, String)> {
        let answers = self.answers.iter().filter(|answer| answer.default && !answer.is_by_key());
        let clients = answers.map(|answer| {
            let (name, input) = (answer.partitioner.name(), answer.partitioner.hashed_input());
            match answer.partition {
                Some(partition) => {
                    format!("{name} (on {partition} if this is {})", input_description(input))
                }
                None => format!("{name} (hashes {})", input_description(input)),
            }
        });
        let clients: Vec<String> = clients.collect();
        (!clients.is_empty()).then(|| ("not by key".into(), clients.join(", ")))
    }

    /// The clients of a line that agree on this key with another one, and how often they differ from it.
    /// Shorter if it follows another line.
    fn coincidence(&self, first: &ClientLine, line: &ClientLine, is_next: bool) -> String {
        let names = match line.rank() < POPULAR.len() {
            true => line.clients.first().copied().unwrap_or_default().into(),
            false => line.clients.join(", "),
        };
        match is_next && self.count_that_differs(first, line).is_none() {
            true => format!("{names} ({:.0}%)", self.percent_that_differ(first, line)),
            false => format!("{names} ({})", self.difference(first, line)),
        }
    }

    /// How often two rules differ that agree on this key.
    fn difference(&self, first: &ClientLine, line: &ClientLine) -> String {
        let like = first.clients.first().copied().unwrap_or_default();
        match self.count_that_differs(first, line) {
            Some(part_at) => {
                format!("same as {like} for every key, but not with {part_at} partitions")
            }
            None => match self.percent_that_differ(first, line) {
                ..0.5 => format!("differs from {like} for under 1% of all keys"),
                percent => format!("differs from {like} for {percent:.0}% of all keys"),
            },
        }
    }

    /// For two rules that are the same with this partition count: one with which they are not.
    fn count_that_differs(&self, first: &ClientLine, line: &ClientLine) -> Option<u32> {
        let rules = [first.why.as_str(), line.why.as_str()];
        let mut same = self.same_here.iter();
        same.find(|it| rules.iter().all(|rule| it.rules.contains(rule))).map(|it| it.part_at)
    }

    fn percent_that_differ(&self, first: &ClientLine, line: &ClientLine) -> f64 {
        let share = PartitionCount::new(self.query.partitions).and_then(|count| {
            let side = |line: &ClientLine| {
                Some(Partitioning {
                    resolved: resolve(line.partitioner.name()).ok()?,
                    partition_count: count,
                })
            };
            Some(expected_moved_share(side(first)?, side(line)?))
        });
        share.unwrap_or_default() * 100.0
    }

    /// Every partitioner; a star marks the default of a current client.
    fn add_all_partitioners(&self, report: &mut Report) {
        let rows = self.answers.iter().map(|answer| {
            let star = if answer.default { "* " } else { "  " };
            TableRow::Cells(vec![
                format_optional_number(answer.partition.map(i64::from)),
                format!("{star}{}", answer.partitioner.name()),
                answer.hash.map_or_else(|| "-".into(), |hash| hash.to_string()),
                words(&answer.empty_key),
                words(&answer.null_key),
                words(answer.hashed_input),
            ])
        });
        report.add_heading("Every partitioner (* is a client's default)");
        report.add_table(
            [
                TableColumn::number("partition"),
                TableColumn::text("  partitioner"),
                TableColumn::number("hash"),
                TableColumn::text("empty key"),
                TableColumn::text("null key"),
                TableColumn::text("hashes"),
            ],
            rows,
        );
    }
}

fn words(policy: &str) -> String {
    policy.replace('_', " ")
}

/// The names that fit in a line, and how many more there are.
fn abbreviate_names(names: &[&str]) -> String {
    const ROOM: usize = 37;
    let mut width = 0;
    let fits = names.iter().take_while(|name| {
        width += name.len() + 2;
        width <= ROOM + 2
    });
    let fits = fits.count().max(1);
    match names.len() - fits {
        0 | 1 => names.join(", "),
        more => format!("{} and {more} more", names.split_at(fits).0.join(", ")),
    }
}
