//! The wording of `plan`.

use super::{
    Checklist, Flow, MovedKey, Partitioning, Plan, PlanCounts, PlanSide, PlanTotals, Policies,
    PolicyMet,
};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::defaults;
use crate::inference::UNNAMED_FORMULA_HINT;
use crate::order;
use crate::report::{
    MAX_SHOWN_KEYS, MAX_SHOWN_PARTITIONS, PartitionFlow, Report, ReportBlock, Severity,
    TableColumn, TableRow, format_optional_number, format_percent, shell_quote,
    truncate_for_display,
};
use crate::status::Status;

impl AnalysisResult for Plan {
    fn status(&self) -> Status {
        // Keys that move are expected here, not an error.
        match &self.totals.counted {
            Some(counted) if counted.keys == 0 || counted.is_mostly_elsewhere() => Status::Unknown,
            _ => Status::Passed,
        }
    }

    fn to_report(&self, name: &str, most: usize) -> Report {
        let PlanTotals { from, to, sentence, expected_share, counted, .. } = &self.totals;
        let of = if name.is_empty() { String::new() } else { format!(" in {name}") };
        let title = format!("What moves{of} from {} to {}", from.words(), to.words());
        let is_notable =
            matches!(counted, Some(PlanCounts { moved_keys: 0, elsewhere_records: 1.., .. }));
        let mood = Severity::from_status(self.status(), is_notable);
        let mut report = Report::new(title, sentence.clone(), mood).with_subject(name);
        report.add_facts(self.facts().into_iter().chain(self.caution()));
        report.start_details();
        for Checklist { topic, instructions, .. } in &self.totals.checklists {
            report.add_heading(*topic);
            report.add_block(ReportBlock::Instructions(instructions.clone()));
        }
        match counted {
            None if *expected_share > 0.0 => {
                let mut change = String::new();
                // A topic tells by itself who wrote it.
                if from.partitioner != defaults::PARTITIONER {
                    change += &format!(" -P {}", shell_quote(from.partitioner));
                }
                if from.partitions != to.partitions {
                    change += &format!(" --to {}", to.partitions);
                }
                if from.partitioner != to.partitioner {
                    change += &format!(" --to-partitioner {}", shell_quote(to.partitioner));
                }
                report.add_next_step(
                    "which keys of a topic move",
                    format!("plan -b localhost:9092 -t TOPIC{change}"),
                );
            }
            _ if self.totals.unnamed_formula.is_some() => {
                report.add_next_step(UNNAMED_FORMULA_HINT, "split-keys")
            }
            Some(PlanCounts { elsewhere_records: 1.., .. }) => {
                report.add_next_step("who writes this topic", "identify");
            }
            _ => {}
        }
        self.flows(&mut report);
        self.keys(&mut report, most);
        report.add_heading("Totals");
        let numbers = counted.iter().flat_map(|counted| {
            [
                ("keys", counted.keys.to_string()),
                ("moved keys", counted.moved_keys.to_string()),
                ("records", counted.records.to_string()),
                ("moved records", counted.moved_records.to_string()),
                ("no key", format!("{} records", counted.null_key_records)),
            ]
        });
        let policies = [
            ("empty key", self.totals.empty_key.words()),
            ("null key", self.totals.null_key.words()),
        ];
        let expected = ("expected", format!("{} of all keys", format_percent(*expected_share)));
        report.add_facts(std::iter::once(expected).chain(numbers).chain(policies));
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        for flow in self.flows.iter().flatten() {
            rows.write_row("flow", flow)?;
        }
        for key in self.moved.iter().flatten() {
            rows.write_row("moved_key", key)?;
        }
        rows.write_row("total", &self.totals)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.moved.iter().flatten().map(|moved| {
            let [key, bytes] = moved.key.csv_cells();
            let [from, to] = [moved.from, moved.to].map(CsvTable::optional_cell);
            vec![key, bytes, from, to, moved.records.to_string()]
        });
        let [key, bytes] = self.shown.csv_columns();
        CsvTable::new([key, bytes, "from", "to", "records"], rows)
    }
}

