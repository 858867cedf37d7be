//! Checks that code which uses the deprecated names (`Unkeyed`, `MissingKey` and so on) still
//! compiles and gives the same results. Do not update the names in this file.

#![expect(deprecated, reason = "these names are what is tested")]

use copartition::assign::{Partitions, UnkeyedTopic, UnkeyedTopics};
use copartition::{
    Assigner, DropIn, EmptyKey, Error, ErrorId, MissingKey, PartitionCount, Partitioner, Placement,
    UNKEYED, Unkeyed,
};

#[test]
fn deprecated_names_describe_the_placement_of_a_null_key() -> Result<(), Error> {
    let (java, n) = (Partitioner::named("java")?, PartitionCount::try_from(6)?);
    let partition_number = |key| match java.place(key, n) {
        Placement::Partition(partition) => Some(partition.cast_signed()),
        Placement::Unkeyed => Some(UNKEYED),
        Placement::Refused => None,
    };
    assert_eq!([partition_number(Some(b"user-3")), partition_number(None)], [Some(5), Some(-1)]);
    assert_eq!(java.missing_key(), MissingKey::Unkeyed(Assigner::BuiltIn));
    let librdkafka = Partitioner::named("librdkafka")?;
    assert_eq!(librdkafka.empty_key(), EmptyKey::Unkeyed(Assigner::Sticky));
    Ok(())
}

#[test]
fn deprecated_names_configure_a_drop_in_for_unkeyed_records() -> Result<(), Error> {
    let n = PartitionCount::try_from(6)?;
    let drop_in = DropIn::named("java", "error")?;
    assert_eq!((drop_in.unkeyed(), drop_in.leaves_missing_key()), (Unkeyed::Error, false));
    assert_eq!(drop_in.partition(None, n).map_err(|error| error.id()), Err(ErrorId::Unkeyed));
    assert_eq!(Unkeyed::named("x").map_err(|error| error.id()), Err(ErrorId::UnknownUnkeyed));

    let mut topics = UnkeyedTopics::new(Unkeyed::RoundRobin);
    let partitions = [0, 1].map(|_| topics.partition("orders", Partitions::all(n), 0, || 0));
    assert_eq!(partitions, [Some(0), Some(1)]);
    assert_eq!(UnkeyedTopic::starting_at(Unkeyed::RoundRobin, 3).counter, 3);
    Ok(())
}

#[test]
fn the_text_of_a_setting_still_finds_its_imports() {
    let imports = copartition::setting_declarations("partitioner=HashingPartitioner()");
    assert_eq!(imports, Some("from pykafka.partitioners import HashingPartitioner"));
    assert_eq!(copartition::setting_declarations("partitioner=murmur2"), None);
}
