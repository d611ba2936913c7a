//! What an operator configures: how resource managers work, which rules are broken on purpose, and what
//! either protocol adds.

use lamplight_protocol::rules::RuleName;
use lamplight_protocol::{OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use super::transaction::{COORDINATOR, KEY_BYTES_MAX, Outcome, Place, VALUE_MAX};

/// The longest time-out, in µs: one hour.
pub const TIMEOUT_US_MAX: u64 = 3_600_000_000;
/// The largest number of opening balances that can be listed.
pub const BALANCES_MAX: usize = 1_000;
/// The largest number of outcomes that a compacted log keeps.
pub const OUTCOMES_KEPT_MAX: u64 = 65_536;
/// Parts per million in a whole.
const MILLION: u128 = 1_000_000;

/// The opening balance of one account.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Balance {
    /// The account.
    pub at: Place,
    /// Its opening balance.
    #[cfg_attr(feature = "schema", schemars(range(min = -VALUE_MAX, max = VALUE_MAX)))]
    pub balance: i64,
}

/// How deadlocks are handled.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum DeadlockHandling {
    /// Participants report lock waits to the coordinator, which aborts the youngest transaction in any cycle of the
    /// wait-for graph. Reports can be lost, so `work_timeout_us` still applies.
    #[default]
    WaitForGraph,
    /// Wait-die: an older transaction may wait for a younger one, but a younger one aborts instead of waiting. No
    /// cycle can form.
    WaitDie,
    /// Deadlocks end only when `work_timeout_us` expires.
    Timeout,
}

/// Options for storage, locking and execution before the vote, shared by 2PC and 3PC.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct ResourceOptions {
    /// The opening balance of any account that is not listed in `balances`.
    #[cfg_attr(feature = "schema", schemars(range(min = -VALUE_MAX, max = VALUE_MAX)))]
    pub opening_balance: i64,
    /// The opening balances of individual accounts.
    #[cfg_attr(feature = "schema", schemars(length(max = BALANCES_MAX)))]
    pub balances: Vec<Balance>,
    /// How deadlocks are handled.
    pub deadlock: DeadlockHandling,
    /// How long the coordinator waits for a transaction's operations to execute, including lock waits, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub work_timeout_us: u64,
    /// How long a participant waits for Prepare before it aborts unilaterally, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub prepare_timeout_us: u64,
    /// How long the coordinator waits before it resends an unanswered message, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub retransmit_us: u64,
    /// The log length, in records, that triggers a checkpoint. 0 disables automatic checkpoints.
    pub checkpoint_records: u32,
    /// How many outcomes of finished transactions a checkpoint keeps. At least 1.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = OUTCOMES_KEPT_MAX)))]
    pub outcomes_kept: u32,
}

impl Default for ResourceOptions {
    fn default() -> Self {
        ResourceOptions {
            opening_balance: 100,
            balances: Vec::new(),
            deadlock: DeadlockHandling::default(),
            work_timeout_us: 250_000,
            prepare_timeout_us: 400_000,
            retransmit_us: 40_000,
            checkpoint_records: 512,
            outcomes_kept: 256,
        }
    }
}

