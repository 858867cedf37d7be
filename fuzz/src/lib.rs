//! What each fuzz target does with bytes that anybody may have chosen: whatever they are, the function
//! returns.
//!
//! `crates/copartition-cli/tests/command/corpus.rs` runs the same functions on the files of `corpus/`.

use std::ffi::{OsString, c_void};
use std::fs::{self, File};
use std::io::{self, Cursor};
use std::mem::MaybeUninit;
use std::path::Path;
use std::ptr::{null, null_mut};

use copartition::key::{KeyFormat, candidates};
use copartition::{Kernel, Keys, PARTITIONERS, PartitionCount, Validity, resolve};
use copartition_analysis::records::{LabelSource, RecordMetadata, RecordSource};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    Analysis, AnalysisResult, CheckConfigOptions, ChooseKeyOptions, KeyDisplay, KeyDisplayFormat,
    ObservedTopic, SimulatedAssigner, SpreadCounter, escape_invisible, find_split_keys,
    interpret_key, key_notes,
};
use copartition_capi as c;
use copartition_input::{
    InputFormat, KeyField, Properties, ReadOptions, ReadPurpose, detect, open, open_parquet,
    parse_settings,
};
use copartition_login::{KeyStore, parse_token};

/// A target: it gets bytes, and returns.
pub type Target = fn(&[u8]);

/// Every target, by its name in `fuzz_targets/` and in `corpus/`.
pub const TARGETS: [(&str, Target); 17] = [
    ("arguments", arguments),
    ("c_functions", c_functions),
    ("columns", columns),
    ("compressed", compressed),
    ("configuration", configuration),
    ("console_consumer", console_consumer),
    ("csv", csv),
    ("detected", detected),
    ("dump_log", dump_log),
    ("kcat", kcat),
    ("kernels", kernels),
    ("key_readings", key_bytes),
    ("ndjson", ndjson),
    ("parquet", parquet),
    ("properties", properties),
    ("store", store),
    ("token", token),
];

/// CSV. The first byte chooses which fields are read; so it does for the other formats with fields.
pub fn csv(data: &[u8]) {
    with_fields(InputFormat::Csv, data);
}

/// One JSON object per line.
pub fn ndjson(data: &[u8]) {
    with_fields(InputFormat::Ndjson, data);
}

/// The output of `kcat -J`.
pub fn kcat(data: &[u8]) {
    read(open(InputFormat::Kcat, "in", input(data), &ReadOptions::default()).ok());
}

/// The output of kafka-console-consumer.
pub fn console_consumer(data: &[u8]) {
    read(open(InputFormat::ConsoleConsumer, "in", input(data), &ReadOptions::default()).ok());
}

/// The output of kafka-dump-log.
pub fn dump_log(data: &[u8]) {
    read(open(InputFormat::DumpLog, "in", input(data), &ReadOptions::default()).ok());
}

/// Any input without options: every encoding, container and tool.
pub fn detected(data: &[u8]) {
    for (name, purpose, by) in [
        ("in", ReadPurpose::KeysAndPartitions, Some(LabelSource::Header("h".into()))),
        ("in", ReadPurpose::PartitionLoad, None),
        ("in.csv", ReadPurpose::KeysAndPartitions, None),
        ("in", ReadPurpose::KeysAndPartitions, None),
        ("in", ReadPurpose::EachKey, None),
    ] {
        let partitions = PartitionCount::new(12).filter(|_| name == "in");
        let fields = ReadOptions {
            purpose,
            group_by: by,
            partition_count: partitions,
            ..ReadOptions::default()
        };
        read(detect(None, name, input(data), &fields).ok().map(|found| found.source));
    }
}

/// Lines: plain, in gzip and in zstd.
pub fn compressed(data: &[u8]) {
    for name in ["in", "in.gz", "in.zst"] {
        read(open(InputFormat::Lines, name, input(data), &ReadOptions::default()).ok());
    }
}

/// A Parquet file, which must be a file.
pub fn parquet(data: &[u8]) {
    let Some((&which, data)) = data.split_first() else { return };
    let path = std::env::temp_dir().join(format!("copartition-fuzz-{}", std::process::id()));
    if fs::write(&path, data).is_ok()
        && let Ok(file) = File::open(&path)
    {
        read(open_parquet("in", file, &fields(which)).ok().map(|found| found.source));
    }
    let _ = fs::remove_file(&path);
}

/// A file of client properties, to connect with.
pub fn properties(data: &[u8]) {
    let mut properties = Properties::default();
    if properties.add_file("in", data).is_ok() {
        let _ = properties.to_librdkafka_config();
    }
}

