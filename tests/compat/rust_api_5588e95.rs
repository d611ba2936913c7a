//! The native public paths of release 5588e95, extracted from its rustdoc JSON, with the non-generic methods and constants
//! of its types. This file passes by compiling. `docs/UPGRADING.md` lists the signatures that d06d5f3 changed.

#![allow(unused_imports, deprecated, reason = "naming an item is the test")]

paths! {
    use lamplight::{check, cli, lang, protocol, say, scenario, scene, sim, word};
    use lamplight::check::{Checkable, FaultModel, Judgement, atomic_commit, checkable, consistent_hashing, explore, faults, history, key_value, linearizability, measure, paxos, raft, range, run};
    use lamplight::check::checkable::{Checkable, Judgement};
    use lamplight::check::explore::{Counterexample, ENVELOPES_MAX, Happening, NODES_MAX, Plan, Report, explore};
    use lamplight::check::faults::{FaultModel, Faults};
    use lamplight::check::history::{Operation, OperationLog, OperationOf};
    use lamplight::check::key_value::{KeyValue, judge};
    use lamplight::check::linearizability::{Contradiction, Model, OperationOf, Verdict, WORK_MAX, check};
    use lamplight::check::measure::{busy_raft, record_raft, scattered};
    use lamplight::check::range::{Report, check};
    use lamplight::check::run::{Failure, Finding, Plan, Run, Subject, run};
    use lamplight::cli::{CliError, Ending, check, export, hash, main, run};
    use lamplight::cli::check::{CheckArgs, Seeds, run};
    use lamplight::cli::export::{ExportArgs, Format, Language, run};
    use lamplight::cli::hash::{HashArgs, HashError, NodeArg, NodeArgError, run};
    use lamplight::cli::run::{RunArgs, run};
    use lamplight::lang::{Lang, Language, Units, plural, time};
    use lamplight::protocol::{ClientId, Disposition, Effect, EffectBody, Effects, Input, Invalid, Lane, Monitor, NodeId, Observation, Participant, Problem, RequestId, Setup, Standing, Surroundings, SyncId, atomic_commit, chunked, consistent_hashing, invalid, key_value, participant, paxos, raft, wal};
    use lamplight::protocol::atomic_commit::{AbortCause, Answer, Balance, Branch, BranchState, BreakRules, COORDINATOR, Command, CommitMonitor, CommitViolation, Coordination, Coordinator, DeadlockHandling, Duty, Ended, Entry, GaveUp, Key, Lock, LockMode, LockTable, Log, Message, NoVote, Node, Operation, OperatorRequest, OutBecause, Outcome, Phase, Place, Presumption, ProcessState, Reading, Reason, Record, Refusal, ResourceOptions, Site, Stage, ThreePhaseCommit, ThreePhaseOptions, Timer, TransactionId, TwoPhaseCommit, TwoPhaseOptions, Variant, Vote, Write, coordinator, deadlock, locks, log, message, monitor, node, options, reason, session, site, store, three_phase, transaction, two_phase};
    use lamplight::protocol::atomic_commit::coordinator::{Coordination, Coordinator, Phase, Work};
    use lamplight::protocol::atomic_commit::deadlock::{WaitForGraph};
    use lamplight::protocol::atomic_commit::locks::{Lock, LockMode, LockRequest, LockTable};
    use lamplight::protocol::atomic_commit::log::{Entry, Log, Then, Write};
    use lamplight::protocol::atomic_commit::message::{Checkpoint, MESSAGE_KINDS, Message, ProcessState, Record, TIMERS, Timer, Vote};
    use lamplight::protocol::atomic_commit::monitor::{CommitMonitor, CommitViolation, Undecided};
    use lamplight::protocol::atomic_commit::node::{Context, Duty, Node, Operation, OutBecause, Settings, Variant};
    use lamplight::protocol::atomic_commit::options::{BALANCES_MAX, Balance, BreakRules, DeadlockHandling, Presumption, ResourceOptions, TIMEOUT_US_MAX, ThreePhaseOptions, TwoPhaseOptions};
    use lamplight::protocol::atomic_commit::reason::{Reason};
    use lamplight::protocol::atomic_commit::session::{ANSWERS_KEPT, Known, Sessions};
    use lamplight::protocol::atomic_commit::site::{Branch, BranchState, Ended, Site, Stage};
    use lamplight::protocol::atomic_commit::store::{Store, Version};
    use lamplight::protocol::atomic_commit::three_phase::{ThreePhase, ThreePhaseCommit};
    use lamplight::protocol::atomic_commit::transaction::{AbortCause, Answer, COORDINATOR, Command, GaveUp, KEY_BYTES_MAX, Key, NoVote, OPERATIONS_MAX, Operation, Origin, Outcome, Place, Reading, Refusal, TransactionId, VALUE_MAX};
    use lamplight::protocol::atomic_commit::two_phase::{TwoPhase, TwoPhaseCommit};
    use lamplight::protocol::chunked::{Chunked};
    use lamplight::protocol::consistent_hashing::{Algorithm, Anchor, BoundedLoads, Circle, Disruption, HashRing, Jump, Ketama, Maglev, Modulo, MultiProbe, NAME_BYTES_MAX, NODES_MAX, Node, PLACED_KEYS_MAX, POINTS_MAX, PROBES_MAX, Placement, PlacementError, Rendezvous, RingPoint, Roster, Settings, TABLE_SIZE_MAX, UnknownAlgorithm, VIRTUAL_NODES_MAX, WEIGHT_MAX, anchor, bounded_loads, circle, jump, ketama, key_hash, maglev, measure, modulo, multi_probe, rendezvous, ring, store};
    use lamplight::protocol::consistent_hashing::anchor::{Anchor, AnchorTable};
    use lamplight::protocol::consistent_hashing::bounded_loads::{BoundedLoads};
    use lamplight::protocol::consistent_hashing::circle::{Circle, RingPoint};
    use lamplight::protocol::consistent_hashing::jump::{Jump, jump_bucket};
    use lamplight::protocol::consistent_hashing::ketama::{Ketama, KetamaShare, digests_of_share};
    use lamplight::protocol::consistent_hashing::maglev::{FREE, Maglev, Permutation, is_prime, populate};
    use lamplight::protocol::consistent_hashing::measure::{Balance, Moves, ideal_share};
    use lamplight::protocol::consistent_hashing::modulo::{Modulo};
    use lamplight::protocol::consistent_hashing::multi_probe::{MultiProbe};
    use lamplight::protocol::consistent_hashing::rendezvous::{Rendezvous};
    use lamplight::protocol::consistent_hashing::ring::{HashRing};
    use lamplight::protocol::consistent_hashing::store::{Answer, BreakRules, Command, DiskLoss, Dot, Dynamo, DynamoMonitor, Entry, Held, Membership, Message, Operation, Options, Place, Reason, Record, Ring, Siblings, Status, Timer, Version, VersionVector, Violation, Writer, key_name, member, merkle, message, monitor, options, reason, ring, storage, version};
    use lamplight::protocol::consistent_hashing::store::member::{Entry, Membership, Status};
    use lamplight::protocol::consistent_hashing::store::merkle::{FANOUT, LEAF_LEVEL, MerkleTree, leaf_of};
    use lamplight::protocol::consistent_hashing::store::message::{Answer, Command, Item, Message, Offered, Operation, RequestNumber, Rumour, Timer, key_name};
    use lamplight::protocol::consistent_hashing::store::monitor::{DynamoMonitor, Violation};
    use lamplight::protocol::consistent_hashing::store::options::{BreakRules, INITIAL_KEYS_MAX, NODES_MAX, Options, REPLICAS_MAX, SIBLINGS_MAX, VIRTUAL_NODES_MAX};
    use lamplight::protocol::consistent_hashing::store::reason::{Reason};
    use lamplight::protocol::consistent_hashing::store::ring::{Place, Ring, build};
    use lamplight::protocol::consistent_hashing::store::storage::{DiskLoss, Held, Persistent, Record, START_SHIFT, format, recover};
    use lamplight::protocol::consistent_hashing::store::version::{Dot, Siblings, Version, VersionVector, Writer};
    use lamplight::protocol::invalid::{Invalid, Problem};
    use lamplight::protocol::key_value::{Command, Outcome, Session, Store, TEXT_BYTES_MAX};
    use lamplight::protocol::participant::{ClientId, Disposition, Effect, EffectBody, Effects, Input, Lane, Monitor, NodeId, Observation, Participant, RequestId, Setup, Standing, Surroundings, SyncId};
    use lamplight::protocol::paxos::{Ballot, Invariant, NodeSet, Quorums, ballot, durable, invariant, multi, node_set, quorum, synod};
    use lamplight::protocol::paxos::ballot::{Ballot};
    use lamplight::protocol::paxos::durable::{AfterSync};
    use lamplight::protocol::paxos::invariant::{Invariant};
    use lamplight::protocol::paxos::multi::{Accepted, Answer, BreakRules, ClientCommand, InFlight, Leading, Message, MultiMonitor, MultiPaxos, Operation, Options, Preparing, Read, Reads, Reason, Record, Report, Role, Slot, SlotState, Slots, Timer, Value, Violation, Waiting};
    use lamplight::protocol::paxos::node_set::{NodeSet};
    use lamplight::protocol::paxos::quorum::{Quorums};
    use lamplight::protocol::paxos::synod::{Acceptor, Answer, BreakRules, Command, Learner, Message, Operation, Options, Phase, Proposal, Proposer, Reason, Record, Synod, SynodMonitor, Timer, Value, Violation, Votes, Waiting};
    use lamplight::protocol::raft::{Answer, BreakRules, DiskLoss, Entry, Index, Log, Machine, Membership, Message, NodeSet, Operation, Options, Payload, Progress, ProgressState, Raft, RaftMonitor, ReadPolicy, Reason, Record, Role, Snapshot, Term, Timer, Unavailable, Violation, log, majority, message, monitor, options, progress, quorum, readmission, reason, storage};
    use lamplight::protocol::raft::log::{Entry, Index, Log, Payload, Term};
    use lamplight::protocol::raft::message::{Answer, AppendEntries, AppendResult, Entries, InstallSnapshot, Message, Operation, Timer, Unavailable};
    use lamplight::protocol::raft::monitor::{RaftMonitor, Violation};
    use lamplight::protocol::raft::options::{BreakRules, INITIAL_ENTRIES_MAX, Options, ReadPolicy};
    use lamplight::protocol::raft::progress::{Progress, ProgressState};
    use lamplight::protocol::raft::quorum::{NODES_MAX, NodeSet, majority};
    use lamplight::protocol::raft::readmission::{Membership, Out};
    use lamplight::protocol::raft::reason::{DiskLoss, Reason};
    use lamplight::protocol::raft::storage::{Machine, Persistent, Record, Snapshot, format, recover};
    use lamplight::protocol::wal::{HEADER_BYTES, PAYLOAD_BYTES_MAX, Recovered, TRAILER_BYTES, Tail, append, frames, recover};
    use lamplight::scenario::{Interrupted, Preset, Presets, Scenario, atomic_commit, consistent_hashing, json, link, multi_paxos, paxos, preset, raft};
    use lamplight::scenario::atomic_commit::{Staged};
    use lamplight::scenario::json::{FORMAT, JSON_BYTES_MAX, JsonError, protocol_of, read, text_of, value_of, write};
    use lamplight::scenario::link::{LINK_CHARS_MAX, LinkError, PREFIX, Read, Unpacked, VERSION, fragment_of, read, unpack, write};
    use lamplight::scenario::preset::{Preset, Presets};
    use lamplight::scene::{Action, Command, Lang, OpenCause, OpenError, Player, Portray, Prompt, Refusal, ScenarioCard, Selection, Workbench, atomic_commit, catalogue, circle, circle_svg, compare, cone, consistent_hashing, detail, diagram, export, find, highlight, inspect, key_value, metrics, model, open, open_run, open_with_seed, paxos, player, portray, problems, protocols, raft, registry, settings, sparkline, stage, svg, telling, trace, viewport, workbench};
    use lamplight::scene::circle::{Circle, Figure, Key, Members, Owners, Placed, Point, Range, percent_text, position_text, ratio_text, turn_of};
    use lamplight::scene::circle_svg::{at, key_depth, names};
    use lamplight::scene::compare::{Comparison, Difference, compare};
    use lamplight::scene::cone::{cone};
    use lamplight::scene::consistent_hashing::{comparison};
    use lamplight::scene::consistent_hashing::comparison::{Comparison};
    use lamplight::scene::detail::{Detail};
    use lamplight::scene::diagram::{space_time, tape};
    use lamplight::scene::export::{Account, Told, account, diagram, mermaid, prometheus, shiviz};
    use lamplight::scene::export::account::{Account, Told, account};
    use lamplight::scene::export::diagram::{Picture, draw};
    use lamplight::scene::export::mermaid::{STEPS_MAX, escape, write};
    use lamplight::scene::export::prometheus::{MEDIA_TYPE, write};
    use lamplight::scene::export::shiviz::{PARSER, write};
    use lamplight::scene::find::{find, last_change};
    use lamplight::scene::highlight::{Kind, line};
    use lamplight::scene::key_value::{command_text, outcome_text, parse_command, prompts, store_table};
    use lamplight::scene::metrics::{Bucket, KindCount, Latency, Metrics, REQUEST_AND_ANSWER, Totals, metrics};
    use lamplight::scene::model::{Arrow, Bar, BranchView, Cell, Chart, Conditions, Cone, Cut, Deed, Fate, Field, Inspection, LaneView, Mark, MarkKind, Message, Outline, Party, Pending, Quorum, Row, Sentence, SourceSpot, SpaceTime, Span, Stage, Table, Tape, TimerArc, Tone};
    use lamplight::scene::open_run::{OpenRun};
    use lamplight::scene::paxos::{multi, synod};
    use lamplight::scene::player::{Change, Command, GLIDE_US, Notice, Player, SLOWDOWNS};
    use lamplight::scene::portray::{Face, Layout, Portrait, Portray, ViolationOf};
    use lamplight::scene::problems::{invalid_text, invalid_texts, problem_text};
    use lamplight::scene::registry::{OpenCause, OpenError, PROTOCOLS, Protocol, ScenarioCard, catalogue, open, open_with_seed, protocols};
    use lamplight::scene::settings::{Setting, SettingValue, SettingsError, open_with, settings};
    use lamplight::scene::sparkline::{SIDE, area, ranges, step};
    use lamplight::scene::stage::{CIRCLE_RADIUS, pending, stage, traffic};
    use lamplight::scene::svg::{SIZE, draw, draw_small};
    use lamplight::scene::telling::{act_text, address_name, effect_text, happening_text, leading_effect, problem_text, sentence, source_spots};
    use lamplight::scene::trace::{FORMAT, Origin, hex, link_of, write};
    use lamplight::scene::viewport::{Viewport, horizon_us};
    use lamplight::scene::workbench::{Action, Prompt, Refusal, Selection, Workbench};
    use lamplight::sim::{Address, Chaos, ClientOptions, Cluster, ClusterSetup, Digest, DiskOptions, Doer, EventId, Happening, History, InputKind, Intervention, InterventionOf, Jitter, LinkOptions, OutOfBounds, Problem, Recording, Scratch, Scripted, Step, Unsynced, Watcher, Workload, act, chaos, client, cluster, digest, disk, history, host, intervention, limits, network, queue, random, recording, setup, step, workload};
    use lamplight::sim::act::{repairs};
    use lamplight::sim::chaos::{Chaos, KINDS};
    use lamplight::sim::client::{Client, ClientOptions, Outstanding};
    use lamplight::sim::cluster::{Cluster, Scratch, body_code, kind_code};
    use lamplight::sim::cluster::kind_code::{ANSWER, ASK, BOOT, CRASH, INTERVENTION, MESSAGE, NETWORK, OPERATION, REQUEST, RESTART, SYNCED, TIMER};
    use lamplight::sim::digest::{Digest};
    use lamplight::sim::disk::{Disk, DiskOptions, Mark, SYNC_US_MAX};
    use lamplight::sim::history::{Branch, History, NAME_CHARS_MAX, Removed};
    use lamplight::sim::host::{Clock, DRIFT_PPM_MAX, Host, SKEW_US_MAX, Timer};
    use lamplight::sim::intervention::{EventId, Intervention, Unsynced};
    use lamplight::sim::limits::{BRANCHES_MAX, CLIENTS_MAX, COMMANDS_WAITING_MAX, DISK_BYTES_MAX, INTERVENTIONS_MAX, NODES_MAX, PENDING_MAX, STEPS_MAX, TIME_US_MAX};
    use lamplight::sim::network::{Jitter, LATENCY_US_MAX, LinkOptions, MILLION, Network, PartsPerMillion};
    use lamplight::sim::queue::{Entry, Queue};
    use lamplight::sim::random::{Stream};
    use lamplight::sim::recording::{Flags, LaneChange, NetworkChange, Recording, Segment, StepInfo, ViolationAt, happening_code};
    use lamplight::sim::setup::{ClusterSetup, InterventionOf, Scripted};
    use lamplight::sim::step::{Body, Doer, Envelope, Event, Happening, InputKind, Loss, Step, Watcher};
    use lamplight::sim::workload::{Workload};
}