rules! {
    /// A coordinator with no record of a transaction replies with the opposite of the presumed outcome (violates
    /// Mohan et al. 1986).
    presume_the_opposite => PresumeTheOpposite,
    /// Under presumed commit, a recovering coordinator forgets a transaction that has a begin record and no
    /// decision, instead of aborting it (violates Mohan et al. 1986).
    forget_initiation_at_recovery => ForgetInitiationAtRecovery,
    /// An in-doubt participant aborts instead of blocking when all the others are also in doubt (violates Bernstein
    /// et al. 1987 §7.4).
    abort_when_all_are_in_doubt => AbortWhenAllAreInDoubt,
    /// In one-phase commit, the participant forgets its decision while the coordinator may still ask, and then
    /// reports that its changes were lost.
    forget_decision_left_to_one => ForgetDecisionLeftToOne,
    /// After a crash, the coordinator reports an abort to the client without hearing from the only participant,
    /// which may have committed in one phase.
    tell_unheard_request_aborted => TellUnheardRequestAborted,
    /// A participant re-executes a request that it already committed in one phase.
    ignore_earlier_commit => IgnoreEarlierCommit,
    /// The coordinator reports an abort when a participant rejects a request as stale, although both have forgotten the request's
    /// real outcome.
    call_old_request_aborted => CallOldRequestAborted,
    /// A participant keeps executing a transaction from an earlier incarnation of the coordinator after learning of
    /// a later one.
    work_for_former_coordinator => WorkForFormerCoordinator,
    /// A participant votes yes before its prepared record is durable (violates Gray 1978 §5.8).
    vote_before_prepare_is_durable => VoteBeforePrepareIsDurable,
    /// The coordinator commits as soon as a majority of the participants have voted yes (violates AC3).
    commit_on_majority => CommitOnMajority,
    /// An in-doubt participant aborts unilaterally on a timeout (violates Bernstein et al. 1987 §7.4).
    abort_alone_while_in_doubt => AbortAloneWhileInDoubt,
    /// A participant votes yes although the transaction violates a constraint, such as by overdrawing an account.
    vote_yes_when_overdrawn => VoteYesWhenOverdrawn,
    /// A participant that voted yes votes no when Prepare is resent.
    vote_otherwise_when_asked_again => VoteOtherwiseWhenAskedAgain,
    /// A participant votes read-only although it has written (violates Mohan et al. 1986).
    vote_read_only_after_writing => VoteReadOnlyAfterWriting,
    /// A participant releases its locks when it votes, before it knows the outcome (violates Bernstein et al. 1987
    /// §3.5).
    release_locks_with_the_vote => ReleaseLocksWithTheVote,
    /// A participant that has not voted tells an in-doubt peer that the transaction aborted, but does not abort, so
    /// it can still vote yes.
    vote_after_telling_abort => VoteAfterTellingAbort,
    /// A participant loses a transaction's operations in a crash, and executes them again when a duplicate of the request arrives
    /// late. The transaction may then commit as if nothing had been lost.
    commit_work_done_anew => CommitWorkDoneAnew,
    /// The coordinator counts responses from an earlier incarnation of a participant that has since lost its
    /// changes.
    count_votes_of_earlier_starts => CountVotesOfEarlierStarts,
    /// A participant announces its abort before the abort record is durable.
    tell_own_abort_before_durable => TellOwnAbortBeforeDurable,
    /// A participant acknowledges a commit before its commit record is durable (violates Mohan et al. 1986).
    acknowledge_commit_before_durable => AcknowledgeCommitBeforeDurable,
    /// A participant acknowledges an abort before its abort record is durable, under a presumption that requires a
    /// forced write (violates Mohan et al. 1986).
    acknowledge_abort_before_durable => AcknowledgeAbortBeforeDurable,
    /// The coordinator announces a commit before its commit record is durable (violates Gray 1978 §5.8).
    tell_commit_before_durable => TellCommitBeforeDurable,
    /// A participant that decides to commit, in one phase or as backup coordinator, announces the decision before
    /// it is durable.
    decide_alone_before_durable => DecideAloneBeforeDurable,
    /// The coordinator sends Prepare before its begin record is durable (violates Mohan et al. 1986, presumed
    /// commit).
    ask_before_initiation_is_durable => AskBeforeInitiationIsDurable,
    /// The coordinator forgets a transaction after the first acknowledgment (violates Mohan et al. 1986).
    forget_before_all_acknowledged => ForgetBeforeAllAcknowledged,
    /// A restarted node handles messages before the log that it recovered is known to be durable.
    take_part_before_start_is_durable => TakePartBeforeStartIsDurable,
    /// A restarted node reuses its incarnation number, so its messages and transaction IDs are confused with those
    /// from before the crash.
    reuse_incarnation => ReuseIncarnation,
    /// Recovery does not roll back transactions that had not voted (violates Bernstein et al. 1987 §6.4).
    skip_undo_at_recovery => SkipUndoAtRecovery,
    /// Recovery does not redo logged updates (violates Bernstein et al. 1987 §6.4).
    skip_redo_at_recovery => SkipRedoAtRecovery,
    /// A recovering participant does not reacquire the write locks of its in-doubt transactions (violates Bernstein
    /// et al. 1987 §7.4).
    recover_without_locks => RecoverWithoutLocks,
    /// An abort does not roll back the transaction's changes (violates Bernstein et al. 1987 §6.4).
    skip_undo_of_abort => SkipUndoOfAbort,
    /// A read does not wait for a writer's lock (violates Bernstein et al. 1987 §3.5).
    read_without_lock => ReadWithoutLock,
    /// A write does not wait for other transactions' locks (violates Bernstein et al. 1987 §3.5).
    write_without_lock => WriteWithoutLock,
    /// Under wait-die, a younger transaction waits for an older one (violates Rosenkrantz et al. 1978 §3).
    wait_for_older => WaitForOlder,
    /// The coordinator finds a cycle in the wait-for graph but aborts no transaction (violates Bernstein et al.
    /// 1987 §3.11).
    keep_deadlocks => KeepDeadlocks,
    /// A checkpoint discards the records of active transactions (violates Bernstein et al. 1987, chapter 6).
    drop_open_transactions_at_checkpoint => DropOpenTransactionsAtCheckpoint,
    /// A checkpoint discards the outcome of each client's latest request.
    drop_sessions_at_checkpoint => DropSessionsAtCheckpoint,
    /// The coordinator re-executes a duplicate of a completed request.
    carry_out_twice => CarryOutTwice,
    /// The coordinator reports an abort to the client before it is durable, so a delayed duplicate of the request
    /// can commit after a crash.
    tell_abort_before_it_is_remembered => TellAbortBeforeItIsRemembered,
    /// The coordinator commits as soon as all participants have voted yes, without sending PreCommit (violates
    /// Skeen 1981).
    skip_pre_commit => SkipPreCommit,
    /// A participant that crashed after voting takes part in the termination protocol as if it had stayed
    /// operational (violates Bernstein et al. 1987 §7.5).
    count_recovered_as_live => CountRecoveredAsLive,
    /// A backup coordinator aborts although an operational participant is committable (violates TR4, Bernstein et
    /// al. 1987 §7.5).
    abort_though_some_are_committable => AbortThoughSomeAreCommittable,
    /// A backup coordinator commits without first sending PreCommit to the uncertain participants (violates TR4,
    /// Bernstein et al. 1987 §7.5).
    commit_without_telling_the_uncertain => CommitWithoutTellingTheUncertain,
    /// A backup coordinator commits although all operational participants are uncertain (violates TR3, Bernstein et
    /// al. 1987 §7.5).
    commit_though_all_are_uncertain => CommitThoughAllAreUncertain,
    /// A backup coordinator ignores a participant that reports a decision (violates TR1 and TR2, Bernstein et al.
    /// 1987 §7.5).
    ignore_decision_as_backup => IgnoreDecisionAsBackup,
    /// A recovered node assumes a total failure and aborts as soon as one other node has also recovered (violates
    /// Bernstein et al. 1987 §7.5).
    decide_before_all_have_recovered => DecideBeforeAllHaveRecovered,
    /// A participant forgets a transaction's outcome while the coordinator may still ask for it.
    forget_outcomes_asked_for => ForgetOutcomesAskedFor,
    /// A recovering coordinator with no logged decision aborts as in 2PC, although the participants may have
    /// committed (violates Bernstein et al. 1987 §7.5).
    abort_at_recovery => AbortAtRecovery,
    /// A participant accepts a decision that contradicts its heuristic decision, and does not report the damage (violates X/Open
    /// XA 1991 §2.3.3).
    hide_heuristic_damage => HideHeuristicDamage,
}

