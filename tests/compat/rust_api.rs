//! The native public API of release d06d5f3, extracted from its rustdoc JSON. This file passes by compiling.
//!
//! It imports every public path. For each type without generic parameters, it also matches all variants or fields
//! exhaustively and names the non-generic methods and constants.

#![allow(unused_imports, deprecated, reason = "naming an item is the test")]

macro_rules! paths {
    ($($import:item)*) => { $(const _: () = { $import };)* };
}

macro_rules! shapes {
    ($($type:ty => $pattern:pat,)*) => { $(const _: fn(&$type) = |value| { type T = $type; match value { $pattern => {} } };)* };
}

macro_rules! members {
    ($($type:ty => [$($member:ident)*],)*) => { $(const _: () = { $(let _ = <$type>::$member;)* };)* };
}

paths! {
    use lamplight::{check, cli, engine, engine_module, glossary, lang, meaning, protocol, rules, say, scenario, scene, sim, sorted, wire, word};
    use lamplight::check::{Checkable, FaultModel, Judge, Judgement, Replacement, Tolerance, atomic_commit, checkable, consistent_hashing, expectations, explore, faults, history, judge, key_value, linearizability, measure, paxos, raft, range, run};
    use lamplight::check::atomic_commit::{Records};
    use lamplight::check::checkable::{Checkable, Judgement, Tolerance};
    use lamplight::check::expectations::{Expectations, endless, round_trip_us};
    use lamplight::check::explore::{Counterexample, ENVELOPES_MAX, Happening, NODES_MAX, Plan, Report, explore, explore_with};
    use lamplight::check::faults::{AIMED_PPM, FaultModel, Faults, LateMessages, SEVERAL_OPERATORS, STRAGGLER};
    use lamplight::check::history::{Operation, OperationLog, OperationOf};
    use lamplight::check::judge::{DiskReader, Judge, Replacement};
    use lamplight::check::key_value::{KeyValue, judge};
    use lamplight::check::linearizability::{Contradiction, Model, OperationOf, Verdict, WORK_MAX, check};
    use lamplight::check::measure::{busy_raft, record_raft, scattered};
    use lamplight::check::paxos::{MultiJudge, SynodJudge};
    use lamplight::check::raft::{RaftJudge};
    use lamplight::check::range::{Report, check};
    use lamplight::check::run::{Failure, Finding, Plan, RuleCounts, Run, Subject, run};
    use lamplight::cli::{CliError, Ending, check, export, facts, figure, grade, hash, main, manifest, mdbook, poster, run, sentences};
    use lamplight::cli::check::{CheckArgs, Seeds, run};
    use lamplight::cli::export::{ExportArgs, Format, Language, run};
    use lamplight::cli::facts::{write};
    use lamplight::cli::figure::{ATTRIBUTES, Figure, Poster, WORDS, find};
    use lamplight::cli::grade::{GradeArgs, run};
    use lamplight::cli::hash::{HashArgs, HashError, NodeArg, NodeArgError, run};
    use lamplight::cli::manifest::{manifest, write};
    use lamplight::cli::mdbook::{MdbookArgs, run};
    use lamplight::cli::poster::{as_image, in_both_themes};
    use lamplight::cli::run::{RunArgs, UNTIL_STEPS_DEFAULT, run};
    use lamplight::cli::sentences::{write};
    use lamplight::glossary::{EN, ZH, cut, first_sentence};
    use lamplight::lang::{Caption, Lang, Language, Units, plural, time};
    use lamplight::protocol::{AfterSync, ClientId, Commands, Disposition, Effect, EffectBody, Effects, Input, Invalid, Lane, Monitor, NODES_MAX, NodeId, NodeSet, Observation, Participant, Problem, RequestId, RuleName, RuleSet, Setup, Standing, Surroundings, SyncId, Watched, after_sync, atomic_commit, chunked, commands, consistent_hashing, disk_clock, invalid, key_value, node_set, participant, paxos, raft, rules, shared, wal, watched};
    use lamplight::protocol::after_sync::{AfterSync};
    use lamplight::protocol::atomic_commit::{AbortCause, Answer, Balance, Branch, BranchState, BreakRules, COORDINATOR, Command, CommitMonitor, CommitViolation, Coordination, Coordinator, DeadlockHandling, Duty, Ended, Entry, GaveUp, Key, Lock, LockMode, LockTable, Log, Message, NoVote, Node, Operation, OperatorRequest, OutBecause, Outcome, Phase, Place, Presumption, ProcessState, Reading, Reason, Record, Refusal, ResourceOptions, Rule, Site, Stage, ThreePhaseCommit, ThreePhaseOptions, Timer, TransactionId, TwoPhaseCommit, TwoPhaseOptions, Variant, Vote, Write, coordinator, deadlock, locks, log, message, monitor, node, options, reason, session, site, store, three_phase, transaction, two_phase};
    use lamplight::protocol::atomic_commit::coordinator::{Coordination, Coordinator, Phase, Work};
    use lamplight::protocol::atomic_commit::deadlock::{WaitForGraph};
    use lamplight::protocol::atomic_commit::locks::{Lock, LockMode, LockRequest, LockTable};
    use lamplight::protocol::atomic_commit::log::{Entry, Log, PENDING_MAX, Then, Write};
    use lamplight::protocol::atomic_commit::message::{Checkpoint, MESSAGE_KINDS, Message, ProcessState, Record, TIMERS, Timer, Vote};
    use lamplight::protocol::atomic_commit::monitor::{CommitMonitor, CommitViolation, Undecided};
    use lamplight::protocol::atomic_commit::node::{Context, Duty, Node, Operation, OutBecause, Settings, Variant};
    use lamplight::protocol::atomic_commit::options::{BALANCES_MAX, Balance, BreakRules, DeadlockHandling, OUTCOMES_KEPT_MAX, Presumption, ResourceOptions, Rule, THREE_PHASE_RULES, TIMEOUT_US_MAX, TWO_PHASE_RULES, ThreePhaseOptions, TwoPhaseOptions};
    use lamplight::protocol::atomic_commit::reason::{Reason};
    use lamplight::protocol::atomic_commit::session::{Ending, Known, Session, Sessions};
    use lamplight::protocol::atomic_commit::site::{Branch, BranchState, Ended, Site, Stage};
    use lamplight::protocol::atomic_commit::store::{Store, Version};
    use lamplight::protocol::atomic_commit::three_phase::{ThreePhase, ThreePhaseCommit};
    use lamplight::protocol::atomic_commit::transaction::{AbortCause, Answer, COORDINATOR, Command, GaveUp, KEY_BYTES_MAX, Key, NoVote, OPERATIONS_MAX, Operation, Origin, Outcome, Place, Reading, Refusal, TransactionId, VALUE_MAX};
    use lamplight::protocol::atomic_commit::two_phase::{TwoPhase, TwoPhaseCommit};
    use lamplight::protocol::chunked::{Chunked};
    use lamplight::protocol::commands::{Commands};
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
    use lamplight::protocol::consistent_hashing::store::{Answer, BreakRules, Command, DiskLoss, Dot, Dynamo, DynamoMonitor, Entry, Held, Membership, Message, Operation, Options, Place, Reason, Record, Request, Ring, Rule, Sessions, Siblings, Status, Timer, Version, VersionVector, Violation, Writer, key_name, member, merkle, message, monitor, options, reason, ring, storage, version};
    use lamplight::protocol::consistent_hashing::store::member::{Entry, Membership, Status};
    use lamplight::protocol::consistent_hashing::store::merkle::{FANOUT, LEAF_LAST, LEAF_LEVEL, LEAF_SHIFT, MerkleTree, leaf_of};
    use lamplight::protocol::consistent_hashing::store::message::{Answer, Command, Item, Message, Offered, Operation, RequestNumber, Rumour, Seen, Timer, key_name};
    use lamplight::protocol::consistent_hashing::store::monitor::{DynamoMonitor, Violation};
    use lamplight::protocol::consistent_hashing::store::options::{BreakRules, INITIAL_KEYS_MAX, Options, REPLICAS_MAX, Rule, SIBLINGS_MAX, VIRTUAL_NODES_MAX};
    use lamplight::protocol::consistent_hashing::store::reason::{Reason};
    use lamplight::protocol::consistent_hashing::store::ring::{Place, Ring, build};
    use lamplight::protocol::consistent_hashing::store::storage::{COUNT_MAX, DiskLoss, Held, Persistent, Record, START_SHIFT, format, numbered, recover};
    use lamplight::protocol::consistent_hashing::store::version::{Dot, Sessions, Siblings, Version, VersionVector, Writer};
    use lamplight::protocol::disk_clock::{DiskClock, patience_us};
    use lamplight::protocol::invalid::{Invalid, Problem};
    use lamplight::protocol::key_value::{Command, Outcome, Session, Store, TEXT_BYTES_MAX};
    use lamplight::protocol::node_set::{NodeSet};
    use lamplight::protocol::participant::{ClientId, Disposition, Effect, EffectBody, Effects, Input, Monitor, NODES_MAX, NodeId, Observation, Participant, RequestId, Setup, Surroundings, SyncId};
    use lamplight::protocol::paxos::{Ballot, Invariant, Quorums, ballot, durable, invariant, multi, quorum, synod};
    use lamplight::protocol::paxos::ballot::{Ballot};
    use lamplight::protocol::paxos::durable::{HELD_MAX, Syncs};
    use lamplight::protocol::paxos::invariant::{Invariant};
    use lamplight::protocol::paxos::multi::{Accepted, Answer, BreakRules, Canvass, ClientCommand, InFlight, Incoming, Leading, Message, MultiMonitor, MultiPaxos, Operation, Options, Outgoing, Preparing, Read, Reads, Reason, Record, Report, Role, Rule, Slot, SlotState, Slots, Timer, Value, Violation, Waiting};
    use lamplight::protocol::paxos::quorum::{Quorums};
    use lamplight::protocol::paxos::synod::{Acceptor, Answer, BreakRules, Command, Learner, Message, Operation, Options, Phase, Proposal, Proposer, Reason, Record, Rule, Synod, SynodMonitor, Timer, Value, Violation, Votes, Waiting};
    use lamplight::protocol::raft::{Answer, BreakRules, DiskLoss, Entry, Index, Log, Machine, Membership, Message, Operation, Options, Payload, Progress, ProgressState, Raft, RaftMonitor, ReadPolicy, Reason, Record, Role, Rule, Snapshot, Term, Timer, Unavailable, Violation, log, majority, message, monitor, options, progress, quorum, readmission, reason, storage};
    use lamplight::protocol::raft::log::{Entry, INDEX_MAX, Index, Log, Payload, TERM_MAX, Term};
    use lamplight::protocol::raft::message::{Answer, AppendEntries, AppendResult, Entries, InstallSnapshot, Message, Operation, Timer, Unavailable};
    use lamplight::protocol::raft::monitor::{RaftMonitor, Violation};
    use lamplight::protocol::raft::options::{BreakRules, INITIAL_ENTRIES_MAX, Options, ReadPolicy, Rule};
    use lamplight::protocol::raft::progress::{Progress, ProgressState};
    use lamplight::protocol::raft::quorum::{majority};
    use lamplight::protocol::raft::readmission::{Membership, Out};
    use lamplight::protocol::raft::reason::{DiskLoss, Reason};
    use lamplight::protocol::raft::storage::{Machine, Persistent, Record, Snapshot, format, recover};
    use lamplight::protocol::rules::{RuleName, RuleSet, read, rules, write};
    use lamplight::protocol::shared::{Texts, optional_text, text, texts, value};
    use lamplight::protocol::wal::{HEADER_BYTES, PAYLOAD_BYTES_MAX, Recovered, SECTOR_BYTES, TRAILER_BYTES, Tail, ZEROS_MIN, append, claimed_frame, frames, recover, recover_knowing};
    use lamplight::protocol::watched::{Lane, Standing, Watched};
    use lamplight::scenario::{About, Interrupted, Preset, Presets, Replay, Scenario, atomic_commit, consistent_hashing, json, link, multi_paxos, numbers, paxos, points, preset, raft, slips, text};
    use lamplight::scenario::atomic_commit::{Staged};
    use lamplight::scenario::json::{FORMAT, JSON_BYTES_MAX, JsonError, protocol_of, read, text_of, value_of, write};
    use lamplight::scenario::link::{LINK_CHARS_MAX, LinkError, PREFIX, Read, Unpacked, VERSION, fragment_of, read, unpack, write};
    use lamplight::scenario::numbers::{plain};
    use lamplight::scenario::points::{POINTS};
    use lamplight::scenario::preset::{Preset, Presets};
    use lamplight::scenario::slips::{explained, nearest};
    use lamplight::scenario::text::{NotText, decode};
    use lamplight::scene::{Action, Command, Condition, ConditionError, FILE_BYTES_READ, Lang, OpenCause, OpenError, Player, Portray, Prompt, Refusal, ScenarioCard, Selection, Workbench, account, as_json, atomic_commit, catalogue, circle, circle_svg, compare, condition, cone, consistent_hashing, detail, diagram, export, facts, find, highlight, ink, inspect, key_value, metrics, model, open, open_file, open_run, open_with_seed, pacing, paxos, player, portray, problems, protocols, raft, registry, settings, sparkline, stage, svg, telling, trace, turn, viewport, workbench};
    use lamplight::scene::account::{Account, Told, account};
    use lamplight::scene::as_json::{deserialize, serialize};
    use lamplight::scene::atomic_commit::{headline};
    use lamplight::scene::atomic_commit::headline::{Absence, Headline};
    use lamplight::scene::circle::{Circle, Figure, Key, Members, Owners, Placed, Point, Range, percent_text, position_text, ratio_text, turn_of};
    use lamplight::scene::circle_svg::{key_depth, names};
    use lamplight::scene::compare::{Comparison, Difference, compare};
    use lamplight::scene::condition::{BYTES_MAX, CLAIMS_MAX, Condition, ConditionError, ConditionProblem, DEPTH_MAX, Vocabulary, Wanted, parse};
    use lamplight::scene::cone::{chain, cone};
    use lamplight::scene::consistent_hashing::{comparison, headline};
    use lamplight::scene::consistent_hashing::headline::{Headline};
    use lamplight::scene::detail::{Detail};
    use lamplight::scene::diagram::{space_time, tape};
    use lamplight::scene::export::{diagram, mermaid, prometheus, shiviz};
    use lamplight::scene::export::diagram::{Picture, draw};
    use lamplight::scene::export::mermaid::{STEPS_MAX, escape, write};
    use lamplight::scene::export::prometheus::{MEDIA_TYPE, write};
    use lamplight::scene::export::shiviz::{PARSER, write};
    use lamplight::scene::facts::{ClusterFactOf, Fact, FactKind, FactName, FactOf, FactValue, OF_EVERY_CLIENT, OF_EVERY_CLUSTER, OF_EVERY_NODE, VERBS_OF_EVERY_CLIENT, VERBS_OF_EVERY_NODE, Verb, VerbTest};
    use lamplight::scene::find::{find, last_change};
    use lamplight::scene::highlight::{Kind, line};
    use lamplight::scene::ink::{escape};
    use lamplight::scene::key_value::{command_text, outcome_text, parse_command, prompts, store_table};
    use lamplight::scene::metrics::{Bucket, KindCount, Latency, Metrics, REQUEST_AND_ANSWER, Totals, metrics};
    use lamplight::scene::model::{Arrow, Bar, BranchView, Cause, Cell, Chart, Conditions, Cone, Cut, Deed, Fate, Field, Inspection, LaneView, Mark, MarkKind, Message, Outline, Party, Pending, Prompt, Quorum, Row, Sentence, SourceSpot, SpaceTime, Span, Stage, Table, Tape, TimerArc, Tone};
    use lamplight::scene::open_run::{OpenRun};
    use lamplight::scene::pacing::{Columns, Pacing, PanelsDue, Part};
    use lamplight::scene::paxos::{multi, synod};
    use lamplight::scene::paxos::multi::{headline};
    use lamplight::scene::paxos::multi::headline::{Headline};
    use lamplight::scene::paxos::synod::{headline};
    use lamplight::scene::paxos::synod::headline::{Headline};
    use lamplight::scene::player::{Change, Command, GLIDE_US, Notice, Player, SLOWDOWNS};
    use lamplight::scene::portray::{Face, Layout, Portrait, Portray, ViolationOf};
    use lamplight::scene::problems::{invalid_text, invalid_texts, problem_text};
    use lamplight::scene::raft::{headline};
    use lamplight::scene::raft::headline::{Headline};
    use lamplight::scene::registry::{Begun, FILE_BYTES_READ, OpenCause, OpenError, Opened, Opening, PROTOCOLS, Progress, Protocol, ScenarioCard, begin_among, begin_file_among, catalogue, line, open, open_among, open_file, open_with_seed, protocol_of, protocols, text_of_file};
    use lamplight::scene::settings::{Setting, SettingValue, SettingsError, open_with, settings};
    use lamplight::scene::sparkline::{SIDE, area, ranges, step};
    use lamplight::scene::stage::{CIRCLE_RADIUS, next_due_us, pending, stage, traffic};
    use lamplight::scene::svg::{SIDE, SIZE, draw, draw_circle, draw_small};
    use lamplight::scene::telling::{act_text, address_name, effect_text, happening_text, leading_effect, listed, problem_text, sentence, source_spots, violation_text};
    use lamplight::scene::trace::{FORMAT, Origin, hex, link_of, write};
    use lamplight::scene::turn::{at};
    use lamplight::scene::viewport::{Viewport, horizon_us};
    use lamplight::scene::workbench::{Action, Ahead, Refusal, Selection, Workbench};
    use lamplight::sim::{Address, Chaos, ClientOptions, Cluster, ClusterSetup, Digest, DiskOptions, Doer, EventId, Happening, History, InputKind, Intervention, InterventionOf, Jitter, LinkOptions, OutOfBounds, Problem, Recording, Scratch, Scripted, Step, Unsynced, Watcher, Workload, act, chaos, client, cluster, digest, disk, history, host, intervention, limits, network, queue, random, recording, setup, step, workload};
    use lamplight::sim::act::{repairs};
    use lamplight::sim::chaos::{Chaos, KINDS};
    use lamplight::sim::client::{Client, ClientOptions, Outstanding};
    use lamplight::sim::cluster::{Cluster, Scratch, body_code, kind_code};
    use lamplight::sim::cluster::kind_code::{ANSWER, ASK, BOOT, CRASH, INTERVENTION, MESSAGE, NETWORK, NOT_POSSIBLE, OPERATION, REQUEST, RESTART, SYNCED, TIMER};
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
    use lamplight::sorted::{LongMap, LongSet, SortedMap, SortedSet, sort_by};
    use lamplight::wire::{Answer, Card, Carrier, CircleUpdate, Done, Export, Facts, Fault, Host, Manifest, Opened, Opening, Panels, PanelsWanted, ProtocolCard, REQUEST_BYTES_MAX, Rebuilt, Refused, Remote, Request, Saved, Source, State, Told, VERSION, Why, Words, Wrong, WrongSetting, at_once, decode, encode};
}

