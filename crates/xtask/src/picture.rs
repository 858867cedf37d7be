//! The README's picture: a report of the command, in a browser in light and in dark mode.

use crate::tools;
use crate::workspace::{Result, Workspace, run, write};

const REPORT: &str = "identify examples/data/purchases.ndjson -n 12 --by header:service --html";
/// The picture ends above the numbered steps.
const SIZE: (u32, u32) = (820, 720);

/// Writes `docs/report-light.png` and `docs/report-dark.png`.
pub fn take(workspace: &Workspace) -> Result {
    let chromium = tools::chromium()?;
    workspace.build(&["--package", "copartition-cli"])?;
    let folder = workspace.target_path("picture");
    std::fs::create_dir_all(&folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    let mut identify = workspace.command(workspace.artifact_path("copartition"));
    identify.args(REPORT.split(' ')).arg(folder.join("report.html"));
    let done = identify.output().map_err(|why| format!("copartition: {why}"))?;
    if done.status.code() != Some(1) {
        return Err(format!("two partitioners must be found, got {}", done.status));
    }
    let (width, height) = SIZE;
    for scheme in ["light", "dark"] {
        // A page has the color scheme of its frame.
        let frame = format!(
            "<!doctype html><body style='margin: 0'><iframe src='report.html' width='{width}' \
             height='{height}' style='border: 0; display: block; color-scheme: {scheme}'></iframe>"
        );
        let page = folder.join(format!("{scheme}.html"));
        write(&page, frame)?;
        let picture = workspace.path(&format!("docs/report-{scheme}.png"));
        run(workspace
            .command(&chromium)
            .args(["--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars"])
            .args(["--no-first-run", "--disable-dev-shm-usage"])
            .arg(format!("--user-data-dir={}", folder.join("profile").display()))
            .arg(format!("--screenshot={}", picture.display()))
            .arg(format!("--window-size={width},{height}"))
            .arg(format!("file://{}", page.display())))?;
    }
    Ok(())
}
