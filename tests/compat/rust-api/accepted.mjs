// @ts-check

const FOR_BOTH_PAYLOADS = "The blanket impl was bounded by a hidden trait with two implementors. Each of them now has its own impl.";
const BOUND_OF_PARTICIPANT = "`Participant` has always required this of its `Answer`, so the derived bound holds for every protocol.";
const STORE_ALIAS = "`Dynamo` had no public fields, and is now `Store<Options>`. src/families/hashing/tests/released.rs uses each of these items.";

const DYNAMO_METHODS = `
  coming_ring coordinated counts_in_reads data entry has_on_disk held held_for_disk id keeps_for_itself knows_the_ring
  lately_durable life membership on_disk reads_under_way requests ring siblings_of staying_ring suspects syncs_outstanding
  transfer
`.trim().split(/\s+/);
const DYNAMO_TRAITS = "Checkable Clone Commands Debug PartialEq Participant Portray Presets StructuralPartialEq Unpin Watched".split(" ");
const DYNAMO_CHANGES = [
  "Dynamo: changed from struct to type_alias",
  "Dynamo: generics changed from `` to `<T0>`",
  "Dynamo: generics now requires `T0: Sized`",
  ...DYNAMO_METHODS.map((name) => `Dynamo: Dynamo::${name} is missing`),
  ...DYNAMO_TRAITS.map((name) => `Dynamo: impl ${name} for Dynamo is missing`),
  "check::judge::StoreJudge: impl Judge<Dynamo> for StoreJudge is missing",
  "protocol::store::DynamoMonitor: impl Monitor<Dynamo> for DynamoMonitor is missing",
];

/**
 * Compatible changes that the checker cannot prove. The key is the exact line of the report, and the value says why code that
 * was written against the release still compiles:
 *
 *     "lamplight_sim::Old: changed from struct to type_alias": "Renamed. It has named fields, so the alias can construct it.",
 *
 * @type {Record<string, string>}
 */
export const ACCEPTED = {
  "lamplight_commit::protocol::CommitMonitor: impl Monitor<Node<T0>> for CommitMonitor is missing":
    "A blanket impl covers every `Node<V>`. The compiler proves it, because `CommitMonitor` is the `Participant::Monitor` of `Node<V>`.",
  ...Object.fromEntries(DYNAMO_CHANGES.map((line) => [`lamplight_hashing::${line}`, STORE_ALIAS])),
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