impl Plan {
    /// Returns what a reader who skips the checklists must still know.
    fn caution(&self) -> Option<(&'static str, String)> {
        let PlanTotals { from, to, checklists, .. } = &self.totals;
        let risk = match to.partitions < from.partitions {
            true => "Kafka cannot remove partitions, so you need a new topic",
            false => {
                "old records stay where they are, so keys can lose their order. Do not change a \
                 topic that is joined, compacted or read by Kafka Streams: copy it to a new one"
            }
        };
        let caution = format!("{risk}. The steps are in the details (--details)");
        (!checklists.is_empty()).then_some(("careful", caution))
    }

    /// Adds what else matters for the decision.
    fn facts(&self) -> Vec<(&'static str, String)> {
        let PlanTotals { from, to, multiple_of, counts_that_move_less, counted, .. } = &self.totals;
        if let Some(formula) = &self.totals.unnamed_formula {
            let why = format!(
                "code of your own placed them: {formula}. To see which keys move, run that code with the \
                 old and the new settings"
            );
            return vec![("why", why)];
        }
        let mut facts = Vec::new();
        let is_found = self.totals.is_found;
        if is_found && from.partitioner != defaults::PARTITIONER {
            let found =
                format!("{}, found in these records (to name another: -P)", from.partitioner);
            facts.push(("from", found));
        }
        if let Some(counted @ PlanCounts { elsewhere_records: 1.., moved_keys, .. }) = counted {
            let why = "another partitioner or partition count wrote them";
            facts.push(match (counted.is_mostly_elsewhere(), moved_keys) {
                (true, _) if is_found => ("why", why.into()),
                (true, _) => (
                    "why",
                    format!("{why}, or the producers ignore the key (to name the partitioner: -P)"),
                ),
                (_, 0) => ("why", why.into()),
                _ => (
                    "but",
                    format!(
                        "{} with {} partitions: {why}",
                        counted.not_where(from.partitioner),
                        from.partitions
                    ),
                ),
            });
        }
        if let Some(n) = multiple_of {
            let m = to.partitions;
            let by = if m / n == 2 { format!("{n}") } else { format!("a multiple of {n}") };
            let how =
                format!("{m} is a multiple of {n}: a key stays on its partition or moves by {by}");
            facts.push(("how", how));
        }
        if !counts_that_move_less.is_empty() {
            let less = counts_that_move_less.iter().map(|less| {
                let share = less.counted_share.unwrap_or(less.expected_share);
                format!("{} partitions ({})", less.partitions, format_percent(share))
            });
            let less = less.collect::<Vec<_>>().join(", ");
            facts.push(("better", format!("fewer keys move with {less}")));
        }
        let policies = [("empty key", &self.totals.empty_key), ("null key", &self.totals.null_key)];
        for (what, policies) in policies {
            let Policies { from, to } = policies;
            // An empty key moves like other keys. Without a partition, nothing moves.
            let is_placed = [from, to].iter().any(|it| it.placement != "unassigned");
            if from.policy != to.policy && is_placed {
                facts.push((what, policies.words()));
            }
        }
        facts
    }

    fn flows(&self, report: &mut Report) {
        /// With more ribbons the drawing is one block of color.
        const MOST_RIBBONS: usize = 400;
        /// How many flows are listed if they cannot be drawn.
        const MOST_FLOWS: usize = 40;
        let Some(flows) = self.flows.as_ref().filter(|flows| !flows.is_empty()) else { return };
        report.add_heading("From partition to partition");
        let most = self.totals.from.partitions.max(self.totals.to.partitions);
        if most as usize <= MAX_SHOWN_PARTITIONS && flows.len() <= MOST_RIBBONS {
            let line = |&Flow { from, to, keys, records }: &Flow| PartitionFlow {
                from,
                to,
                records: records,
                keys,
            };
            return report.add_block(ReportBlock::Flows(flows.iter().map(line).collect()));
        }
        let mut moving: Vec<&Flow> = flows.iter().filter(|flow| flow.from != flow.to).collect();
        order::sort_descending_by(&mut moving, |flow| flow.records);
        let row = |flow: &&Flow| {
            let cells = [flow.from.into(), flow.to.into(), flow.records, flow.keys];
            TableRow::Cells(cells.iter().map(u64::to_string).collect())
        };
        report.add_table(
            ["from", "to", "records", "keys"].map(TableColumn::number),
            moving.iter().take(MOST_FLOWS).map(row),
        );
        report.add_omitted_count(moving.len(), MOST_FLOWS, "flows");
    }

