//! Does jobs on all cores, and returns them in their order.

use std::collections::VecDeque;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread;

/// The threads beside the caller's. The caller also does jobs while it would wait.
pub(super) struct WorkerPool<J> {
    queue: Arc<Queue<J>>,
    results: VecDeque<Receiver<J>>,
    most_jobs: usize,
    work: fn(&mut J),
}

struct Queue<J> {
    jobs: Mutex<Waiting<J>>,
    changed: Condvar,
}

/// The jobs that nobody has started; `None` after the end.
type Waiting<J> = Option<VecDeque<(J, SyncSender<J>)>>;

/// One thread looks at all records, so more than this would only wait for it.
const MOST_THREADS: usize = 8;

impl<J: Send + 'static> WorkerPool<J> {
    /// Starts the threads; `None` if there is one core, or no thread can be started.
    pub(super) fn start(work: fn(&mut J)) -> Option<Self> {
        let cores = thread::available_parallelism().ok()?.get().min(MOST_THREADS);
        let jobs = Mutex::new(Some(VecDeque::new()));
        let queue = Arc::new(Queue { jobs, changed: Condvar::new() });
        let started = (1..cores).map_while(|_| {
            let queue = Arc::clone(&queue);
            thread::Builder::new().spawn(move || while queue.work_on_one(work, true) {}).ok()
        });
        let threads = started.count();
        let most_jobs = 2 * threads + 3;
        (threads > 0).then(|| Self { queue, results: VecDeque::new(), most_jobs, work })
    }

    pub(super) fn has_capacity(&self) -> bool {
        self.results.len() < self.most_jobs
    }

    pub(super) fn push(&mut self, job: J) {
        let (done, result) = sync_channel(1);
        self.results.push_back(result);
        if let Some(jobs) = &mut *self.queue.lock() {
            jobs.push_back((job, done));
        }
        self.queue.changed.notify_one();
    }

    /// Returns the oldest job when it is done; `None` if there is none.
    pub(super) fn pop(&mut self) -> Option<J> {
        let result = self.results.pop_front()?;
        loop {
            if let Ok(job) = result.try_recv() {
                return Some(job);
            }
            if !self.queue.work_on_one(self.work, false) {
                return Some(result.recv().expect("a thread that reads records has stopped"));
            }
        }
    }
}

impl<J> Drop for WorkerPool<J> {
    fn drop(&mut self) {
        *self.queue.lock() = None;
        self.queue.changed.notify_all();
    }
}

impl<J> Queue<J> {
    fn lock(&self) -> MutexGuard<'_, Waiting<J>> {
        self.jobs.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Does the next job; `false` if there is none.
    fn work_on_one(&self, work: fn(&mut J), waits: bool) -> bool {
        let is_idle =
            |jobs: &mut Waiting<J>| waits && jobs.as_ref().is_some_and(VecDeque::is_empty);
        let jobs = self.changed.wait_while(self.lock(), is_idle);
        let next =
            jobs.unwrap_or_else(PoisonError::into_inner).as_mut().and_then(VecDeque::pop_front);
        let Some((mut job, done)) = next else { return false };
        work(&mut job);
        // After an error nobody waits for the result.
        let _ = done.send(job);
        true
    }
}
