//! Tests the pages of `--html`. They must show the same values as the JSON output, and must be
//! legible in Chromium on a phone and on a desktop, in light and in dark mode.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::{copartition, scratch_dir, transcript};

/// The number of rows of a JSON list that the page must show. A page may omit later rows.
const MAX_CHECKED_ROWS: usize = 25;

/// Command lines, each with the JSON fields whose values must appear in its page. A `/` separates
/// the names of nested fields.
const PAGES: [(&str, &[&str]); 7] = [
    (
        "spread examples/data/flights.csv --key-field origin --weight-field count -n 12",
        &[
            "records",
            "keys",
            "min",
            "max",
            "per_partition/records",
            "per_partition/keys",
            "hot_keys/key",
            "hot_keys/records",
            "key_health/verdict",
        ],
    ),
    (
        "identify examples/data/purchases.ndjson -n 12 --by hour",
        &["sentence", "records", "keys", "parts/records"],
    ),
    ("split-keys examples/data/purchases.ndjson -n 12", &["records", "split_keys", "split/key"]),
    (
        "verify examples/data/payments.ndjson -n 12",
        &["records", "wrong_records", "mismatches/key", "elsewhere/keys", "fixes/like"],
    ),
    (
        "compare examples/data/orders.ndjson examples/data/payments.ndjson -n 12",
        &[
            "topics/name",
            "topics/keys",
            "topics/records",
            "comparisons/sentence",
            "comparisons/checks/found",
            "comparisons/different_keys/key",
        ],
    ),
    (
        "plan examples/data/flights.csv --key-field origin --weight-field count -n 12 --to 24",
        &["sentence", "records", "moved_records", "flows/records"],
    ),
    (
        "choose-key examples/data/flights.csv --weight-field count --entity origin",
        &["partitions", "keys/fields", "keys/sentence", "keys/distinct_keys"],
    ),
];

#[test]
fn every_page_shows_the_values_of_its_json_result() {
    let directory = scratch_dir("pages-values");
    let mut missing = Vec::new();
    for (command, fields) in PAGES {
        let (result, page) = run_with_page(command, &directory.join("page.html"));
        let text = strip_tags(&page);
        for field in fields {
            let values = values_at_path(&result, field);
            assert!(!values.is_empty(), "{command}: the JSON result has no {field}");
            for value in values {
                if !text.contains(&value) {
                    missing.push(format!("{command}: {field}: {value}"));
                }
            }
        }
    }
    assert!(missing.is_empty(), "not found in the page:\n{}", missing.join("\n"));
}

/// A window in which a page is measured.
struct Viewport {
    /// The width in pixels.
    width: u32,
    color_scheme: &'static str,
    /// The background color that the page must have in this color scheme.
    background: &'static str,
}

/// A phone and a desktop, each in light and in dark mode.
const VIEWPORTS: [Viewport; 4] = [
    Viewport { width: 390, color_scheme: "light", background: "rgb(255, 255, 255)" },
    Viewport { width: 390, color_scheme: "dark", background: "rgb(20, 24, 28)" },
    Viewport { width: 1280, color_scheme: "light", background: "rgb(255, 255, 255)" },
    Viewport { width: 1280, color_scheme: "dark", background: "rgb(20, 24, 28)" },
];

impl Viewport {
    /// Returns whether a measurement of `measure.js` is from this viewport, and shows a legible
    /// page: it needs no horizontal scrolling, has content, and has no text with low contrast.
    ///
    /// In a measurement, `width` is the window's width, `wide` the content's width, and `paper` the
    /// background color. `texts` counts the elements with text, and `faint` lists the texts with
    /// low contrast.
    fn is_satisfied_by(&self, measurement: &Value) -> bool {
        measurement["width"] == self.width
            && measurement["paper"] == self.background
            && measurement["wide"].as_u64().unwrap() <= self.width.into()
            && measurement["texts"].as_u64().unwrap() > 50
            && measurement["faint"].as_array().unwrap().is_empty()
    }
}

