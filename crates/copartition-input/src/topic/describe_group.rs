//! Sends the admin request `DescribeConsumerGroups`, which returns a group's coordinator, its
//! members and their partitions, and `ListConsumerGroups`. Neither joins or changes a group.

use std::ffi::{CString, c_int};
use std::thread::sleep;
use std::time::Instant;

use copartition_analysis::{GroupDescription, GroupMember, GroupState};
use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_consumer_group_state_t::*;
use rdkafka_sys::rd_kafka_consumer_group_type_t::RD_KAFKA_CONSUMER_GROUP_TYPE_CONSUMER;
use rdkafka_sys::rd_kafka_resp_err_t::*;

use super::admin::{AdminResponse, RETRY_DELAY};
use super::client::{error_message, string_from_ptr, time_until};
use super::consumer::Consumer;

/// The errors of a coordinator that is starting or moving, after which the request is retried.
const RETRIABLE_ERRORS: [librdkafka::rd_kafka_resp_err_t; 3] = [
    RD_KAFKA_RESP_ERR_COORDINATOR_LOAD_IN_PROGRESS,
    RD_KAFKA_RESP_ERR_COORDINATOR_NOT_AVAILABLE,
    RD_KAFKA_RESP_ERR_NOT_COORDINATOR,
];

impl Consumer {
    /// Returns the broker id and the `host:port` address of a consumer group's coordinator.
    ///
    /// librdkafka looks up a coordinator only as a step of another request, so this describes the
    /// group.
    pub(super) fn fetch_coordinator(
        &self,
        group: &str,
        deadline: Instant,
    ) -> Result<(i32, String), String> {
        let response = self.request_group(group, deadline)?;
        let description = response.only_group()?;
        // SAFETY: each pointer must be live and not null. All point into the event that `response`
        // owns, and the error and the node are checked before use.
        unsafe {
            let error = librdkafka::rd_kafka_ConsumerGroupDescription_error(description);
            if !error.is_null() {
                return Err(string_from_ptr(librdkafka::rd_kafka_error_string(error)));
            }

            let node = librdkafka::rd_kafka_ConsumerGroupDescription_coordinator(description);
            if node.is_null() {
                return Err("the broker's response names no coordinator for the group".into());
            }
            let host = string_from_ptr(librdkafka::rd_kafka_Node_host(node));
            let port = librdkafka::rd_kafka_Node_port(node);
            Ok((librdkafka::rd_kafka_Node_id(node), format!("{host}:{port}")))
        }
    }

    /// Returns a consumer group's state and members. A group that does not exist is no error.
    pub(super) fn describe_group(
        &self,
        group: &str,
        deadline: Instant,
    ) -> Result<GroupDescription, String> {
        if !self.may_ask_for_group(group, deadline)? {
            let unknown = GroupDescription::without_members(group, GroupState::Unknown);
            return Ok(GroupDescription { is_unlisted: true, ..unknown });
        }

        loop {
            let response = self.request_group(group, deadline)?;
            // SAFETY: the description must be live, and `response` owns it.
            let error = match unsafe { read_group(response.only_group()?, group) } {
                Ok(description) => return Ok(description),
                Err(error) => error,
            };
            if error == RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED {
                return Err("access is denied: --group needs Describe on the group".into());
            }
            if error == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED {
                return Err("access is denied: with group.protocol=consumer, --group needs \
                            Describe on every topic of the group"
                    .into());
            }
            if !RETRIABLE_ERRORS.contains(&error) || time_until(deadline) < 2 * RETRY_DELAY {
                return Err(error_message(error as c_int));
            }
            sleep(RETRY_DELAY);
        }
    }

    /// Returns whether a broker lists `group`. Fails if none does, and a broker did not answer.
    pub(super) fn is_group_listed(&self, group: &str, deadline: Instant) -> Result<bool, String> {
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_LISTCONSUMERGROUPS;
        let response =
            self.client.send_admin_request(operation, time_until(deadline), |options, queue| {
                // SAFETY: all pointers must be live during the call. `self` keeps the client alive,
                // and `send_admin_request` owns `options` and `queue`.
                unsafe {
                    librdkafka::rd_kafka_ListConsumerGroups(self.client.as_ptr(), options, queue);
                }
            })?;

        // SAFETY: each pointer must be live and not null. All point into the event that `response`
        // owns, the result is checked, and indices are below librdkafka's counts.
        unsafe {
            let result = librdkafka::rd_kafka_event_ListConsumerGroups_result(response.0.as_ptr());
            if result.is_null() {
                return Err("unexpected response to a ListConsumerGroups request".into());
            }
            let mut count = 0;
            let listings = librdkafka::rd_kafka_ListConsumerGroups_result_valid(result, &mut count);
            let name =
                |index| librdkafka::rd_kafka_ConsumerGroupListing_group_id(*listings.add(index));
            if (0..count).any(|index| string_from_ptr(name(index)) == group) {
                return Ok(true);
            }

            let errors = librdkafka::rd_kafka_ListConsumerGroups_result_errors(result, &mut count);
            match count {
                0 => Ok(false),
                _ => Err(string_from_ptr(librdkafka::rd_kafka_error_string(*errors))),
            }
        }
    }

    fn request_group(&self, group: &str, deadline: Instant) -> Result<AdminResponse, String> {
        let group =
            CString::new(group).map_err(|_| "the group name must not contain a NUL byte")?;
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_DESCRIBECONSUMERGROUPS;
        self.client.send_admin_request(operation, time_until(deadline), |options, queue| {
            // SAFETY: all pointers must be live during the call. `self` keeps the client alive,
            // `group` is a local, and `send_admin_request` owns `options` and `queue`.
            unsafe {
                librdkafka::rd_kafka_DescribeConsumerGroups(
                    self.client.as_ptr(),
                    // An array of group names, and its length.
                    [group.as_ptr()].as_mut_ptr(),
                    1,
                    options,
                    queue,
                );
            }
        })
    }
}