#[cfg(feature = "scene")]
impl BreakRules {
    pub(crate) fn rule_set(&self) -> lamplight_protocol::RuleSet {
        self.broken()
    }
}

/// The position in [`Rule::NAMES`] of the first rule that both protocols have.
const FIRST_SHARED: usize = Rule::VoteBeforePrepareIsDurable as usize;
/// The position of the first rule that only three-phase commit has.
const FIRST_THREE_PHASE: usize = Rule::SkipPreCommit as usize;
/// The position of the last rule, which only two-phase commit has. The order is part of a link's checksum.
const HEURISTIC: usize = Rule::HideHeuristicDamage as usize;

/// The rules of two-phase commit.
#[allow(clippy::indexing_slicing, reason = "a wrong index fails the build")]
pub const TWO_PHASE_RULES: &[RuleName] = &{
    let mut rules = [Rule::NAMES[HEURISTIC]; FIRST_THREE_PHASE + 1];
    rules.split_at_mut(FIRST_THREE_PHASE).0.copy_from_slice(Rule::NAMES.split_at(FIRST_THREE_PHASE).0);
    rules
};
/// The rules of three-phase commit.
pub const THREE_PHASE_RULES: &[RuleName] = Rule::NAMES.split_at(HEURISTIC).0.split_at(FIRST_SHARED).1;

