//! `cargo xtask site`: builds the web site in `target/site`.
//!
//! Its front page is the interactive page from `site/`, which runs copartition in the browser as
//! WebAssembly. The other pages are the Markdown docs, rendered by the site generator Zensical.

use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf};

use crate::error::Result;
use crate::files::{copy, read, remove_directory, remove_file, write};
use crate::process::run;
use crate::workspace::Workspace;
use crate::{npm, virtualenv, wasm};

/// The interactive page's files that are published unchanged.
const COPIED_FILES: [&str; 2] = ["index.html", "icon.svg"];

/// The interactive page's files that are bundled with their imports and minified, to keep its first
/// load small.
const MINIFIED_FILES: [&str; 4] = ["page.css", "page.js", "worker.js", "service-worker.js"];

/// The interactive page's WebAssembly modules, each with its cargo options.
///
/// The first has every feature. The second is a small one for queries that involve no file. It only
/// hashes single keys, so it omits the large lookup tables, which are faster but do not compress.
const WASM_MODULES: [(&str, &[&str], &[&str]); 2] = [
    ("copartition.wasm", &[], &[]),
    (
        "copartition-keys.wasm",
        &["--no-default-features", "--features=copartition/small-tables", COMPACT_SHA2_OPTION],
        &MIN_SIZE_OPTIONS,
    ),
];

/// The cargo option that keeps the crate sha2 from unrolling its rounds, which would add 7 kB.
const COMPACT_SHA2_OPTION: &str =
    r#"--config=target.wasm32-unknown-unknown.rustflags=['--cfg=sha2_backend_soft="compact"']"#;

/// The rustc options for the module that the page waits for. A call is small in WebAssembly, so LLVM
/// inlines too much by default, and three optimizations of loops and loads add code too.
const MIN_SIZE_OPTIONS: [&str; 4] = [
    "-Cllvm-args=-inline-call-penalty=5",
    "-Cllvm-args=-disable-lsr",
    "-Cllvm-args=-disable-machine-licm",
    "-Cllvm-args=-enable-load-pre=false",
];

/// The README at the root of the checkout.
const README: &str = "README.md";

/// The README's name on the site. With its own name, it would replace the interactive page.
const README_ON_SITE: &str = "start.md";

/// Each code block language that can be shown in a tab, with the title of the tab.
const TAB_TITLES: [(&str, &str); 6] = [
    ("console", "Shell"),
    ("python", "Python"),
    ("pycon", "Python"),
    ("js", "Node.js"),
    ("c", "C"),
    ("rust", "Rust"),
];

/// Builds the whole site. A broken link in the docs is an error.
pub fn build(workspace: &Workspace) -> Result {
    let site = workspace.target_path("site");
    remove_directory(&site)?;
    build_docs(workspace)?;
    build_interactive_page(workspace, &site)
}

/// Writes the interactive page and its WebAssembly modules into `destination`.
fn build_interactive_page(workspace: &Workspace, destination: &Path) -> Result {
    for (file_name, options, rustc_options) in WASM_MODULES {
        let module = wasm::build(workspace, "copartition-wasm", options, rustc_options)?;
        copy(&module, &destination.join(file_name))?;
    }

    for file in COPIED_FILES {
        copy(&workspace.path("site").join(file), &destination.join(file))?;
    }
    let report_style = workspace.path("crates/copartition-analysis/src/report/style.css");
    let esbuild = npm::install_tools(workspace, "web")?.join("node_modules/.bin/esbuild");
    run(workspace
        .command(esbuild)
        .current_dir(workspace.path("site"))
        .args(MINIFIED_FILES)
        .arg(format!("report={}", report_style.display()))
        .args(["--bundle", "--minify", &format!("--outdir={}", destination.display())]))?;

    let example = workspace.path("examples/data/payments-switched.ndjson");
    copy(&example, &destination.join("example.ndjson"))
}

/// Renders the docs with Zensical.
fn build_docs(workspace: &Workspace) -> Result {
    collect_pages(workspace)?;
    copy(&workspace.path("site/docs.css"), &workspace.target_path("pages/docs.css"))?;

    // Zensical only writes below the directory of its configuration file.
    let configuration = workspace.target_path("zensical.toml");
    copy(&workspace.path("site/zensical.toml"), &configuration)?;
    let python = virtualenv::create_for_group(workspace, "site")?;
    let arguments = ["-m", "zensical", "build", "--strict", "--clean", "--config-file"];
    run(workspace.command(python).args(arguments).arg(configuration).env("NO_COLOR", "1"))?;

    // The links of this page are absolute, so they fail if the site is served under a path.
    remove_file(&workspace.target_path("site/404.html"))
}