    /// The keys that move, those with the most records first.
    fn keys(&self, report: &mut Report, most: usize) {
        let mut moved: Vec<&MovedKey> = self.moved.iter().flatten().collect();
        let most = most.min(MAX_SHOWN_KEYS);
        if moved.len().min(most) == 0 {
            return;
        }
        order::sort_descending_by(&mut moved, |key| key.records);
        report.add_heading("The busiest keys that move");
        let row = |moved: &&MovedKey| {
            let [from, to] =
                [moved.from, moved.to].map(|it| format_optional_number(it.map(i64::from)));
            let key = truncate_for_display(moved.key.to_text());
            TableRow::Cells(vec![from, to, moved.records.to_string(), key])
        };
        let numbers = ["from", "to", "records"].map(TableColumn::number);
        report.add_table(
            numbers.into_iter().chain([TableColumn::key()]),
            moved.iter().take(most).map(row),
        );
        report.add_omitted_count(moved.len(), most, "keys");
    }
}

pub(super) fn sentence(
    counted: Option<&PlanCounts>,
    expected_share: f64,
    from: Partitioning,
) -> String {
    let expected = format!("{} of all keys are expected to move", format_percent(expected_share));
    let Some(counted) = counted else {
        return expected;
    };
    let &PlanCounts { keys, moved_keys, moved_records, sampled, keyed, .. } = counted;
    if keys == 0 {
        return format!("cannot tell which keys move, there are none: {expected}");
    }
    let not_where = || counted.not_where(from.partitioner().name());
    if counted.is_mostly_elsewhere() {
        return format!("{}: cannot tell which keys move", not_where());
    }
    if moved_keys == 0 && counted.elsewhere_records > 0 {
        return format!("no key moves, but {}", not_where());
    }
    format!(
        "{moved_keys} of {keys} keys{} {} ({}), with {} of {} records",
        if sampled { " in a sample" } else { "" },
        if moved_keys == 1 { "moves" } else { "move" },
        format_percent(moved_keys as f64 / keys as f64),
        format_percent(moved_records as f64 / keyed.max(1) as f64),
        if sampled { "their" } else { "the keyed" }
    )
}

impl PlanCounts {
    /// Whether the partitioner before the change did not write this topic, so that the numbers of what
    /// moves mean nothing.
    fn is_mostly_elsewhere(&self) -> bool {
        self.elsewhere_records > self.records.saturating_sub(self.null_key_records) / 2
    }

    fn not_where(&self, partitioner: &str) -> String {
        let Self { elsewhere_records, .. } = self;
        let records = if self.sampled { self.keyed } else { self.records };
        format!("{elsewhere_records} of {records} records are not where {partitioner} puts them")
    }
}

impl Policies {
    fn words(&self) -> String {
        let [before, after] = [self.from.words(), self.to.words()];
        match before == after {
            true => format!("{before}, before and after"),
            false => format!("before: {before}; after: {after}"),
        }
    }
}

impl PlanSide {
    fn words(&self) -> String {
        format!("{} partitions by {}", self.partitions, self.partitioner)
    }
}

impl PolicyMet {
    /// The partition, or who chooses it.
    fn words(&self) -> String {
        match self.partition {
            Some(partition) => format!("partition {partition}"),
            None => self.policy.rsplit(':').next().unwrap_or_default().replace('_', " "),
        }
    }
}
