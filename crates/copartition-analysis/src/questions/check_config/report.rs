//! The report and the exit status of `check-config`.

use copartition::version::is_within;
use copartition::{Partitioner, drop_in, drop_in_snippets};

use super::{CheckedConfig, Effect, ProducerScope, SettingFinding};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::clients::{
    add_declarations, add_snippets, describe_policy, format_for_pasting, format_since_version,
    partition_key_condition,
};
use crate::report::{Report, ReportBlock, Severity, TableColumn, TableRow, shell_quote};
use crate::status::Status;

impl CheckedConfig {
    /// Returns the settings that are ignored, refused or deprecated.
    pub fn wrong_settings(&self) -> impl Iterator<Item = &SettingFinding> {
        self.settings.iter().filter(|setting| setting.effect.is_wrong())
    }

    fn is_unsure(&self) -> bool {
        self.settings.iter().any(|setting| setting.effect == Effect::Unknown)
    }

    fn producers_differ(&self) -> bool {
        self.scopes.iter().any(|scope| scope.partitioner != self.partitioner)
    }

    /// Lists the producers if they differ, and otherwise says which ones were checked.
    fn add_producers(&self, report: &mut Report) {
        if self.producers_differ() {
            let like = self.scopes.iter().find_map(|scope| scope.like.as_ref());
            let like = format!("same as {}", like.map_or("", |like| like.partitioner));
            let row = |scope: &ProducerScope| {
                let is_same =
                    scope.like.as_ref().map(|like| if like.same_keys { "yes" } else { "no" });
                let partitioner = scope.partitioner.unwrap_or("cannot tell");
                let cells = [&scope.name, partitioner, is_same.unwrap_or("-")];
                TableRow::Cells(cells.map(String::from).into())
            };
            let columns = ["producer", "partitioner", &like].map(TableColumn::text);
            report.add_table(columns, self.scopes.iter().map(row));
        } else if !self.scopes.is_empty() && !self.cannot_tell {
            let names: Vec<_> = self.scopes.iter().map(|scope| scope.name.as_str()).collect();
            report.add_paragraph(format!("This is true of each producer: {}.", names.join("; ")));
        }
        if !self.other_services.is_empty() {
            let names = self.other_services.join("; ");
            report.add_paragraph(format!("Not counted as producers: {names}."));
        }
    }

    fn verdict(&self) -> String {
        let uses_keys =
            |name| Partitioner::find(name).is_some_and(|partitioner| partitioner.rule().is_some());
        let keys = match (&self.like, self.partitioner) {
            (Some(like), Some(own)) => {
                let other = like.partitioner;
                match (like.same_keys, uses_keys(own), uses_keys(other)) {
                    (true, ..) => format!("keys go to the same partitions as with {other}"),
                    (_, true, true) => format!("keys go to other partitions than with {other}"),
                    (_, false, true) => {
                        format!("keys do not decide the partition; with {other} they do")
                    }
                    (_, true, false) => {
                        format!("keys decide the partition; with {other} they do not")
                    }
                    (_, false, false) => {
                        format!("keys do not decide the partition, here or with {other}")
                    }
                }
            }
            _ if self.producers_differ() => {
                format!("cannot tell where keys go: the {} producers differ", self.scopes.len())
            }
            _ if self.is_unsure() => {
                "cannot tell where keys go: a setting that may choose the partitioner is not understood"
                    .into()
            }
            _ => "cannot tell where keys go: your own code or an unknown value decides".into(),
        };
        let wrong: Vec<_> = self.wrong_settings().collect();
        match wrong.as_slice() {
            [] => keys,
            [one] => format!("{keys}; {} is {}", one.setting, one.effect.name()),
            more => format!("{keys}; {} settings are wrong", more.len()),
        }
    }

    /// Suggests the command that shows which keys move with a change to the partitioner `other`.
    fn suggest_plan(&self, report: &mut Report, other: &str) {
        let own = self.partitioner.and_then(Partitioner::find);
        if let Some(own) = own.filter(|own| own.rule().is_some()) {
            let [own, other] = [own.name(), other].map(shell_quote);
            let command = format!("plan -n PARTITIONS -P {own} --to-partitioner {other}");
            report.add_next_step("old records do not move: what that means for a topic", command);
        }
    }

    /// The setting that makes the client match, or what it takes.
    fn add_fix(&self, report: &mut Report) {
        let Some(like) = self.like.as_ref().filter(|like| !like.same_keys) else { return };
        let other = like.partitioner;
        // A partitioner that ignores keys does not even match itself, and no change helps.
        if self.partitioner == Some(other) {
            report.add_paragraph(format!("It already uses {other}."));
            return;
        }

        // The remedy differs from the drop-in's line if the client has a setting of its own.
        let snippets = Partitioner::find(other)
            .filter(|other| like.remedy == drop_in(self.client, other))
            .map(|other| drop_in_snippets(self.client, other))
            .unwrap_or_default();
        if let Some(snippet) = snippets.first() {
            report.add_paragraph(format!("No setting makes it match {other}."));
            add_snippets(report, &snippets);
            if like.condition.is_none() {
                report.add_facts(snippet.condition.map(|condition| ("only if", condition.into())));
            }
            self.suggest_plan(report, other);
            return;
        }

        match (&like.remedy, like.hook) {
            (Some(written), _) => {
                let since = like.remedy_since;
                report.add_paragraph(
                    match since.filter(|_| !is_within(self.version.as_deref(), since, None)) {
                        Some(since) => format!(
                            "To match {other}, update {} to {since} or later, then use:",
                            self.client
                        ),
                        None => format!("To match {other}, use{}:", format_since_version(since)),
                    },
                );
                report.add_block(ReportBlock::Code(format_for_pasting(written)));
                add_declarations(report, written);
                self.suggest_plan(report, other);
            }
            (None, Some(hook)) => report.add_paragraph(format!(
                "No setting makes it match {other}; it takes code: {hook}."
            )),
            (None, None) => report.add_paragraph(format!("Nothing makes it match {other}.")),
        }
    }
}