members! {
    lamplight::check::FaultModel => [asynchronous draw_chaos kinds],
    lamplight::check::faults::Faults => [count add of iter total],
    lamplight::lang::Lang => [En Zh ALL tag from_tag with_units other],
    lamplight::protocol::ClientId => [index],
    lamplight::protocol::NodeId => [index],
    lamplight::protocol::Problem => [of_range],
    lamplight::protocol::atomic_commit::Branch => [leads],
    lamplight::protocol::atomic_commit::BranchState => [is_in_doubt],
    lamplight::protocol::atomic_commit::Command => [operations],
    lamplight::protocol::atomic_commit::CommitMonitor => [aborted_though_all_voted_yes],
    lamplight::protocol::atomic_commit::CommitViolation => [name],
    lamplight::protocol::atomic_commit::Coordinator => [transactions wait_for_graph],
    lamplight::protocol::atomic_commit::Ended => [outcome],
    lamplight::protocol::atomic_commit::LockTable => [request waits_for awaited_by held_by iter release],
    lamplight::protocol::atomic_commit::Log => [recovered entries durable written durable_written is_durable],
    lamplight::protocol::atomic_commit::Message => [kind transaction is_commit_protocol],
    lamplight::protocol::atomic_commit::Operation => [at is_read],
    lamplight::protocol::atomic_commit::Presumption => [acknowledges outcome],
    lamplight::protocol::atomic_commit::Reason => [transaction section is_milestone],
    lamplight::protocol::atomic_commit::Record => [transaction is_commit_protocol],
    lamplight::protocol::atomic_commit::Site => [store locks branches ended latest_ended last_ended in_doubt],
    lamplight::protocol::atomic_commit::ThreePhaseOptions => [validate],
    lamplight::protocol::atomic_commit::Timer => [index transaction],
    lamplight::protocol::atomic_commit::TwoPhaseOptions => [validate],
    lamplight::protocol::atomic_commit::deadlock::WaitForGraph => [waits goes_on forget edges circle],
    lamplight::protocol::atomic_commit::session::Sessions => [look_up remember remember_commit committed],
    lamplight::protocol::atomic_commit::store::Store => [opening get set iter undo],
    lamplight::protocol::consistent_hashing::Algorithm => [ALL name disruption has_weights has_free_membership build],
    lamplight::protocol::consistent_hashing::Anchor => [CAPACITY_DEFAULT DISRUPTION new],
    lamplight::protocol::consistent_hashing::BoundedLoads => [LOAD_FACTOR_THOUSANDTHS_DEFAULT DISRUPTION new ring load capacity placed_count placed_node place release],
    lamplight::protocol::consistent_hashing::Circle => [new points successor_index successor walk distinct_nodes memory_bytes],
    lamplight::protocol::consistent_hashing::HashRing => [VIRTUAL_NODES_DEFAULT DISRUPTION new circle virtual_nodes],
    lamplight::protocol::consistent_hashing::Jump => [DISRUPTION new],
    lamplight::protocol::consistent_hashing::Ketama => [DISRUPTION new circle key_point],
    lamplight::protocol::consistent_hashing::Maglev => [TABLE_SIZE_DEFAULT DISRUPTION new table],
    lamplight::protocol::consistent_hashing::Modulo => [DISRUPTION new],
    lamplight::protocol::consistent_hashing::MultiProbe => [PROBES_DEFAULT DISRUPTION new circle probes_of],
    lamplight::protocol::consistent_hashing::Node => [with_weight],
    lamplight::protocol::consistent_hashing::Rendezvous => [DISRUPTION new],
    lamplight::protocol::consistent_hashing::Roster => [with without with_weight iter ids get len is_empty total_weight],
    lamplight::protocol::consistent_hashing::anchor::AnchorTable => [new capacity working_count add remove],
    lamplight::protocol::consistent_hashing::measure::Balance => [total peak_over_mean trough_over_mean chi_square],
    lamplight::protocol::consistent_hashing::store::BreakRules => [any],
    lamplight::protocol::consistent_hashing::store::Command => [key is_read random],
    lamplight::protocol::consistent_hashing::store::Dot => [is_initial],
    lamplight::protocol::consistent_hashing::store::Dynamo => [reads_under_way suspects knows_the_ring id entry membership ring coming_ring data held siblings_of on_disk has_on_disk lately_durable keeps_for_itself transfer requests syncs_outstanding life],
    lamplight::protocol::consistent_hashing::store::DynamoMonitor => [ring copies],
    lamplight::protocol::consistent_hashing::store::Entry => [owns is_full],
    lamplight::protocol::consistent_hashing::store::Membership => [initial unknown get iter era],
    lamplight::protocol::consistent_hashing::store::Message => [KINDS kind],
    lamplight::protocol::consistent_hashing::store::Options => [settings weight is_initial_member validate],
    lamplight::protocol::consistent_hashing::store::Place => [of],
    lamplight::protocol::consistent_hashing::store::Reason => [is_milestone section],
    lamplight::protocol::consistent_hashing::store::Ring => [new members placement walk owners is_owner fingerprint],
    lamplight::protocol::consistent_hashing::store::Siblings => [of iter len is_empty include context merge digest],
    lamplight::protocol::consistent_hashing::store::Timer => [NAMES position],
    lamplight::protocol::consistent_hashing::store::Version => [includes],
    lamplight::protocol::consistent_hashing::store::VersionVector => [covers counter_of include join iter],
    lamplight::protocol::consistent_hashing::store::Violation => [name section],
    lamplight::protocol::consistent_hashing::store::merkle::MerkleTree => [hash children differing],
    lamplight::protocol::consistent_hashing::store::storage::Persistent => [records],
    lamplight::protocol::key_value::Command => [key is_read random],
    lamplight::protocol::key_value::Store => [apply get entries sessions remembered],
    lamplight::protocol::paxos::Ballot => [above],
    lamplight::protocol::paxos::Invariant => [name],
    lamplight::protocol::paxos::NodeSet => [CAPACITY EMPTY all insert contains len is_empty without union first iter],
    lamplight::protocol::paxos::Quorums => [new intersect validate],
    lamplight::protocol::paxos::multi::MultiMonitor => [chosen votes],
    lamplight::protocol::paxos::multi::MultiPaxos => [is_out promised slots applied saved store role leader waiting_for_disk],
    lamplight::protocol::paxos::multi::Options => [proposers acceptors quorums validate],
    lamplight::protocol::paxos::multi::Reads => [waiting asked confirmed_by],
    lamplight::protocol::paxos::multi::Reason => [section is_milestone],
    lamplight::protocol::paxos::multi::Role => [ballot],
    lamplight::protocol::paxos::multi::Slots => [after trimmed last get accepted chosen iter_from],
    lamplight::protocol::paxos::multi::Violation => [invariant],
    lamplight::protocol::paxos::synod::Acceptor => [accepted_ballot],
    lamplight::protocol::paxos::synod::Learner => [votes seen],
    lamplight::protocol::paxos::synod::Options => [proposers acceptors learners quorums validate],
    lamplight::protocol::paxos::synod::Proposer => [ballot is_busy],
    lamplight::protocol::paxos::synod::Reason => [section is_milestone],
    lamplight::protocol::paxos::synod::Synod => [is_out proposer acceptor learner chosen waiting_for_disk],
    lamplight::protocol::paxos::synod::SynodMonitor => [chosen votes],
    lamplight::protocol::paxos::synod::Violation => [invariant],
    lamplight::protocol::raft::BreakRules => [any],
    lamplight::protocol::raft::Log => [starting_after base_index base_term last_index last_term term get iter iter_from is_not_ahead_of last_index_of_term_at_most push truncate compact],
    lamplight::protocol::raft::Message => [KINDS kind term],
    lamplight::protocol::raft::NodeSet => [of insert remove contains len is_empty iter],
    lamplight::protocol::raft::Options => [validate validate_latency],
    lamplight::protocol::raft::Raft => [is_out id role is_leader membership term voted_for leader commit_index applied_index durable_index hard_state_is_durable syncs_outstanding log snapshot incoming_snapshot store machine votes progress transferring_to waiting_reads round election_timeout_us persistent],
    lamplight::protocol::raft::Reason => [section is_milestone],
    lamplight::protocol::raft::Timer => [NAMES position],
    lamplight::protocol::raft::Violation => [name section],
    lamplight::protocol::raft::message::Entries => [NONE of as_slice len is_empty],
    lamplight::protocol::raft::storage::Persistent => [records],
    lamplight::scene::OpenCause => [text],
    lamplight::scene::Player => [new bench bench_mut time_us selection is_playing is_moving is_manual slowdown with_slowdown set_glides apply tick],
    lamplight::scene::Refusal => [text],
    lamplight::scene::circle::Circle => [moved_and_arrived figure description key_text is_on_its_way],
    lamplight::scene::circle::Owners => [moves],
    lamplight::scene::circle::Placed => [is_changing has_change tone owners_of coming_owners_of find walk walk_text],
    lamplight::scene::player::Change => [is_any],
    lamplight::scene::viewport::Viewport => [from_us span_us to_us follows follow present scroll zoom zoom_here part time_us tick_us],
    lamplight::sim::Address => [node],
    lamplight::sim::Chaos => [weights weights_mut validate],
    lamplight::sim::ClientOptions => [validate],
    lamplight::sim::Digest => [finish],
    lamplight::sim::DiskOptions => [validate],
    lamplight::sim::LinkOptions => [validate],
    lamplight::sim::Workload => [validate],
    lamplight::sim::disk::Disk => [options length durable has_unsynced bytes],
    lamplight::sim::host::Clock => [reading_us skew_us drift_ppm],
    lamplight::sim::network::Network => [new options link is_open is_whole],
    lamplight::sim::random::Stream => [new bits between chance source],
    lamplight::sim::recording::Flags => [is_milestone is_intervention is_violation is_by_person is_done is_worth_a_stop],
}
