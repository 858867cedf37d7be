//! A small thread pool that runs jobs on up to `MAX_THREADS` CPUs, and returns them in the order of
//! submission.

use std::collections::VecDeque;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread;

/// Worker threads that apply `work` to jobs of type `J`. The calling thread also runs jobs while it
/// would otherwise wait.
pub(super) struct WorkerPool<J> {
    queue: Arc<Queue<J>>,
    /// One channel for each submitted job, oldest first, on which the finished job comes back.
    results: VecDeque<Receiver<J>>,
    /// How many jobs may be submitted and not yet taken back.
    max_jobs: usize,
    work: fn(&mut J),
}

/// The state that all threads share.
struct Queue<J> {
    jobs: Mutex<PendingJobs<J>>,
    changed: Condvar,
}

/// The jobs that no thread has started, each with the channel for its result. It is `None` once the
/// pool has been dropped.
type PendingJobs<J> = Option<VecDeque<(J, SyncSender<J>)>>;

/// The most threads, including the caller's. One thread consumes all records, so further workers
/// would only wait for it.
const MAX_THREADS: usize = 8;

impl<J: Send + 'static> WorkerPool<J> {
    /// Starts the threads. Returns `None` if there is only one CPU, or no thread can be started.
    pub(super) fn start(work: fn(&mut J)) -> Option<Self> {
        let cpu_count = thread::available_parallelism().ok()?.get().min(MAX_THREADS);
        let jobs = Mutex::new(Some(VecDeque::new()));
        let queue = Arc::new(Queue { jobs, changed: Condvar::new() });
        let started = (1..cpu_count).map_while(|_| {
            let queue = Arc::clone(&queue);
            thread::Builder::new().spawn(move || while queue.run_next_job(work, true) {}).ok()
        });
        let threads = started.count();
        // Two jobs per worker and a few more keep the queue filled while the caller consumes
        // results.
        let max_jobs = 2 * threads + 3;
        (threads > 0).then(|| Self { queue, results: VecDeque::new(), max_jobs, work })
    }

    /// Returns whether another job should be submitted.
    pub(super) fn has_capacity(&self) -> bool {
        self.results.len() < self.max_jobs
    }

    /// Submits a job.
    pub(super) fn push(&mut self, job: J) {
        let (sender, result) = sync_channel(1);
        self.results.push_back(result);
        if let Some(jobs) = &mut *self.queue.lock() {
            jobs.push_back((job, sender));
        }
        self.queue.changed.notify_one();
    }

    /// Waits for the oldest job to finish, and returns it; `None` if no job was submitted.
    pub(super) fn pop(&mut self) -> Option<J> {
        let result = self.results.pop_front()?;
        loop {
            if let Ok(job) = result.try_recv() {
                return Some(job);
            }
            if !self.queue.run_next_job(self.work, false) {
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
    fn lock(&self) -> MutexGuard<'_, PendingJobs<J>> {
        self.jobs.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Runs the next pending job, and returns `false` if there is none. With `should_wait`, it
    /// first blocks until there is a job or the pool is dropped.
    fn run_next_job(&self, work: fn(&mut J), should_wait: bool) -> bool {
        let is_idle = |jobs: &mut PendingJobs<J>| {
            should_wait && jobs.as_ref().is_some_and(VecDeque::is_empty)
        };
        let jobs = self.changed.wait_while(self.lock(), is_idle);
        let next =
            jobs.unwrap_or_else(PoisonError::into_inner).as_mut().and_then(VecDeque::pop_front);
        let Some((mut job, sender)) = next else { return false };
        work(&mut job);
        // After an error, nobody waits for the result.
        let _ = sender.send(job);
        true
    }
}
