//! Benchmarks the partitioning of a single key in native code: Rust's `Rule::partition` and the C
//! library, each against librdkafka.
//!
//! Usage: `bench-single LIBRDKAFKA [LIBCOPARTITION]`, with the paths of the shared libraries.
//!
//! The output is the input of `bench-report`. After a line with librdkafka's version, each
//! tab-separated line has a hash function, a key size, an implementation, and its nanoseconds per
//! key in each round.
//!
//! Every implementation returns one of [`PARTITIONS`] partitions through a real function call that
//! the compiler cannot inline, even in Rust. librdkafka's partitioners take a topic argument, but
//! the ones measured here never use it.

#![expect(clippy::print_stdout, reason = "the rows are what this program is for")]

mod library;

use std::ffi::{CStr, c_char, c_int, c_void};
use std::hint::black_box;
use std::ptr::{null, null_mut};

use copartition::{PartitionCount, Rule};

use crate::library::{Library, RdkafkaPartitioner, librdkafka_version};

const PARTITIONS: u32 = 12;
/// The number of rounds per measurement. In each round every candidate runs once, on keys that it
/// has not seen recently.
const ROUNDS: usize = 120;
/// The maximum size of the keys in one sample, so that they stay in the cache after they are
/// loaded.
const MAX_SAMPLE_BYTES: usize = 256 << 10;

fn main() -> Result<(), String> {
    let mut arguments = std::env::args().skip(1);
    let librdkafka = Library::open(&arguments.next().ok_or("wanted the path of librdkafka")?)?;
    let copartition = arguments.next().map(|path| Library::open(&path)).transpose()?;
    println!("version\tlibrdkafka\t{}", librdkafka_version(&librdkafka)?);

    let libraries = (&librdkafka, copartition.as_ref());
    let mut murmur2 = create_candidates(libraries, "murmur2", &MURMUR2, |hash| hash & 0x7fff_ffff)?;
    murmur2.extend(copartition.as_ref().map(c_java_candidate).transpose()?);
    measure("murmur2", &murmur2)?;
    measure("crc32", &create_candidates(libraries, "crc32", &CRC32, |hash| hash)?)?;
    let absolute = |hash: u32| hash.cast_signed().unsigned_abs();
    measure("fnv1a", &create_candidates(libraries, "fnv1a-abs", &FNV1A, absolute)?)?;
    if let Some(library) = &copartition {
        measure_key_parts(library)?;
    }
    Ok(())
}

/// Times the partitioners that hash only a part of the key against `java`, which hashes all of it.
/// Each key has one separator, in its middle.
fn measure_key_parts(library: &Library) -> Result<(), String> {
    let create_candidate = |name: &'static CStr| {
        let label = name.to_str().map_err(|error| error.to_string())?;
        Ok::<_, String>(Candidate { name: label, ..c_partition_candidate(library, name)? })
    };
    let candidates = [
        create_candidate(c"java")?,
        create_candidate(c"java+before=:")?,
        create_candidate(c"java+after-last=:")?,
    ];
    let [java, before, after] = candidates.each_ref().map(|candidate| &candidate.call);

    for size in KeySize::ALL {
        let mut keys = size.generate_keys();
        for key in &mut keys {
            // Remove accidental separators, and make room for the one that is inserted below.
            key.iter_mut().filter(|byte| **byte == b':').for_each(|byte| *byte = b'x');
            key.pop();

            let (head, tail) = key.split_at(key.len() / 2);
            let expected = [java.partition(head), java.partition(tail)];
            key.insert(key.len() / 2, b':');
            if [before.partition(key), after.partition(key)] != expected {
                return Err(format!("a part of {key:?} is placed wrongly"));
            }
        }
        time_candidates("key part", size, &keys, &candidates);
    }
    Ok(())
}

/// The names under which the two libraries offer one hash function.
struct HashNames {
    /// The symbol of librdkafka's partitioner function.
    librdkafka: &'static CStr,
    /// The symbol of libcopartition's hash function.
    hash: &'static CStr,
    /// The name of our partitioner that gives the same partitions as librdkafka's function.
    partitioner: &'static CStr,
}

const MURMUR2: HashNames = HashNames {
    librdkafka: c"rd_kafka_msg_partitioner_murmur2",
    hash: c"cop_murmur2",
    partitioner: c"java",
};
const CRC32: HashNames = HashNames {
    librdkafka: c"rd_kafka_msg_partitioner_consistent",
    hash: c"cop_crc32",
    partitioner: c"librdkafka:consistent",
};
const FNV1A: HashNames = HashNames {
    librdkafka: c"rd_kafka_msg_partitioner_fnv1a",
    hash: c"cop_fnv1a",
    partitioner: c"librdkafka:fnv1a",
};