impl AdminResponse {
    /// Returns the description in a `DescribeConsumerGroups` response about one group.
    fn only_group(&self) -> Result<&librdkafka::rd_kafka_ConsumerGroupDescription_t, String> {
        // SAFETY: each pointer must be live and not null. All point into the event that `self`
        // owns, and the result, the array's length and its element are checked before use.
        unsafe {
            let result = librdkafka::rd_kafka_event_DescribeConsumerGroups_result(self.0.as_ptr());
            if result.is_null() {
                return Err("unexpected response to a DescribeConsumerGroups request".into());
            }
            let mut count = 0;
            let groups =
                librdkafka::rd_kafka_DescribeConsumerGroups_result_groups(result, &mut count);
            if groups.is_null() || count != 1 {
                return Err(format!("expected one group in the broker's response, got {count}"));
            }
            (*groups).as_ref().ok_or("the group is missing from the broker's response".into())
        }
    }
}

/// Converts librdkafka's description of the group `name`, or returns the request's error code.
/// The error's text is of no use, because it is empty unless the broker has sent one.
///
/// # Safety
///
/// `group` must point to a librdkafka description that is live during the call.
unsafe fn read_group(
    group: *const librdkafka::rd_kafka_ConsumerGroupDescription_t,
    name: &str,
) -> Result<GroupDescription, librdkafka::rd_kafka_resp_err_t> {
    // SAFETY: each pointer must be live and not null. The caller guarantees that for `group`, all
    // other pointers point into it, the error is checked, and indices are below librdkafka's count.
    unsafe {
        let error = librdkafka::rd_kafka_ConsumerGroupDescription_error(group);
        if !error.is_null() {
            let state = match librdkafka::rd_kafka_error_code(error) {
                RD_KAFKA_RESP_ERR_GROUP_ID_NOT_FOUND => GroupState::Unknown,
                // librdkafka itself sets this error if the group's protocol type is not `consumer`.
                RD_KAFKA_RESP_ERR__INVALID_ARG => GroupState::NotDescribed,
                code => return Err(code),
            };
            return Ok(GroupDescription::without_members(name, state));
        }

        let is_assigned_by_broker = librdkafka::rd_kafka_ConsumerGroupDescription_type(group)
            == RD_KAFKA_CONSUMER_GROUP_TYPE_CONSUMER;
        let state = match librdkafka::rd_kafka_ConsumerGroupDescription_state(group) {
            RD_KAFKA_CONSUMER_GROUP_STATE_STABLE => GroupState::Stable,
            RD_KAFKA_CONSUMER_GROUP_STATE_EMPTY => GroupState::Empty,
            RD_KAFKA_CONSUMER_GROUP_STATE_DEAD => GroupState::Unknown,
            RD_KAFKA_CONSUMER_GROUP_STATE_PREPARING_REBALANCE
            | RD_KAFKA_CONSUMER_GROUP_STATE_COMPLETING_REBALANCE => GroupState::Rebalancing,
            // librdkafka has no values for that protocol's states Assigning and Reconciling.
            _ if is_assigned_by_broker => GroupState::Rebalancing,
            _ => GroupState::NotDescribed,
        };

        let assignor = librdkafka::rd_kafka_ConsumerGroupDescription_partition_assignor(group);
        let member_count = librdkafka::rd_kafka_ConsumerGroupDescription_member_count(group);
        let members = (0..member_count).map(|index| {
            read_member(librdkafka::rd_kafka_ConsumerGroupDescription_member(group, index))
        });
        Ok(GroupDescription {
            name: name.into(),
            state,
            assignor: string_from_ptr(assignor),
            is_assigned_by_broker,
            is_unlisted: false,
            members: members.collect(),
        })
    }
}

/// Converts librdkafka's description of a member, with its pairs of a topic and a partition.
///
/// # Safety
///
/// `member` must point to a librdkafka description that is live during the call.
unsafe fn read_member(
    member: *const librdkafka::rd_kafka_MemberDescription_t,
) -> (GroupMember, Vec<(String, u32)>) {
    // SAFETY: each pointer must be live and not null. The caller guarantees that for `member`, the
    // assignment is one of its fields, the list is checked, and indices are below the list's count.
    unsafe {
        let assignment = librdkafka::rd_kafka_MemberDescription_assignment(member);
        let mut partitions = Vec::new();
        if let Some(list) = librdkafka::rd_kafka_MemberAssignment_partitions(assignment).as_ref() {
            for index in 0..usize::try_from(list.cnt).unwrap_or(0) {
                let element = list.elems.add(index);
                if let Ok(partition) = u32::try_from((*element).partition) {
                    partitions.push((string_from_ptr((*element).topic), partition));
                }
            }
        }

        let instance_id = librdkafka::rd_kafka_MemberDescription_group_instance_id(member);
        let member = GroupMember {
            instance_id: (!instance_id.is_null()).then(|| string_from_ptr(instance_id)),
            member_id: string_from_ptr(librdkafka::rd_kafka_MemberDescription_consumer_id(member)),
            client_id: string_from_ptr(librdkafka::rd_kafka_MemberDescription_client_id(member)),
            host: string_from_ptr(librdkafka::rd_kafka_MemberDescription_host(member)),
        };
        (member, partitions)
    }
}
