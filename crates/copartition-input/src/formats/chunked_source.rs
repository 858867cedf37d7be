//! Reads a container chunk by chunk, on all cores where its chunks are independent.

use std::io::{ErrorKind, Read};
use std::mem;

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_LINE_BYTES;
use copartition_analysis::records::{Batch, RecordSource, SourceInfo};

use super::parser::{LineError, RecordParser};
use super::record_builder::RecordBuilder;
use super::worker_pool::WorkerPool;

const CHUNK: usize = 128 * 1024;

/// The records of a stream.
///
/// A chunk for another thread is cut at a line end. If a record goes on after it, the later chunks
/// started inside a record: their results are dropped, and the rest is read in this thread. They are also
/// dropped if a chunk changes how later ones are read, as a new header does. So the records are the same on any number of cores.
pub(super) struct ChunkedSource {
    name: String,
    input: Box<dyn Read>,
    /// What was read and is not yet parsed.
    unread: Buffer,
    is_end: bool,
    /// An error of the input, which comes after the records before it.
    failure: Option<Error>,
    is_done: bool,
    /// The line ends before the unread bytes.
    line: u64,
    container: Box<dyn RecordParser>,
    recorder: RecordBuilder,
    /// After how many more bytes threads are started; `None` if they are not.
    alone_for: Option<usize>,
    /// For how many bytes threads last paused.
    pause: usize,
    workers: Option<WorkerPool<Job>>,
    /// Finished jobs, whose memory is used again.
    spare: Vec<Job>,
}

#[derive(Default)]
struct Buffer {
    bytes: Vec<u8>,
    start: usize,
    end: usize,
}

struct Job {
    text: Buffer,
    line: u64,
    container: Box<dyn RecordParser>,
    recorder: RecordBuilder,
    batch: Batch,
    failure: Option<LineError>,
}

impl ChunkedSource {
    /// `line` is the number of lines before the input. Without `reads_ahead`, records are returned as
    /// soon as they have come.
    pub(super) fn new(
        name: &str,
        (input, line): (Box<dyn Read>, u64),
        container: Box<dyn RecordParser>,
        recorder: RecordBuilder,
        reads_ahead: bool,
    ) -> Self {
        Self {
            name: name.into(),
            input,
            unread: Buffer::default(),
            is_end: false,
            failure: None,
            is_done: false,
            line,
            container,
            recorder,
            alone_for: reads_ahead.then_some(2 * CHUNK),
            pause: CHUNK,
            workers: None,
            spare: Vec::new(),
        }
    }

    /// Reads until there are `least` unread bytes, or the input ends.
    fn fill(&mut self, least: usize) {
        let Buffer { bytes, start, end } = &mut self.unread;
        bytes.copy_within(*start..*end, 0);
        (*start, *end) = (0, *end - *start);
        bytes.resize(least.max(CHUNK).max(*end), 0);
        while *end < least && !self.is_end && self.failure.is_none() {
            match self.input.read(bytes.get_mut(*end..).unwrap_or_default()) {
                Ok(0) => self.is_end = true,
                Ok(read) => *end += read,
                Err(why) if why.kind() == ErrorKind::Interrupted => {}
                Err(why) => self.failure = Some(Error::in_source(&self.name, why)),
            }
        }
    }

    fn read_here(&mut self, batch: &mut Batch) -> Result<(), Error> {
        loop {
            let (text, mut sink) = (self.unread.text(), self.recorder.sink(batch, true));
            let read = self.container.parse_chunk(text, self.is_end, &mut self.line, &mut sink);
            let read = read.map_err(|(line, why)| Error::at_line(&self.name, line, why))?;
            let left = text.len() - read;
            self.unread.start += read;
            self.alone_for = self.alone_for.map(|bytes| bytes.saturating_sub(read));
            if self.is_end && left > 0 && read == 0 && batch.is_empty() {
                let what = self.container.unterminated_item();
                let why = format_args!("{what} must end, got the end of the input");
                return Err(Error::at_line(&self.name, self.line + 1, why));
            }
            self.is_done = self.is_end && left == 0;
            if self.is_done || !batch.is_empty() {
                return Ok(());
            }
            if let Some(why) = self.failure.take() {
                return Err(why);
            }
            if left >= MAX_LINE_BYTES {
                let what = self.container.unterminated_item();
                let why = format_args!("{what} must end within {MAX_LINE_BYTES} bytes, got more");
                return Err(Error::at_line(&self.name, self.line + 1, why));
            }
            // A long record is parsed again only after it has doubled, which keeps the time linear.
            self.fill(if left < 4096 { left + 1 } else { (2 * left).min(MAX_LINE_BYTES) });
        }
    }