/// The outcome that 2PC presumes when the coordinator has no record of a transaction (Mohan, Lindsay and Obermarck
/// 1986).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Presumption {
    /// Presumed nothing: both commits and aborts are force-written and acknowledged.
    Nothing,
    /// Presumed abort: a transaction that the coordinator has no record of aborted.
    #[default]
    Abort,
    /// Presumed commit: a transaction that the coordinator has no record of committed.
    Commit,
}

impl Presumption {
    /// Whether participants log this outcome by force and acknowledge it, so that the coordinator may forget.
    pub fn acknowledges(self, outcome: Outcome) -> bool {
        !matches!(
            (self, outcome),
            (Presumption::Abort, Outcome::Abort) | (Presumption::Commit, Outcome::Commit)
        )
    }

    /// What a coordinator that knows nothing about a transaction says of it. Under presumed nothing it can
    /// only be asked about one that it had not decided when it crashed, which it then aborts.
    pub fn outcome(self) -> Outcome {
        match self {
            Presumption::Nothing | Presumption::Abort => Outcome::Abort,
            Presumption::Commit => Outcome::Commit,
        }
    }
}

/// Options for two-phase commit (2PC).
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct TwoPhaseOptions {
    /// The outcome presumed when the coordinator has no record of a transaction.
    pub presumption: Presumption,
    /// Whether a participant that wrote nothing votes read-only and skips the second phase.
    pub read_only_vote: bool,
    /// Whether a transaction with a single participant uses one-phase commit.
    pub one_phase: bool,
    /// Whether an in-doubt participant asks the other participants for the decision as well as the coordinator.
    pub cooperative_termination: bool,
    /// How long the coordinator waits for votes, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub vote_timeout_us: u64,
    /// How long an in-doubt participant waits before each request for the decision, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub decision_timeout_us: u64,
    /// Options for storage, locking and execution.
    pub resources: ResourceOptions,
    /// Protocol rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for TwoPhaseOptions {
    fn default() -> Self {
        TwoPhaseOptions {
            presumption: Presumption::default(),
            read_only_vote: true,
            one_phase: true,
            cooperative_termination: true,
            vote_timeout_us: 100_000,
            decision_timeout_us: 120_000,
            resources: ResourceOptions::default(),
            break_rules: BreakRules::default(),
        }
    }
}

impl TwoPhaseOptions {
    /// Whether a cluster of `nodes` can be run with these.
    ///
    /// # Errors
    /// All that is wrong.
    pub fn validate(&self, nodes: u16) -> Result<(), Vec<OptionError>> {
        let mut problems = Vec::new();
        self.resources.validate(nodes, &mut problems);
        timeout("vote_timeout_us", self.vote_timeout_us, &mut problems);
        timeout("decision_timeout_us", self.decision_timeout_us, &mut problems);
        if problems.is_empty() { Ok(()) } else { Err(problems) }
    }
}

