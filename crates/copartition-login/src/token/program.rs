//! Runs the token's program within limits of time and output.

use std::io::Read;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

const MOST_BYTES: usize = 64 << 10;
pub(super) const POLL_EVERY: Duration = Duration::from_millis(10);
const TRY_IT: &str = "run it yourself to see its messages";

/// Returns what a program prints. An error continues a sentence that starts with the program's name.
pub(super) fn run(
    program: &str,
    arguments: &[String],
    timeout: Duration,
    is_cancelled: &mut dyn FnMut() -> bool,
) -> Result<Vec<u8>, String> {
    let mut command = Command::new(program);
    // Its own messages are not shown, since a trace or a log may have the token.
    command.args(arguments).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
    #[cfg(unix)]
    let _guard = super::guard::Guard::prepare(&mut command);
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
    let (started, mut printed) = (Instant::now(), None);
    let why = loop {
        printed = printed.or_else(|| receiver.try_recv().ok());
        if let Some(printed) = &printed {
            if printed.len() > MOST_BYTES {
                break format!(
                    "must print at most {MOST_BYTES} bytes, got more; print only the token and its expiry"
                );
            }
            match child.try_wait() {
                Ok(Some(status)) if status.success() => return Ok(printed.clone()),
                Ok(Some(status)) => return Err(format!("must succeed, got {status}; {TRY_IT}")),
                Err(why) => return Err(format!("has no exit status: {why}")),
                Ok(None) => {}
            }
        }
        if started.elapsed() > timeout || is_cancelled() {
            let seconds = timeout.as_secs();
            break format!(
                "must end within {seconds} s, with all that it starts, and was stopped; {TRY_IT}, or raise --timeout"
            );
        }
        thread::sleep(POLL_EVERY);
    };
    stop(child);
    Err(why)
}

fn stop(mut child: Child) {
    #[cfg(unix)]
    // SAFETY: the call takes no pointer. Nobody has waited for the child, so the id is still its group's.
    unsafe {
        libc::killpg(child.id().cast_signed(), libc::SIGKILL);
    }
    // A program that runs as another user cannot be stopped, and a wait would never end.
    if child.kill().is_ok() {
        let _ = child.wait();
    }
}

/// Whether a word can be shown as a program's name. By mistake, it may be `NAME=SECRET` or the token itself.
pub(super) fn is_plain_name(word: &str) -> bool {
    const LONGEST_NAME: usize = 32;
    !word.contains('=') && word.split(['/', '\\']).all(|name| name.len() <= LONGEST_NAME)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_program_gets_the_signals_that_the_calling_thread_blocks() {
        let as_librdkafka = thread::spawn(|| {
            let mut all = std::mem::MaybeUninit::uninit();
            // SAFETY: the first call fills the set, which the second reads.
            unsafe {
                libc::sigfillset(all.as_mut_ptr());
                libc::pthread_sigmask(libc::SIG_SETMASK, all.as_ptr(), std::ptr::null_mut());
            }
            run("sh", &["-c".into(), "kill $$".into()], Duration::MAX, &mut || false)
        });
        let ran = as_librdkafka.join().expect("the thread ends");
        assert!(ran.is_err_and(|why| why.contains("SIGTERM")));
    }
}