    /// Cuts the next chunk for another thread; `None` if there is no whole one.
    fn next_job(&mut self) -> Option<Job> {
        let mut job = self.spare.pop().or_else(|| {
            let (container, recorder) = (self.container.fork()?, self.recorder.fork()?);
            let (text, batch) = (Buffer::default(), Batch::new());
            Some(Job { text, line: 0, container, recorder, batch, failure: None })
        })?;
        self.fill(CHUNK);
        let text = self.unread.text();
        // The rest of the buffer of a long record may have too many records for one batch.
        let last = memchr::memrchr(b'\n', text).filter(|_| text.len() <= CHUNK)?;
        let (whole, rest) = text.split_at(last + 1);
        job.line = self.line;
        self.line += memchr::memchr_iter(b'\n', whole).count() as u64;
        job.text.set(rest);
        mem::swap(&mut job.text, &mut self.unread);
        job.text.end = last + 1;
        Some(job)
    }

    /// Takes the records of the oldest job; `false` if there is no job.
    fn read_job(
        &mut self,
        workers: &mut WorkerPool<Job>,
        batch: &mut Batch,
    ) -> Result<bool, Error> {
        while workers.has_capacity() {
            let Some(job) = self.next_job() else { break };
            workers.push(job);
        }
        let Some(mut job) = workers.pop() else { return Ok(false) };
        mem::swap(batch, &mut job.batch);
        if let Some((line, why)) = job.failure.take() {
            return Err(Error::at_line(&self.name, line, why));
        }
        let has_new_topic = self.recorder.merge(&mut job.recorder);
        let has_changed =
            has_new_topic || job.container.state_version() != self.container.state_version();
        if job.text.text().is_empty() && job.container.fork().is_some() && !has_changed {
            self.spare.push(job);
            return Ok(true);
        }
        let mut rest = job.text.text().to_vec();
        while let Some(mut later) = workers.pop() {
            later.text.start = 0;
            rest.extend_from_slice(later.text.text());
        }
        rest.extend_from_slice(self.unread.text());
        self.unread.set(&rest);
        (self.container, self.line) = (job.container, job.line);
        // The pauses grow, so that an input that changes all the time wastes little work.
        self.pause = self.pause.saturating_mul(2);
        self.alone_for = has_changed.then_some(rest.len().saturating_add(self.pause));
        Ok(false)
    }
}

impl RecordSource for ChunkedSource {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        if self.is_done {
            return Ok(false);
        }
        if self
            .alone_for
            .take_if(|bytes| *bytes == 0 && !self.recorder.is_collecting_first_records())
            .is_some()
        {
            let forks = self.container.fork().zip(self.recorder.fork());
            self.workers = forks.and_then(|_| WorkerPool::start(Job::work));
        }
        if let Some(mut workers) = self.workers.take() {
            match self.read_job(&mut workers, batch)? {
                true => self.workers = Some(workers),
                false => self.spare.clear(),
            }
            if self.workers.is_some() || !batch.is_empty() {
                return Ok(true);
            }
        }
        self.read_here(batch)?;
        Ok(!self.is_done || !batch.is_empty())
    }

    fn info(&self) -> SourceInfo<'_> {
        self.recorder.describe(&self.name, self.container.warnings())
    }
}

impl Job {
    fn work(&mut self) {
        self.batch.clear();
        let mut sink = self.recorder.sink(&mut self.batch, false);
        match self.container.parse_chunk(self.text.text(), false, &mut self.line, &mut sink) {
            Ok(read) => self.text.start += read,
            Err(at) => self.failure = Some(at),
        }
    }
}

impl Buffer {
    fn text(&self) -> &[u8] {
        self.bytes.get(self.start..self.end).unwrap_or_default()
    }

    /// Keeps the length of the memory, so that it need not be filled with zeros again.
    fn set(&mut self, text: &[u8]) {
        self.bytes.resize(self.bytes.len().max(text.len()), 0);
        if let Some(start) = self.bytes.get_mut(..text.len()) {
            start.copy_from_slice(text);
        }
        (self.start, self.end) = (0, text.len());
    }
}
