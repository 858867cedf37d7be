//! Renders a Sankey diagram of how records move between partitions, for the HTML report of `plan`.
//!
//! The partitions before the change are nodes on the left, and those after it are nodes on the
//! right. Each flow is a ribbon between two nodes, whose thickness is proportional to its records.
//! The diagram is three SVG elements side by side, so that only the ribbons stretch with the page.
//! All lengths are in CSS pixels.

use std::collections::BTreeMap;

use super::PartitionFlow;
use super::charts::render_swatch;

/// The combined thickness of all ribbons. Labels and gaps make the diagram taller than this.
const TOTAL_THICKNESS: f64 = 420.0;
/// The thickness at which even the smallest flow is drawn.
const MIN_RIBBON_THICKNESS: f64 = 0.3;
/// The height that a node's label needs.
const LABEL_HEIGHT: f64 = 17.0;
/// The vertical space between two nodes.
const NODE_GAP: f64 = 5.0;
/// The space above the first node. At least as much is left below the last.
const MARGIN: f64 = 1.0;

/// One of the two columns of nodes.
#[derive(Clone, Copy)]
enum Side {
    /// The partitions before the change.
    Left,
    /// The partitions after the change.
    Right,
}

/// A partition on one side of the diagram, drawn as a vertical bar with a label.
struct Node {
    partition: u32,
    records: u64,
    /// The y coordinate of the bar's upper edge.
    top: f64,
    bar_height: f64,
    /// The height reserved for the node, which includes room for its label and a gap.
    slot_height: f64,
    /// How much of `bar_height` the ribbons attached so far cover.
    used_height: f64,
}

/// Renders the diagram with its legend.
pub(super) fn render_flows(flows: &[PartitionFlow]) -> String {
    let total_records = flows.iter().map(|flow| flow.records as f64).sum::<f64>().max(1.0);
    let pixels_per_record = TOTAL_THICKNESS / total_records;
    let mut sources = lay_out_nodes(flows, Side::Left, pixels_per_record);
    let mut targets = lay_out_nodes(flows, Side::Right, pixels_per_record);
    let bottom = |nodes: &[Node]| nodes.last().map_or(0.0, |node| node.top + node.slot_height);
    let height = bottom(&sources).max(bottom(&targets)) + 2.0 * MARGIN;

    let mut ribbons = String::new();
    for flow in flows {
        let thickness = flow.records as f64 * pixels_per_record;
        let left_top = attach_ribbon(&mut sources, flow.from, thickness);
        let right_top = attach_ribbon(&mut targets, flow.to, thickness);
        let left_bottom = left_top + thickness.max(MIN_RIBBON_THICKNESS);
        let right_bottom = right_top + thickness.max(MIN_RIBBON_THICKNESS);
        let class = if flow.from == flow.to { "stays" } else { "moves" };
        // The path is a Bézier curve from x = 0 to x = 100 along the upper edge, a line down, and a
        // curve back along the lower edge.
        ribbons += &format!(
            "<path class=\"{class}\" d=\"M0 {left_top:.1}\
             C50 {left_top:.1} 50 {right_top:.1} 100 {right_top:.1}V{right_bottom:.1}\
             C50 {right_bottom:.1} 50 {left_bottom:.1} 0 {left_bottom:.1}Z\">\
             <title>{} to {}: {} records, {} keys</title></path>\n",
            flow.from, flow.to, flow.records, flow.keys,
        );
    }

    format!(
        "<p class=\"legend\"><span>{}moves</span> <span>{}stays</span></p>\n\
         <div class=\"flow-heads\"><span>before</span><span>after</span></div>\n\
         <div class=\"flows\" role=\"img\" aria-label=\"records from each partition to each\">\n{}\
         <svg class=\"ribbons\" height=\"{height:.0}\" viewBox=\"0 0 100 {height:.1}\" \
         preserveAspectRatio=\"none\">\n{ribbons}</svg>\n{}</div>\n",
        render_swatch("moves"),
        render_swatch("stays"),
        render_nodes(&sources, Side::Left, height),
        render_nodes(&targets, Side::Right, height),
    )
}

/// Stacks the partitions of one side from top to bottom, in ascending order.
fn lay_out_nodes(flows: &[PartitionFlow], side: Side, pixels_per_record: f64) -> Vec<Node> {
    let mut records_by_partition = BTreeMap::<u32, u64>::new();
    for flow in flows {
        let partition = match side {
            Side::Left => flow.from,
            Side::Right => flow.to,
        };
        *records_by_partition.entry(partition).or_default() += flow.records;
    }

    let mut nodes = Vec::new();
    let mut slot_top = MARGIN;
    for (partition, records) in records_by_partition {
        let bar_height = records as f64 * pixels_per_record;
        let slot_height = bar_height.max(LABEL_HEIGHT) + NODE_GAP;
        // A bar that is shorter than its label is centered beside the label.
        let top = slot_top + (slot_height - NODE_GAP - bar_height) / 2.0;
        slot_top += slot_height;
        nodes.push(Node { partition, records, top, bar_height, slot_height, used_height: 0.0 });
    }
    nodes
}

/// Reserves room for a ribbon on a partition's bar, and returns the y coordinate of the ribbon's
/// upper edge.
fn attach_ribbon(nodes: &mut [Node], partition: u32, thickness: f64) -> f64 {
    let Some(node) = nodes.iter_mut().find(|node| node.partition == partition) else { return 0.0 };
    let top = node.top + node.used_height;
    node.used_height += thickness;
    top
}

/// Renders one side's bars, each labeled with its partition and its number of records.
fn render_nodes(nodes: &[Node], side: Side, height: f64) -> String {
    const BAR_WIDTH: f64 = 4.0;
    const DIGIT_WIDTH: f64 = 8.0;
    /// The width for everything but the digits: the bar and the spaces.
    const PADDING: f64 = 30.0;
    /// The distance of a label from the ribbons.
    const LABEL_OFFSET: f64 = 10.0;
    /// The distance from the middle of a label down to its baseline.
    const BASELINE_OFFSET: f64 = 4.5;

    let digits = |node: &Node| node.partition.to_string().len() + node.records.to_string().len();
    let width = PADDING + DIGIT_WIDTH * nodes.iter().map(digits).max().unwrap_or(0) as f64;
    let (bar_x, label_x, anchor) = match side {
        Side::Left => (width - BAR_WIDTH, width - LABEL_OFFSET, "end"),
        Side::Right => (0.0, LABEL_OFFSET, "start"),
    };

    let mut elements = String::new();
    for node in nodes {
        let records = format!("<tspan class=\"dim\">{}</tspan>", node.records);
        let label = match side {
            Side::Left => format!("{records} &#160;{}", node.partition),
            Side::Right => format!("{}&#160; {records}", node.partition),
        };
        elements += &format!(
            "<rect class=\"node\" x=\"{bar_x}\" y=\"{:.1}\" width=\"{BAR_WIDTH}\" \
             height=\"{:.1}\"/>\
             <text x=\"{label_x}\" y=\"{:.1}\" text-anchor=\"{anchor}\">{label}</text>\n",
            node.top,
            node.bar_height.max(1.0),
            node.top + node.bar_height / 2.0 + BASELINE_OFFSET,
        );
    }
    format!("<svg width=\"{width}\" height=\"{height:.0}\">\n{elements}</svg>\n")
}
