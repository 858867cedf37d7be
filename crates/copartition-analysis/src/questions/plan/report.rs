//! Turns the result of `plan` into an exit status, a report and CSV.
//!
//! The report starts with a headline and a few **facts** (labeled lines) that matter for the
//! decision. Its details have the checklists, the flows between partitions, the busiest keys that
//! move, and the totals. A record is **misplaced** if neither side of the change explains its
//! partition. A **flow** is the keys and records that go from one old partition to one new
//! partition.

use super::partitioning::Partitioning;
use super::result::{
    Flow, MovedKey, PartitionerOrigin, Plan, PlanCounts, PlanSide, PlanTotals, Policies, PolicyMet,
};
use crate::advice::NEEDS_NEW_TOPIC;
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::clients::describe_policy;
use crate::defaults;
use crate::inference::UNNAMED_FORMULA_HINT;
use crate::key::PlacementKind;
use crate::order;
use crate::report::{
    InputContext, MAX_SHOWN_KEYS, MAX_SHOWN_PARTITIONS, PartitionFlow, Report, ReportBlock,
    Severity, TableColumn, TableRow, format_optional_number, format_percent, shell_quote,
    truncate_for_display,
};
use crate::status::Status;

/// The largest number of flows that are drawn as a diagram. With more, it is one block of color.
const MAX_DRAWN_FLOWS: usize = 400;

/// The largest number of flows that are listed in a table if they cannot be drawn.
const MAX_LISTED_FLOWS: usize = 40;

/// Ends the headline of a plan for fewer partitions.
pub(super) const REDUCTION_NOTICE: &str =
    "; Kafka cannot remove partitions, so fewer need a new topic";

