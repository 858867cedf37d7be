use serde::Serialize;

/// A pattern in which partitions have records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LoadPattern {
    /// one_partition or every_nth.
    pub name: &'static str,
    /// The first partition with records.
    pub first: u32,
    /// From one partition with records to the next, 2 or more; null where only one has any.
    pub step: Option<u32>,
}

/// A pattern may be chance if both the used partitions and the placed keys are fewer than this.
const FEWEST_USED: usize = 4;
const FEWEST_PLACED: u64 = 10;

impl LoadPattern {
    /// Looks for a pattern in the records of each partition. `placed` is the number of independent
    /// choices: one per key, and one per record without a key.
    pub(super) fn find(records: &[u64], placed: u64) -> Option<Self> {
        let used = (0_u32..).zip(records).filter(|(_, records)| **records > 0);
        let used: Vec<u32> = used.map(|(partition, _)| partition).collect();
        if used.len() < FEWEST_USED && placed < FEWEST_PLACED {
            return None;
        }
        match *used.as_slice() {
            [first] if records.len() > 1 => Some(Self { name: "one_partition", first, step: None }),
            [first, second, ..] if second - first > 1 => {
                let step = second - first;
                let all = (first..records.len() as u32).step_by(step as usize);
                let is_all = first < step && all.eq(used.iter().copied());
                is_all.then_some(Self { name: "every_nth", first, step: Some(step) })
            }
            _ => None,
        }
    }
}
