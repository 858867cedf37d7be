//! Bars and flows as drawings, with the numbers beside them as text.
//!
//! Text is HTML, so that it stays readable on a phone. Only shapes are stretched to the width of
//! the page.

use super::escape::escaped;
use super::{
    Bar, BarChart, MAX_SHOWN_PARTITIONS, PartitionFlow, StackedBarChart, TimelineLane,
    format_percent, format_time_to_minute,
};
use crate::order;

/// A row of a table for each bar, so that numbers are aligned and screen readers can read them.
pub(super) fn bars(bars: &BarChart) -> String {
    let most = bars.bars.iter().map(|bar| bar.value).max().unwrap_or(0) as f64;
    let most =
        most.max(bars.expected_range.map_or(0.0, |(_, most)| most)).max(bars.mean.unwrap_or(0.0));
    let to_percent = |amount: f64| amount / most.max(1.0) * 100.0;
    let behind = bars.expected_range.map_or(String::new(), |(low, high)| {
        let (low, high) = (to_percent(low), to_percent(high));
        format!(
            "<rect class=\"expected\" x=\"{low:.2}%\" width=\"{:.2}%\" height=\"100%\"/>",
            (high - low).max(0.5)
        )
    });
    let line = bars.mean.map_or(String::new(), |mean| {
        let at = to_percent(mean);
        format!("<line class=\"mean\" x1=\"{at:.2}%\" x2=\"{at:.2}%\" y1=\"0\" y2=\"100%\"/>")
    });
    let class = if bars.has_long_labels { "bars named" } else { "bars" };
    let mut text = format!("<table class=\"{class}\">\n<thead><tr>");
    let name = escaped(bars.label_heading);
    text += &match bars.has_long_labels {
        true => format!("<th scope=\"col\">{name}</th>"),
        false => format!("<th class=\"number\" scope=\"col\">{name}</th><td></td>"),
    };
    for head in [bars.value_heading, bars.note_heading] {
        text += &format!("<th scope=\"col\" class=\"number\">{}</th>", escaped(head));
    }
    text += "</tr></thead>\n<tbody>\n";
    let mut shown: Vec<&Bar> = bars.bars.iter().collect();
    if shown.len() > MAX_SHOWN_PARTITIONS {
        order::sort_descending_by(&mut shown, |bar| bar.value);
    }
    let left_out = shown.split_off(shown.len().min(MAX_SHOWN_PARTITIONS));
    for bar in shown {
        let name = escaped(&bar.label);
        text += &match bars.has_long_labels {
            true => format!(
                "<tr class=\"name\"><th scope=\"row\" class=\"key\" colspan=\"3\">{name}</th>\
                 </tr>\n<tr>"
            ),
            false => format!("<tr><th scope=\"row\" class=\"number\">{name}</th>"),
        };
        text += &format!(
            "<td class=\"plot\"><svg aria-hidden=\"true\">{behind}<rect class=\"amount\" y=\"25%\" \
             width=\"{:.2}%\" height=\"50%\"/>{line}</svg></td><td class=\"number\">{}</td>\
             <td class=\"number dim\">{}</td></tr>\n",
            to_percent(bar.value as f64),
            bar.value,
            escaped(&bar.note),
        );
    }
    text += "</tbody>\n</table>\n";
    match legend(bars, &left_out) {
        legend if legend.is_empty() => text,
        legend => text + &format!("<p>{}</p>\n", escaped(&legend.join(" "))),
    }
}

/// Explains what is drawn behind the bars, and which bars are left out.
fn legend(bars: &BarChart, left_out: &[&Bar]) -> Vec<String> {
    let mean = bars.mean.map(|mean| format!("The line is the mean, {mean:.1}."));
    let expected = bars.expected_range.map(|(fewest, most)| {
        let of = [bars.value_heading, bars.label_heading].join(" per ");
        format!("The band is what is expected (95 %): {fewest:.0} to {most:.0} {of}.")
    });
    let rest = left_out.first().zip(left_out.last()).map(|(most, fewest)| {
        format!(
            "These are the {MAX_SHOWN_PARTITIONS} fullest of {} {}s; the other {} have {} to {} {} each.",
            bars.bars.len(),
            bars.label_heading,
            left_out.len(),
            fewest.value,
            most.value,
            bars.value_heading,
        )
    });
    [mean, expected, rest].into_iter().flatten().collect()
}