/// Reads a truststore or keystore. The keys in the corpus are made up, and their password is `hunter2`.
pub fn store(data: &[u8]) {
    // Without a password, JKS compares no checksum, so a changed key still reaches the decryption.
    for password in [None, Some("hunter2")] {
        let Ok(store) = KeyStore::parse(data, password) else { continue };
        drop(store.trusted_certificates_pem());
        for key in store.key_entries() {
            drop((key.chain_pem(), key.private_key_pem(Some("hunter2"))));
        }
    }
}

/// Reads the output of a token's program. The tokens in the corpus contain `hunter2`.
pub fn token(data: &[u8]) {
    const NOW_MS: i64 = 1_800_000_000_000;
    match parse_token(data, NOW_MS) {
        Ok((token, expires_at)) => {
            assert!(!token.is_empty() && token.bytes().all(|byte| byte.is_ascii_graphic()));
            // The time of the next renewal is computed with five times the token's life.
            assert!(NOW_MS < expires_at && expires_at < i64::MAX / 5);
        }
        Err(why) => assert!(!why.contains("hunter2"), "the error repeats the token"),
    }
}

/// A configuration to check, under a name of each syntax.
pub fn configuration(data: &[u8]) {
    for name in ["in", "in.json", "in.yml", "in.env", "in.ini", "in.toml"] {
        let Ok(settings) = parse_settings(name, data) else { continue };
        for client in
            ["kafka-connect", "spring-cloud-stream", "confluent-kafka-dotnet", "node-rdkafka"]
        {
            let Ok(checked) = CheckConfigOptions::default().run_with_file(client, &settings) else {
                continue;
            };
            let agree =
                checked.producers.iter().all(|scope| scope.partitioner == checked.partitioner);
            assert!(agree || checked.cannot_tell, "one verdict for producers that differ");
            drop(checked.to_report("", 10).to_html_page());
        }
    }
}

/// The bytes of one key: what they may mean, how they are shown, and their text as other bytes.
pub fn key_bytes(key: &[u8]) {
    let _ = (interpret_key(key).summary(), key_notes(key));
    candidates(key).iter().for_each(|candidate| drop(candidate.value()));
    for show in KeyDisplayFormat::ALL {
        let shown = show.format_key(key);
        assert_eq!(escape_invisible(&shown), shown);
    }
    for format in KeyFormat::ALL {
        let _ = format.encode(key, &mut Vec::new());
    }
}

/// Columns of keys whose offsets, views and indices may point anywhere, as Python, Node.js and C hand
/// them over.
pub fn columns(data: &[u8]) {
    let Some((&[layout, places, width, nulls], data)) = data.split_first_chunk() else { return };
    let places = usize::from(places).min(data.len() / 16);
    let (places, bytes) = data.split_at(16 * places);
    let views = places.as_chunks().0;
    let ints: Vec<i32> =
        places.as_chunks().0.iter().map(|bytes| i32::from_le_bytes(*bytes)).collect();
    let longs: Vec<i64> =
        places.as_chunks().0.iter().map(|bytes| i64::from_le_bytes(*bytes)).collect();
    let indices: Vec<u32> = ints.iter().map(|index| *index as u32).collect();
    let (first, second) = bytes.split_at(bytes.len() / 2);
    let buffers = [first, second];
    let values = Keys::fixed(bytes, 1, bytes.len());
    let keys = match layout % 7 {
        0 => Keys::with_offsets(bytes, &ints),
        1 => Keys::with_large_offsets(bytes, &longs),
        2 => Keys::separated(bytes, &ints),
        3 => Keys::fixed(bytes, width.into(), usize::from(nulls) * 3),
        4 => Keys::views(views, &buffers, None),
        5 => Ok(Keys::ints(&ints)),
        _ => values
            .as_ref()
            .map_err(Clone::clone)
            .and_then(|values| Keys::dictionary(&indices, values, None)),
    };
    let Ok(keys) = keys else { return };
    check(&keys);
    if let Ok(validity) = Validity::new(bytes, usize::from(nulls), keys.len())
        && let Ok(keys) = keys.with_validity(validity)
    {
        check(&keys);
    }
}

/// Keys of any lengths: every kernel returns what single calls return.
pub fn kernels(data: &[u8]) {
    let (lengths, bytes) = data.split_at(data.len().min(300).min(data.len() / 4));
    let mut offsets = vec![0];
    for &length in lengths {
        let end = offsets.last().copied().unwrap_or(0) + i32::from(length);
        offsets.push(end.min(bytes.len() as i32));
    }
    if let Ok(keys) = Keys::with_offsets(bytes, &offsets) {
        check(&keys);
    }
}

