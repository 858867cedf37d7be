//! Renders a report's charts as HTML with inline SVG.
//!
//! Labels and numbers keep their font size, so that they stay readable on a phone. Only the shapes
//! are stretched to the width of the page.

use super::escape::escape_html;
use super::{
    Bar, BarChart, MAX_SHOWN_PARTITIONS, StackedBarChart, TimelineLane, format_percent,
    format_time_to_minute,
};
use crate::order;

/// Renders a bar chart as a table with one row per bar, so that the numbers are aligned and screen
/// readers can read them.
pub(super) fn render_bar_chart(chart: &BarChart) -> String {
    let max_value = chart.bars.iter().map(|bar| bar.value).max().unwrap_or(0) as f64;
    let max_expected = chart.expected_range.map_or(0.0, |(_, high)| high);
    let axis_end = max_value.max(max_expected).max(chart.mean.unwrap_or(0.0));
    let to_percent = |value: f64| value / axis_end.max(1.0) * 100.0;

    // Every row repeats the band and the line, so that they appear to run through the whole chart.
    let expected_band = chart.expected_range.map_or(String::new(), |(low, high)| {
        const MIN_BAND_PERCENT: f64 = 0.5;
        let (low, high) = (to_percent(low), to_percent(high));
        format!(
            "<rect class=\"expected\" x=\"{low:.2}%\" width=\"{:.2}%\" height=\"100%\"/>",
            (high - low).max(MIN_BAND_PERCENT)
        )
    });
    let mean_line = chart.mean.map_or(String::new(), |mean| {
        let x = to_percent(mean);
        format!("<line class=\"mean\" x1=\"{x:.2}%\" x2=\"{x:.2}%\" y1=\"0\" y2=\"100%\"/>")
    });

    let mut shown: Vec<&Bar> = chart.bars.iter().collect();
    if shown.len() > MAX_SHOWN_PARTITIONS {
        order::sort_descending_by(&mut shown, |bar| bar.value);
    }
    let omitted = shown.split_off(shown.len().min(MAX_SHOWN_PARTITIONS));

    let mut html = render_bar_chart_header(chart);
    for bar in shown {
        let label = escape_html(&bar.label);
        html += &if chart.has_long_labels {
            format!(
                "<tr class=\"name\"><th scope=\"row\" class=\"key\" colspan=\"3\">{label}</th>\
                 </tr>\n<tr>"
            )
        } else {
            format!("<tr><th scope=\"row\" class=\"number\">{label}</th>")
        };
        html += &format!(
            "<td class=\"plot\"><svg aria-hidden=\"true\">{expected_band}\
             <rect class=\"amount\" y=\"25%\" width=\"{:.2}%\" height=\"50%\"/>{mean_line}\
             </svg></td><td class=\"number\">{}</td><td class=\"number dim\">{}</td></tr>\n",
            to_percent(bar.value as f64),
            bar.value,
            escape_html(&bar.note),
        );
    }
    html += "</tbody>\n</table>\n";

    let legend = describe_bar_chart(chart, &omitted);
    if !legend.is_empty() {
        html += &format!("<p>{}</p>\n", escape_html(&legend.join(" ")));
    }
    html
}

/// Renders the start of a bar chart's table, up to and including `<tbody>`.
fn render_bar_chart_header(chart: &BarChart) -> String {
    let class = if chart.has_long_labels { "bars named" } else { "bars" };
    let mut html = format!("<table class=\"{class}\">\n<thead><tr>");
    let label_heading = escape_html(chart.label_heading);
    html += &if chart.has_long_labels {
        format!("<th scope=\"col\">{label_heading}</th>")
    } else {
        format!("<th class=\"number\" scope=\"col\">{label_heading}</th><td></td>")
    };
    for heading in [chart.value_heading, chart.note_heading] {
        html += &format!("<th scope=\"col\" class=\"number\">{}</th>", escape_html(heading));
    }
    html + "</tr></thead>\n<tbody>\n"
}

