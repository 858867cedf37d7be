//! A program in the deprecated spelling. It must keep working as it is.

#![expect(deprecated, reason = "these names are what is tested")]

use copartition::assign::{Partitions, UnkeyedTopic, UnkeyedTopics};
use copartition::{
    Assigner, DropIn, EmptyKey, Error, ErrorId, MissingKey, PartitionCount, Partitioner, Placement,
    UNKEYED, Unkeyed,
};

#[test]
fn a_record_without_a_key_is_unkeyed() -> Result<(), Error> {
    let (java, n) = (Partitioner::named("java")?, PartitionCount::try_from(6)?);
    let number = |key| match java.place(key, n) {
        Placement::Partition(partition) => Some(partition.cast_signed()),
        Placement::Unkeyed => Some(UNKEYED),
        Placement::Refused => None,
    };
    assert_eq!([number(Some(b"user-3")), number(None)], [Some(5), Some(-1)]);
    assert_eq!(java.missing_key(), MissingKey::Unkeyed(Assigner::BuiltIn));
    let librdkafka = Partitioner::named("librdkafka")?;
    assert_eq!(librdkafka.empty_key(), EmptyKey::Unkeyed(Assigner::Sticky));
    Ok(())
}

#[test]
fn a_drop_in_has_a_choice_for_unkeyed_records() -> Result<(), Error> {
    let n = PartitionCount::try_from(6)?;
    let drop_in = DropIn::named("java", "error")?;
    assert_eq!((drop_in.unkeyed(), drop_in.leaves_missing_key()), (Unkeyed::Error, false));
    assert_eq!(drop_in.partition(None, n).map_err(|why| why.id()), Err(ErrorId::Unkeyed));
    assert_eq!(Unkeyed::named("x").map_err(|why| why.id()), Err(ErrorId::UnknownUnkeyed));

    let mut topics = UnkeyedTopics::new(Unkeyed::RoundRobin);
    let turns = [0, 1].map(|_| topics.partition("orders", Partitions::all(n), 0, || 0));
    assert_eq!(turns, [Some(0), Some(1)]);
    assert_eq!(UnkeyedTopic::starting_at(Unkeyed::RoundRobin, 3).counter, 3);
    Ok(())
}