/// A line of the report: its label and its text.
pub(super) type Fact = (&'static str, String);

impl AnalysisResult for Plan {
    fn set_context(&mut self, context: &InputContext) {
        for checklist in &mut self.totals.checklists {
            checklist.set_context(context);
        }
    }

    fn status(&self) -> Status {
        self.totals.status()
    }

    fn to_report(&self, name: &str, max_rows: usize) -> Report {
        let PlanTotals { from, to, sentence, counted, checklists, .. } = &self.totals;
        let location = if name.is_empty() { String::new() } else { format!(" in {name}") };
        let title =
            format!("Which keys move{location} from {} to {}", from.describe(), to.describe());
        let has_only_misplaced_records = counted
            .as_ref()
            .is_some_and(|counts| counts.moved_keys == 0 && counts.misplaced_records > 0);
        let is_reduction = self.totals.is_reduction();
        let severity =
            Severity::from_status(self.status(), has_only_misplaced_records || is_reduction);
        let notice = if is_reduction { REDUCTION_NOTICE } else { "" };

        let mut report =
            Report::new(title, format!("{sentence}{notice}"), severity).with_subject(name);
        let facts = |suffix| {
            self.totals.summary_facts().into_iter().chain(self.totals.caution_fact(suffix))
        };
        report.add_abridged(
            |short| short.add_facts(facts(". Add --details to see the steps")),
            |full| full.add_facts(facts("")),
        );

        report.start_details();
        for checklist in checklists {
            report.add_heading(&checklist.topic);
            report.add_block(ReportBlock::Instructions(checklist.instructions.clone()));
            report.add_facts(checklist.note().map(|note| ("note", note.into())));
        }
        self.add_next_step(&mut report);
        self.add_flows(&mut report);
        self.add_moved_keys(&mut report, max_rows);
        self.add_totals(&mut report);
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
        let [key, bytes] = self.key_display.csv_columns();
        CsvTable::new([key, bytes, "from", "to", "records"], rows)
    }
}

impl PlanTotals {
    /// Returns "cannot tell" if the moved keys could not be counted, or only for one of several
    /// possible partitioners. Moving keys is the expected outcome of a change, so it never fails.
    pub(super) fn status(&self) -> Status {
        match &self.counted {
            Some(counts) if !counts.has_moves() || !counts.other_partitioners.is_empty() => {
                Status::Unknown
            }
            _ => Status::Passed,
        }
    }

    /// Returns whether the change lowers the partition count, which Kafka cannot do in place.
    pub(super) fn is_reduction(&self) -> bool {
        self.to.partitions < self.from.partitions
    }

    /// Names the partitioners whose partitions the report shows, such as `with java` or `from
    /// librdkafka:murmur2 to java`.
    fn describe_partitioners(&self) -> String {
        let (before, after) = (self.from.partitioner, self.to.partitioner);
        if before == after { format!("with {before}") } else { format!("from {before} to {after}") }
    }

    /// Describes where an empty or a null key goes before and after the change.
    fn describe_policies(&self, policies: &Policies) -> String {
        let (before, after) = (policies.from.describe(), policies.to.describe());
        let (old_name, new_name) = (self.from.partitioner, self.to.partitioner);
        if old_name != new_name {
            format!("before: {before} with {old_name}; after: {after} with {new_name}")
        } else if before == after {
            format!("{before} with {old_name}, before and after")
        } else {
            format!("before: {before}; after: {after} (with {old_name})")
        }
    }

    /// Returns the facts below the headline that help to decide on the change.
    fn summary_facts(&self) -> Vec<Fact> {
        let Self { empty_key, null_key, .. } = self;
        let load = self.load_fact();
        let has_load = load.is_some();
        let mut facts: Vec<Fact> = load.into_iter().chain(self.input_facts()).collect();
        if self.custom_formula.is_some() {
            return facts;
        }

        facts.extend(self.multiple_fact());
        // A count that moves fewer keys can have a much worse load.
        if !has_load {
            facts.extend(self.better_counts_fact());
        }
        for (label, policies) in [("empty key", empty_key), ("null key", null_key)] {
            if policies.has_notable_change() {
                facts.push((label, self.describe_policies(policies)));
            }
        }
        facts
    }

    /// Returns the facts about the partitioners that wrote the records.
    pub(super) fn input_facts(&self) -> Vec<Fact> {
        if let Some(formula) = &self.custom_formula {
            let reason = format!(
                "a custom partitioner wrote the records: {formula}. To see which keys move, run \
                 that code with the old and the new settings"
            );
            return vec![("why", reason)];
        }
        let partitioner =
            self.other_partitioners_fact().or_else(|| self.inferred_partitioner_fact());
        partitioner.into_iter().chain(self.misplaced_records_fact()).collect()
    }

    /// Names the partitioners that may have written the records instead of the counted one.
    pub(super) fn other_partitioners_fact(&self) -> Option<Fact> {
        let others = &self.counted.as_ref()?.other_partitioners;
        let (explain, give) = match others.len() {
            0 => return None,
            1 => ("explains", "gives"),
            _ => ("explain", "give"),
        };
        let text = format!(
            "{} {explain} the records as well as {} does, but {give} keys other partitions of the \
             {}. Name yours with -P",
            others.join(", "),
            self.from.partitioner,
            self.to.partitions
        );
        Some(("partitioner", text))
    }

    /// Says how much of the load the fullest partition gets before and after the change.
    fn load_fact(&self) -> Option<Fact> {
        let counts = self.counted.as_ref()?;
        let shares = [counts.fullest_share_before, counts.fullest_share_after];
        let text = match shares.map(|share| share.map(format_percent)) {
            [Some(before), Some(after)] => {
                format!("{before} of the records before the change, and {after} after it")
            }
            [Some(before), None] => format!("{before} of the records before the change"),
            [None, Some(after)] => format!("{after} of the records after the change"),
            [None, None] => return None,
        };
        let remarks = self.load_remarks().into_iter().map(|remark| format!(". {remark}"));
        Some(("load", format!("the fullest partition gets {text}{}", remarks.collect::<String>())))
    }

    /// Says in which ways the computed load can differ from that of the records.
    pub(super) fn load_remarks(&self) -> Vec<&'static str> {
        let Self { counted: Some(counts), null_key, .. } = self else { return Vec::new() };
        let mut remarks = Vec::new();
        let is_mixture = self.partitioner_origin == PartitionerOrigin::InferredFromMixture;
        if counts.misplaced_records > 0 || is_mixture {
            remarks.push("This is computed from the keys, not from where the records are");
        }
        let are_null_keys_placed =
            null_key.from.partition.is_some() && null_key.to.partition.is_some();
        if counts.null_key_records > 0 && !are_null_keys_placed {
            remarks.push("Unassigned records without a key are not counted");
        }
        remarks
    }

    /// Names the partitioner that the plan starts from, if the user would not expect it.
    fn inferred_partitioner_fact(&self) -> Option<Fact> {
        let name = self.from.partitioner;
        let text = match self.partitioner_origin {
            PartitionerOrigin::Inferred if name != defaults::PARTITIONER => {
                format!("{name}, detected in these records (override it with -P)")
            }
            PartitionerOrigin::InferredFromMixture if name == self.to.partitioner => format!(
                "several partitioners wrote these records. This plan counts as if {name} had \
                 written all of them. To make the producers match too, add --to-partitioner"
            ),
            PartitionerOrigin::InferredFromMixture => format!(
                "several partitioners wrote these records. This plan starts from {name} (override \
                 it with -P), and counts a key as moving if any of its records moves"
            ),
            _ => return None,
        };
        Some(("partitioner", text))
    }

    /// Explains the misplaced records, if there are any.
    fn misplaced_records_fact(&self) -> Option<Fact> {
        const REASON: &str = "another partitioner or partition count wrote them";

        let Self { from, counted, partitioner_origin, .. } = self;
        let counts = counted.as_ref().filter(|counts| counts.misplaced_records > 0)?;

        // Except in the last case, the headline already gives the number of misplaced records.
        let is_inferred = *partitioner_origin != PartitionerOrigin::Given;
        let fact = if counts.is_unexplained
            && let Some(form) = self.other_hash_input
        {
            ("why", format!("the hash input is {}, not the key as it was read", form.description()))
        } else if counts.is_unexplained && !is_inferred {
            let text = format!(
                "{REASON}, or the producers ignore the key (specify the partitioner with -P)"
            );
            ("why", text)
        } else if counts.is_unexplained || counts.moved_keys == 0 {
            ("why", REASON.into())
        } else {
            let misplaced = counts.describe_misplaced(from.partitioner);
            ("warning", format!("{misplaced} with {} partitions: {REASON}", from.partitions))
        };
        Some(fact)
    }

    /// Describes how keys move if the new partition count is a multiple of the old one.
    fn multiple_fact(&self) -> Option<Fact> {
        let old_count = self.multiple_of?;
        let new_count = self.to.partitions;
        let distance = if new_count / old_count == 2 {
            old_count.to_string()
        } else {
            format!("a multiple of {old_count}")
        };
        let text = format!(
            "{new_count} is a multiple of {old_count}: a key stays on its partition or moves by \
             {distance}"
        );
        Some(("pattern", text))
    }

    /// Lists the partition counts that would move fewer keys, if there are any.
    fn better_counts_fact(&self) -> Option<Fact> {
        let suggestions = &self.counts_that_move_less;
        if suggestions.is_empty() {
            return None;
        }

        let descriptions: Vec<_> = suggestions
            .iter()
            .map(|suggestion| {
                let share = suggestion.counted_share.unwrap_or(suggestion.expected_share);
                format!("{} partitions ({})", suggestion.partitions, format_percent(share))
            })
            .collect();
        Some(("tip", format!("fewer keys move with {}", descriptions.join(", "))))
    }

    /// Returns the warning that a reader who skips the checklists must still see.
    pub(super) fn caution_fact(&self, suffix: &str) -> Option<Fact> {
        if self.checklists.is_empty() {
            return None;
        }

        let risk = if self.is_reduction() {
            "for fewer partitions, you must copy the records and move all clients"
        } else {
            &format!(
                "old records stay where they are, so a key's records can be read out of order. Do \
                 not change a topic that is compacted, {NEEDS_NEW_TOPIC}: copy it to a new one"
            )
        };
        Some(("warning", format!("{risk}{suffix}")))
    }
}