/// This test leaves screenshots in `target/tmp/pages/`.
#[test]
#[ignore = "needs chromium"]
fn every_page_fits_its_window_and_has_enough_contrast() {
    let directory = scratch_dir("pages");
    let failing_page = directory.join("wrong.html");
    std::fs::write(&failing_page, "<script>throw Error('seen')</script>").unwrap();
    let console = open_in_chromium(&failing_page).console;
    assert!(console.contains("seen"), "an error on the console must be detected, got {console:?}");

    let mut problems = Vec::new();
    for (command, _) in PAGES {
        let name = command.split(' ').next().unwrap();
        let (_, page) = run_with_page(command, &directory.join(format!("{name}-page.html")));
        let Rendered { dom, console } = open_in_chromium(&write_harness(&directory, name, &page));
        let measurements: Vec<Value> = strip_tags(&dom)
            .lines()
            .filter(|line| line.starts_with('{'))
            .map(|line| serde_json::from_str(line).unwrap())
            .collect();

        let earlier_problems = problems.len();
        for viewport in &VIEWPORTS {
            let satisfying = measurements.iter().filter(|value| viewport.is_satisfied_by(value));
            if satisfying.count() != 1 {
                let Viewport { width, color_scheme, .. } = viewport;
                problems.push(format!("{name}, {width} pixels, {color_scheme}: too wide or faint"));
            }
        }
        if !console.is_empty() || measurements.len() != VIEWPORTS.len() {
            problems.push(format!("{name}: console {console:?}"));
        }
        if problems.len() > earlier_problems {
            problems.push(format!("{name} measured: {measurements:#?}"));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Writes an HTML file that measures `page` in every viewport, and returns its path.
///
/// Each viewport is an iframe, because a browser window cannot be as narrow as a phone. The iframes
/// post their measurements as JSON, and the harness prints one per line. A last iframe loads the
/// unchanged `NAME-page.html`, so that its errors appear on the console.
fn write_harness(directory: &Path, name: &str, page: &str) -> PathBuf {
    // The page's Content Security Policy forbids scripts, so a copy without that tag is measured.
    let (before_policy, rest) = page.split_once("<meta http-equiv").unwrap();
    let (_, after_policy) = rest.split_once('>').unwrap();
    let script = include_str!("measure.js");
    let copy = format!("{before_policy}{after_policy}<script>{script}</script>");
    std::fs::write(directory.join(format!("{name}-copy.html")), copy).unwrap();

    let iframes = VIEWPORTS.map(|Viewport { width, color_scheme, .. }| {
        format!(
            "<iframe src='{name}-copy.html' width='{width}' height='2000' \
             style='border: 0; color-scheme: {color_scheme}'></iframe>\n"
        )
    });
    let harness = format!(
        "<!doctype html><body style='width: 3400px'><pre></pre><script>onmessage = ({{ data }}) => \
         document.querySelector('pre').append(data + '\\n')</script>\n{}\
         <iframe src='{name}-page.html'></iframe>",
        iframes.concat()
    );
    let path = directory.join(format!("{name}.html"));
    std::fs::write(&path, harness).unwrap();
    path
}

/// Runs `command` with `--format json --html PAGE`. Returns the JSON result and the page's HTML.
fn run_with_page(command: &str, page: &Path) -> (Value, String) {
    let words: Vec<&str> = command.split(' ').collect();
    let mut command = copartition(&words);
    let output = transcript::run(command.args(["--format", "json", "--html"]).arg(page), "");
    (serde_json::from_slice(&output.stdout).unwrap(), std::fs::read_to_string(page).unwrap())
}

/// Returns, as text, the strings and numbers at a path such as `hot_keys/key`. For a list on the
/// path, it follows the first [`MAX_CHECKED_ROWS`] rows.
fn values_at_path(value: &Value, path: &str) -> Vec<String> {
    match value {
        Value::Array(rows) => {
            rows.iter().take(MAX_CHECKED_ROWS).flat_map(|row| values_at_path(row, path)).collect()
        }
        Value::Object(fields) => {
            let (field, rest) = path.split_once('/').unwrap_or((path, ""));
            fields.get(field).map_or(Vec::new(), |value| values_at_path(value, rest))
        }
        Value::String(text) => vec![text.clone()],
        other => vec![other.to_string()],
    }
}

/// Returns the unescaped text of an HTML document, with a line feed in place of each tag.
fn strip_tags(html: &str) -> String {
    let text_after_tag =
        |piece: &str| piece.split_once('>').map_or(String::new(), |(_, text)| text.into());
    let text: Vec<String> = html.split('<').map(text_after_tag).collect();
    text.join("\n").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

/// A page after Chromium has loaded it.
struct Rendered {
    /// The page's HTML after its scripts have run.
    dom: String,
    /// The messages on the browser's console.
    console: String,
}

/// Loads a page in headless Chromium, and saves a screenshot next to the page's file.
fn open_in_chromium(page: &Path) -> Rendered {
    let mut chromium = Command::new("chromium");
    chromium
        .args(["--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars"])
        .args(["--no-first-run", "--disable-dev-shm-usage", "--enable-logging=stderr"])
        .arg(format!("--user-data-dir={}", page.with_file_name("profile").display()))
        .arg(format!("--screenshot={}", page.with_extension("png").display()))
        .args(["--window-size=3420,2020", "--dump-dom"])
        .arg(format!("file://{}", page.display()));
    let output = transcript::run(&mut chromium, "");
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{stderr}");
    let console: Vec<&str> = stderr.lines().filter(|line| line.contains("CONSOLE")).collect();
    Rendered { dom: String::from_utf8(output.stdout).unwrap(), console: console.join("\n") }
}