shapes! {
    lamplight::check::FaultModel => T { aimed_ppm: _, chaos: _, networks: _, asynchronous: _, late: _, operators_ppm: _, stragglers: _ },
    lamplight::check::Judgement => T::Kept | T::Broken(_) | T::Undecided(_),
    lamplight::check::Replacement => T::Rewritten | T::Harmed,
    lamplight::check::Tolerance => T { down: _, slow: _, unheard: _, deaf: _ },
    lamplight::check::expectations::Expectations => T { script_ends_us: _, progress: _, agreement: _, patience_us: _ },
    lamplight::check::faults::LateMessages => T { last_words_ppm: _, echoes_ppm: _, delivery_ppm: _, within_us: _ },
    lamplight::check::run::Plan => T { steps: _, progress: _, patience_us: _ },
    lamplight::cli::CliError => T::Input(_) | T::Unknown(_) | T::File { path: _, error: _ } | T::Output(_),
    lamplight::cli::Ending => T::Well | T::Violation | T::Never,
    lamplight::cli::check::CheckArgs => T { subject: _, seeds: _, nodes: _, steps: _, broken: _, each_rule: _ },
    lamplight::cli::export::ExportArgs => T { scenario: _, format: _, seed: _, from_step: _, to_step: _, lang: _, output: _ },
    lamplight::cli::export::Format => T::Mermaid | T::Shiviz | T::Prometheus | T::Trace | T::Scenario | T::Stage | T::Diagram,
    lamplight::cli::export::Language => T::En | T::Zh,
    lamplight::cli::figure::Figure => T { tag: _, room: _, .. },
    lamplight::cli::figure::Poster => T { svg: _, text: _, protocol: _ },
    lamplight::cli::grade::GradeArgs => T { challenge: _, runs: _ },
    lamplight::cli::hash::HashArgs => T { algorithm: _, nodes: _, virtual_nodes: _, load_factor_thousandths: _, maglev_table_size: _, probes: _, numeric_keys: _, anchor_capacity: _ },
    lamplight::cli::hash::HashError => T::Placement(_) | T::Algorithm(_) | T::NotNumeric(_) | T::NoNumber { line: _, key: _ } | T::Io(_),
    lamplight::cli::hash::NodeArgError => T::Weight(_) | T::Option(_),
    lamplight::cli::run::RunArgs => T { scenario: _, seed: _, steps: _, until_us: _, until: _, trace: _, metrics: _ },
    lamplight::lang::Lang => T { language: _, units: _ },
    lamplight::lang::Language => T::En | T::Zh,
    lamplight::lang::Units => T::Auto | T::Ms | T::Us,
    lamplight::protocol::Disposition => T::Done | T::Redirect(_) | T::Retry,
    lamplight::protocol::Invalid => T { field: _, problem: _ },
    lamplight::protocol::Lane => T { standing: _, era: _ },
    lamplight::protocol::Problem => T::OutOfRange { value: _, low: _, high: _ } | T::UnknownWord { known: _ } | T::PartOutOfBounds { what: _, most: _ } | T::TooFarFromZero { most: _ } | T::TooMany { count: _, most: _ } | T::MoreThanNodes | T::LessThan { other: _ } | T::MoreThan { other: _ } | T::TimeoutsEqual { other: _ } | T::LessThanTwice { other: _ } | T::HeartbeatTooSlow { other: _ } | T::LatencyTooLong { needed_us: _ } | T::TermsFall { node: _ } | T::LogsContradict { node: _, index: _, term: _ } | T::NobodyHasRole | T::NoSuchNode { node: _, nodes: _ } | T::NoSuchClient { client: _, clients: _ } | T::CountsTooFar { offset: _, nodes: _ } | T::QuorumsMiss { phase_1: _, phase_2: _, acceptors: _ } | T::NobodyKeepsValues | T::AnswerTimeoutTooShort { least_us: _ } | T::DecisionTimeoutTooShort { least_us: _ } | T::NoResourceManager | T::KeyLength { bytes_max: _ } | T::OnlyLastLeaves | T::DependsOnOrder | T::NeedsAllKeys | T::HasNoWeights | T::TooManyPoints { points: _, most: _ } | T::NoPlacement,
    lamplight::protocol::RuleName => T { index: _, name: _, meaning: _ },
    lamplight::protocol::Standing => T::Member | T::Contender | T::Leader | T::Blocked | T::Out,
    lamplight::protocol::atomic_commit::AbortCause => T::VotedNo { site: _, why: _ } | T::GaveUp { site: _, why: _ } | T::VoteTimeout { missing: _ } | T::WorkTimeout { missing: _ } | T::Deadlock | T::SiteRestarted { site: _ } | T::CoordinatorCrashed | T::Termination,
    lamplight::protocol::atomic_commit::Answer => T::Committed { transaction: _, readings: _ } | T::Aborted { transaction: _, why: _ } | T::Refused { why: _ } | T::Redirected { to: _ } | T::NotReady,
    lamplight::protocol::atomic_commit::Balance => T { at: _, balance: _ },
    lamplight::protocol::atomic_commit::Branch => T { state: _, asked_by: _, operations: _, done: _, readings: _, undo: _, voted_as: _, participants: _, in_doubt_since_us: _, recovered: _, stage: _, obeys: _, suspects: _, peers: _ },
    lamplight::protocol::atomic_commit::BranchState => T::Working | T::Worked | T::Preparing | T::Prepared | T::PreCommitted | T::Committing,
    lamplight::protocol::atomic_commit::BreakRules => T { presume_the_opposite: _, forget_initiation_at_recovery: _, abort_when_all_are_in_doubt: _, forget_decision_left_to_one: _, tell_unheard_request_aborted: _, ignore_earlier_commit: _, call_old_request_aborted: _, work_for_former_coordinator: _, vote_before_prepare_is_durable: _, commit_on_majority: _, abort_alone_while_in_doubt: _, vote_yes_when_overdrawn: _, vote_otherwise_when_asked_again: _, vote_read_only_after_writing: _, release_locks_with_the_vote: _, vote_after_telling_abort: _, commit_work_done_anew: _, count_votes_of_earlier_starts: _, tell_own_abort_before_durable: _, acknowledge_commit_before_durable: _, acknowledge_abort_before_durable: _, tell_commit_before_durable: _, decide_alone_before_durable: _, ask_before_initiation_is_durable: _, forget_before_all_acknowledged: _, take_part_before_start_is_durable: _, reuse_incarnation: _, skip_undo_at_recovery: _, skip_redo_at_recovery: _, recover_without_locks: _, skip_undo_of_abort: _, read_without_lock: _, write_without_lock: _, wait_for_older: _, keep_deadlocks: _, drop_open_transactions_at_checkpoint: _, drop_sessions_at_checkpoint: _, carry_out_twice: _, tell_abort_before_it_is_remembered: _, skip_pre_commit: _, count_recovered_as_live: _, abort_though_some_are_committable: _, commit_without_telling_the_uncertain: _, commit_though_all_are_uncertain: _, ignore_decision_as_backup: _, decide_before_all_have_recovered: _, forget_outcomes_asked_for: _, abort_at_recovery: _ },
    lamplight::protocol::atomic_commit::Command => T::Transfer { from: _, to: _, amount: _ } | T::Transaction { operations: _ },
    lamplight::protocol::atomic_commit::CommitViolation => T::SplitDecision { transaction: _, first: _, decided: _, second: _ } | T::ReversedDecision { transaction: _, node: _, decided: _ } | T::CommittedWithoutVote { transaction: _, by: _, missing: _, voted_no: _ } | T::NotSerialisable { circle: _ } | T::DirtyRead { reader: _, writer: _, site: _ } | T::LostDecision { transaction: _, node: _, decided: _ } | T::LostWrite { site: _, key: _, committed: _, found: _ } | T::TwoOutcomes { client: _, request: _, first: _, decided: _, second: _, outcome: _ } | T::LockReleasedInDoubt { transaction: _, site: _, held: _, left: _ },
    lamplight::protocol::atomic_commit::Coordination => T { phase: _, asked_by: _, operations: _, participants: _, voters: _, worked: _, votes: _, awaited: _, heard: _, recovered: _, cause: _, origin: _ },
    lamplight::protocol::atomic_commit::DeadlockHandling => T::WaitForGraph | T::WaitDie | T::Timeout,
    lamplight::protocol::atomic_commit::Duty => T::Starting | T::TakesPart | T::Out(_),
    lamplight::protocol::atomic_commit::Ended => T::Committed | T::Aborted | T::DroppedOut,
    lamplight::protocol::atomic_commit::Entry => T { record: _, write: _ },
    lamplight::protocol::atomic_commit::GaveUp => T::WaitDie | T::NotAsked | T::Earlier | T::OldRequest,
    lamplight::protocol::atomic_commit::Lock => T { holders: _, waiters: _ },
    lamplight::protocol::atomic_commit::LockMode => T::Shared | T::Exclusive,
    lamplight::protocol::atomic_commit::Message => T::Work { transaction: _, client: _, request: _, settled: _, unacknowledged: _, operations: _ } | T::Worked { transaction: _, incarnation: _, readings: _ } | T::Waiting { transaction: _, holders: _ } | T::GaveUp { transaction: _, incarnation: _, why: _ } | T::CommittedEarlier { transaction: _, earlier: _, readings: _ } | T::Prepare { transaction: _, incarnation: _, participants: _ } | T::CommitOnePhase { transaction: _, incarnation: _ } | T::Vote { transaction: _, incarnation: _, vote: _ } | T::Decision { transaction: _, outcome: _, acknowledge: _ } | T::Acknowledge { transaction: _ } | T::Inquire { transaction: _ } | T::InDoubt { transaction: _ } | T::PreCommit { transaction: _ } | T::PreCommitted { transaction: _ } | T::Elect { transaction: _ } | T::AskState { transaction: _ } | T::State { transaction: _, state: _ },
    lamplight::protocol::atomic_commit::NoVote => T::Overdrawn | T::ValueOutOfRange | T::WorkLost | T::AlreadyAborted,
    lamplight::protocol::atomic_commit::Operation => T::Read { at: _ } | T::Write { at: _, value: _ } | T::Add { at: _, amount: _ },
    lamplight::protocol::atomic_commit::OutBecause => T::DiskLost | T::NoMoreStarts | T::DiskDamaged { at_byte: _ },
    lamplight::protocol::atomic_commit::Outcome => T::Commit | T::Abort,
    lamplight::protocol::atomic_commit::Phase => T::Working | T::Initiating | T::OnePhase | T::Voting | T::PreCommitting | T::Deciding(_) | T::Completing(_) | T::Asking,
    lamplight::protocol::atomic_commit::Place => T { site: _, key: _ },
    lamplight::protocol::atomic_commit::Presumption => T::Nothing | T::Abort | T::Commit,
    lamplight::protocol::atomic_commit::ProcessState => T::Uncertain | T::Committable | T::Recovered,
    lamplight::protocol::atomic_commit::Reading => T { at: _, value: _, written_by: _ },
    lamplight::protocol::atomic_commit::Reason => T::Starts { incarnation: _ } | T::TakesPart { incarnation: _, in_doubt: _ } | T::DiskLost | T::DiskDamaged { at_byte: _ } | T::NoMoreStarts | T::UndoesLoser { transaction: _ } | T::Checkpoints { dropped: _ } | T::NotCoordinator { coordinator: _ } | T::NotReady | T::RefusesCommand { why: _ } | T::AnswersAgain { transaction: _ } | T::AlreadyUnderWay { transaction: _ } | T::RecordsAbortForClient { transaction: _ } | T::IgnoresOldRequest { request_of: _ } | T::CannotTellYet { transaction: _ } | T::AbortsOfFormerCoordinator { transaction: _ } | T::AnswersClient { transaction: _, outcome: _ } | T::SendsWork { transaction: _, sites: _ } | T::SendsWorkAgain { transaction: _ } | T::LimitsWork { transaction: _ } | T::WillRepeat { transaction: _ } | T::Updates { transaction: _, before: _, after: _ } | T::WaitsForLock { transaction: _, holder: _, holders: _ } | T::WorkDone { transaction: _ } | T::Dies { transaction: _, holder: _ } | T::BreaksDeadlock { transaction: _, length: _ } | T::GivesWorkUp { transaction: _, cause: _ } | T::LimitsWaitForPrepare { transaction: _ } | T::AbortsUnvoted { transaction: _, why: _ } | T::AbortsUnvotedWhenAsked { transaction: _, by: _ } | T::RefusesLateWork { transaction: _ } | T::CommittedEarlier { transaction: _, earlier: _ } | T::ForcesInitiation { transaction: _, participants: _ } | T::AsksForVotes { transaction: _, participants: _ } | T::AsksForVoteAgain { transaction: _ } | T::LimitsVoting { transaction: _ } | T::LeavesDecision { transaction: _ } | T::ForcesPrepared { transaction: _ } | T::VotesYes { transaction: _ } | T::VotesTooEarly { transaction: _ } | T::VotesNo { transaction: _, why: _ } | T::VotesReadOnly { transaction: _ } | T::VotesAgain { transaction: _ } | T::DecidesCommit { transaction: _, yes: _, participants: _ } | T::DecidesOnMajority { transaction: _, yes: _, participants: _ } | T::CommitsReadOnly { transaction: _ } | T::DecidesAbort { transaction: _, cause: _ } | T::DecidesAlone { transaction: _, outcome: _ } | T::TellsDecision { transaction: _, outcome: _ } | T::TellsDecisionAgain { transaction: _, outcome: _ } | T::LearnsDecision { transaction: _, outcome: _, from: _, forced: _ } | T::Acknowledges { transaction: _ } | T::Forgets { transaction: _, outcome: _ } | T::ForgetsByPresumption { transaction: _, outcome: _ } | T::Contradiction { transaction: _, own: _, told: _, by: _ } | T::LimitsDoubt { transaction: _ } | T::AsksForDecision { transaction: _, asked: _ } | T::Presumes { transaction: _, outcome: _ } | T::CannotHelp { transaction: _ } | T::Blocked { transaction: _, participants: _ } | T::AbortsAloneInDoubt { transaction: _ } | T::PreCommits { transaction: _, participants: _ } | T::LimitsPreCommit { transaction: _ } | T::AcknowledgesPreCommit { transaction: _ } | T::CommitsAfterPreCommit { transaction: _, silent: _ } | T::Elects { transaction: _, candidate: _, silent: _ } | T::TakesOver { transaction: _ } | T::TellsState { transaction: _, state: _ } | T::FollowsDecision { transaction: _, outcome: _ } | T::AllUncertain { transaction: _, up: _ } | T::SomeCommittable { transaction: _, committable: _, up: _ } | T::IgnoresFormerLeader { transaction: _, from: _ } | T::TotalFailure { transaction: _, processes: _ },
    lamplight::protocol::atomic_commit::Record => T::Started { incarnation: _ } | T::Update { transaction: _, key: _, before: _, after: _ } | T::Prepared { transaction: _, participants: _, reads: _ } | T::Initiation { transaction: _, participants: _, origin: _ } | T::Commit { transaction: _, participants: _, origin: _ } | T::Abort { transaction: _, participants: _ } | T::Refused(_) | T::End { transaction: _ } | T::Checkpoint(_),
    lamplight::protocol::atomic_commit::Refusal => T::OperationCount { max: _ } | T::NoSuchSite { site: _ } | T::KeyLength { max_bytes: _ } | T::ValueOutOfRange | T::Stale,
    lamplight::protocol::atomic_commit::ResourceOptions => T { opening_balance: _, balances: _, deadlock: _, work_timeout_us: _, prepare_timeout_us: _, retransmit_us: _, checkpoint_records: _, outcomes_kept: _ },
    lamplight::protocol::atomic_commit::Rule => T::PresumeTheOpposite | T::ForgetInitiationAtRecovery | T::AbortWhenAllAreInDoubt | T::ForgetDecisionLeftToOne | T::TellUnheardRequestAborted | T::IgnoreEarlierCommit | T::CallOldRequestAborted | T::WorkForFormerCoordinator | T::VoteBeforePrepareIsDurable | T::CommitOnMajority | T::AbortAloneWhileInDoubt | T::VoteYesWhenOverdrawn | T::VoteOtherwiseWhenAskedAgain | T::VoteReadOnlyAfterWriting | T::ReleaseLocksWithTheVote | T::VoteAfterTellingAbort | T::CommitWorkDoneAnew | T::CountVotesOfEarlierStarts | T::TellOwnAbortBeforeDurable | T::AcknowledgeCommitBeforeDurable | T::AcknowledgeAbortBeforeDurable | T::TellCommitBeforeDurable | T::DecideAloneBeforeDurable | T::AskBeforeInitiationIsDurable | T::ForgetBeforeAllAcknowledged | T::TakePartBeforeStartIsDurable | T::ReuseIncarnation | T::SkipUndoAtRecovery | T::SkipRedoAtRecovery | T::RecoverWithoutLocks | T::SkipUndoOfAbort | T::ReadWithoutLock | T::WriteWithoutLock | T::WaitForOlder | T::KeepDeadlocks | T::DropOpenTransactionsAtCheckpoint | T::DropSessionsAtCheckpoint | T::CarryOutTwice | T::TellAbortBeforeItIsRemembered | T::SkipPreCommit | T::CountRecoveredAsLive | T::AbortThoughSomeAreCommittable | T::CommitWithoutTellingTheUncertain | T::CommitThoughAllAreUncertain | T::IgnoreDecisionAsBackup | T::DecideBeforeAllHaveRecovered | T::ForgetOutcomesAskedFor | T::AbortAtRecovery,
    lamplight::protocol::atomic_commit::Stage => T::Waiting | T::Elected(_) | T::CollectingStates | T::CollectingAcknowledgements,
    lamplight::protocol::atomic_commit::ThreePhaseOptions => T { latency_us_max: _, sync_us_max: _, clock_drift_ppm_max: _, answer_timeout_us: _, decision_timeout_us: _, read_only_vote: _, resources: _, break_rules: _ },
    lamplight::protocol::atomic_commit::Timer => T::Work(_) | T::Answers(_) | T::Retransmit(_) | T::Prepare(_) | T::Decision(_) | T::Election(_) | T::Backup(_),
    lamplight::protocol::atomic_commit::TransactionId => T { incarnation: _, number: _ },
    lamplight::protocol::atomic_commit::TwoPhaseOptions => T { presumption: _, read_only_vote: _, one_phase: _, cooperative_termination: _, vote_timeout_us: _, decision_timeout_us: _, resources: _, break_rules: _ },
    lamplight::protocol::atomic_commit::Vote => T::Yes | T::No(_) | T::ReadOnly,
    lamplight::protocol::atomic_commit::Write => T::Forced | T::Lazy | T::Recovered,
    lamplight::protocol::atomic_commit::coordinator::Work => T { incarnation: _, readings: _ },
    lamplight::protocol::atomic_commit::locks::LockRequest => T::Granted | T::Waits(_),
    lamplight::protocol::atomic_commit::log::Then => T::TakePart | T::AskForVotes(_) | T::VoteYes(_) | T::VoteNo(_, _, _) | T::TellCommit(_) | T::TellAbort(_) | T::Acknowledge(_) | T::Tell(_, _) | T::TellAborted(_, _) | T::GiveUp(_) | T::Answer(_, _) | T::TellEveryone(_) | T::Nothing,
    lamplight::protocol::atomic_commit::message::Checkpoint => T { incarnation: _, versions: _, outcomes: _, forgotten: _, sessions: _ },
    lamplight::protocol::atomic_commit::monitor::Undecided => T { node: _, transaction: _, with_a_disk_lost: _ },
    lamplight::protocol::atomic_commit::node::Operation => T::Checkpoint,
    lamplight::protocol::atomic_commit::session::Ending => T::Committed(_) | T::Aborted(_),
    lamplight::protocol::atomic_commit::session::Known => T::New | T::Ended(_) | T::Stale,
    lamplight::protocol::atomic_commit::session::Session => T { client: _, request: _, transaction: _, ending: _ },
    lamplight::protocol::atomic_commit::store::Version => T { value: _, written_by: _ },
    lamplight::protocol::atomic_commit::transaction::Origin => T { client: _, request: _, readings: _ },
    lamplight::protocol::consistent_hashing::Algorithm => T::Modulo | T::Ring | T::Ketama | T::KetamaLibmemcached | T::BoundedLoads | T::Rendezvous | T::Jump | T::Maglev | T::MultiProbe | T::Anchor,
    lamplight::protocol::consistent_hashing::Disruption => T::Minimal | T::Small | T::Bounded | T::Unbounded,
    lamplight::protocol::consistent_hashing::Node => T { id: _, name: _, weight: _ },
    lamplight::protocol::consistent_hashing::PlacementError => T::DuplicateNode(_) | T::DuplicateName(_) | T::UnknownNode(_) | T::NameLength(_) | T::WeightOutOfRange(_) | T::TooManyNodes(_) | T::WeightsUnsupported { algorithm: _, weight: _ } | T::VirtualNodesUnsupported(_) | T::VirtualNodesOutOfRange(_) | T::TooManyPoints(_) | T::JoinsOnlyAtTheEnd { node: _, last: _ } | T::LeavesOnlyAtTheEnd { node: _, last: _ } | T::TableSizeNotPrime(_) | T::TableSizeOutOfRange { table_size: _, nodes: _ } | T::AnchorCapacity { capacity: _, needed: _ } | T::ProbesOutOfRange(_) | T::LoadFactorOutOfRange(_) | T::TooManyKeys,
    lamplight::protocol::consistent_hashing::RingPoint => T { position: _, node: _ },
    lamplight::protocol::consistent_hashing::Settings => T { virtual_nodes: _, load_factor_thousandths: _, maglev_table_size: _, probes: _, anchor_capacity: _ },
    lamplight::protocol::consistent_hashing::ketama::KetamaShare => T::Libketama | T::Libmemcached,
    lamplight::protocol::consistent_hashing::maglev::Permutation => T { offset: _, skip: _ },
    lamplight::protocol::consistent_hashing::measure::Balance => T { loads: _ },
    lamplight::protocol::consistent_hashing::measure::Moves => T { keys: _, moved: _, needless: _, ideal: _ },
    lamplight::protocol::consistent_hashing::store::Answer => T::Versions { siblings: _ } | T::Written { place: _, dot: _ } | T::TooManySiblings | T::Unavailable,
    lamplight::protocol::consistent_hashing::store::BreakRules => T { two_replicas_on_one_node: _, hints_dropped_at_a_crash: _, range_handed_over_before_it_arrived: _, acknowledged_before_durable: _, told_before_own_disk: _, acknowledged_by_too_few: _, read_of_too_few: _, same_replica_counted_twice: _, late_read_counted_as_write: _, repair_overwrites: _, siblings_dropped: _, context_covers_unread: _, forgotten_when_sent: _, old_confirmation_counts: _, offer_answered_from_memory: _, handover_confirmed_before_durable: _, older_ring_accepted: _, starts_not_counted: _, comparing_deletes: _, tombstone_dropped_too_early: _, left_before_handover: _, lost_disk_not_told: _, ranges_taken_too_early: _, range_of_an_older_ring: _, joining_owner_missed: _, former_owner_counts: _, update_repeated: _, old_tombstone_brought_back: _, refilling_answers_reads: _, read_from_memory: _, read_at_start_counts_as_durable: _ },
    lamplight::protocol::consistent_hashing::store::Command => T::Get { key: _ } | T::Put { key: _, value: _, context: _ } | T::Update { key: _, value: _ } | T::Delete { key: _ },
    lamplight::protocol::consistent_hashing::store::DiskLoss => T::Empty | T::Damaged,
    lamplight::protocol::consistent_hashing::store::Dot => T { writer: _, counter: _ },
    lamplight::protocol::consistent_hashing::store::Entry => T { status: _, refilling: _, number: _, is_removed: _ },
    lamplight::protocol::consistent_hashing::store::Held => T { siblings: _, durable: _, hints: _, own: _, .. },
    lamplight::protocol::consistent_hashing::store::Message => T::Forward { number: _, client: _, request: _, command: _ } | T::ForwardAnswer { number: _, answer: _ } | T::Read { number: _, place: _ } | T::ReadAnswer { number: _, siblings: _, is_owner: _ } | T::Write { number: _, place: _, siblings: _, hint: _, owners: _ } | T::WriteAnswer { number: _, is_owner: _, missed: _ } | T::Offer { chunk: _, keys: _ } | T::OfferAnswer { chunk: _, wanted: _ } | T::Handoff { chunk: _, items: _ } | T::HandoffAnswer { chunk: _ } | T::Fetch { transfer: _, entry: _, ring: _, after: _ } | T::Range { transfer: _, after: _, items: _, is_last: _, unfilled: _ } | T::Tree { ring: _, level: _, nodes: _ } | T::Leaves { ring: _, leaves: _, items: _, asks: _ } | T::Gossip { has_keys_of_others: _, rumours: _, asks: _ },
    lamplight::protocol::consistent_hashing::store::Operation => T::Join | T::Leave | T::Remove { node: _ },
    lamplight::protocol::consistent_hashing::store::Options => T { replicas: _, read_quorum: _, write_quorum: _, algorithm: _, virtual_nodes: _, weights: _, initial_members: _, initial_keys: _, sloppy_quorum: _, hinted_keys_max: _, read_repair: _, read_load_factor_thousandths: _, gossip_interval_us: _, suspect_after_us: _, replica_timeout_us: _, anti_entropy_interval_us: _, handoff_interval_us: _, chunk_keys: _, compact_every_records: _, vector_entries_max: _, tombstone_grace_us: _, break_rules: _ },
    lamplight::protocol::consistent_hashing::store::Place => T { position: _, key: _ },
    lamplight::protocol::consistent_hashing::store::Reason => T::Started { starts: _, keys: _ } | T::TornTailCut { at: _ } | T::DiskLost { loss: _ } | T::RemembersStarts { starts: _ } | T::RemembersStanding { status: _ } | T::LogCompacted { keys: _ } | T::SyncBeforeAcknowledging { keys: _ } | T::Durable { keys: _ } | T::WaitsToGossip | T::Gossips { to: _ } | T::GossipsBack { to: _ } | T::HeardOf { node: _, status: _, from: _ } | T::FoundSilent { node: _ } | T::Joins { members: _ } | T::Joined { keys: _ } | T::JoinGivenUp | T::LeaveTakenBack | T::NothingToJoin | T::Leaves { keys: _ } | T::Left { keys: _ } | T::LeaveRefused { remaining: _, needed: _ } | T::NothingToLeave | T::Removes { node: _ } | T::NothingToRemove { node: _ } | T::RemovalOfTheLiving { node: _ } | T::RemovalRefused { node: _, remaining: _, needed: _ } | T::Filled { keys: _ } | T::DiskNotReady { from: _ } | T::VectorTruncated { entries: _ } | T::TombstonesCollected { keys: _ } | T::TransferBegins { sources: _ } | T::FetchesNext { from: _ } | T::FetchesAgain | T::IsNoSource { from: _ } | T::JoinsItself { to: _ } | T::TellsOfMembers { to: _ } | T::SendsRange { to: _, keys: _, is_last: _ } | T::RangeArrives { from: _, keys: _ } | T::RangeArrived { from: _, keys: _, is_last: _ } | T::Refilled { keys: _ } | T::PassesOn { position: _, to: _, owners: _ } | T::ReadSpread { position: _, to: _, load: _, bound: _, under_way: _, weights: _ } | T::WaitsForCoordinator { to: _ } | T::AnswerPassedBack { from: _ } | T::NoCoordinator { attempts: _ } | T::RequestUnderWay { client: _, request: _ } | T::NotReady | T::Coordinates { position: _, client: _ } | T::WaitsForReplicas | T::AsksReplica { position: _, to: _, stands_in_for: _ } | T::AsksOthers { timeouts: _ } | T::AnswersRead { position: _, versions: _ } | T::RefillingAnswersNoReads { position: _ } | T::ReplicaRead { from: _, versions: _ } | T::ReadAnswered { versions: _, have: _, needed: _ } | T::ReadBeforeWrite { versions: _, have: _, needed: _ } | T::ReadRepair { position: _, to: _ } | T::AllReplicasAnswered | T::TooFewReplicas { have: _, needed: _ } | T::LateAnswer { from: _ } | T::NewVersion { position: _, siblings: _ } | T::CarriedOutBefore { position: _ } | T::TooManySiblings { position: _, siblings: _ } | T::KeepsForItself { position: _ } | T::WritesToOwner { position: _, to: _ } | T::WritesToStandIn { position: _, to: _, owner: _ } | T::WritesToJoining { position: _, to: _ } | T::KeepsHint { position: _, owner: _ } | T::Stores { position: _, from: _ } | T::StoredDurably { position: _ } | T::ReplicaWrote { from: _ } | T::WriteAcknowledged { have: _, needed: _ } | T::HasKeysOfOthers | T::OffersKeys { to: _, keys: _ } | T::AnswersOffer { to: _, wanted: _, keys: _ } | T::OfferedKeysOfOthers { from: _ } | T::LeavesWritesToOthers | T::HandsOver { to: _, keys: _ } | T::TakesOver { from: _, keys: _ } | T::TookOver { from: _, keys: _ } | T::HandoverConfirmed { from: _, keys: _ } | T::HintDelivered { position: _ } | T::Dropped { keys: _ } | T::WaitsToCompare | T::ComparesTrees { with: _ } | T::TreesAgree { with: _ } | T::TreesDiffer { with: _, nodes: _, level: _ } | T::LeavesDiffer { with: _, leaves: _ } | T::RepairedByComparing { position: _, from: _ } | T::OtherRing { from: _ } | T::TooManyHints { position: _, owner: _, keys: _ },
    lamplight::protocol::consistent_hashing::store::Record => T::Formatted { node: _ } | T::Started { starts: _, life: _ } | T::Heard { node: _, entry: _ } | T::Stored { place: _, siblings: _, hints: _, own: _ } | T::Dropped { places: _, given_to: _, life: _ } | T::Collected { places: _, life: _ } | T::Filled { removed: _ } | T::Unfilled { removed: _ },
    lamplight::protocol::consistent_hashing::store::Request => T { place: _, slots: _, .. },
    lamplight::protocol::consistent_hashing::store::Rule => T::TwoReplicasOnOneNode | T::HintsDroppedAtACrash | T::RangeHandedOverBeforeItArrived | T::AcknowledgedBeforeDurable | T::ToldBeforeOwnDisk | T::AcknowledgedByTooFew | T::ReadOfTooFew | T::SameReplicaCountedTwice | T::LateReadCountedAsWrite | T::RepairOverwrites | T::SiblingsDropped | T::ContextCoversUnread | T::ForgottenWhenSent | T::OldConfirmationCounts | T::OfferAnsweredFromMemory | T::HandoverConfirmedBeforeDurable | T::OlderRingAccepted | T::StartsNotCounted | T::ComparingDeletes | T::TombstoneDroppedTooEarly | T::LeftBeforeHandover | T::LostDiskNotTold | T::RangesTakenTooEarly | T::RangeOfAnOlderRing | T::JoiningOwnerMissed | T::FormerOwnerCounts | T::UpdateRepeated | T::OldTombstoneBroughtBack | T::RefillingAnswersReads | T::ReadFromMemory | T::ReadAtStartCountsAsDurable,
    lamplight::protocol::consistent_hashing::store::Status => T::Outside | T::Joining | T::Member | T::Leaving,
    lamplight::protocol::consistent_hashing::store::Timer => T::Request(_) | T::Gossip | T::AntiEntropy | T::Handoff | T::Transfer,
    lamplight::protocol::consistent_hashing::store::Version => T { dot: _, context: _, value: _, is_deleted: _, sessions: _ },
    lamplight::protocol::consistent_hashing::store::Violation => T::ReplicasOnDistinctNodes { position: _, disks: _, needed: _ } | T::KeyAlwaysOwned { position: _, owner: _, by: _ } | T::MinimalDisruption { position: _, changed: _, from: _, to: _ } | T::AcknowledgedWriteLost { position: _, dot: _, lost: _, needed: _ } | T::AcknowledgementKept { position: _, dot: _, node: _ } | T::LoadBound { node: _, load: _, bound: _ },
    lamplight::protocol::consistent_hashing::store::Writer => T { node: _, life: _ },
    lamplight::protocol::consistent_hashing::store::message::Offered => T { place: _, digest: _, may_go: _ },
    lamplight::protocol::consistent_hashing::store::message::Rumour => T { entry: _, heartbeat: _ },
    lamplight::protocol::consistent_hashing::store::message::Seen => T { members: _, leaving: _, joining: _ },
    lamplight::protocol::consistent_hashing::store::storage::Persistent => T { starts: _, life: _, membership: _, data: _, unfilled: _ },
    lamplight::protocol::key_value::Command => T::Get { key: _ } | T::Put { key: _, value: _ } | T::Delete { key: _ } | T::CompareAndSet { key: _, expected: _, value: _ },
    lamplight::protocol::key_value::Outcome => T::Value(_) | T::Applied | T::Swapped(_) | T::Stale,
    lamplight::protocol::key_value::Session => T { request: _, outcome: _ },
    lamplight::protocol::paxos::Ballot => T { round: _, node: _ },
    lamplight::protocol::paxos::Invariant => T::Agreement | T::Validity | T::LearnedOnlyIfChosen | T::PromisesKept | T::AcceptedNeverGoesBack | T::P2c | T::LinearizableReads,
    lamplight::protocol::paxos::Quorums => T { phase_1: _, phase_2: _ },
    lamplight::protocol::paxos::multi::Accepted => T { ballot: _, value: _ },
    lamplight::protocol::paxos::multi::Answer => T::Done(_) | T::NotLeader { hint: _ } | T::Overloaded,
    lamplight::protocol::paxos::multi::BreakRules => T { ignore_accepted_value: _, forget_promise_at_restart: _, allow_disjoint_quorums: _, adopt_lowest_ballot: _, promise_before_durable: _, accept_before_durable: _, prepare_before_durable: _, promise_below_promise: _, accept_below_promise: _, accept_without_promise: _, forget_accepted_at_restart: _, reuse_ballot_after_restart: _, replay_by_overwriting: _, trust_page_cache: _, lost_disk_rejoins: _, damaged_disk_rejoins: _, trim_promise: _, trim_accepted: _, count_promise_of_older_ballot: _, count_acceptance_of_older_ballot: _, count_duplicates: _, choose_before_quorum: _, count_trimmed_promise: _, leave_gaps: _, apply_over_gaps: _, read_without_confirmation: _, read_before_inherited: _, confirm_by_older_round: _, ignore_sessions: _, snapshot_without_sessions: _, lead_unheard: _ },
    lamplight::protocol::paxos::multi::Canvass => T { ballot: _, would_promise: _ },
    lamplight::protocol::paxos::multi::ClientCommand => T { client: _, request: _, command: _ },
    lamplight::protocol::paxos::multi::InFlight => T { value: _, accepted_by: _, .. },
    lamplight::protocol::paxos::multi::Incoming => T { from: _, through: _, total: _, .. },
    lamplight::protocol::paxos::multi::Leading => T { ballot: _, inherited: _, next: _, in_flight: _, queue: _, reads: _, heard: _, .. },
    lamplight::protocol::paxos::multi::Message => T::Prepare { ballot: _, from: _ } | T::Promise { ballot: _, trimmed: _, reports: _ } | T::Accept { ballot: _, slot: _, value: _ } | T::Accepted { ballot: _, slot: _ } | T::Refused { ballot: _, promised: _ } | T::Decision { slot: _, value: _ } | T::Heartbeat { ballot: _, chosen_through: _, round: _ } | T::StillFollowing { ballot: _, round: _ } | T::CatchUp { from: _ } | T::Decisions { first: _, values: _, chosen_through: _ } | T::Snapshot { through: _, total: _, offset: _, bytes: _ } | T::SnapshotMore { through: _, offset: _ } | T::Canvass { ballot: _ } | T::WouldPromise { ballot: _ },
    lamplight::protocol::paxos::multi::Operation => T::TryToLead,
    lamplight::protocol::paxos::multi::Options => T { proposers: _, acceptors: _, phase_1_quorum: _, phase_2_quorum: _, election_timeout_us_min: _, election_timeout_us_max: _, heartbeat_interval_us: _, pre_election: _, check_quorum: _, back_off: _, window_slots: _, waiting_max: _, snapshot_every_slots: _, kept_slots: _, catch_up_slots_max: _, snapshot_chunk_bytes_max: _, break_rules: _ },
    lamplight::protocol::paxos::multi::Outgoing => T { through: _, .. },
    lamplight::protocol::paxos::multi::Preparing => T { ballot: _, from: _, promised_by: _, beyond: _, reports: _, .. },
    lamplight::protocol::paxos::multi::Read => T { client: _, request: _, key: _, round: _, slot: _ },
    lamplight::protocol::paxos::multi::Reason => T::Started { promised: _, applied: _ } | T::DiskLost | T::DiskDamaged | T::PromiseForgotten { promised: _ } | T::KeepsOut | T::Trimmed { through: _, snapshot: _ } | T::AwaitLeader { wait_us: _ } | T::BallotBegun { ballot: _, above: _ } | T::Canvassed { ballot: _ } | T::WouldPromise { ballot: _ } | T::LeaderIsHeard { ballot: _, leader: _ } | T::WillingnessCounted { ballot: _, count: _, needed: _ } | T::Unheard { ballot: _, heard: _, needed: _ } | T::PhaseOneGivenUp { ballot: _ } | T::BallotsUsedUp | T::OperatorAsks | T::Prepare { ballot: _, from: _ } | T::PromiseCounted { ballot: _, count: _, needed: _ } | T::PromiseBeyondKnown { ballot: _, trimmed: _ } | T::Leads { ballot: _, next: _ } | T::AskedAgain { ballot: _, silent: _ } | T::Preempted { ballot: _, by: _ } | T::OutbidAtOnce { above: _ } | T::Heartbeat { ballot: _ } | T::LeaderHeard { ballot: _ } | T::Promised { ballot: _, reported: _ } | T::Accepted { slot: _, ballot: _ } | T::Refused { ballot: _, promised: _ } | T::AlreadyChosen { slot: _ } | T::Proposed { slot: _, ballot: _ } | T::TakenOver { slot: _, ballot: _, from: _ } | T::GapFilled { slot: _, ballot: _ } | T::AcceptedValueIgnored { slot: _, ballot: _, from: _ } | T::AcceptanceCounted { slot: _, count: _, needed: _ } | T::Chosen { slot: _, ballot: _, count: _ } | T::ChosenHeard { slot: _ } | T::Applied { from: _, through: _ } | T::CatchUp { from: _, through: _ } | T::DecisionsTold { from: _, through: _ } | T::SnapshotTold { through: _ } | T::SnapshotGoesOn { through: _, sent: _, total: _ } | T::SnapshotPart { through: _, received: _, total: _ } | T::DiskBehind | T::SnapshotInstalled { through: _ } | T::NotLeader { hint: _ } | T::CommandWaits { waiting: _ } | T::AlreadyUnderWay | T::AnsweredFromSession | T::Overloaded | T::ClientAnswered { slot: _ } | T::ReadWaits { round: _, slot: _ } | T::StillFollowing { ballot: _ } | T::ReadConfirmed { slot: _, count: _ },
    lamplight::protocol::paxos::multi::Record => T::Formatted { node: _ } | T::Promised { ballot: _ } | T::Accepted { slot: _, ballot: _, value: _ } | T::Chosen { slot: _ } | T::Learned { slot: _, value: _ } | T::Snapshot { through: _, trimmed: _, store: _ },
    lamplight::protocol::paxos::multi::Report => T { slot: _, accepted: _, value: _ },
    lamplight::protocol::paxos::multi::Role => T::Follower | T::Recording { ballot: _ } | T::Preparing(_) | T::Leading(_),
    lamplight::protocol::paxos::multi::Rule => T::IgnoreAcceptedValue | T::ForgetPromiseAtRestart | T::AllowDisjointQuorums | T::AdoptLowestBallot | T::PromiseBeforeDurable | T::AcceptBeforeDurable | T::PrepareBeforeDurable | T::PromiseBelowPromise | T::AcceptBelowPromise | T::AcceptWithoutPromise | T::ForgetAcceptedAtRestart | T::ReuseBallotAfterRestart | T::ReplayByOverwriting | T::TrustPageCache | T::LostDiskRejoins | T::DamagedDiskRejoins | T::TrimPromise | T::TrimAccepted | T::CountPromiseOfOlderBallot | T::CountAcceptanceOfOlderBallot | T::CountDuplicates | T::ChooseBeforeQuorum | T::CountTrimmedPromise | T::LeaveGaps | T::ApplyOverGaps | T::ReadWithoutConfirmation | T::ReadBeforeInherited | T::ConfirmByOlderRound | T::IgnoreSessions | T::SnapshotWithoutSessions | T::LeadUnheard,
    lamplight::protocol::paxos::multi::SlotState => T { accepted: _, chosen: _ },
    lamplight::protocol::paxos::multi::Timer => T::Election | T::Heartbeat | T::PrepareAgain,
    lamplight::protocol::paxos::multi::Value => T::NoOp | T::Command(_),
    lamplight::protocol::paxos::multi::Violation => T::Agreement { slot: _, first: _, second: _, node: _ } | T::Unproposed { slot: _, node: _, proposal: _ } | T::TwoValues { slot: _, ballot: _, first: _, second: _ } | T::LearnedOnlyIfChosen { slot: _, node: _, value: _ } | T::PromisesKept { node: _, promised: _, now: _ } | T::AcceptedNeverGoesBack { slot: _, node: _, accepted: _, now: _ } | T::P2c { slot: _, chosen: _, proposed: _ } | T::StaleRead { node: _, applied: _, answered: _ },
    lamplight::protocol::paxos::multi::Waiting => T::Prepare(_) | T::Answer { to: _, message: _, why: _ },
    lamplight::protocol::paxos::synod::Acceptor => T { promised: _, accepted: _ },
    lamplight::protocol::paxos::synod::Answer => T::Chosen { value: _ } | T::NotProposer { ask: _ } | T::Out,
    lamplight::protocol::paxos::synod::BreakRules => T { ignore_accepted_value: _, forget_promise_at_restart: _, allow_disjoint_quorums: _, adopt_lowest_ballot: _, promise_before_durable: _, accept_before_durable: _, prepare_before_durable: _, promise_below_promise: _, accept_below_promise: _, accept_without_promise: _, forget_accepted_at_restart: _, forget_tried_at_restart: _, replay_by_overwriting: _, trust_page_cache: _, lost_disk_rejoins: _, damaged_disk_rejoins: _, shorten_promise: _, shorten_accepted: _, shorten_tried: _, count_promise_of_older_ballot: _, count_mixed_ballots: _, count_duplicates: _, choose_before_quorum: _, resend_own_value: _, learn_from_one: _ },
    lamplight::protocol::paxos::synod::Command => T::Propose { value: _ },
    lamplight::protocol::paxos::synod::Message => T::Prepare { ballot: _ } | T::Promise { ballot: _, accepted: _ } | T::Accept(_) | T::Accepted(_) | T::Refused { ballot: _, promised: _ } | T::Ask { undecided: _ } | T::Chosen(_),
    lamplight::protocol::paxos::synod::Operation => T::BeginBallot,
    lamplight::protocol::paxos::synod::Options => T { proposers: _, acceptors: _, learners: _, phase_1_quorum: _, phase_2_quorum: _, back_off: _, back_off_us_min: _, back_off_us_max: _, resend_us: _, ask_again_us: _, records_max: _, break_rules: _ },
    lamplight::protocol::paxos::synod::Phase => T::Idle | T::Recording { ballot: _ } | T::Preparing { ballot: _, promised_by: _, highest: _ } | T::Proposing { proposal: _, accepted_by: _ } | T::BackingOff,
    lamplight::protocol::paxos::synod::Proposal => T { ballot: _, value: _ },
    lamplight::protocol::paxos::synod::Proposer => T { phase: _, wish: _, highest: _, .. },
    lamplight::protocol::paxos::synod::Reason => T::Started { promised: _, accepted: _ } | T::DiskLost | T::DiskDamaged | T::PromiseForgotten { promised: _ } | T::LogShortened | T::ValueTaken | T::ValueWaits | T::ClientAnswered | T::NotProposer { ask: _ } | T::KeepsOut | T::BallotBegun { ballot: _, above: _ } | T::BallotsUsedUp | T::Prepare { ballot: _ } | T::PromiseCounted { ballot: _, count: _, needed: _ } | T::AcceptedValueTakenOver { ballot: _, from: _ } | T::OwnValueProposed { ballot: _ } | T::AcceptedValueIgnored { ballot: _, from: _ } | T::NothingToFinish { ballot: _ } | T::AcceptanceCounted { ballot: _, count: _, needed: _ } | T::AskedAgain { ballot: _, silent: _ } | T::Preempted { ballot: _, by: _ } | T::BackOff { wait_us: _ } | T::OutbidAtOnce { above: _ } | T::AnswerTooLate { ballot: _ } | T::Promised { ballot: _, accepted: _ } | T::Accepted { ballot: _ } | T::PrepareRefused { ballot: _, promised: _ } | T::AcceptRefused { ballot: _, promised: _ } | T::PrepareTooLate { ballot: _ } | T::DiskBehind | T::AcceptedToldAgain { ballot: _ } | T::Chosen { ballot: _, count: _ } | T::ChosenHeard { ballot: _ } | T::LearnerAsks { seen: _ } | T::LearnerTold { ballot: _ } | T::FinishForLearner | T::OperatorAsks,
    lamplight::protocol::paxos::synod::Record => T::Formatted { node: _ } | T::Tried { ballot: _ } | T::Promised { ballot: _ } | T::Accepted(_),
    lamplight::protocol::paxos::synod::Rule => T::IgnoreAcceptedValue | T::ForgetPromiseAtRestart | T::AllowDisjointQuorums | T::AdoptLowestBallot | T::PromiseBeforeDurable | T::AcceptBeforeDurable | T::PrepareBeforeDurable | T::PromiseBelowPromise | T::AcceptBelowPromise | T::AcceptWithoutPromise | T::ForgetAcceptedAtRestart | T::ForgetTriedAtRestart | T::ReplayByOverwriting | T::TrustPageCache | T::LostDiskRejoins | T::DamagedDiskRejoins | T::ShortenPromise | T::ShortenAccepted | T::ShortenTried | T::CountPromiseOfOlderBallot | T::CountMixedBallots | T::CountDuplicates | T::ChooseBeforeQuorum | T::ResendOwnValue | T::LearnFromOne,
    lamplight::protocol::paxos::synod::Timer => T::Resend | T::BackOff | T::AskAgain,
    lamplight::protocol::paxos::synod::Violation => T::Agreement { first: _, second: _ } | T::Unasked { node: _, proposal: _ } | T::TwoValues { first: _, second: _ } | T::LearnedOnlyIfChosen { node: _, proposal: _ } | T::PromisesKept { node: _, promised: _, now: _ } | T::AcceptedNeverGoesBack { node: _, accepted: _, now: _ } | T::P2c { chosen: _, proposed: _ },
    lamplight::protocol::paxos::synod::Votes => T { proposal: _, by: _ },
    lamplight::protocol::paxos::synod::Waiting => T::Prepare(_) | T::Answer { to: _, message: _, why: _ },
    lamplight::protocol::raft::Answer => T::Done(_) | T::NotLeader { hint: _ } | T::Unavailable(_) | T::OutcomeUnknown { hint: _ },
    lamplight::protocol::raft::BreakRules => T { commit_earlier_term: _, vote_twice: _, answer_before_sync: _, skip_log_check_on_vote: _, vote_before_sync: _, vote_not_persisted: _, campaign_before_sync: _, term_not_persisted: _, loser_forgets_vote: _, vote_in_old_term: _, win_without_majority: _, ignore_higher_term: _, follow_old_leader: _, transfer_without_election: _, lead_without_quorum: _, skip_consistency_check: _, keep_conflicts: _, truncate_on_stale: _, commit_beyond_verified: _, acknowledge_before_sync: _, leader_counts_unsynced: _, commit_without_majority: _, leader_drops_uncommitted: _, trust_page_cache: _, read_without_round: _, read_before_own_commit: _, read_at_follower: _, count_old_rounds: _, ignore_sessions: _, answer_before_commit: _, apply_uncommitted: _, snapshot_without_sessions: _, snapshot_before_sync: _, keep_log_behind_snapshot: _, install_old_snapshot: _, trust_lost_disk: _, vote_while_out: _, count_kept_out: _, ignore_incarnation: _, return_before_sync: _, return_without_vote: _, return_without_entry: _ },
    lamplight::protocol::raft::DiskLoss => T::Empty | T::Damaged | T::StillOut,
    lamplight::protocol::raft::Entry => T { term: _, payload: _ },
    lamplight::protocol::raft::Machine => T { store: _, readmitted: _ },
    lamplight::protocol::raft::Membership => T::Member | T::Out(_),
    lamplight::protocol::raft::Message => T::PreVote { term: _, last_log_index: _, last_log_term: _ } | T::PreVoteResponse { term: _, vote_granted: _ } | T::RequestVote { term: _, last_log_index: _, last_log_term: _, leadership_transfer: _ } | T::RequestVoteResponse { term: _, vote_granted: _ } | T::AppendEntries(_) | T::AppendEntriesResponse { term: _, round: _, result: _, counts: _ } | T::InstallSnapshot(_) | T::InstallSnapshotResponse { term: _, last_included_index: _, offset_bytes: _, bytes_received: _, installed: _, counts: _ } | T::TimeoutNow { term: _ } | T::Readmit { term: _, incarnation: _ },
    lamplight::protocol::raft::Operation => T::TransferLeadership { to: _ } | T::Readmit,
    lamplight::protocol::raft::Options => T { election_timeout_us_min: _, election_timeout_us_max: _, heartbeat_interval_us: _, pre_vote: _, check_quorum: _, reads: _, entries_per_message_max: _, messages_in_flight_max: _, uncommitted_entries_max: _, waiting_reads_max: _, snapshot_every_entries: _, log_tail_entries: _, snapshot_chunk_bytes_max: _, initial_logs: _, break_rules: _ },
    lamplight::protocol::raft::Payload => T::NoOp | T::Command { client: _, request: _, command: _ } | T::Readmit { node: _, incarnation: _ },
    lamplight::protocol::raft::Progress => T { match_index: _, received_index: _, next_index: _, state: _, acknowledged_round: _, counts: _, .. },
    lamplight::protocol::raft::ProgressState => T::Probe { waiting: _ } | T::Pipeline { in_flight: _ } | T::Snapshot(_),
    lamplight::protocol::raft::ReadPolicy => T::ReadIndex,
    lamplight::protocol::raft::Reason => T::Started { term: _, last_index: _ } | T::TornTailCut { at: _ } | T::NoLaterTerm { term: _ } | T::ImpossibleMessage { from: _, term: _ } | T::GaveUpHeldAnswer { to: _, held: _ } | T::LeavesOutcomeOpen { client: _, request: _, index: _ } | T::DamagedFileKept { at: _, needed: _ } | T::WaitsForLeader { term: _ } | T::ElectionTimedOut { term: _, after_us: _ } | T::AsksForPreVote { term: _, last_log_index: _, last_log_term: _ } | T::PreVoteGranted { candidate: _, term: _ } | T::PreVoteReceived { from: _, votes: _, needed: _, term: _ } | T::PreVoteDenied { from: _, term: _ } | T::StandsForElection { term: _ } | T::WaitsForVotes { term: _ } | T::AsksForVote { term: _, last_log_index: _, last_log_term: _ } | T::VoteGranted { candidate: _, term: _ } | T::VoteReceived { from: _, votes: _, needed: _, term: _ } | T::VoteDenied { from: _, term: _ } | T::RefusedOldTerm { candidate: _, term: _, own_term: _ } | T::RefusedVotedAlready { candidate: _, voted_for: _, term: _ } | T::RefusedLeaderKnown { candidate: _, leader: _, term: _ } | T::RefusedOlderLastTerm { candidate: _, last_log_term: _, own_last_term: _ } | T::RefusedShorterLog { candidate: _, last_log_index: _, own_last_index: _, last_log_term: _ } | T::IgnoredLeaderAlive { candidate: _, leader: _, term: _, silent_us: _ } | T::KeptOutOfElections { from: _, term: _ } | T::HigherTerm { from: _, term: _, old_term: _ } | T::ElectionLost { term: _ } | T::BecameLeader { term: _, votes: _, nodes: _ } | T::NoOpOfNewLeader { term: _, index: _ } | T::SteppedDown { term: _ } | T::LostQuorum { term: _, heard: _, needed: _ } | T::HasQuorum { term: _, heard: _, needed: _ } | T::HeardFromLeader { leader: _, term: _ } | T::HeartbeatDue { term: _ } | T::KeepsAuthority { to: _, term: _, round: _ } | T::Replicates { to: _, first_index: _, count: _ } | T::Probes { to: _, previous_log_index: _, count: _ } | T::Appended { leader: _, index: _, term: _ } | T::RemovedConflict { index: _, term: _, leader_term: _, count: _ } | T::RefusedToOverwriteCommitted { index: _, term: _, leader_term: _ } | T::Acknowledges { match_index: _ } | T::ReceivedWithoutCounting { match_index: _ } | T::RefusedOldLeader { leader: _, term: _, own_term: _ } | T::RefusedNoSuchEntry { previous_log_index: _, previous_log_term: _, hint_index: _ } | T::MatchAdvanced { node: _, match_index: _ } | T::HeartbeatAnswered { node: _, round: _ } | T::Backtracks { node: _, rejected_index: _, next_index: _ } | T::LateAnswer { from: _, term: _ } | T::DoesNotCount { node: _ } | T::Committed { index: _, term: _, own_term: _, nodes: _ } | T::NotCommittedByCounting { index: _, term: _, own_term: _ } | T::CommitLearned { leader: _, commit: _ } | T::Durable { last_index: _ } | T::SyncBeforeAnswering { term: _, last_index: _ } | T::AppendedForClient { client: _, request: _, index: _ } | T::AppliedAndAnswered { index: _, term: _ } | T::AnsweredFromSession { client: _, request: _ } | T::AlreadyInLog { client: _, request: _, index: _ } | T::OlderThanPending { client: _, request: _, pending: _ } | T::OnlyLeaderServes { leader: _ } | T::RefusedDuringTransfer | T::RefusedStoreFull | T::RefusedTooManyUncommitted { uncommitted: _ } | T::RefusedTooManyReads { waiting: _ } | T::ReadWaitsForRound { client: _, request: _ } | T::ReadWaitsAlready { client: _, request: _ } | T::ReadRoundBegins { round: _, read_index: _, reads: _ } | T::ReadConfirmed { round: _, read_index: _, applied: _ } | T::TookSnapshot { last_included_index: _, log_base: _ } | T::NeedsSnapshot { node: _, next_index: _, log_base: _, last_included_index: _ } | T::SendsSnapshotChunk { to: _, offset_bytes: _, total_bytes: _ } | T::ReceivedSnapshotChunk { bytes_received: _, total_bytes: _ } | T::SnapshotChunkConfirmed { node: _, bytes_received: _ } | T::InstalledSnapshot { leader: _, last_included_index: _, last_included_term: _ } | T::SnapshotNotNeeded { last_included_index: _, commit: _ } | T::SnapshotUnreadable | T::TransferBegins { to: _, term: _ } | T::TransferNeedsLeader { to: _, leader: _ } | T::TransferImpossible { to: _ } | T::TellsToTimeOutNow { to: _, match_index: _ } | T::ToldToTimeOutNow { leader: _, term: _ } | T::TransferGivenUp { to: _, term: _ } | T::KeptOut { loss: _ } | T::IsMember | T::ReadmissionImpossible { nodes: _ } | T::AsksForReadmission { leader: _, incarnation: _ } | T::ReadmissionProposed { node: _, incarnation: _ } | T::ReadmissionInLog { node: _, incarnation: _ } | T::Returns { leader: _, term: _, last_index: _ } | T::IsMemberAgain { term: _, last_index: _ },
    lamplight::protocol::raft::Record => T::Formatted { node: _ } | T::KeptOut | T::HardState { term: _, voted_for: _ } | T::Snapshot(_) | T::LogStart { index: _, term: _ } | T::Entry { index: _, entry: _ },
    lamplight::protocol::raft::Role => T::Follower | T::PreCandidate | T::Candidate | T::Leader,
    lamplight::protocol::raft::Rule => T::CommitEarlierTerm | T::VoteTwice | T::AnswerBeforeSync | T::SkipLogCheckOnVote | T::VoteBeforeSync | T::VoteNotPersisted | T::CampaignBeforeSync | T::TermNotPersisted | T::LoserForgetsVote | T::VoteInOldTerm | T::WinWithoutMajority | T::IgnoreHigherTerm | T::FollowOldLeader | T::TransferWithoutElection | T::LeadWithoutQuorum | T::SkipConsistencyCheck | T::KeepConflicts | T::TruncateOnStale | T::CommitBeyondVerified | T::AcknowledgeBeforeSync | T::LeaderCountsUnsynced | T::CommitWithoutMajority | T::LeaderDropsUncommitted | T::TrustPageCache | T::ReadWithoutRound | T::ReadBeforeOwnCommit | T::ReadAtFollower | T::CountOldRounds | T::IgnoreSessions | T::AnswerBeforeCommit | T::ApplyUncommitted | T::SnapshotWithoutSessions | T::SnapshotBeforeSync | T::KeepLogBehindSnapshot | T::InstallOldSnapshot | T::TrustLostDisk | T::VoteWhileOut | T::CountKeptOut | T::IgnoreIncarnation | T::ReturnBeforeSync | T::ReturnWithoutVote | T::ReturnWithoutEntry,
    lamplight::protocol::raft::Snapshot => T { last_included_index: _, last_included_term: _, machine: _ },
    lamplight::protocol::raft::Timer => T::Election | T::Heartbeat | T::CheckQuorum | T::Transfer | T::Readmit,
    lamplight::protocol::raft::Unavailable => T::TransferringLeadership | T::Overloaded,
    lamplight::protocol::raft::Violation => T::ElectionSafety { term: _, first: _, second: _ } | T::LeaderAppendOnly { leader: _, term: _, index: _ } | T::LogMatching { index: _, term: _, first: _, second: _ } | T::LeaderCompleteness { leader: _, term: _, index: _, committed_term: _, found_term: _ } | T::StateMachineSafety { index: _, first: _, first_term: _, second: _, second_term: _ } | T::Durability { index: _, term: _, holders: _, needed: _ } | T::StaleRead { node: _, applied: _, acknowledged: _ },
    lamplight::protocol::raft::message::AppendEntries => T { term: _, previous_log_index: _, previous_log_term: _, entries: _, leader_commit: _, round: _ },
    lamplight::protocol::raft::message::AppendResult => T::Matched { match_index: _ } | T::OldTerm | T::Rejected { previous_log_index: _, hint_index: _, hint_term: _ },
    lamplight::protocol::raft::message::InstallSnapshot => T { term: _, last_included_index: _, last_included_term: _, offset_bytes: _, total_bytes: _, data: _ },
    lamplight::protocol::raft::readmission::Out => T { loss: _, incarnation: _, may_ask: _, returning: _ },
    lamplight::protocol::raft::storage::Persistent => T { term: _, voted_for: _, snapshot: _, log: _ },
    lamplight::protocol::wal::Tail => T::Clean | T::Torn { at: _ } | T::Damaged { at: _ },
    lamplight::scenario::About => T { schema: _, description: _ },
    lamplight::scenario::json::JsonError => T::TooLong(_) | T::NotText(_) | T::NotAScenario | T::Form(_) | T::Newer(_) | T::Protocol(_, _) | T::Preset(_) | T::Invalid(_),
    lamplight::scenario::link::LinkError => T::NotALink | T::TooLong(_) | T::Newer(_) | T::Damaged | T::Protocol(_) | T::Preset(_) | T::PresetChanged(_) | T::Earlier | T::EarlierUnread | T::Invalid(_),
    lamplight::scenario::link::Unpacked => T { protocol: _, whole: _, version: _, .. },
    lamplight::scenario::text::NotText => T { at: _, byte: _ },
    lamplight::scene::Command => T::Play | T::Pause | T::PlayPause | T::Step(_) | T::SeekTo(_) | T::SeekTime(_) | T::SeekThousandth(_) | T::First | T::Last | T::Milestone { forward: _ } | T::Mark { forward: _ } | T::Faster | T::Slower | T::Slowdown(_) | T::Act(_) | T::Manual(_) | T::Select(_) | T::Switch(_) | T::Rename(_, _) | T::Delete(_) | T::Restore(_) | T::Undo(_) | T::Find { query: _, forward: _ } | T::LastChange { node: _, key: _ } | T::Point(_),
    lamplight::scene::ConditionError => T { at: _, problem: _ },
    lamplight::scene::OpenCause => T::Unknown(_) | T::Link(_) | T::Json(_) | T::Run { step: _, problem: _ },
    lamplight::scene::OpenError => T { cause: _, salvaged: _ },
    lamplight::scene::Prompt => T { label: _, example: _ },
    lamplight::scene::Refusal => T::Text(_) | T::Cluster(_),
    lamplight::scene::ScenarioCard => T { id: _, protocol: _, protocol_title: _, title: _, look_for: _, seed: _ },
    lamplight::scene::Selection => T::Party(_) | T::Message(_) | T::Step(_) | T::Key(_),
    lamplight::scene::account::Account => T { sentence: _, cause: _, arrived: _, lost: _, notable: _ },
    lamplight::scene::account::Told => T { from: _, to: _, text: _, answer: _ },
    lamplight::scene::atomic_commit::headline::Absence => T::Down | T::Starting | T::KeptOut,
    lamplight::scene::atomic_commit::headline::Headline => T::Absent { why: _, in_doubt: _, locked: _ } | T::Open { transaction: _, phase: _, sites: _, votes: _, awaited: _, waiting: _ } | T::Untold(_) | T::Idle { total: _, down: _ },
    lamplight::scene::circle::Circle => T { placed: _, arrived: _, sums: _, requests: _ },
    lamplight::scene::circle::Figure => T { large: _, lines: _ },
    lamplight::scene::circle::Key => T { position: _, name: _, turn: _, owners: _ },
    lamplight::scene::circle::Members => T { before: _, now: _, then: _ },
    lamplight::scene::circle::Owners => T { before: _, now: _, then: _ },
    lamplight::scene::circle::Placed => T { members: _, ranges: _, points: _, keys: _, by_position: _, owners: _, replicas: _, coming_owners: _, coming_replicas: _, moved: _, ideal: _, findings: _ },
    lamplight::scene::circle::Point => T { turn: _, node: _, is_now: _ },
    lamplight::scene::circle::Range => T { from: _, to: _, owners: _ },
    lamplight::scene::compare::Comparison => T { common_steps: _, parts_us: _, first: _, at_us: _, stages: _, circles: _, differences: _ },
    lamplight::scene::compare::Difference => T { address: _, party: _, key: _, field: _, values: _ },
    lamplight::scene::condition::ConditionProblem => T::Empty | T::TooLong { most: _ } | T::TooDeep { most: _ } | T::TooMany { most: _ } | T::OpenQuotation | T::Unexpected { found: _, wanted: _ } | T::UnknownFact { name: _, known: _ } | T::UnknownVerb { name: _, known: _ } | T::UnknownKind { name: _, known: _ } | T::UnknownWord { fact: _, name: _, known: _ } | T::NotComparable { fact: _, how: _, known: _ } | T::NoSuchNode { name: _, nodes: _ } | T::NoSuchClient { name: _, clients: _ },
    lamplight::scene::condition::Vocabulary => T { facts: _, cluster: _, verbs: _, kinds: _, named: _, nodes: _, clients: _ },
    lamplight::scene::condition::Wanted => T::Claim | T::Noun | T::Fact | T::Comparison | T::Value(_) | T::Number | T::Time | T::Kind | T::Node | T::More | T::Closing | T::Word(_),
    lamplight::scene::consistent_hashing::headline::Headline => T::NoneRuns | T::Changes { node: _, entry: _, fetched: _, keys: _ } | T::Serves { members: _, requests: _, others: _ } | T::Calm { algorithm: _, members: _, replicas: _ },
    lamplight::scene::export::diagram::Picture => T { svg: _, width: _, height: _ },
    lamplight::scene::facts::Fact => T { key: _, value: _ },
    lamplight::scene::facts::FactKind => T::Flag | T::Number | T::Word(_) | T::Node | T::Ballot | T::Nodes | T::Names | T::Text,
    lamplight::scene::facts::FactName => T { key: _, kind: _, says: _ },
    lamplight::scene::facts::FactValue => T::None | T::Flag(_) | T::Number(_) | T::Word(_) | T::Node(_) | T::Ballot(_, _) | T::Nodes(_) | T::Names(_) | T::Text(_),
    lamplight::scene::facts::Verb => T { one: _, many: _, fact: _, test: _ },
    lamplight::scene::facts::VerbTest => T::Is(_) | T::Flag(_) | T::Some | T::Object,
    lamplight::scene::highlight::Kind => T::Plain | T::Keyword | T::Literal | T::Comment | T::Type,
    lamplight::scene::metrics::Bucket => T { messages: _, lost: _, commands: _, latency_us: _, leader_changes: _, syncs: _, crashes: _, leaderless_us: _ },
    lamplight::scene::metrics::KindCount => T { name: _, arrived: _, lost: _ },
    lamplight::scene::metrics::Latency => T { p50_us: _, p95_us: _, p99_us: _, sum_us: _ },
    lamplight::scene::metrics::Metrics => T { totals: _, kinds: _, bucket_us: _, buckets: _, end_us: _, has_leaders: _, has_clients: _ },
    lamplight::scene::metrics::Totals => T { steps: _, time_us: _, messages: _, lost: _, commands: _, latency: _, leader_changes: _, syncs: _, crashes: _, restarts: _, violations: _, leaderless_us: _ },
    lamplight::scene::model::Arrow => T { sent_step: _, received_step: _, from: _, to: _, sent_us: _, end_us: _, kind: _, tone: _, lost: _ },
    lamplight::scene::model::Bar => T { name: _, tone: _, value: _, before: _ },
    lamplight::scene::model::BranchView => T { id: _, name: _, parent: _, forked_at: _, steps: _, end_us: _, common_steps: _, parts_us: _, current: _ },
    lamplight::scene::model::Cause => T { sentence: _, earlier: _ },
    lamplight::scene::model::Cell => T { text: _, tone: _, settled: _, changed: _, hint: _ },
    lamplight::scene::model::Chart => T { bars: _, mean_hundredths: _, mean_text: _, before_text: _ },
    lamplight::scene::model::Conditions => T { network: _, disk: _, workload: _, chaos: _ },
    lamplight::scene::model::Cone => T { past: _, future: _ },
    lamplight::scene::model::Cut => T { from: _, to: _, both_ways: _ },
    lamplight::scene::model::Deed => T { step: _, time_us: _, text: _ },
    lamplight::scene::model::Fate => T::Flying | T::Lost | T::Held,
    lamplight::scene::model::Field => T { key: _, name: _, value: _, before: _, hint: _ },
    lamplight::scene::model::Inspection => T { title: _, fields: _ },
    lamplight::scene::model::LaneView => T { address: _, name: _, spans: _ },
    lamplight::scene::model::Mark => T { step: _, time_us: _, address: _, kind: _ },
    lamplight::scene::model::MarkKind => T::Crash | T::Restart | T::Network | T::Intervention | T::Milestone | T::Violation,
    lamplight::scene::model::Message => T { id: _, from: _, to: _, kind: _, letter: _, tone: _, answer: _, sent_us: _, due_us: _, fate: _, description: _ },
    lamplight::scene::model::Outline => T::Disc | T::Card | T::Client,
    lamplight::scene::model::Party => T { address: _, name: _, x: _, y: _, outline: _, tone: _, role: _, figure: _, up: _, paused: _, timer: _, tail: _, badge: _, is_locked: _, unsynced: _, description: _ },
    lamplight::scene::model::Pending => T { id: _, due_us: _, address: _, text: _, message: _ },
    lamplight::scene::model::Quorum => T { asked_by: _, members: _, tone: _, is_complete: _ },
    lamplight::scene::model::Row => T { name: _, address: _, faint: _, key: _, is_current: _, cells: _ },
    lamplight::scene::model::Sentence => T { step: _, time_us: _, address: _, text: _, source: _, intervention: _ },
    lamplight::scene::model::SourceSpot => T { file: _, line: _ },
    lamplight::scene::model::SpaceTime => T { lanes: _, arrows: _, marks: _, cuts: _, thinned: _ },
    lamplight::scene::model::Span => T { from_step: _, to_step: _, from_us: _, to_us: _, tone: _, label: _ },
    lamplight::scene::model::Stage => T { headline: _, parties: _, cuts: _, quorums: _, messages: _, now_us: _ },
    lamplight::scene::model::Table => T { title: _, chart: _, note: _, columns: _, rows: _ },
    lamplight::scene::model::Tape => T { eras: _, leaders: _, marks: _ },
    lamplight::scene::model::TimerArc => T { set_us: _, due_us: _ },
    lamplight::scene::model::Tone => T::Plain | T::Member | T::Contender | T::Leader | T::Good | T::Bad | T::Absent | T::Era(_) | T::Owner(_),
    lamplight::scene::pacing::Columns => T::Middle | T::Side | T::All,
    lamplight::scene::pacing::PanelsDue => T::None | T::Later | T::NextFrame | T::Now(_),
    lamplight::scene::pacing::Part => T::Stage | T::Sentence | T::Table | T::Side | T::Causes,
    lamplight::scene::paxos::multi::headline::Headline => T::Starting | T::TooFew { able: _, needed: _ } | T::Leads { leader: _, ballot: _, applied: _, under_way: _, former: _ } | T::Prepares { proposer: _, ballot: _, promises: _, needed: _ } | T::NoLeader,
    lamplight::scene::paxos::synod::headline::Headline => T::TwoChosen(_, _) | T::Chosen { value: _, learned: _, nodes: _ } | T::ChosenUnknown(_) | T::Preparing { proposer: _, ballot: _, promises: _, needed: _ } | T::Proposing { proposer: _, proposal: _, acceptances: _, needed: _ } | T::Begins(_) | T::Compete(_) | T::Left { value: _, holders: _ } | T::Nothing { all_run: _ },
    lamplight::scene::player::Change => T { cursor: _, recorded: _, selection: _, mode: _, branches: _, notice: _ },
    lamplight::scene::player::Notice => T::Stopped(_) | T::Branched { left: _ } | T::NothingThere | T::GaveValue { left: _ } | T::AlwaysSo | T::NoMilestone | T::NothingMore | T::NotFound | T::Deleted { branch: _, name: _ } | T::Undone { not_repeated: _ },
    lamplight::scene::portray::Face => T { letter: _, tone: _, answer: _ },
    lamplight::scene::portray::Layout => T::Ring | T::Circle | T::CoordinatorAbove,
    lamplight::scene::portray::Portrait => T { role: _, figure: _, tone: _, tail: _ },
    lamplight::scene::raft::headline::Headline => T::Starting | T::TooFew { able: _, nodes: _, majority: _ } | T::Leads { leader: _, term: _, commit: _, former: _ } | T::Stands { candidate: _, in_advance: _, votes: _, majority: _ } | T::NoLeader,
    lamplight::scene::registry::Progress => T::There(_) | T::OnItsWay(_),
    lamplight::scene::registry::Protocol => T { name: _, .. },
    lamplight::scene::settings::Setting => T { path: _, value: _ },
    lamplight::scene::settings::SettingValue => T::Figure(_) | T::Switch(_) | T::Word(_),
    lamplight::scene::settings::SettingsError => T::Invalid(_) | T::Other(_),
    lamplight::sim::Address => T::Node(_) | T::Client(_),
    lamplight::sim::Chaos => T { beat_us_mean: _, victims_max: _, crash: _, restart: _, pause: _, resume: _, partition: _, cut: _, heal: _, drop: _, delay: _, duplicate: _, hold: _, clock: _, slow_disk: _, corrupt_tail: _, lose_disk: _, disks_lost_max: _, disks_out_max: _, delay_us_max: _, release_ppm: _, loss_ppm: _, duplication_ppm: _ },
    lamplight::sim::ClientOptions => T { timeout_us: _, backoff_us: _ },
    lamplight::sim::DiskOptions => T { sync_us_min: _, sync_us_max: _ },
    lamplight::sim::Doer => T::Person | T::Script | T::Chaos,
    lamplight::sim::InputKind => T::Message(_) | T::Timer(_) | T::Request | T::Synced | T::Operation,
    lamplight::sim::Jitter => T::Uniform | T::LongTail,
    lamplight::sim::LinkOptions => T { latency_us_min: _, jitter_us_mean: _, jitter: _, loss_ppm: _, duplication_ppm: _, reordering: _ },
    lamplight::sim::OutOfBounds => T { what: _, limit: _ },
    lamplight::sim::Problem => T::NoSuchParty { address: _ } | T::NoSuchEvent { event: _ } | T::Down { node: _ } | T::Running { node: _ } | T::OutOfBounds { what: _, limit: _ } | T::Full { what: _, limit: _ } | T::AtRest,
    lamplight::sim::Unsynced => T::Torn | T::Lost | T::Kept,
    lamplight::sim::Workload => T { think_us_mean: _, keys: _, commands_per_client: _, begins_at_us: _ },
    lamplight::sim::history::Removed => T { not_repeated: _ },
    lamplight::sim::recording::LaneChange => T { step: _, time_us: _, node: _, lane: _ },
    lamplight::sim::recording::NetworkChange => T { step: _, time_us: _, is_whole: _ },
    lamplight::sim::recording::StepInfo => T { index: _, time_us: _, cause: _, party: _, kind: _, flags: _ },
    lamplight::sim::step::Loss => T { event: _, cause: _, from: _, to: _, kind: _, sent_us: _, time_us: _ },
    lamplight::wire::Card => T { id: _, title: _, look_for: _, seed: _, point: _ },
    lamplight::wire::Done => T { change: _, shown: _ },
    lamplight::wire::Export => T::Scenario | T::Trace | T::Metrics | T::Mermaid(_, _) | T::Shiviz(_, _) | T::Stage | T::Diagram(_, _),
    lamplight::wire::Facts => T { protocol: _, scenario: _, seed: _, nodes: _, clients: _ },
    lamplight::wire::Manifest => T { protocols: _ },
    lamplight::wire::Opened => T { facts: _ },
    lamplight::wire::Opening => T::There(_) | T::OnItsWay(_),
    lamplight::wire::Panels => T { circle: _, story: _, tables: _, pending: _, inspected: _ },
    lamplight::wire::PanelsWanted => T { circle: _, story: _, table: _, pending: _, inspect: _, lang: _ },
    lamplight::wire::ProtocolCard => T { name: _, title: _, scenarios: _ },
    lamplight::wire::Rebuilt => T::Settings(_) | T::Other(_),
    lamplight::wire::Refused => T { text: _, can_be_salvaged: _ },
    lamplight::wire::Request => T::Open { source: _, seed: _, slowdown: _, lang: _ } | T::OpenOn { number: _, lang: _ } | T::Rebuild { changes: _, lang: _ } | T::Salvage { slowdown: _ } | T::Command { command: _, glides: _, hurries: _, lang: _ } | T::Tick { elapsed_us: _ } | T::Stage { lang: _ } | T::Traffic | T::Sentence { with_tape: _, lang: _ } | T::Panels(_) | T::Compare { other: _, lang: _ } | T::Why { step: _, steps_max: _, with_cone: _, with_source: _, lang: _ } | T::TimeLookups { shown: _, lang: _ } | T::Metrics | T::Branches | T::SpaceTime { from_us: _, to_us: _, arrows_max: _ } | T::LookFor { lang: _ } | T::Conditions | T::Prompts { of: _, lang: _ } | T::Settings | T::Link | T::File | T::Digest | T::Export { export: _, bytes_max: _, lang: _ },
    lamplight::wire::Saved => T { text: _, size: _ },
    lamplight::wire::Source => T::Text(_) | T::File(_, _),
    lamplight::wire::State => T { cursor: _, recorded: _, now_us: _, recorded_us: _, time_us: _, is_playing: _, is_moving: _, is_manual: _, slowdown: _, selection: _ },
    lamplight::wire::Told => T { sentence: _, tape: _ },
    lamplight::wire::Why => T { causes: _, cone: _, spots: _ },
    lamplight::wire::Words => T { en: _, zh: _ },
    lamplight::wire::Wrong => T::Version(_) | T::TooLong | T::Malformed | T::NoRun,
    lamplight::wire::WrongSetting => T { path: _, text: _, text_with_name: _ },
}