/// Compares every kernel with single calls.
fn check(keys: &Keys<'_>) {
    let Ok(n) = PartitionCount::try_from(12) else { return };
    for partitioner in PARTITIONERS.iter().step_by(3) {
        let mut single = vec![0; keys.len()];
        let placed = partitioner.place_batch_with(None, keys, n, &mut single);
        for kernel in Kernel::available() {
            let mut partitions = vec![0; keys.len()];
            let by_kernel = partitioner.place_batch_with(Some(kernel), keys, n, &mut partitions);
            assert_eq!(by_kernel.is_ok(), placed.is_ok());
            assert_eq!(partitions, single, "{} {}", partitioner.name(), kernel.name());
        }
    }
}

/// The command's arguments, one per line. A name of a file in `examples/data` stands for that file; no
/// other folder is read, nothing is written, no program is started, and stdin is not read.
pub fn arguments(data: &[u8]) {
    let folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    let examples = folders.map(|folder| folder.join("examples/data")).find(|it| it.is_dir());
    let text = String::from_utf8_lossy(data);
    let is_other = |word: &str| {
        word.contains('/')
            || word.ends_with('-')
            || ["--html", "--token-command"].iter().any(|it| word.starts_with(it))
    };
    if text.lines().any(is_other) {
        return;
    }
    let words = text.lines().map(|word| {
        let file = examples.as_ref().map(|examples| examples.join(word));
        file.filter(|file| file.is_file()).map_or(word.into(), OsString::from)
    });
    let given: Vec<OsString> = std::iter::once("copartition".into()).chain(words).collect();
    let _status = copartition_cli::run(&given, Box::new(io::sink()), false);
}

/// The functions of the C library. Pointers are valid or NULL, as they must be; all else is arbitrary.
pub fn c_functions(data: &[u8]) {
    let Some((&[which, layout, width, rows], data)) = data.split_first_chunk() else { return };
    let Some((numbers, text)) = data.split_first_chunk::<12>() else { return };
    let [n, first, second] = [0, 4, 8].map(|at| numbers.get(at..).map_or(0, int));
    let (len, rows) = (text.len(), usize::from(rows));
    let key = if width == 0 { null() } else { text.as_ptr().cast::<c_void>() };
    let name = [text, b"\0"].concat();
    let ints: Vec<i32> = text.chunks(4).map(int).collect();
    let longs: Vec<i64> = ints.iter().copied().map(i64::from).collect();
    let pointer = |byte: &u8| if *byte == 0 { null() } else { (&raw const *byte).cast() };
    let keys: Vec<*const c_void> = text.iter().map(pointer).collect();
    let lens: Vec<usize> = (0..len).map(|at| usize::from(width).min(len - at)).collect();
    let (mut partition, mut hash, mut unassigned) = (0, 0, 0);
    let (mut partitions, mut counts, mut hashes) = ([0; 256], [0; 256], [0; 256]);
    // SAFETY: every pointer is NULL or points to as much as is said, and `name` ends with a NUL.
    unsafe {
        let name = name.as_ptr().cast();
        let partitioner = c::cop_partitioner_find(name).or(c::cop_partitioner_at(which.into()));
        c::cop_partitioner_name(partitioner);
        let _ = c::cop_group_partition(name, n, &raw mut partition);
        c::cop_status_message(first.cast_unsigned());
        let placed = c::cop_partition(partitioner, key, len, n, &raw mut partition);
        assert!(placed != c::cop_status::Ok || (-1..n).contains(&partition));
        let _ = c::cop_hash(partitioner, key, len, &raw mut hash);

        let mut column = match layout % 6 {
            0 => c::cop_keys_offsets32(key, len, ints.as_ptr(), ints.len()),
            1 => c::cop_keys_offsets64(key, len, longs.as_ptr(), longs.len()),
            2 => c::cop_keys_fixed(key, len, first as usize, rows),
            3 => c::cop_keys_pointers(keys.as_ptr(), lens.as_ptr(), len),
            4 => c::cop_keys_i32(ints.as_ptr(), ints.len()),
            _ => c::cop_keys_i64(longs.as_ptr(), longs.len()),
        };
        if layout >= 128 {
            c::cop_keys_set_validity(&raw mut column, text.as_ptr(), len, second as usize);
        }
        let column = Some(&column);
        let _ = c::cop_partition_batch(partitioner, column, n, partitions.as_mut_ptr(), rows);
        let _ = c::cop_hash_batch(partitioner, column, hashes.as_mut_ptr(), rows);
        let counts = counts.as_mut_ptr();
        let _ = c::cop_count_batch(partitioner, column, n, counts, rows, &raw mut unassigned);

        let (ids, len) =
            (if layout.is_multiple_of(2) { null() } else { ints.as_ptr() }, ints.len());
        let (last, out) = ((&raw mut hash).cast(), &raw mut partition);
        let mut turn = c::cop_round_robin { counter: first.cast_unsigned(), resets: width.into() };
        let _ = c::cop_round_robin_partition(&raw mut turn, ids, len, n, out);
        let (chosen, kafka_python) = (which.into(), width.into());
        let mut sticky = c::cop_sticky_cache { partition: first, chosen, kafka_python };
        let sticky = &raw mut sticky;
        let _ = c::cop_sticky_cache_partition(sticky, ids, len, n, Some(draw), last, out);
        let _ =
            c::cop_sticky_cache_on_new_batch(sticky, second, ids, len, n, Some(draw), last, out);

        let mut state = MaybeUninit::uninit();
        let (state, choice) = (state.as_mut_ptr(), u32::from(layout % 5));
        let (random, has_leader) = (Some(middle as _), Some(has_leader as _));
        let started = c::cop_rdkafka_state_init(state, partitioner, choice, random, has_leader);
        for key in [key, null()].into_iter().filter(|_| started == c::cop_status::Ok) {
            c::cop_rdkafka_partitioner(null(), key, text.len(), n, state.cast(), null_mut());
        }
    }
}