/// Options for three-phase commit (3PC).
///
/// 3PC treats a timeout as a crash, so its timeouts must exceed the slowest response from an operational node.
/// `latency_us_max`, `sync_us_max` and `clock_drift_ppm_max` state the assumed bounds. If a run exceeds them, nodes
/// can reach different decisions.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct ThreePhaseOptions {
    /// The maximum message latency that the timeouts assume, in µs.
    #[cfg_attr(feature = "schema", schemars(range(max = TIMEOUT_US_MAX)))]
    pub latency_us_max: u64,
    /// The maximum fsync time that the timeouts assume, in µs.
    #[cfg_attr(feature = "schema", schemars(range(max = TIMEOUT_US_MAX)))]
    pub sync_us_max: u64,
    /// The maximum clock drift that the timeouts assume, in parts per million.
    #[cfg_attr(feature = "schema", schemars(range(max = 499_999)))]
    pub clock_drift_ppm_max: u32,
    /// How long a coordinator or backup coordinator waits for votes, acknowledgments or states, in µs. Must exceed
    /// 2 × `latency_us_max` + `sync_us_max`, allowing for clock drift.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub answer_timeout_us: u64,
    /// How long a participant waits for its coordinator before it assumes a crash, in µs. Must exceed 2 ×
    /// `answer_timeout_us` + `sync_us_max` + `latency_us_max`, allowing for clock drift.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub decision_timeout_us: u64,
    /// Whether a participant that wrote nothing votes read-only and skips the remaining phases.
    pub read_only_vote: bool,
    /// Options for storage, locking and execution.
    pub resources: ResourceOptions,
    /// Protocol rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for ThreePhaseOptions {
    fn default() -> Self {
        ThreePhaseOptions {
            latency_us_max: 10_000,
            sync_us_max: 2_000,
            clock_drift_ppm_max: 1_000,
            answer_timeout_us: 24_000,
            decision_timeout_us: 64_000,
            read_only_vote: true,
            resources: ResourceOptions::default(),
            break_rules: BreakRules::default(),
        }
    }
}

impl ThreePhaseOptions {
    /// Whether a cluster of `nodes` can be run with these.
    ///
    /// # Errors
    /// All that is wrong.
    pub fn validate(&self, nodes: u16) -> Result<(), Vec<OptionError>> {
        let mut problems = Vec::new();
        self.resources.validate(nodes, &mut problems);
        for (field, value) in [("latency_us_max", self.latency_us_max), ("sync_us_max", self.sync_us_max)] {
            let problem = Problem::of_range(value, 0, TIMEOUT_US_MAX);
            problems.extend(problem.map(|problem| OptionError::new(field, problem)));
        }
        timeout("answer_timeout_us", self.answer_timeout_us, &mut problems);
        timeout("decision_timeout_us", self.decision_timeout_us, &mut problems);
        // A clock that is off by half of the time that passes bounds nothing any more.
        if let Some(problem) = Problem::of_range(self.clock_drift_ppm_max.into(), 0, 499_999) {
            problems.push(OptionError::new("clock_drift_ppm_max", problem));
        } else if problems.is_empty() {
            self.validate_timeouts(&mut problems);
        }
        if problems.is_empty() { Ok(()) } else { Err(problems) }
    }

    /// The same with the shortest time-outs that the bounds allow.
    #[must_use]
    pub fn with_shortest_timeouts(self) -> ThreePhaseOptions {
        let us = |least: u128| u64::try_from(least).unwrap_or(u64::MAX);
        let answer_timeout_us = us(self.least_answer_us());
        let options = ThreePhaseOptions { answer_timeout_us, ..self };
        ThreePhaseOptions { decision_timeout_us: us(options.least_decision_us()), ..options }
    }

    /// How slow the slowest clock can be, in millionths of the time that passes; never 0.
    fn slowest(&self) -> u128 {
        MILLION.saturating_sub(self.clock_drift_ppm_max.into()).max(1)
    }

    /// The shortest time-out for answers, in µs: a clock that runs fast makes a time-out end early, so the shortest
    /// that it can be has to exceed the longest that an answer can take.
    fn least_answer_us(&self) -> u128 {
        let needs = 2 * u128::from(self.latency_us_max) + u128::from(self.sync_us_max);
        needs * MILLION / self.slowest() + 1
    }

    /// The shortest time-out for a decision with this time-out for answers, in µs: whoever leads may have a clock that
    /// runs slow, and whoever waits one that runs fast.
    fn least_decision_us(&self) -> u128 {
        let leads = (2 * u128::from(self.answer_timeout_us) * MILLION).div_ceil(self.slowest());
        let needs = leads + u128::from(self.latency_us_max) + u128::from(self.sync_us_max);
        needs * MILLION / self.slowest() + 1
    }