/// Returns the sentences that explain the mean line, the band and the omitted bars. `omitted` is
/// sorted with the largest value first.
fn describe_bar_chart(chart: &BarChart, omitted: &[&Bar]) -> Vec<String> {
    let mut sentences = Vec::new();
    if let Some(mean) = chart.mean {
        sentences.push(format!("The line is the mean, {mean:.1}."));
    }
    if let Some((low, high)) = chart.expected_range {
        let unit = [chart.value_heading, chart.label_heading].join(" per ");
        sentences
            .push(format!("The band is the expected range (95 %): {low:.0} to {high:.0} {unit}."));
    }
    if let Some((largest, smallest)) = omitted.first().zip(omitted.last()) {
        sentences.push(format!(
            "These are the {MAX_SHOWN_PARTITIONS} fullest of {} {}s; the other {} have {} to {} {} \
             each.",
            chart.bars.len(),
            chart.label_heading,
            omitted.len(),
            smallest.value,
            largest.value,
            chart.value_heading,
        ));
    }
    sentences
}

/// Renders a legend, and then a full-width bar for each row, divided into its series.
pub(super) fn render_stacked_bar_chart(chart: &StackedBarChart) -> String {
    let mut html = String::from("<p class=\"legend\">");
    for (index, name) in chart.series.iter().enumerate() {
        let swatch = render_swatch(&series_class(chart, index));
        html += &format!("<span>{swatch}{}</span> ", escape_html(name));
    }
    html += "</p>\n<ul class=\"stacks\">\n";

    for (label, values) in &chart.rows {
        let total = values.iter().sum::<u64>();
        let mut segments = String::new();
        let mut captions = Vec::new();
        let mut x = 0.0;
        for (index, (value, name)) in values.iter().zip(&chart.series).enumerate() {
            let fraction = *value as f64 / total.max(1) as f64;
            let width = fraction * 100.0;
            if *value > 0 {
                segments += &format!(
                    "<rect class=\"{}\" x=\"{x:.2}%\" width=\"{width:.2}%\" height=\"100%\"/>",
                    series_class(chart, index)
                );
                captions.push(format!("{} {}", format_percent(fraction), escape_html(name)));
            }
            x += width;
        }
        html += &format!(
            "<li><div class=\"label\"><b>{}</b><span>{total}</span></div>\
             <svg aria-hidden=\"true\">{segments}</svg><div class=\"dim\">{}</div></li>\n",
            escape_html(label),
            captions.join(", "),
        );
    }
    html + "</ul>\n"
}

/// Returns the CSS class that colors a series. The last series is the remainder, and is gray.
fn series_class(chart: &StackedBarChart, index: usize) -> String {
    /// `style.css` defines the classes `part-0` to `part-5`.
    const COLOR_COUNT: usize = 6;
    let is_last = index + 1 == chart.series.len();
    if is_last { "rest".into() } else { format!("part-{}", index % COLOR_COUNT) }
}

/// Renders a legend's small square in the color of a CSS class.
pub(super) fn render_swatch(class: &str) -> String {
    format!(
        "<svg aria-hidden=\"true\"><rect class=\"{class}\" width=\"100%\" height=\"100%\"/></svg>"
    )
}

/// Renders a bar for each producer, from its first record to its last, on a shared time axis.
pub(super) fn render_timeline(lanes: &[TimelineLane]) -> String {
    /// The width that is added to every bar, in percent of the axis, so that a single record is
    /// visible.
    const MIN_BAR_PERCENT: f64 = 1.0;
    let start = lanes.iter().map(|lane| lane.first.min(lane.last)).min().unwrap_or(0) as f64;
    let end = lanes.iter().map(|lane| lane.first.max(lane.last)).max().unwrap_or(0) as f64;
    let to_percent =
        |time: i64| (time as f64 - start) / (end - start).max(1.0) * (100.0 - MIN_BAR_PERCENT);

    let items = lanes.iter().map(|TimelineLane { name, first, last }| {
        format!(
            "<li><div class=\"label\"><b>{}</b><span class=\"dim\">{} to {}</span></div>\
             <svg aria-hidden=\"true\"><rect class=\"rest\" width=\"100%\" height=\"100%\"/>\
             <rect class=\"amount\" x=\"{:.2}%\" width=\"{:.2}%\" height=\"100%\"/></svg></li>\n",
            escape_html(name),
            format_time_to_minute(*first),
            format_time_to_minute(*last),
            to_percent(*first.min(last)),
            (to_percent(*last) - to_percent(*first)).abs() + MIN_BAR_PERCENT,
        )
    });
    format!("<ul class=\"stacks\">\n{}</ul>\n", items.collect::<String>())
}
