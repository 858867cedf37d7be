//! Makes sure that the token program does not outlive this process, however this process ends.

use std::io::{self, PipeWriter, Write};
use std::mem::MaybeUninit;
use std::os::unix::process::CommandExt;
use std::process::{self, Child, Command, Stdio};
use std::ptr;
use std::sync::Arc;

/// The watchdog's shell script. The first `read` receives the id of the program's process group.
/// The second `read` returns when the pipe closes, which happens when this process ends.
const WATCHDOG_SCRIPT: &str = r#"read group && { read nothing; kill -s KILL -- "-$group"; }"#;

/// A shell process that kills the token program's process group if this process ends before the
/// `Watchdog` is dropped.
///
/// A signal handler cannot do this: in the topic copier the handlers belong to Python, and SIGKILL
/// cannot be handled. Linux's `PR_SET_PDEATHSIG` would leave the program's children running.
pub(super) struct Watchdog {
    shell: Child,
    /// The write end of the shell's standard input.
    pipe: Arc<PipeWriter>,
}

impl Watchdog {
    /// Starts a watchdog, and configures `program` to run under it, in a new process group and with
    /// no signals blocked. Returns `None` on a system without `/bin/sh`, where the program runs
    /// without a watchdog.
    pub(super) fn prepare(program: &mut Command) -> Option<Self> {
        let watchdog = Self::start().ok();
        let pipe = watchdog.as_ref().map(|watchdog| Arc::clone(&watchdog.pipe));
        let before_exec = move || {
            // The child sends its group id itself, so that it never runs unwatched. The id of a new
            // process group equals the id of its first process.
            if let Some(mut pipe) = pipe.as_deref() {
                let _ = writeln!(pipe, "{}", process::id());
            }
            unblock_signals();
            Ok(())
        };

        // In its own group, a script can be killed together with the programs that it has started.
        program.process_group(0);
        // SAFETY: `pre_exec` requires a closure that is safe to run between fork and exec.
        // `before_exec` takes no lock and allocates nothing: it only writes to a pipe and sets the
        // signal mask.
        unsafe { program.pre_exec(before_exec) };
        watchdog
    }

    /// Spawns the shell that runs [`WATCHDOG_SCRIPT`].
    fn start() -> io::Result<Self> {
        let (reader, writer) = io::pipe()?;
        let mut shell = Command::new("/bin/sh");
        // The shell gets its own process group, because in ours Ctrl-C would end it too.
        shell.args(["-c", WATCHDOG_SCRIPT]).env_clear().process_group(0);
        shell.stdin(reader).stdout(Stdio::null()).stderr(Stdio::null());
        Ok(Self { shell: shell.spawn()?, pipe: Arc::new(writer) })
    }
}

impl Drop for Watchdog {
    /// Kills the shell before its pipe closes, so that it does not kill the program's group. A
    /// program that succeeds may leave an agent running on purpose.
    fn drop(&mut self) {
        let _ = self.shell.kill().and_then(|()| self.shell.wait());
    }
}

/// Clears the signal mask. Tokens are renewed on a thread of librdkafka that blocks all signals,
/// and a child process inherits that mask.
fn unblock_signals() {
    let mut empty_set = MaybeUninit::uninit();
    // SAFETY: `sigprocmask` requires an initialized signal set, and `sigemptyset` has initialized
    // `empty_set` by then. The pointer for the old mask may be null.
    unsafe {
        libc::sigemptyset(empty_set.as_mut_ptr());
        libc::sigprocmask(libc::SIG_SETMASK, empty_set.as_ptr(), ptr::null_mut());
    }
}
