//! Ties the life of the token's program to that of this process.

use std::io::{self, PipeWriter, Write};
use std::mem::MaybeUninit;
use std::os::unix::process::CommandExt;
use std::process::{self, Child, Command, Stdio};
use std::ptr;
use std::sync::Arc;

/// The second `read` returns when the pipe closes, which is when this process has ended.
const SCRIPT: &str = r#"read group && { read nothing; kill -s KILL -- "-$group"; }"#;

/// A second process, which kills the program's group if this process ends before the guard is dropped.
///
/// Signal handlers cannot do this, because they belong to Python in the copy, and SIGKILL has none.
/// Linux's `PR_SET_PDEATHSIG` would leave the program's children running.
pub(super) struct Watchdog {
    shell: Child,
    pipe: Arc<PipeWriter>,
}

impl Watchdog {
    /// Gives the program a process group and its signals, and guards that group. On a system without a
    /// shell, the program runs without a guard.
    pub(super) fn prepare(program: &mut Command) -> Option<Self> {
        let guard = Self::start().ok();
        let pipe = guard.as_ref().map(|guard| Arc::clone(&guard.pipe));
        let in_child = move || {
            // The child names its group itself, so that it is never running without a guard.
            if let Some(mut pipe) = pipe.as_deref() {
                let _ = writeln!(pipe, "{}", process::id());
            }
            unblock_signals();
            Ok(())
        };
        // In a group of its own, a script can be stopped together with the programs that it has started.
        program.process_group(0);
        // SAFETY: the closure takes no lock and allocates nothing, so it may run after a fork.
        unsafe { program.pre_exec(in_child) };
        guard
    }

    fn start() -> io::Result<Self> {
        let (reader, writer) = io::pipe()?;
        let mut shell = Command::new("/bin/sh");
        // In our own group, Ctrl-C would end the guard too.
        shell.args(["-c", SCRIPT]).env_clear().process_group(0);
        shell.stdin(reader).stdout(Stdio::null()).stderr(Stdio::null());
        Ok(Self { shell: shell.spawn()?, pipe: Arc::new(writer) })
    }
}

impl Drop for Watchdog {
    /// Ends the guard before its pipe closes, because a program that succeeds may leave an agent running.
    fn drop(&mut self) {
        let _ = self.shell.kill().and_then(|()| self.shell.wait());
    }
}

/// A renewal runs on a thread of librdkafka, which blocks all signals, and a child inherits that.
fn unblock_signals() {
    let mut none = MaybeUninit::uninit();
    // SAFETY: the first call initializes the set, which the second reads.
    unsafe {
        libc::sigemptyset(none.as_mut_ptr());
        libc::sigprocmask(libc::SIG_SETMASK, none.as_ptr(), ptr::null_mut());
    }
}