/// Fills `target/pages` with every file that links and pictures lead to, starting at the two READMEs.
/// Markdown files are adapted for Zensical, and other files are copied unchanged.
fn collect_pages(workspace: &Workspace) -> Result {
    let root = workspace.path("");
    let destination = workspace.target_path("pages");
    remove_directory(&destination)?;

    let mut pending = vec![PathBuf::from(README), PathBuf::from("docs/README.md")];
    let mut seen: BTreeSet<PathBuf> = pending.iter().cloned().collect();
    while let Some(file) = pending.pop() {
        if file.extension().is_none_or(|extension| extension != "md") {
            copy(&root.join(&file), &destination.join(&file))?;
            continue;
        }

        let markdown = strip_fence_annotations(&read(&root.join(&file))?);
        // These languages mark the prompts of a session, so that only its commands are copied.
        let markdown = markdown.replace("```python\n>>> ", "```pycon\n>>> ");
        let markdown = group_into_tabs(&markdown.replace("```text\n$ ", "```console\n$ "));
        let directory = file.parent().unwrap_or(Path::new(""));
        let (markdown, linked_files) = rewrite_links(&markdown, &root, directory);
        for linked in
            linked_files.into_iter().chain(find_html_pictures(&markdown, &root, directory))
        {
            if seen.insert(linked.clone()) {
                pending.push(linked);
            }
        }

        let name = if file == Path::new(README) { Path::new(README_ON_SITE) } else { &file };
        write(&destination.join(name), markdown)?;
    }
    Ok(())
}

/// Redirects a page's links to the README to [`README_ON_SITE`]. Returns the new text, and the
/// files that the page links to. Those paths and the page's `directory` are relative to `root`.
fn rewrite_links(markdown: &str, root: &Path, directory: &Path) -> (String, Vec<PathBuf>) {
    // Every piece except the first starts with the target of a link.
    let mut pieces = markdown.split("](");
    let mut output = pieces.next().unwrap_or_default().to_owned();
    let mut linked_files = Vec::new();

    for piece in pieces {
        let target = piece.split([')', '#']).next().unwrap_or_default();
        let linked = normalize_path(&directory.join(target));
        let is_local_file = !target.is_empty() && root.join(&linked).is_file();

        output += "](";
        if is_local_file && linked == Path::new(README) {
            output += &piece.replacen(README, README_ON_SITE, 1);
        } else {
            output += piece;
        }
        if is_local_file {
            linked_files.push(linked);
        }
    }
    (output, linked_files)
}

/// Returns the files that a page's HTML elements show, such as those in a `<picture>`. Those paths
/// and the page's `directory` are relative to `root`.
fn find_html_pictures(markdown: &str, root: &Path, directory: &Path) -> Vec<PathBuf> {
    [" src=\"", " srcset=\""]
        .into_iter()
        .flat_map(|attribute| markdown.split(attribute).skip(1))
        .filter_map(|piece| piece.split_once('"'))
        .map(|(target, _)| normalize_path(&directory.join(target)))
        .filter(|picture| root.join(picture).is_file())
        .collect()
}

/// Resolves the `.` and `..` components of a relative path without accessing the file system.
fn normalize_path(path: &Path) -> PathBuf {
    let mut normalized = PathBuf::new();
    for component in path.components() {
        match component {
            Component::ParentDir => {
                normalized.pop();
            }
            Component::Normal(name) => normalized.push(name),
            _ => {}
        }
    }
    normalized
}

/// Removes everything after the language from the opening fence of each code block.
///
/// Our docs name the quoted file there. Zensical would not recognize such a fence, and would
/// mistake the block's closing fence for an opening one.
fn strip_fence_annotations(markdown: &str) -> String {
    let strip = |line: &str| match line.split_once(' ') {
        Some((fence, _)) if fence.starts_with("```") => format!("{fence}\n"),
        _ => format!("{line}\n"),
    };
    markdown.lines().map(strip).collect()
}

/// A fenced code block in a Markdown page.
struct CodeBlock<'a> {
    /// The text between the fences. Its first line is the language.
    contents: &'a str,
    /// The text between this block and the next one, or the end of the page.
    following_text: &'a str,
}

impl CodeBlock<'_> {
    /// Returns the title of the block's tab, or `None` if its language is never shown in a tab.
    fn tab_title(&self) -> Option<&'static str> {
        let language = self.contents.lines().next()?;
        TAB_TITLES.iter().find(|(name, _)| *name == language).map(|(_, title)| *title)
    }

    /// Returns whether `next` follows directly, and is shown as another tab of the same group.
    fn is_grouped_with(&self, next: &Self) -> bool {
        match (self.tab_title(), next.tab_title()) {
            (Some(title), Some(next_title)) => {
                title != next_title && self.following_text.trim().is_empty()
            }
            _ => false,
        }
    }
}

/// Turns each run of adjacent code blocks in different languages into a group of tabs.
fn group_into_tabs(markdown: &str) -> String {
    let mut pieces = markdown.split("```");
    let mut output = pieces.next().unwrap_or_default().to_owned();
    let mut blocks = Vec::new();
    while let (Some(contents), Some(following_text)) = (pieces.next(), pieces.next()) {
        blocks.push(CodeBlock { contents, following_text });
    }

    for group in blocks.chunk_by(CodeBlock::is_grouped_with) {
        for block in group {
            let fenced = format!("```{}```", block.contents);
            if group.len() > 1
                && let Some(title) = block.tab_title()
            {
                output += &format!("=== \"{title}\"\n\n    {}", fenced.replace('\n', "\n    "));
            } else {
                output += &fenced;
            }
            output += block.following_text;
        }
    }
    output
}