/// Reads up to four bytes as a number, the least significant first.
fn int(bytes: &[u8]) -> i32 {
    let bytes = bytes.iter().take(4).rev();
    bytes.fold(0, |number, byte| number << 8 | i32::from(*byte))
}

/// Draws another number each time; `last` points to the one before.
unsafe extern "C" fn draw(last: *mut c_void) -> i32 {
    // SAFETY: `c_functions` passes this function with a number of its own.
    let last = unsafe { &mut *last.cast::<u32>() };
    *last = last.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
    last.cast_signed()
}

/// Stands for librdkafka's choice of a random partition.
unsafe extern "C" fn middle(
    _: *const c::rd_kafka_topic_s,
    _: *const c_void,
    _: usize,
    partitions: i32,
    _: *mut c_void,
    _: *mut c_void,
) -> i32 {
    partitions / 2
}

/// Two partitions of three have a leader.
unsafe extern "C" fn has_leader(_: *const c::rd_kafka_topic_s, partition: i32) -> i32 {
    partition % 3
}

fn input(data: &[u8]) -> Box<Cursor<Vec<u8>>> {
    Box::new(Cursor::new(data.to_vec()))
}

fn with_fields(format: InputFormat, data: &[u8]) {
    let Some((&which, data)) = data.split_first() else { return };
    let fields = fields(which);
    if !matches!(fields.key_field, Some(KeyField::AllFields)) {
        return read(open(format, "in", input(data), &fields).ok());
    }
    let (Ok(mut source), Ok(n)) =
        (open(format, "in", input(data), &fields), PartitionCount::try_from(6))
    else {
        return;
    };
    let options = ChooseKeyOptions { partitions: Some(n), ..Default::default() };
    if let Ok(mut choose) = options.start()
        && choose.read_source(source.as_mut()).is_ok()
        && let Ok(choice) = choose.finish()
    {
        choice.to_report("in", 10).to_html_page();
    }
}

/// The fields that a byte chooses.
fn fields(which: u8) -> ReadOptions {
    let named = |bit: u8, name: &str| (which >> bit & 1 == 1).then(|| name.to_string());
    ReadOptions {
        key_field: Some(match which >> 6 {
            0 => KeyField::AllFields,
            1 => KeyField::Joined(vec!["k".into(), "p".into()], ":".into()),
            _ => "k".into(),
        }),
        partition_field: named(0, "p"),
        weight_field: named(1, "w"),
        offset_field: named(2, "o"),
        timestamp_field: named(3, "t"),
        value_field: named(4, "v"),
        group_by: named(5, "b").map(LabelSource::Field),
        null_token: Some(b"NULL".into()),
        ..ReadOptions::default()
    }
}

/// Asks questions about all records of a source.
fn read(source: Option<Box<dyn RecordSource>>) {
    let (Some(mut source), Ok(n), Ok(java)) =
        (source, PartitionCount::try_from(12), resolve("java"))
    else {
        return;
    };
    let Ok(spread) = SpreadCounter::new(&java, n, SimulatedAssigner::Apart, 0) else { return };
    let mut spread = spread.with_limits(100, 1 << 20);
    let read = spread.read_source(source.as_mut());
    if let Err(why) = read {
        assert!(why.to_string().starts_with("in"));
    }
    let shown = KeyDisplay::default();
    let report = spread.to_result(3, &shown).to_report("in", 10);
    let text = report.to_text(TerminalOptions { width: 80, has_color: false, show_details: true });
    assert!(!text.contains(|c: char| c.is_control() && c != '\n'));
    let mut observed = ObservedTopic::with_memory_limit(n, 100, 1 << 16);
    observed.add_key(Some(text.as_bytes()), 3, 1, RecordMetadata::default());
    find_split_keys(&observed, &shown).to_report("in", 10).to_html_page();
}