/// A bar as wide as the page for each label, divided into its parts.
pub(super) fn stacks(stacks: &StackedBarChart) -> String {
    let mut text = String::from("<p class=\"legend\">");
    for (i, part) in stacks.series.iter().enumerate() {
        text += &format!("<span>{}{}</span> ", swatch(part_class(stacks, i)), escaped(part));
    }
    text += "</p>\n<ul class=\"stacks\">\n";
    for (label, amounts) in &stacks.rows {
        let all = amounts.iter().sum::<u64>();
        let share = |amount: u64| amount as f64 / all.max(1) as f64;
        let (mut bar, mut shares, mut at) = (String::new(), Vec::new(), 0.0);
        for (i, (amount, part)) in amounts.iter().zip(&stacks.series).enumerate() {
            let wide = share(*amount) * 100.0;
            if *amount > 0 {
                bar += &format!(
                    "<rect class=\"{}\" x=\"{at:.2}%\" width=\"{wide:.2}%\" height=\"100%\"/>",
                    part_class(stacks, i)
                );
                shares.push(format!("{} {}", format_percent(share(*amount)), escaped(part)));
            }
            at += wide;
        }
        text += &format!(
            "<li><div class=\"label\"><b>{}</b><span>{all}</span></div>\
             <svg aria-hidden=\"true\">{bar}</svg><div class=\"dim\">{}</div></li>\n",
            escaped(label),
            shares.join(", "),
        );
    }
    text + "</ul>\n"
}

/// A bar for each writer, from its first record to its last, on one axis of time.
pub(super) fn lanes(lanes: &[TimelineLane]) -> String {
    /// A single record must be visible too, in percent of the axis.
    const NARROWEST: f64 = 1.0;
    let start = lanes.iter().map(|lane| lane.first.min(lane.last)).min().unwrap_or(0) as f64;
    let end = lanes.iter().map(|lane| lane.first.max(lane.last)).max().unwrap_or(0) as f64;
    let to_percent =
        |time: i64| (time as f64 - start) / (end - start).max(1.0) * (100.0 - NARROWEST);
    let items = lanes.iter().map(|TimelineLane { name, first, last }| {
        format!(
            "<li><div class=\"label\"><b>{}</b><span class=\"dim\">{} to {}</span></div>\
             <svg aria-hidden=\"true\"><rect class=\"rest\" width=\"100%\" height=\"100%\"/>\
             <rect class=\"amount\" x=\"{:.2}%\" width=\"{:.2}%\" height=\"100%\"/></svg></li>\n",
            escaped(name),
            format_time_to_minute(*first),
            format_time_to_minute(*last),
            to_percent(*first.min(last)),
            (to_percent(*last) - to_percent(*first)).abs() + NARROWEST,
        )
    });
    format!("<ul class=\"stacks\">\n{}</ul>\n", items.collect::<String>())
}

/// The last part is the rest.
fn part_class(stacks: &StackedBarChart, i: usize) -> String {
    if i + 1 == stacks.series.len() { "rest".into() } else { format!("part-{}", i % 6) }
}

fn swatch(class: String) -> String {
    format!(
        "<svg aria-hidden=\"true\"><rect class=\"{class}\" width=\"100%\" height=\"100%\"/></svg>"
    )
}

/// The smallest height of a name, in pixels of the page.
const LINE: f64 = 17.0;
const GAP: f64 = 5.0;
/// The height of the drawing before names need more room.
const HEIGHT: f64 = 420.0;

