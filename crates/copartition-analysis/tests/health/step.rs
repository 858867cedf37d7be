//! Parses the numbered repair steps that a report prints under "What to do".

/// One numbered step of a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Step<'a> {
    /// The step's first line, without its number.
    pub(crate) text: &'a str,
    /// The step's last indented line, which is its shell command if it has one. It is empty if the
    /// step has a single line.
    pub(crate) command: &'a str,
}

/// Returns the steps of a report in their order, or an empty list if it has none.
pub(crate) fn parse_steps(report: &str) -> Vec<Step<'_>> {
    let mut steps: Vec<Step<'_>> = Vec::new();
    let after_heading = report.lines().skip_while(|line| *line != "What to do").skip(1);
    for line in after_heading.take_while(|line| !line.is_empty()) {
        let next_number = format!("{}. ", steps.len() + 1);
        if let Some(text) = line.strip_prefix(&next_number) {
            steps.push(Step { text, command: "" });
        } else if let Some(current) = steps.last_mut() {
            current.command = line.trim();
        } else {
            // A first line without a number also starts a step.
            steps.push(Step { text: line, command: "" });
        }
    }
    steps
}
