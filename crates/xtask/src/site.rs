//! The web site: the page that answers in the browser, and the docs.

use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf};

use crate::workspace::{Result, Workspace, copy, read, remove_directory, run, write};
use crate::{npm, virtualenv, wasm};

/// The page's files that are published unchanged.
const COPIED_FILES: [&str; 2] = ["index.html", "icon.svg"];

/// The page's files that are published without comments and whitespace, to keep its first load small.
const MINIFIED_FILES: [&str; 4] = ["page.css", "page.js", "worker.js", "service-worker.js"];

/// Writes the site to `target/site`. A broken link in the docs is an error.
pub fn make(workspace: &Workspace) -> Result {
    let site = workspace.target_path("site");
    remove_directory(&site)?;
    docs(workspace)?;
    page(workspace, &site)
}

/// The module with every question, and the small one for those without a file, with its options.
/// The small one hashes a single key, and tables for speed do not compress.
const MODULES: [(&str, &[&str]); 2] = [
    ("copartition.wasm", &[]),
    ("copartition-keys.wasm", &["--no-default-features", "--features=copartition/small-tables"]),
];

/// Writes the page and its modules into a folder.
pub fn page(workspace: &Workspace, into: &Path) -> Result {
    for (module, options) in MODULES {
        let built = wasm::build(workspace, "copartition-wasm", options)?;
        copy(&built, &into.join(module))?;
    }
    for file in COPIED_FILES {
        copy(&workspace.path("site").join(file), &into.join(file))?;
    }
    let esbuild = npm::install_tools(workspace, "web")?.join("node_modules/.bin/esbuild");
    run(workspace
        .command(esbuild)
        .current_dir(workspace.path("site"))
        .args(MINIFIED_FILES)
        .args(["--minify-whitespace", &format!("--outdir={}", into.display())]))?;
    let reports = "crates/copartition-analysis/src/report/style.css";
    copy(&workspace.path(reports), &into.join("report.css"))?;
    copy(&workspace.path("examples/data/payments-switched.ndjson"), &into.join("example.ndjson"))
}

/// Builds the docs, with the pages and files of the checkout that they link to.
fn docs(workspace: &Workspace) -> Result {
    let (root, pages) = (workspace.path(""), workspace.target_path("pages"));
    remove_directory(&pages)?;
    let mut waiting = vec![PathBuf::from(FRONT), PathBuf::from("docs/README.md")];
    let mut seen: BTreeSet<PathBuf> = waiting.iter().cloned().collect();
    while let Some(page) = waiting.pop() {
        if page.extension().is_none_or(|extension| extension != "md") {
            copy(&root.join(&page), &pages.join(&page))?;
            continue;
        }
        let folder = page.parent().unwrap_or(Path::new(""));
        let text = with_tabs(&with_plain_fences(&read(&root.join(&page))?));
        let mut parts = text.split("](");
        let mut written = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let path = part.split([')', '#']).next().unwrap_or_default();
            let linked = inside(&folder.join(path));
            written += "](";
            if path.is_empty() || !root.join(&linked).is_file() {
                written += part;
                continue;
            }
            written += &match linked == Path::new(FRONT) {
                true => part.replacen(FRONT, FRONT_ON_SITE, 1),
                false => part.to_owned(),
            };
            if seen.insert(linked.clone()) {
                waiting.push(linked);
            }
        }
        let page = if page == Path::new(FRONT) { Path::new(FRONT_ON_SITE) } else { &page };
        write(&pages.join(page), written)?;
    }
    // It only writes below the folder of its configuration.
    let configuration = workspace.target_path("zensical.toml");
    copy(&workspace.path("site/zensical.toml"), &configuration)?;
    let python = virtualenv::with_tools(workspace, "site")?;
    let build = ["-m", "zensical", "build", "--strict", "--clean", "--config-file"];
    run(workspace.command(python).args(build).arg(configuration).env("NO_COLOR", "1"))
}

/// The front of the checkout. That of the site is the page which answers.
const FRONT: &str = "README.md";
const FRONT_ON_SITE: &str = "start.md";

/// A path without `..`.
fn inside(path: &Path) -> PathBuf {
    let mut inside = PathBuf::new();
    for component in path.components() {
        match component {
            Component::ParentDir => drop(inside.pop()),
            Component::Normal(name) => inside.push(name),
            _ => {}
        }
    }
    inside
}

/// Leaves only the language behind the fence of a code block. The docs also name the file that a block
/// quotes there, and the generator would then miss the block's start and read its end as one.
fn with_plain_fences(page: &str) -> String {
    let plain = |line: &str| match line.split_once(' ') {
        Some((fence, _)) if fence.starts_with("```") => format!("{fence}\n"),
        _ => format!("{line}\n"),
    };
    page.lines().map(plain).collect()
}

/// The languages of blocks, and the names of their tabs.
const TABS: [(&str, &str); 5] =
    [("console", "Shell"), ("python", "Python"), ("js", "Node.js"), ("c", "C"), ("rust", "Rust")];

/// Makes tabs of blocks in different languages that follow each other without text between them.
fn with_tabs(page: &str) -> String {
    let tab =
        |block: &str| TABS.iter().find(|(language, _)| block.lines().next() == Some(language));
    let mut parts = page.split("```");
    let mut written = parts.next().unwrap_or_default().to_owned();
    // Each block with the text after it.
    let blocks: Vec<_> = std::iter::from_fn(|| parts.next().zip(parts.next())).collect();
    let groups = blocks.chunk_by(|(one, between), (next, _)| {
        between.trim().is_empty() && tab(one).zip(tab(next)).is_some_and(|(one, next)| one != next)
    });
    for group in groups {
        for (block, after) in group {
            let fenced = format!("```{block}```");
            written += &match tab(block).filter(|_| group.len() > 1) {
                Some((_, name)) => {
                    format!("=== \"{name}\"\n\n    {}", fenced.replace('\n', "\n    "))
                }
                None => fenced,
            };
            written += after;
        }
    }
    written
}