impl Plan {
    /// Suggests the command that answers what this plan leaves open.
    fn add_next_step(&self, report: &mut Report) {
        let PlanTotals { counted, expected_share, custom_formula, .. } = &self.totals;
        if counted.is_none() && *expected_share > 0.0 {
            report.add_next_step("see which keys of a topic move", self.format_command_for_topic());
        } else if custom_formula.is_some() {
            report.add_next_step(UNNAMED_FORMULA_HINT, "split-keys");
        } else if counted.as_ref().is_some_and(|counts| counts.misplaced_records > 0) {
            report.add_next_step("find out which partitioners wrote this topic", "identify");
        }
    }

    /// Returns the `plan` command that applies this change to the records of a topic.
    fn format_command_for_topic(&self) -> String {
        let PlanTotals { from, to, .. } = &self.totals;
        let mut command = String::from("plan -b localhost:9092 -t TOPIC");
        // Without `-P`, the command infers the partitioner from the topic's records.
        if from.partitioner != defaults::PARTITIONER {
            command += &format!(" -P {}", shell_quote(from.partitioner));
        }
        if from.partitions != to.partitions {
            command += &format!(" --to {}", to.partitions);
        }
        if from.partitioner != to.partitioner {
            command += &format!(" --to-partitioner {}", shell_quote(to.partitioner));
        }
        command
    }

