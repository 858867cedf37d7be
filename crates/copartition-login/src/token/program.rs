//! Runs the program of `--token-command` once, with limits on its time and its output.

use std::io::Read;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

/// The largest output that the program may print.
const MAX_OUTPUT_BYTES: usize = 64 << 10;

/// The hint for a program that fails. Its standard error is discarded, so we cannot show the cause.
const RUN_MANUALLY_HINT: &str = "run it yourself to see its error output";

/// A token program that has been started. Dropping this kills the program if it is still running.
///
/// Each error of this type is the rest of a sentence that starts with the program's name.
pub(super) struct RunningProgram {
    child: Child,
    /// Whether we have waited for the child. Its process id may then belong to another process.
    has_exited: bool,
    pub(super) started_at: Instant,
    /// Receives the program's standard output from the thread that reads it.
    output_receiver: mpsc::Receiver<Vec<u8>>,
    /// The standard output, once it is closed or has exceeded [`MAX_OUTPUT_BYTES`].
    output: Option<Vec<u8>>,
    #[cfg(unix)]
    _watchdog: Option<super::watchdog::Watchdog>,
}

impl RunningProgram {
    /// Starts the program without a shell, and a thread that collects its standard output.
    pub(super) fn start(program: &str, arguments: &[String]) -> Result<Self, String> {
        let mut command = Command::new(program);
        // Standard error is discarded, because a trace or a log message may contain the token.
        command.args(arguments).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
        #[cfg(unix)]
        let watchdog = super::watchdog::Watchdog::prepare(&mut command);

        let mut child = command.spawn().map_err(|error| {
            let hint = if Path::new(program).is_file() {
                "a script needs a path such as ./NAME, a first line with #!, and chmod +x"
            } else {
                "it runs without a shell, so put variables, ~ and pipes into a script"
            };
            format!("cannot be started: {error}; {hint}")
        })?;

        let (output_sender, output_receiver) = mpsc::channel();
        if let Some(stdout) = child.stdout.take() {
            thread::spawn(move || {
                let mut output = Vec::new();
                if stdout.take(MAX_OUTPUT_BYTES as u64 + 1).read_to_end(&mut output).is_err() {
                    output.clear();
                }
                output_sender.send(output)
            });
        }

        Ok(Self {
            child,
            has_exited: false,
            started_at: Instant::now(),
            output_receiver,
            output: None,
            #[cfg(unix)]
            _watchdog: watchdog,
        })
    }

    /// Returns the program's output if it has succeeded, or `None` if it is still running. This
    /// does not block.
    ///
    /// # Errors
    ///
    /// The program has failed, has printed too much, or has run for longer than `timeout`.
    pub(super) fn poll(&mut self, timeout: Duration) -> Result<Option<Vec<u8>>, String> {
        if self.output.is_none() {
            self.output = self.output_receiver.try_recv().ok();
        }

        if let Some(output) = &self.output {
            if output.len() > MAX_OUTPUT_BYTES {
                return Err(format!(
                    "printed more than {MAX_OUTPUT_BYTES} bytes; it must print only the token and \
                     its expiry"
                ));
            }
            if let Some(exit_status) = self.child.try_wait().transpose() {
                self.has_exited = true;
                return match exit_status {
                    Ok(status) if status.success() => Ok(self.output.take()),
                    Ok(status) => Err(format!("failed ({status}); {RUN_MANUALLY_HINT}")),
                    Err(error) => Err(format!("could not be checked for its exit status: {error}")),
                };
            }
        }

        if self.started_at.elapsed() > timeout {
            let seconds = timeout.as_secs();
            return Err(format!(
                "was stopped because it or a child process did not finish within {seconds} s; \
                 {RUN_MANUALLY_HINT}, or raise --timeout"
            ));
        }
        Ok(None)
    }
}

impl Drop for RunningProgram {
    fn drop(&mut self) {
        if self.has_exited {
            return;
        }

        #[cfg(unix)]
        // SAFETY: `killpg` takes no pointers. It signals the right group, because nobody has waited
        // for the child, so the child's id still names the child's process group.
        unsafe {
            libc::killpg(self.child.id().cast_signed(), libc::SIGKILL);
        }
        // A program that runs as another user cannot be killed, and waiting for it could block
        // forever.
        if self.child.kill().is_ok() {
            let _ = self.child.wait();
        }
    }
}

/// Returns whether the first word of a command is safe to show as the program's name.
///
/// By mistake, that word may be `NAME=SECRET` or the token itself. So `python3` is safe, but a word
/// with `=` or with a very long path component is not.
pub(super) fn is_safe_to_display(word: &str) -> bool {
    const MAX_COMPONENT_BYTES: usize = 32;
    let mut path_components = word.split(['/', '\\']);
    !word.contains('=') && path_components.all(|component| component.len() <= MAX_COMPONENT_BYTES)
}
