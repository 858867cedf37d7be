//! Runs the token's program within limits of time and output.

use std::io::Read;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

const MOST_BYTES: usize = 64 << 10;
const TRY_IT: &str = "run it yourself to see its messages";

/// A program that has been started. Dropping it stops the program.
///
/// Each error continues a sentence that starts with the program's name.
pub(super) struct RunningProgram {
    child: Child,
    has_ended: bool,
    pub(super) started_at: Instant,
    receiver: mpsc::Receiver<Vec<u8>>,
    printed: Option<Vec<u8>>,
    #[cfg(unix)]
    _guard: Option<super::watchdog::Watchdog>,
}

impl RunningProgram {
    pub(super) fn start(program: &str, arguments: &[String]) -> Result<Self, String> {
        let mut command = Command::new(program);
        // Its own messages are not shown, since a trace or a log may have the token.
        command.args(arguments).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
        #[cfg(unix)]
        let _guard = super::watchdog::Watchdog::prepare(&mut command);
        let mut child = command.spawn().map_err(|why| {
            let way_out = match Path::new(program).is_file() {
                true => "a script needs a path such as ./NAME, a first line with #!, and chmod +x",
                false => "it runs without a shell, so put variables, ~ and pipes into a script",
            };
            format!("cannot be started: {why}; {way_out}")
        })?;
        let (sender, receiver) = mpsc::channel();
        if let Some(stdout) = child.stdout.take() {
            thread::spawn(move || {
                let mut printed = Vec::new();
                let read = stdout.take(MOST_BYTES as u64 + 1).read_to_end(&mut printed);
                sender.send(read.map_or(Vec::new(), |_| printed))
            });
        }
        Ok(Self {
            child,
            has_ended: false,
            started_at: Instant::now(),
            receiver,
            printed: None,
            #[cfg(unix)]
            _guard,
        })
    }

    /// Returns what the program has printed, or `None` if it is still running.
    pub(super) fn poll(&mut self, timeout: Duration) -> Result<Option<Vec<u8>>, String> {
        self.printed = self.printed.take().or_else(|| self.receiver.try_recv().ok());
        if let Some(printed) = &self.printed {
            if printed.len() > MOST_BYTES {
                return Err(format!(
                    "must print at most {MOST_BYTES} bytes, got more; print only the token and its expiry"
                ));
            }
            if let Some(status) = self.child.try_wait().transpose() {
                self.has_ended = true;
                return match status {
                    Ok(status) if status.success() => Ok(self.printed.take()),
                    Ok(status) => Err(format!("must succeed, got {status}; {TRY_IT}")),
                    Err(why) => Err(format!("has no exit status: {why}")),
                };
            }
        }
        if self.started_at.elapsed() > timeout {
            let seconds = timeout.as_secs();
            return Err(format!(
                "must end within {seconds} s, with all that it starts, and was stopped; {TRY_IT}, or raise --timeout"
            ));
        }
        Ok(None)
    }
}

impl Drop for RunningProgram {
    fn drop(&mut self) {
        if self.has_ended {
            return;
        }
        #[cfg(unix)]
        // SAFETY: the call takes no pointer. Nobody has waited for the child, so the id is still its group's.
        unsafe {
            libc::killpg(self.child.id().cast_signed(), libc::SIGKILL);
        }
        // A program that runs as another user cannot be stopped, and a wait would never end.
        if self.child.kill().is_ok() {
            let _ = self.child.wait();
        }
    }
}

/// Whether a word can be shown as a program's name. By mistake, it may be `NAME=SECRET` or the token itself.
pub(super) fn is_safe_to_display(word: &str) -> bool {
    const LONGEST_NAME: usize = 32;
    !word.contains('=') && word.split(['/', '\\']).all(|name| name.len() <= LONGEST_NAME)
}