    /// Adds the flows between partitions: as a diagram if they are few, and otherwise as a table.
    fn add_flows(&self, report: &mut Report) {
        let Some(flows) = self.flows.as_ref().filter(|flows| !flows.is_empty()) else { return };
        report.add_heading(format!(
            "Moves between partitions, {}",
            self.totals.describe_partitioners()
        ));

        let partition_count = self.totals.from.partitions.max(self.totals.to.partitions);
        if partition_count as usize <= MAX_SHOWN_PARTITIONS && flows.len() <= MAX_DRAWN_FLOWS {
            let diagram = flows.iter().map(|&Flow { from, to, keys, records }| PartitionFlow {
                from,
                to,
                records,
                keys,
            });
            report.add_block(ReportBlock::Flows(diagram.collect()));
            return;
        }

        let mut moving: Vec<&Flow> = flows.iter().filter(|flow| flow.from != flow.to).collect();
        order::sort_descending_by(&mut moving, |flow| flow.records);
        let rows = moving.iter().take(MAX_LISTED_FLOWS).map(|flow| {
            let cells = [flow.from.into(), flow.to.into(), flow.records, flow.keys];
            TableRow::Cells(cells.iter().map(u64::to_string).collect())
        });
        report.add_table(["from", "to", "records", "keys"].map(TableColumn::number), rows);
        report.add_omitted_count(moving.len(), MAX_LISTED_FLOWS, "flows");
    }

    /// Adds a table of the keys that move, starting with those that have the most records.
    fn add_moved_keys(&self, report: &mut Report, max_rows: usize) {
        let mut moved_keys: Vec<&MovedKey> = self.moved.iter().flatten().collect();
        let max_rows = max_rows.min(MAX_SHOWN_KEYS);
        if moved_keys.is_empty() || max_rows == 0 {
            return;
        }

        order::sort_descending_by(&mut moved_keys, |moved| moved.records);
        let rows = moved_keys.iter().take(max_rows).map(|moved| {
            TableRow::Cells(vec![
                format_optional_number(moved.from.map(i64::from)),
                format_optional_number(moved.to.map(i64::from)),
                moved.records.to_string(),
                truncate_for_display(moved.key.to_text()),
            ])
        });
        let number_columns = ["from", "to", "records"].map(TableColumn::number);

        report.add_heading(format!(
            "The busiest keys that move, {}",
            self.totals.describe_partitioners()
        ));
        report.add_table(number_columns.into_iter().chain([TableColumn::key()]), rows);
        report.add_omitted_count(moved_keys.len(), max_rows, "keys");
    }

