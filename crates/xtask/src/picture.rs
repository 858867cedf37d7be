//! `cargo xtask picture`: takes the README's screenshots of an HTML report, in light and dark mode.

use crate::error::{Error, Result};
use crate::files::{create_directory, write};
use crate::process::run;
use crate::tools;
use crate::workspace::Workspace;

/// The CLI arguments that produce the report. The output path follows them.
const REPORT_ARGUMENTS: &str =
    "identify examples/data/purchases.ndjson -n 12 --by header:service --html";

/// The width of the screenshot in pixels.
const WIDTH: u32 = 820;

/// The height of the screenshot in pixels, which cuts the report off above its numbered steps.
const HEIGHT: u32 = 905;

/// Writes `docs/report-light.png` and `docs/report-dark.png`.
pub fn take_screenshots(workspace: &Workspace) -> Result {
    let chromium = tools::find_chromium()?;
    workspace.build(&["--package", "copartition-cli"])?;
    let directory = workspace.target_path("picture");
    create_directory(&directory)?;

    // The example data was written by two partitioners, which the CLI reports with exit code 1.
    let mut identify = workspace.command(workspace.artifact_path("copartition"));
    identify.args(REPORT_ARGUMENTS.split(' ')).arg(directory.join("report.html"));
    let output = identify.output().map_err(|error| Error::with_context("copartition", error))?;
    if output.status.code() != Some(1) {
        return Err(format!("two partitioners must be found, got {}", output.status).into());
    }

    for scheme in ["light", "dark"] {
        // Embed the report in an iframe, because a page inherits the color scheme of its frame.
        let html = format!(
            "<!doctype html><body style='margin: 0'><iframe src='report.html' width='{WIDTH}' \
             height='{HEIGHT}' style='border: 0; display: block; color-scheme: {scheme}'></iframe>"
        );
        let page = directory.join(format!("{scheme}.html"));
        write(&page, html)?;

        let screenshot = workspace.path(&format!("docs/report-{scheme}.png"));
        run(workspace
            .command(&chromium)
            .args(["--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars"])
            .args(["--no-first-run", "--disable-dev-shm-usage"])
            .arg(format!("--user-data-dir={}", directory.join("profile").display()))
            .arg(format!("--screenshot={}", screenshot.display()))
            .arg(format!("--window-size={WIDTH},{HEIGHT}"))
            .arg(format!("file://{}", page.display())))?;
    }
    Ok(())
}