members! {
    lamplight::check::FaultModel => [asynchronous lose_disks_again_and_again draw_chaos draw_aimed_ppm kinds],
    lamplight::check::Tolerance => [of_any],
    lamplight::check::faults::Faults => [count add of iter total],
    lamplight::check::faults::LateMessages => [draw],
    lamplight::check::run::RuleCounts => [add of],
    lamplight::cli::figure::Figure => [try_out],
    lamplight::lang::Caption => [new text],
    lamplight::lang::Lang => [En Zh ALL tag from_tag with_units other],
    lamplight::protocol::ClientId => [index],
    lamplight::protocol::NodeId => [index],
    lamplight::protocol::NodeSet => [CAPACITY EMPTY of all insert remove contains len is_empty without union first iter],
    lamplight::protocol::Problem => [of_range],
    lamplight::protocol::RuleSet => [insert iter],
    lamplight::protocol::atomic_commit::Branch => [leads],
    lamplight::protocol::atomic_commit::BranchState => [is_in_doubt],
    lamplight::protocol::atomic_commit::BreakRules => [breaks break_rule any],
    lamplight::protocol::atomic_commit::Command => [places operations],
    lamplight::protocol::atomic_commit::CommitMonitor => [aborted_though_all_voted_yes],
    lamplight::protocol::atomic_commit::CommitViolation => [name],
    lamplight::protocol::atomic_commit::Coordinator => [transactions wait_for_graph],
    lamplight::protocol::atomic_commit::Ended => [outcome],
    lamplight::protocol::atomic_commit::LockTable => [request waits_for waits_behind held waiting awaited_by held_by iter release],
    lamplight::protocol::atomic_commit::Log => [recovered entries durable written durable_written is_durable held],
    lamplight::protocol::atomic_commit::Message => [kind transaction is_commit_protocol],
    lamplight::protocol::atomic_commit::Operation => [at is_read],
    lamplight::protocol::atomic_commit::Outcome => [opposite],
    lamplight::protocol::atomic_commit::Presumption => [acknowledges outcome],
    lamplight::protocol::atomic_commit::Reason => [transaction section],
    lamplight::protocol::atomic_commit::Record => [transaction is_commit_protocol],
    lamplight::protocol::atomic_commit::Rule => [NAMES],
    lamplight::protocol::atomic_commit::Site => [store locks branches ended latest_ended last_ended in_doubt],
    lamplight::protocol::atomic_commit::ThreePhaseOptions => [validate with_shortest_timeouts],
    lamplight::protocol::atomic_commit::Timer => [index transaction],
    lamplight::protocol::atomic_commit::TwoPhaseOptions => [validate],
    lamplight::protocol::atomic_commit::deadlock::WaitForGraph => [waits goes_on forget edges circle],
    lamplight::protocol::atomic_commit::session::Session => [answer committed],
    lamplight::protocol::atomic_commit::session::Sessions => [look_up remember of all],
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
    lamplight::protocol::consistent_hashing::store::BreakRules => [breaks break_rule any],
    lamplight::protocol::consistent_hashing::store::Command => [key is_read random],
    lamplight::protocol::consistent_hashing::store::Dot => [is_initial],
    lamplight::protocol::consistent_hashing::store::Dynamo => [held_for_disk reads_under_way suspects knows_the_ring id entry membership ring staying_ring coming_ring data held siblings_of on_disk has_on_disk lately_durable keeps_for_itself counts_in_reads transfer requests coordinated syncs_outstanding life],
    lamplight::protocol::consistent_hashing::store::DynamoMonitor => [ring lost_writes copies],
    lamplight::protocol::consistent_hashing::store::Entry => [replaces repeats_removal owns is_full],
    lamplight::protocol::consistent_hashing::store::Membership => [initial unknown get iter era],
    lamplight::protocol::consistent_hashing::store::Message => [KINDS kind],
    lamplight::protocol::consistent_hashing::store::Options => [settings weight gives_up_after_us is_initial_member validate],
    lamplight::protocol::consistent_hashing::store::Place => [of],
    lamplight::protocol::consistent_hashing::store::Reason => [section],
    lamplight::protocol::consistent_hashing::store::Ring => [new members placement walk owners is_owner fingerprint],
    lamplight::protocol::consistent_hashing::store::Rule => [NAMES],
    lamplight::protocol::consistent_hashing::store::Sessions => [include own],
    lamplight::protocol::consistent_hashing::store::Siblings => [of iter len is_empty include context are_deleted merge digest],
    lamplight::protocol::consistent_hashing::store::Timer => [NAMES position],
    lamplight::protocol::consistent_hashing::store::Version => [height includes],
    lamplight::protocol::consistent_hashing::store::VersionVector => [covers counter_of include join iter includes height truncate exclude],
    lamplight::protocol::consistent_hashing::store::Violation => [name section],
    lamplight::protocol::consistent_hashing::store::merkle::MerkleTree => [change hash children differing],
    lamplight::protocol::consistent_hashing::store::storage::Persistent => [records],
    lamplight::protocol::disk_clock::DiskClock => [starting_at look hangs],
    lamplight::protocol::key_value::Command => [key adds is_read random],
    lamplight::protocol::key_value::Store => [apply knows apply_again without_sessions get entries sessions remembered has_room_for],
    lamplight::protocol::paxos::Ballot => [above],
    lamplight::protocol::paxos::Invariant => [name],
    lamplight::protocol::paxos::Quorums => [new halves intersect validate],
    lamplight::protocol::paxos::multi::BreakRules => [breaks break_rule any],
    lamplight::protocol::paxos::multi::Incoming => [received],
    lamplight::protocol::paxos::multi::MultiMonitor => [chosen votes],
    lamplight::protocol::paxos::multi::MultiPaxos => [is_out promised slots applied saved store role leader canvass incoming waiting_for_disk],
    lamplight::protocol::paxos::multi::Options => [proposers acceptors quorums validate],
    lamplight::protocol::paxos::multi::Reads => [waiting asked confirmed_by],
    lamplight::protocol::paxos::multi::Reason => [section],
    lamplight::protocol::paxos::multi::Role => [ballot],
    lamplight::protocol::paxos::multi::Rule => [NAMES],
    lamplight::protocol::paxos::multi::Slots => [after trimmed last get accepted chosen iter_from],
    lamplight::protocol::paxos::multi::Violation => [invariant],
    lamplight::protocol::paxos::synod::Acceptor => [accepted_ballot],
    lamplight::protocol::paxos::synod::BreakRules => [breaks break_rule any],
    lamplight::protocol::paxos::synod::Learner => [votes seen],
    lamplight::protocol::paxos::synod::Options => [proposers acceptors learners quorums validate],
    lamplight::protocol::paxos::synod::Proposer => [ballot is_busy],
    lamplight::protocol::paxos::synod::Reason => [section],
    lamplight::protocol::paxos::synod::Rule => [NAMES],
    lamplight::protocol::paxos::synod::Synod => [is_out proposer acceptor learner chosen waiting_for_disk],
    lamplight::protocol::paxos::synod::SynodMonitor => [chosen votes],
    lamplight::protocol::paxos::synod::Violation => [invariant],
    lamplight::protocol::raft::BreakRules => [breaks break_rule any],
    lamplight::protocol::raft::Log => [starting_after base_index base_term last_index last_term term get iter iter_from is_not_ahead_of last_index_of_term_at_most push truncate compact],
    lamplight::protocol::raft::Message => [KINDS kind term],
    lamplight::protocol::raft::Options => [validate validate_latency],
    lamplight::protocol::raft::Raft => [is_out id role is_leader membership term voted_for leader commit_index applied_index durable_index hard_state_is_durable syncs_outstanding held_messages answers_held log snapshot incoming_snapshot store machine votes progress transferring_to waiting_reads round election_timeout_us persistent],
    lamplight::protocol::raft::Reason => [section],
    lamplight::protocol::raft::Rule => [NAMES],
    lamplight::protocol::raft::Timer => [NAMES position],
    lamplight::protocol::raft::Violation => [name section],
    lamplight::protocol::raft::message::Entries => [NONE of as_slice len is_empty],
    lamplight::protocol::raft::storage::Persistent => [records],
    lamplight::scene::Condition => [asks_for_steps],
    lamplight::scene::ConditionError => [text],
    lamplight::scene::OpenCause => [text],
    lamplight::scene::Player => [new bench bench_mut time_us selection is_playing told_step is_moving is_manual slowdown with_slowdown set_glides set_hurries apply tick],
    lamplight::scene::Refusal => [text],
    lamplight::scene::circle::Circle => [moved_and_arrived figure busyness description key_text is_on_its_way],
    lamplight::scene::circle::Owners => [moves],
    lamplight::scene::circle::Placed => [is_changing has_change tone owners_of coming_owners_of find walk walk_text],
    lamplight::scene::facts::FactValue => [node word order is has],
    lamplight::scene::pacing::Pacing => [begin_frame end_frame rest defer_stage is_stage_old stage_drawn next_crowd next_part may_ask asked changed has_time old_columns are_panels_old page_drawn panels_due explains_at_once explained panels_drawn],
    lamplight::scene::player::Change => [is_any],
    lamplight::scene::registry::Protocol => [title vocabulary],
    lamplight::scene::viewport::Viewport => [from_us span_us to_us follows follow present scroll zoom zoom_here part time_us tick_us],
    lamplight::sim::Address => [node],
    lamplight::sim::Chaos => [weights weights_mut validate],
    lamplight::sim::ClientOptions => [validate],
    lamplight::sim::Digest => [finish],
    lamplight::sim::DiskOptions => [validate],
    lamplight::sim::LinkOptions => [validate],
    lamplight::sim::Workload => [validate],
    lamplight::sim::disk::Disk => [options length on_medium harms durable_bytes durable has_unsynced bytes],
    lamplight::sim::host::Clock => [reading_us skew_us drift_ppm],
    lamplight::sim::network::Network => [new options link links_of_their_own is_open is_whole],
    lamplight::sim::random::Stream => [new bits between chance source],
    lamplight::sim::recording::Flags => [is_milestone is_intervention is_violation is_by_person is_done is_worth_a_stop is_worth_watching],
    lamplight::wire::Host => [new ask open_text seek step milestone rebuild_text figure_json tape_json tables_json circle_svg stage_svg file_text export_text diagram_svg until holds facts_json act stage_json party_json sentence_json link_text digest_text],
    lamplight::wire::Remote => [new is_asked give_up is_given_up fault state facts open open_on rebuild salvage apply tick is_playing is_moving selection stage traffic told panels compare why time_lookups metrics branches space_time look_for conditions prompts settings link file digest export],
}