/// Returns the implementations to compare for one hash function, with librdkafka's first.
/// `to_positive` is the step that the partitioner applies to a hash before the modulo.
fn create_candidates(
    (librdkafka, copartition): (&Library, Option<&Library>),
    rule_name: &str,
    names: &HashNames,
    to_positive: impl Fn(u32) -> u32 + Copy + 'static,
) -> Result<Vec<Candidate>, String> {
    let mut candidates =
        vec![librdkafka_candidate(librdkafka, names.librdkafka)?, rule_candidate(rule_name)?];
    if let Some(library) = copartition {
        candidates.push(c_hash_candidate(library, names.hash, to_positive)?);
        candidates.push(c_partition_candidate(library, names.partitioner)?);
    }
    Ok(candidates)
}

/// Returns a candidate that calls the core's [`Rule::partition`] directly.
fn rule_candidate(name: &str) -> Result<Candidate, String> {
    // `black_box` keeps the rule from being inlined into the loop, so that it is a real call like
    // the other candidates.
    let rule = black_box(Rule::named(name).ok_or_else(|| format!("no rule {name}"))?);
    let partitions = PartitionCount::new(black_box(PARTITIONS)).ok_or("not a partition count")?;
    Ok(Candidate::new("Rule::partition", move |key| rule.partition(key, partitions)))
}

/// Returns a candidate that calls one of librdkafka's partitioner functions.
fn librdkafka_candidate(library: &Library, name: &CStr) -> Result<Candidate, String> {
    // SAFETY: rdkafka.h declares each partitioner function with the type `RdkafkaPartitioner`.
    let call: RdkafkaPartitioner = unsafe { library.function(name)? };
    Ok(Candidate::new("librdkafka", move |key| {
        // SAFETY: the pointer and the length come from the slice `key`. These three partitioners
        // use neither the topic nor the opaque pointers, so those may be NULL.
        let partition = unsafe {
            let key_start = key.as_ptr().cast();
            call(null(), key_start, key.len(), PARTITIONS as i32, null_mut(), null_mut())
        };
        partition as u32
    }))
}

/// Returns a candidate that calls one of the C library's hash functions. It also reduces the hash
/// to a partition, because librdkafka exports no plain hash function to compare with.
fn c_hash_candidate(
    library: &Library,
    name: &'static CStr,
    to_positive: impl Fn(u32) -> u32 + Copy + 'static,
) -> Result<Candidate, String> {
    // SAFETY: copartition.h declares each hash function as `uint32_t cop_HASH(const void *data,
    // size_t len)`.
    let call: unsafe extern "C" fn(*const c_void, usize) -> u32 =
        unsafe { library.function(name)? };
    let partitions = black_box(PARTITIONS);
    Ok(Candidate::new(name.to_str().map_err(|error| error.to_string())?, move |key| {
        // SAFETY: the pointer and the length come from the slice `key`.
        let hash = unsafe { call(key.as_ptr().cast(), key.len()) };
        to_positive(hash) % partitions
    }))
}

/// Returns a candidate that calls the C library's `cop_partition_java`.
fn c_java_candidate(library: &Library) -> Result<Candidate, String> {
    // SAFETY: copartition.h declares the function with this type.
    let call: unsafe extern "C" fn(*const c_void, usize, i32, *mut i32) -> c_int =
        unsafe { library.function(c"cop_partition_java")? };
    Ok(Candidate::new("cop_partition_java", move |key| {
        let mut partition = -1;
        // SAFETY: the pointer and the length come from the slice `key`, and `partition` is writable.
        let status =
            unsafe { call(key.as_ptr().cast(), key.len(), PARTITIONS as i32, &raw mut partition) };
        if status == 0 { partition as u32 } else { u32::MAX }
    }))
}

/// Returns a candidate that calls the C library's `cop_partition`.
fn c_partition_candidate(library: &Library, partitioner: &CStr) -> Result<Candidate, String> {
    type Find = unsafe extern "C" fn(*const c_char) -> *const c_void;
    type Partition =
        unsafe extern "C" fn(*const c_void, *const c_void, usize, i32, *mut i32) -> c_int;
    // SAFETY: copartition.h declares the two functions with the types `Find` and `Partition`.
    let (find, call) = unsafe {
        let find: Find = library.function(c"cop_partitioner_find")?;
        let call: Partition = library.function(c"cop_partition")?;
        (find, call)
    };
    // SAFETY: `partitioner` is a `CStr`, so it is NUL-terminated.
    let handle = unsafe { find(partitioner.as_ptr()) };
    if handle.is_null() {
        return Err(format!("cop_partitioner_find does not know {partitioner:?}"));
    }
    Ok(Candidate::new("cop_partition", move |key| {
        let mut partition = -1;
        // SAFETY: `handle` is a non-NULL result of `cop_partitioner_find`, which is static data.
        // The pointer and the length come from the slice `key`, and `partition` is writable.
        let status = unsafe {
            let key_start = key.as_ptr().cast();
            call(handle, key_start, key.len(), PARTITIONS as i32, &raw mut partition)
        };
        if status == 0 { partition as u32 } else { u32::MAX }
    }))
}

/// A named implementation to time, which returns the partition of a key.
struct Candidate {
    name: &'static str,
    call: Box<dyn TimedCall>,
}

impl Candidate {
    fn new(name: &'static str, call: impl Fn(&[u8]) -> u32 + 'static) -> Self {
        Self { name, call: Box::new(call) }
    }
}