    fn add_totals(&self, report: &mut Report) {
        let PlanTotals { expected_share, counted, empty_key, null_key, .. } = &self.totals;
        let mut facts =
            vec![("expected", format!("{} of all keys", format_percent(*expected_share)))];
        if let Some(counts) = counted {
            facts.extend([
                ("keys", counts.keys.to_string()),
                ("moved keys", counts.moved_keys.to_string()),
                ("records", counts.records.to_string()),
                ("moved records", counts.moved_records.to_string()),
                ("null key records", counts.null_key_records.to_string()),
            ]);
        }
        facts.push(("empty key", self.totals.describe_policies(empty_key)));
        facts.push(("null key", self.totals.describe_policies(null_key)));

        report.add_heading("Totals");
        report.add_facts(facts);
    }
}

/// Returns the sentence that summarizes a plan. `counts` is `None` if no input was read.
pub(super) fn format_headline(
    counts: Option<&PlanCounts>,
    expected_share: f64,
    from: Partitioning,
) -> String {
    let expected = format!("{} of all keys are expected to move", format_percent(expected_share));
    let Some(counts) = counts else { return expected };
    let &PlanCounts { keys, moved_keys, moved_records, sampled, keyed_records, .. } = counts;
    let partitioner = from.partitioner().name();

    if keys == 0 {
        return format!("cannot tell which keys move, because the input has none; {expected}");
    }
    if counts.is_unexplained {
        return format!("{}: cannot tell which keys move", counts.describe_misplaced(partitioner));
    }
    let label = counts.label_for(partitioner);
    let sample_note = if sampled { " in a sample" } else { "" };
    let estimate_note = if counts.records_estimated { " (estimated)" } else { "" };
    if moved_keys == 0 && counts.misplaced_records > 0 {
        return format!(
            "{label}no key{sample_note} moves, but {}",
            counts.describe_misplaced(partitioner)
        );
    }

    let verb = if moved_keys == 1 { "moves" } else { "move" };
    let key_percent = format_percent(moved_keys as f64 / keys as f64);
    let record_percent = format_percent(moved_records as f64 / keyed_records.max(1) as f64);
    format!(
        "{label}{moved_keys} of {keys} keys{sample_note} {verb} ({key_percent}), affecting \
         {record_percent} of the keyed records{estimate_note}"
    )
}

impl PlanCounts {
    /// Returns whether the keys that move could be counted.
    pub(super) const fn has_moves(&self) -> bool {
        self.keys > 0 && !self.is_unexplained
    }

    /// Returns the start of a headline for numbers that hold only if `partitioner` wrote the
    /// records. It is empty if no other partitioner would give other numbers.
    pub(super) fn label_for(&self, partitioner: &str) -> String {
        if self.other_partitioners.is_empty() {
            return String::new();
        }
        format!("cannot tell which partitioner wrote the records; with {partitioner}, ")
    }

    /// Says how many records are not on the partition that `partitioner` gives them.
    fn describe_misplaced(&self, partitioner: &str) -> String {
        let misplaced = self.misplaced_records;
        let total = self.records;
        let about = if self.records_estimated { "about " } else { "" };
        format!("{about}{misplaced} of {total} records are not where {partitioner} puts them")
    }
}

impl Policies {
    /// Returns whether the change of policy deserves a mention. With an unchanged policy, an empty
    /// key moves like any other key. If neither side assigns a partition, nothing can move.
    fn has_notable_change(&self) -> bool {
        let is_assigned = self.from.placement != PlacementKind::Unassigned
            || self.to.placement != PlacementKind::Unassigned;
        self.from.policy != self.to.policy && is_assigned
    }
}

impl PlanSide {
    fn describe(&self) -> String {
        format!("{} partitions with {}", self.partitions, self.partitioner)
    }
}

impl PolicyMet {
    /// Returns the partition, or else the name of the policy that applies, such as `round robin`.
    fn describe(&self) -> String {
        match self.partition {
            Some(partition) => format!("partition {partition}"),
            None => describe_policy(self.policy),
        }
    }
}
