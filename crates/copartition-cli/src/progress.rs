//! A progress line on stderr, shown while a large input is read.

use std::io::{self, Read};
use std::time::Duration;

use copartition_analysis::escape_invisible;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// How long to wait before the line appears. Most inputs are read sooner, and a line for them would
/// only flicker.
const DELAY: Duration = Duration::from_secs(1);

/// A progress line that appears after [`DELAY`], and is removed when this value is dropped.
pub(crate) struct Progress {
    bar: ProgressBar,
    /// Where the bar will be drawn. It is `None` once the bar is visible, or if it never will be.
    pending_target: Option<ProgressDrawTarget>,
}

impl Progress {
    /// Creates a progress line for the input `name`, whose size in any unit is `length`. Nothing is
    /// shown if stderr is not a terminal, or if `length` is 0, which means that it is unknown.
    pub(crate) fn new(name: &str, length: u64) -> Self {
        Self::with_target(name, length, ProgressDrawTarget::stderr_with_hz(5))
    }

    fn with_target(name: &str, length: u64, target: ProgressDrawTarget) -> Self {
        let style = ProgressStyle::with_template("{msg}: {percent} %, {eta} left");
        let bar = ProgressBar::with_draw_target(Some(length), ProgressDrawTarget::hidden())
            .with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
            .with_message(escape_invisible(name).into_owned());
        Self { bar, pending_target: (length > 0).then_some(target) }
    }

    /// Sets how much has been read, in the unit of the length.
    pub(crate) fn set_position(&mut self, position: u64) {
        if let Some(target) = self.pending_target.take_if(|_| self.bar.elapsed() >= DELAY) {
            self.bar.set_draw_target(target);
        }
        self.bar.set_position(position);
    }
}

/// A reader that shows how many of its bytes have been read.
pub(crate) struct ProgressReader<R> {
    inner: R,
    progress: Progress,
}

impl<R> ProgressReader<R> {
    /// Wraps `inner`, which has `length` bytes. A length of 0 means that it is unknown.
    pub(crate) fn new(name: &str, length: u64, inner: R) -> Self {
        Self { inner, progress: Progress::new(name, length) }
    }
}

impl<R: Read> Read for ProgressReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let bytes_read = self.inner.read(buffer)?;
        self.progress.set_position(self.progress.bar.position() + bytes_read as u64);
        Ok(bytes_read)
    }
}

#[cfg(test)]
mod tests {
    use std::io::IsTerminal;

    use indicatif::InMemoryTerm;

    use super::*;

    /// Returns a reader of 100 bytes and the terminal that it draws on. The reader is told that it
    /// has `length` bytes, and that `elapsed` has passed. Its name has an escape character.
    fn reader_with_terminal(
        length: u64,
        elapsed: Duration,
    ) -> (ProgressReader<&'static [u8]>, InMemoryTerm) {
        let terminal = InMemoryTerm::new(5, 80);
        let target = ProgressDrawTarget::term_like(Box::new(terminal.clone()));
        let Progress { bar, pending_target } = Progress::with_target("a\x1bb", length, target);
        let progress = Progress { bar: bar.with_elapsed(elapsed), pending_target };
        (ProgressReader { inner: &[b'x'; 100], progress }, terminal)
    }

    #[test]
    fn progress_is_shown_after_the_delay_and_removed_on_drop() -> io::Result<()> {
        let (mut file, terminal) = reader_with_terminal(100, DELAY);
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
    fn progress_is_hidden_before_the_delay_or_without_a_length_or_terminal() -> io::Result<()> {
        let (mut early, terminal) = reader_with_terminal(100, Duration::ZERO);
        early.read_exact(&mut [0; 25])?;
        // A busy machine may stop this test for longer than the delay.
        assert!(terminal.contents().is_empty() || early.progress.bar.elapsed() >= DELAY);

        let (mut without_length, terminal) = reader_with_terminal(0, DELAY);
        without_length.read_exact(&mut [0; 25])?;
        assert_eq!(terminal.contents(), "");

        let progress = Progress::new("a", 100);
        let is_hidden = progress.pending_target.is_some_and(|target| target.is_hidden());
        assert!(is_hidden || io::stderr().is_terminal());
        Ok(())
    }
}