/// A partition function together with its timing loop. The loop is compiled separately for each
/// function, so that no dynamic dispatch is timed.
trait TimedCall {
    fn partition(&self, key: &[u8]) -> u32;
    fn nanoseconds_per_key(&self, keys: &[Vec<u8>]) -> f64;
}

impl<F: Fn(&[u8]) -> u32> TimedCall for F {
    fn partition(&self, key: &[u8]) -> u32 {
        self(key)
    }

    fn nanoseconds_per_key(&self, keys: &[Vec<u8>]) -> f64 {
        let started = thread_cpu_nanoseconds();
        let mut sum = 0_u32;
        for key in keys {
            sum = sum.wrapping_add(self(key));
        }
        black_box(sum);
        (thread_cpu_nanoseconds() - started) / keys.len() as f64
    }
}

/// Measures the candidates of one hash function at every key size.
fn measure(hash: &str, candidates: &[Candidate]) -> Result<(), String> {
    for size in KeySize::ALL {
        measure_size(hash, size, candidates)?;
    }
    Ok(())
}

/// Checks that all candidates agree with the first one on every key, and then times them.
fn measure_size(hash: &str, size: KeySize, candidates: &[Candidate]) -> Result<(), String> {
    let keys = size.generate_keys();
    let Some(reference) = candidates.first() else { return Ok(()) };
    for candidate in candidates {
        let differs =
            |key: &&Vec<u8>| candidate.call.partition(key) != reference.call.partition(key);
        if let Some(key) = keys.iter().find(differs) {
            return Err(format!("{hash}: {} is wrong about {key:?}", candidate.name));
        }
    }
    time_candidates(hash, size, &keys, candidates);
    Ok(())
}

/// Times the candidates in rounds, rotating their order, and prints one line for each.
fn time_candidates(hash: &str, size: KeySize, keys: &[Vec<u8>], candidates: &[Candidate]) {
    let keys_per_sample =
        (MAX_SAMPLE_BYTES / (size.max_length() + size_of::<Vec<u8>>())).min(keys.len());
    let mut sample_keys = keys.chunks_exact(keys_per_sample).cycle();
    let mut samples = vec![Vec::with_capacity(ROUNDS); candidates.len()];
    for round in 0..ROUNDS {
        for turn in 0..candidates.len() {
            let index = (round + turn) % candidates.len();
            let (Some(candidate), Some(samples)) = (candidates.get(index), samples.get_mut(index))
            else {
                continue;
            };
            let Some(keys) = sample_keys.next() else { continue };
            // Loads the keys into the cache, without training the branch predictor.
            black_box(keys.iter().flatten().fold(0_u8, |sum, byte| sum ^ byte));
            samples.push(candidate.call.nanoseconds_per_key(keys));
        }
    }

    for (candidate, samples) in candidates.iter().zip(samples) {
        let samples: Vec<String> = samples.iter().map(|sample| format!("{sample:.3}")).collect();
        println!("{hash}\t{}\t{}\t{}", size.name(), candidate.name, samples.join(","));
    }
}

/// The length of the keys in a measurement.
#[derive(Clone, Copy)]
enum KeySize {
    Bytes(usize),
    /// A random length from 4 to 40 bytes.
    Mixed,
}

impl KeySize {
    const ALL: [Self; 7] = [
        Self::Bytes(4),
        Self::Bytes(8),
        Self::Bytes(16),
        Self::Bytes(36),
        Self::Bytes(100),
        Self::Bytes(1000),
        Self::Mixed,
    ];

    fn name(self) -> String {
        match self {
            Self::Bytes(size) => size.to_string(),
            Self::Mixed => "mixed".into(),
        }
    }

    fn max_length(self) -> usize {
        match self {
            Self::Bytes(size) => size,
            Self::Mixed => 40,
        }
    }

    /// Generates the same random keys in every run. There are more of them than a branch predictor
    /// can memorize.
    fn generate_keys(self) -> Vec<Vec<u8>> {
        let mut rng = Rng(0x2545_f491_4f6c_dd1d);
        let count = if self.max_length() > 100 { 8_192 } else { 131_072 };
        let mut key = || {
            let size = match self {
                Self::Bytes(size) => size,
                Self::Mixed => 4 + rng.next() % 37,
            };
            (0..size).map(|_| rng.next() as u8).collect()
        };
        (0..count).map(|_| key()).collect()
    }
}

/// Marsaglia's xorshift64 pseudorandom number generator. It returns the upper half of its state.
struct Rng(u64);

impl Rng {
    fn next(&mut self) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 32) as usize
    }
}

/// Returns the CPU time of this thread, which unlike elapsed time excludes other processes.
fn thread_cpu_nanoseconds() -> f64 {
    let mut time = libc::timespec { tv_sec: 0, tv_nsec: 0 };
    // SAFETY: `clock_gettime` needs a writable `timespec`, and `time` is a live local variable.
    unsafe { libc::clock_gettime(libc::CLOCK_THREAD_CPUTIME_ID, &raw mut time) };
    time.tv_sec as f64 * 1e9 + time.tv_nsec as f64
}
