//! Shows on a terminal how far an input is read.

use std::io::{self, Read};
use std::time::Duration;

use copartition_analysis::escape_invisible;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// Most inputs are read in less time, and a line would only flicker.
const DELAY: Duration = Duration::from_secs(1);

/// Shows how far an input is read, after the first second. The line is removed in the end.
pub(crate) struct Progress {
    bar: ProgressBar,
    /// Where the bar is drawn after the delay.
    target: Option<ProgressDrawTarget>,
}

impl Progress {
    /// Prints on stderr if that is a terminal; `length` is 0 if it is not known.
    pub(crate) fn new(name: &str, length: u64) -> Self {
        Self::with_target(name, length, ProgressDrawTarget::stderr_with_hz(5))
    }

    fn with_target(name: &str, length: u64, target: ProgressDrawTarget) -> Self {
        let style = ProgressStyle::with_template("{msg}: {percent} %, {eta} left");
        let bar = ProgressBar::with_draw_target(Some(length), ProgressDrawTarget::hidden())
            .with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
            .with_message(escape_invisible(name).into_owned());
        Self { bar, target: (length > 0).then_some(target) }
    }

    /// Sets how much is read.
    pub(crate) fn set_position(&mut self, read: u64) {
        if let Some(target) = self.target.take_if(|_| self.bar.elapsed() >= DELAY) {
            self.bar.set_draw_target(target);
        }
        self.bar.set_position(read);
    }
}

/// Reads a file, and shows the progress.
pub(crate) struct ProgressReader<R> {
    input: R,
    progress: Progress,
}

impl<R> ProgressReader<R> {
    /// `length` is the file's, 0 where it is not known.
    pub(crate) fn new(name: &str, length: u64, input: R) -> Self {
        Self { input, progress: Progress::new(name, length) }
    }
}

impl<R: Read> Read for ProgressReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.input.read(buffer)?;
        self.progress.set_position(self.progress.bar.position() + read as u64);
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use std::io::IsTerminal;

    use indicatif::InMemoryTerm;

    use super::*;

    /// A file of 100 bytes that has been read for this long, and its terminal.
    fn file(length: u64, elapsed: Duration) -> (ProgressReader<&'static [u8]>, InMemoryTerm) {
        let terminal = InMemoryTerm::new(5, 80);
        let target = ProgressDrawTarget::term_like(Box::new(terminal.clone()));
        let Progress { bar, target } = Progress::with_target("a\x1bb", length, target);
        let progress = Progress { bar: bar.with_elapsed(elapsed), target };
        (ProgressReader { input: &[b'x'; 100], progress }, terminal)
    }

    #[test]
    fn progress_is_shown_on_a_terminal_and_removed() -> io::Result<()> {
        let (mut file, terminal) = file(100, DELAY);
        for percent in [25, 50, 75, 100] {
            file.read_exact(&mut [0; 25])?;
            let line = terminal.contents();
            assert!(line.starts_with(&format!(r"a\u{{1b}}b: {percent} %, ")), "{line}");
            assert!(line.ends_with(" left"), "{line}");
        }
        drop(file);
        assert_eq!(terminal.contents(), "");
        Ok(())
    }

    #[test]
    fn progress_needs_time_a_terminal_and_a_length() -> io::Result<()> {
        let (mut early, terminal) = file(100, Duration::ZERO);
        early.read_exact(&mut [0; 25])?;
        // A busy machine may stop this test for longer than the delay.
        assert!(terminal.contents().is_empty() || early.progress.bar.elapsed() >= DELAY);

        let (mut without_length, terminal) = file(0, DELAY);
        without_length.read_exact(&mut [0; 25])?;
        assert_eq!(terminal.contents(), "");

        let is_hidden = Progress::new("a", 100).target.is_some_and(|target| target.is_hidden());
        assert!(is_hidden || io::stderr().is_terminal());
        Ok(())
    }
}