/// A ribbon for each flow, from the partitions before on the left to those after on the right.
pub(super) fn flows(flows: &[PartitionFlow]) -> String {
    let all = flows.iter().map(|flow| flow.records as f64).sum::<f64>().max(1.0);
    let scale = HEIGHT / all;
    let mut froms = nodes(flows, |flow| flow.from, scale);
    let mut tos = nodes(flows, |flow| flow.to, scale);
    let bottom = |nodes: &[Node]| nodes.last().map_or(0.0, |node| node.top + node.slot);
    let height = bottom(&froms).max(bottom(&tos)) + 2.0;
    let mut ribbons = String::new();
    for flow in flows {
        let wide = flow.records as f64 * scale;
        let (from, to) = (attach(&mut froms, flow.from, wide), attach(&mut tos, flow.to, wide));
        let (from_end, to_end) = (from + wide.max(0.3), to + wide.max(0.3));
        let class = if flow.from == flow.to { "stays" } else { "moves" };
        ribbons += &format!(
            "<path class=\"{class}\" d=\"M0 {from:.1}C50 {from:.1} 50 {to:.1} 100 {to:.1}V\
             {to_end:.1}C50 {to_end:.1} 50 {from_end:.1} 0 {from_end:.1}Z\"><title>{} to {}: {} \
             records, {} keys</title></path>\n",
            flow.from, flow.to, flow.records, flow.keys,
        );
    }
    let digits = |node: &Node| node.partition.to_string().len() + node.amount.to_string().len();
    let names = |nodes: &[Node], is_left: bool| {
        let wide = 30.0 + 8.0 * nodes.iter().map(digits).max().unwrap_or(0) as f64;
        let (bar, name, anchor) = match is_left {
            true => (wide - 4.0, wide - 10.0, "end"),
            false => (0.0, 10.0, "start"),
        };
        let names = nodes.iter().map(|node| {
            let amount = format!("<tspan class=\"dim\">{}</tspan>", node.amount);
            let text = match is_left {
                true => format!("{amount} &#160;{}", node.partition),
                false => format!("{}&#160; {amount}", node.partition),
            };
            format!(
                "<rect class=\"node\" x=\"{bar}\" y=\"{:.1}\" width=\"4\" height=\"{:.1}\"/>\
                 <text x=\"{name}\" y=\"{:.1}\" text-anchor=\"{anchor}\">{text}</text>\n",
                node.top,
                node.tall.max(1.0),
                node.top + node.tall / 2.0 + 4.5,
            )
        });
        let names = names.collect::<String>();
        format!("<svg width=\"{wide}\" height=\"{height:.0}\">\n{names}</svg>\n")
    };
    format!(
        "<p class=\"legend\"><span>{}moves</span> <span>{}stays</span></p>\n\
         <div class=\"flow-heads\"><span>before</span><span>after</span></div>\n\
         <div class=\"flows\" role=\"img\" aria-label=\"records from each partition to each\">\n{}\
         <svg class=\"ribbons\" height=\"{height:.0}\" viewBox=\"0 0 100 {height:.1}\" \
         preserveAspectRatio=\"none\">\n{ribbons}</svg>\n{}</div>\n",
        swatch("moves".into()),
        swatch("stays".into()),
        names(&froms, true),
        names(&tos, false),
    )
}

/// A partition beside the ribbons.
struct Node {
    partition: u32,
    amount: u64,
    /// The bar starts at `top` and is `tall` pixels high. `slot` includes room for its name and a
    /// gap.
    top: f64,
    slot: f64,
    tall: f64,
    /// How much of its height the ribbons so far take.
    taken: f64,
}

/// The partitions on one side, in their order, one below the other.
fn nodes(flows: &[PartitionFlow], side: impl Fn(&PartitionFlow) -> u32, scale: f64) -> Vec<Node> {
    let mut sums = std::collections::BTreeMap::<u32, u64>::new();
    for flow in flows {
        *sums.entry(side(flow)).or_default() += flow.records;
    }
    let mut y = 1.0;
    let node = |(partition, amount): (u32, u64)| {
        let tall = amount as f64 * scale;
        let slot = tall.max(LINE) + GAP;
        let top = y + (slot - GAP - tall) / 2.0;
        y += slot;
        Node { partition, amount, top, slot, tall, taken: 0.0 }
    };
    sums.into_iter().map(node).collect()
}

/// Reserves room for a ribbon at a partition's bar, and returns the ribbon's upper edge.
fn attach(nodes: &mut [Node], partition: u32, wide: f64) -> f64 {
    let Some(node) = nodes.iter_mut().find(|node| node.partition == partition) else { return 0.0 };
    let top = node.top + node.taken;
    node.taken += wide;
    top
}