    /// The time-outs against the bounds.
    fn validate_timeouts(&self, problems: &mut Vec<OptionError>) {
        let least_us = self.least_answer_us();
        if u128::from(self.answer_timeout_us) < least_us {
            problems.push(OptionError::new("answer_timeout_us", Problem::AnswerTimeoutTooShort { least_us }));
        }
        let least_us = self.least_decision_us();
        if u128::from(self.decision_timeout_us) < least_us {
            problems
                .push(OptionError::new("decision_timeout_us", Problem::DecisionTimeoutTooShort { least_us }));
        }
    }
}

impl ResourceOptions {
    pub(super) fn validate(&self, nodes: u16, problems: &mut Vec<OptionError>) {
        if nodes < 2 {
            problems.push(OptionError::new("nodes", Problem::NobodyKeepsValues));
        }
        for (field, value) in [
            ("resources.work_timeout_us", self.work_timeout_us),
            ("resources.prepare_timeout_us", self.prepare_timeout_us),
            ("resources.retransmit_us", self.retransmit_us),
        ] {
            timeout(field, value, problems);
        }
        let problem = Problem::of_range(self.outcomes_kept.into(), 1, OUTCOMES_KEPT_MAX);
        problems.extend(problem.map(|problem| OptionError::new("resources.outcomes_kept", problem)));
        let too_far = Problem::TooFarFromZero { most: VALUE_MAX.unsigned_abs() };
        if self.opening_balance.unsigned_abs() > VALUE_MAX.unsigned_abs() {
            problems.push(OptionError::new("resources.opening_balance", too_far.clone()));
        }
        if self.balances.len() > BALANCES_MAX {
            let problem = Problem::TooMany { count: self.balances.len(), most: BALANCES_MAX };
            problems.push(OptionError::new("resources.balances", problem));
        }
        for Balance { at, balance } in self.balances.iter().take(BALANCES_MAX) {
            let mut refuse =
                |problem| problems.push(OptionError::new(format!("resources.balances[{at}]"), problem));
            if at.site == COORDINATOR || at.site.0 >= nodes {
                refuse(Problem::NoResourceManager);
            }
            if at.key.is_empty() || at.key.len() > KEY_BYTES_MAX {
                refuse(Problem::KeyLength { bytes_max: KEY_BYTES_MAX });
            }
            if balance.unsigned_abs() > VALUE_MAX.unsigned_abs() {
                refuse(too_far.clone());
            }
        }
    }
}

fn timeout(field: &str, value: u64, problems: &mut Vec<OptionError>) {
    let problem = Problem::of_range(value, 1, TIMEOUT_US_MAX);
    problems.extend(problem.map(|problem| OptionError::new(field, problem)));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_there_by_default_is_valid() {
        assert_eq!(TwoPhaseOptions::default().validate(4), Ok(()));
        assert_eq!(ThreePhaseOptions::default().validate(4), Ok(()));
    }

    #[test]
    fn three_phase_commit_refuses_a_time_out_that_a_live_process_could_miss() {
        // Skeen 1981 assumes that a site failure is detected and never imagined.
        let options = ThreePhaseOptions { latency_us_max: 30_000, ..ThreePhaseOptions::default() };
        let problems = options.validate(4).unwrap_err();
        assert_eq!(problems[0].field, "answer_timeout_us");
        assert_eq!(problems[0].problem, Problem::AnswerTimeoutTooShort { least_us: 62_063 });
        let mended = ThreePhaseOptions { answer_timeout_us: 62_063, decision_timeout_us: 156_408, ..options };
        assert_eq!(mended.validate(4), Ok(()));
        let short = ThreePhaseOptions { decision_timeout_us: 156_407, ..mended };
        assert_eq!(short.validate(4).unwrap_err()[0].field, "decision_timeout_us");
    }

    #[test]
    fn a_balance_at_the_coordinator_or_beyond_the_cluster_is_refused() {
        for site in [COORDINATOR, lamplight_protocol::NodeId(4)] {
            let mut options = TwoPhaseOptions::default();
            options.resources.balances.push(Balance { at: Place::new(site, "alice"), balance: 1 });
            assert_eq!(options.validate(4).unwrap_err().len(), 1, "{site}");
        }
    }
}
