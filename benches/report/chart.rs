//! Renders benchmark ratios as a horizontal bar chart in SVG, with colors for light and dark mode.
//!
//! In this file, "bar" means a bar of the chart. The field `Row::bar` and the CSS class `bar` are
//! the performance target, which is drawn as a vertical line.

use std::fmt::Write as _;

use indexmap::IndexSet;

use crate::{Row, Run};

// The layout, in pixels.
const WIDTH: f64 = 760.0;
const GROUP_X: f64 = 12.0;
const LABEL_X: f64 = 232.0;
const BARS_X: f64 = 240.0;
const BARS_WIDTH: f64 = 400.0;
const ROW_HEIGHT: f64 = 18.0;
const GROUP_GAP: f64 = 10.0;
const BARS_Y: f64 = 52.0;

const STYLE: &str = "\
  text { font: 12px system-ui, sans-serif; fill: #24292f; }
  .title { font-size: 14px; font-weight: 600; }
  .quiet { fill: #57606a; }
  .value { fill: #4078c0; }
  .missed { fill: #b35900; }
  .spread, .bar { stroke: #24292f; fill: none; }
  .bar { stroke-width: 2; }
  @media (prefers-color-scheme: dark) {
    text { fill: #e6edf3; }
    .quiet { fill: #9198a1; }
    .value { fill: #5b9bea; }
    .missed { fill: #e0823d; }
    .spread, .bar { stroke: #e6edf3; }
  }
";

/// Returns a chart of all calls on the workload `keys` that are compared with the baseline
/// `against`.
///
/// The chart has a group for each input size, with one bar for each call. A bar that misses its
/// target gets a different color and a note.
pub fn render_svg(title: &str, run: &Run, keys: &str, against: &str) -> String {
    let is_drawn =
        |row: &&Row| row.keys == keys && row.against == against && !row.ratios.is_empty();
    let rows: Vec<&Row> = run.rows().filter(is_drawn).collect();
    let lengths = rows.iter().flat_map(|row| row.ratios.values().flatten().chain(&row.bar.ratio));
    let scale = BARS_WIDTH / lengths.copied().fold(1.0, f64::max);
    let sizes: IndexSet<&String> = rows.iter().flat_map(|row| row.ratios.keys()).collect();

    let mut body = String::new();
    let mut y = BARS_Y;
    for size in sizes {
        push_text(&mut body, "", GROUP_X, y + 13.0, "start", size);
        for (row, ratio) in rows.iter().filter_map(|row| Some((row, row.ratios.get(size)?))) {
            push_bar(&mut body, row, *ratio, scale, y);
            y += ROW_HEIGHT;
        }
        y += GROUP_GAP;
    }

    let height = y - GROUP_GAP + 34.0;
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {height}\" \
         width=\"{WIDTH}\" height=\"{height}\" role=\"img\" aria-label=\"{}\">\n\
         <style>\n{STYLE}</style>\n",
        escape_xml(title)
    );
    push_text(&mut svg, "title", GROUP_X, 22.0, "start", title);
    let legend = "A vertical line is the bar; a thin one is the spread, from the tenth to the ninetieth \
               percentile.";
    push_text(&mut svg, "quiet", GROUP_X, 40.0, "start", legend);
    svg += &body;
    push_text(&mut svg, "quiet", GROUP_X, height - 12.0, "start", &run.machine_description());
    svg + "</svg>\n"
}

/// Appends one bar with its label, its percentile range, its target and its value. `scale` is the
/// number of pixels for a ratio of 1.
fn push_bar(svg: &mut String, row: &Row, [median, p10, p90]: [f64; 3], scale: f64, y: f64) {
    let is_met = row.bar.is_met(median);
    let class = if is_met { "value" } else { "missed" };
    let width = median * scale;
    push_text(svg, "quiet", LABEL_X, y + 13.0, "end", &row.call);
    let _ = writeln!(
        svg,
        "<rect class=\"{class}\" x=\"{BARS_X}\" y=\"{:.1}\" width=\"{width:.1}\" height=\"12\"/>",
        y + 3.0
    );

    let p10_x = BARS_X + p10 * scale;
    let p90_x = BARS_X + p90 * scale;
    let middle = y + 9.0;
    let _ = writeln!(svg, "<path class=\"spread\" d=\"M{p10_x:.1} {middle:.1}H{p90_x:.1}\"/>");

    let mut right_edge = BARS_X + width.max(p90 * scale);
    if let Some(target) = row.bar.ratio {
        let x = BARS_X + target * scale;
        let _ = writeln!(svg, "<path class=\"bar\" d=\"M{x:.1} {:.1}v16\"/>", y + 1.0);
        right_edge = right_edge.max(x);
    }

    let digits = if median < 3.0 { 2 } else { 1 };
    let value = format!("{median:.digits$}{}", if is_met { "" } else { ", missed" });
    push_text(svg, "", right_edge + 6.0, y + 13.0, "start", &value);
}

/// Appends a `<text>` element.
fn push_text(svg: &mut String, class: &str, x: f64, y: f64, anchor: &str, text: &str) {
    let text = escape_xml(text);
    let _ = writeln!(
        svg,
        "<text class=\"{class}\" x=\"{x:.1}\" y=\"{y:.1}\" text-anchor=\"{anchor}\">{text}</text>"
    );
}

fn escape_xml(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}
