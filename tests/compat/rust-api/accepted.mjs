// @ts-check

const FOR_BOTH_PAYLOADS = "The blanket impl was bounded by a hidden trait with two implementors. Each of them now has its own impl.";
const BOUND_OF_PARTICIPANT = "`Participant` has always required this of its `Answer`, so the derived bound holds for every protocol.";

/**
 * Compatible changes that the checker cannot prove. The key is the exact line of the report, and the value says why code that
 * was written against the release still compiles:
 *
 *     "lamplight_sim::Old: changed from struct to type_alias": "Renamed. It has named fields, so the alias can construct it.",
 *
 * @type {Record<string, string>}
 */
export const ACCEPTED = {
  "lamplight_sim::Cluster: impl Clone for Cluster<T0> now requires `<T0 as Participant>::Answer: Clone`":
    BOUND_OF_PARTICIPANT,
  "lamplight_sim::Cluster: impl Debug for Cluster<T0> now requires `<T0 as Participant>::Answer: Debug`":
    BOUND_OF_PARTICIPANT,
  "lamplight_raft::Group: impl Checkable for Group<Store, T0> is missing":
    FOR_BOTH_PAYLOADS,
  "lamplight_raft::Group: impl Commands for Group<Store, T0> is missing":
    FOR_BOTH_PAYLOADS,
  "lamplight_raft::Group: impl Participant for Group<Store, T0> is missing":
    FOR_BOTH_PAYLOADS,
  "lamplight_raft::Group: impl Portray for Group<Store, T0> is missing":
    FOR_BOTH_PAYLOADS,
  "lamplight_raft::Group: impl Watched for Group<Store, T0> is missing":
    FOR_BOTH_PAYLOADS,
  "lamplight_raft::check::JudgeOf: impl Judge<Group<Store, T0>> for JudgeOf<T0> is missing":
    FOR_BOTH_PAYLOADS,
  "lamplight_raft::protocol::ProgressState: variant Snapshot field 0 changed from `lamplight_raft::protocol::snapshot::Outgoing` to `lamplight_raft::group::snapshot::Outgoing`":
    "The type has no public path, and its module moved.",
  "lamplight_raft::protocol::monitor::MonitorOf: impl Monitor<Group<Store, T0>> for MonitorOf<T0> is missing":
    FOR_BOTH_PAYLOADS,
};