impl AnalysisResult for CheckedConfig {
    fn status(&self) -> Status {
        match self.wrong_settings().next() {
            _ if self.cannot_tell => Status::Unknown,
            Some(_) => Status::Failed,
            None => Status::Passed,
        }
    }

    fn to_report(&self, _: &str, _: usize) -> Report {
        let version = self.version.iter().map(|version| format!("@{version}"));
        let name = self.client.to_string() + &version.collect::<String>();
        let mood = Severity::from_status(self.status(), false);
        let title = format!("What the configuration of {name} does");
        let mut report = Report::new(title, self.verdict(), mood).with_subject(&name);
        self.add_producers(&mut report);
        report.add_facts(self.settings.iter().map(|finding| {
            let SettingFinding { setting, effect, text, .. } = finding;
            let text = if text.is_empty() { setting.clone() } else { format!("{setting}: {text}") };
            (effect.name(), text)
        }));
        if self.like.as_ref().is_some_and(|like| like.same_keys) {
            let like = self.like.as_ref().map(|like| like.partitioner);
            report.add_facts(
                self.partitioner.zip(like).and_then(|(own, it)| partition_key_condition(own, it)),
            );
            let policies = self.policies().into_iter().filter(|(_, is_same, _)| !is_same);
            report.add_facts(policies.map(|(name, _, text)| (name, text)));
        }
        self.notes.iter().for_each(|note| report.add_paragraph(note.text));
        self.add_fix(&mut report);
        let condition = self.like.as_ref().and_then(|like| like.condition);
        report.add_facts(condition.map(|condition| ("only if", condition.into())));
        let cuts_keys =
            |name: &&str| Partitioner::find(name).and_then(|by| by.rule()?.key_part()).is_some();
        let names = self.like.iter().map(|like| like.partitioner);
        match names.chain(self.partitioner).find(cuts_keys) {
            // This partitioner hashes a part of the key, and the probe keys have no parts.
            Some(name) => report.add_next_step(
                "to prove what really runs, check the service's new records",
                format!("verify -P {} -b BROKERS -t TOPIC --since 1h", shell_quote(name)),
            ),
            None => report.add_next_step(
                "to prove what really runs, send these keys with the service, then run copartition \
                 identify",
                "probe-keys -n PARTITIONS",
            ),
        }
        report.start_details();
        if let Some(own) = self.partitioner {
            report.add_heading("Partitioner");
            let decision = self.resolved_to.iter().map(|row| ("decided by", row.clone()));
            let policies = self.policies().into_iter().map(|(name, _, text)| (name, text));
            report.add_facts(decision.chain([("partitioner", own.into())]).chain(policies));
        }
        let settings = self.settings.iter().map(|it| (it.setting.as_str(), it.source));
        let notes = self.notes.iter().map(|note| (self.client, note.source));
        let sources = settings.chain(notes).filter(|(_, source)| !source.is_empty());
        let sources: Vec<_> =
            sources.map(|(about, source)| (about.into(), source.into())).collect();
        if !sources.is_empty() {
            report.add_heading("How this is known");
            report.add_block(ReportBlock::Facts(sources));
        }
        if !self.not_known.is_empty() {
            report.add_heading("Settings that are not known to affect partitions");
            report.add_paragraph(self.not_known.join(", "));
        }
        let others = [
            ("Clients that match it by default", &self.same_keys_by_default),
            ("Clients that do not", &self.other_keys_by_default),
        ];
        for (heading, clients) in others.into_iter().filter(|(_, clients)| !clients.is_empty()) {
            report.add_heading(heading);
            report.add_paragraph(clients.join(", "));
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        rows.write_standalone(self)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let header = ["client", "partitioner", "setting", "effect", "text", "source"];
        let rows = self.settings.iter().map(|finding| {
            let SettingFinding { setting, effect, text, source } = finding;
            let partitioner = self.partitioner.unwrap_or_default();
            [self.client, partitioner, setting, effect.name(), text, source]
                .map(String::from)
                .into()
        });
        CsvTable::new(header, rows).with_hex_column("setting_hex")
    }
}

impl CheckedConfig {
    /// Compares both partitioners for keys, empty keys and null keys. Each item has the label,
    /// whether the two agree, and the text.
    fn policies(&self) -> Vec<(&'static str, bool, String)> {
        let Some(like) = &self.like else { return Vec::new() };
        let Some(other) = Partitioner::find(like.partitioner) else { return Vec::new() };
        let line = |name, is_same: bool, own: &Option<String>, other: String| {
            let own = describe_policy(own.as_deref().unwrap_or_default());
            let text = match is_same {
                true => own,
                false => format!("{own}; with {}: {}", like.partitioner, describe_policy(&other)),
            };
            (name, is_same, text)
        };
        vec![
            line("keys", like.same_keys, &self.keyed, other.keyed().to_string()),
            line("empty key", like.same_empty_key, &self.empty_key, other.empty_key().to_string()),
            line("null key", like.same_null_key, &self.null_key, other.null_key().to_string()),
        ]
    }
}
