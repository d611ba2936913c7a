//! Verdicts about a wait: of the reader, of a bank in doubt, or of any transaction that would start now.

use lamplight_protocol::NodeId;
use lamplight_scene::conclusion::{Conclusion, Request, State};
use lamplight_scene::{say, word};
use lamplight_sim::{Address, Intervention};

use super::Case;
use super::requests::is_typed;
use super::situation::{Blocked, Fault, Obstacle};
use crate::protocol::{COORDINATOR, Node, TransactionId};
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;

impl<V: Drawn> Case<'_, V> {
    pub(super) fn blocked_text(&self, blocked: &Blocked) -> String {
        let banks = self.made.listed(blocked.banks.iter().copied());
        let are = if blocked.banks.len() == 1 { "is" } else { "are" };
        say!(self.lang, "{banks} {are} blocked", "{banks}被阻塞")
    }

    /// A transaction that a bank cannot finish. `committed` is the one that the reader was told of, with its name.
    pub(super) fn unfinished(&self, committed: Option<(TransactionId, &str)>) -> Option<Conclusion> {
        let (lang, bank) = (self.lang, &self.bank);
        let is_meant = |t| committed.is_none_or(|(own, _)| own == t);
        if let Some(blocked) = self.now.blocked().filter(|blocked| is_meant(blocked.t)) {
            return Some(self.blocking(&blocked, committed.map(|(_, name)| name)));
        }
        let (t, obstacle) = self.now.unapplied().filter(|(t, _)| is_meant(*t))?;
        let has_lost_commit = self.now.has_lost_commit(obstacle.node, t);
        let t = committed.map_or_else(|| transaction_name(t, lang), |(_, name)| name.to_owned());
        let (late, money) = (self.name(obstacle.node), &self.money);
        let label = word!(lang, "half applied", "尚未执行完");
        if has_lost_commit {
            let outcome = say!(
                lang,
                "{t} committed, but {late} must apply it again",
                "{t}已提交，但{late}需要重新执行"
            );
            let cause = say!(lang, "the crash lost its unsynced commit record", "崩溃时它的提交记录还没落盘");
            let conclusion = Conclusion::new(State::Stuck, label, outcome).because(cause);
            return Some(conclusion.note(self.losses()).about([obstacle.node]).explained(say!(
                lang,
                "A crash erases what is not yet on disk. The prepared record is on disk and holds the change, so the {bank} restarts in doubt, asks for the decision and commits again.",
                "崩溃会抹掉尚未落盘的内容。“已准备”记录已经落盘，其中保存着改动，所以{bank}重启后处于存疑状态，会询问决定并再次提交。"
            )));
        }
        let outcome =
            say!(lang, "{t} committed, but {late} has not applied it", "{t}已提交，但{late}还没有执行");
        let note = say!(
            lang,
            "Its log keeps the change, so no {money} is lost.",
            "改动保存在它的日志里，{money}不会丢。"
        );
        let conclusion = Conclusion::new(State::Stuck, label, outcome)
            .because(self.obstacle_text(obstacle))
            .note(self.earlier_loss().unwrap_or(note))
            .about([obstacle.node]);
        Some(conclusion.explained(say!(
            lang,
            "Each {bank} wrote its change to disk before it voted yes, so its vote still counts. When it returns, it asks for the decision and applies the change.",
            "{bank}投赞成票之前已把改动写入磁盘，所以它的票仍然有效。恢复之后，它会询问决定并执行改动。"
        )))
    }

    fn blocking(&self, blocked: &Blocked, committed: Option<&str>) -> Conclusion {
        let (lang, bank, money) = (self.lang, &self.bank, &self.money);
        let (banks, obstacle) = (self.blocked_text(blocked), self.obstacle_text(blocked.obstacle));
        let (they, them) = if blocked.banks.len() == 1 { ("it", "它") } else { ("they", "它们") };
        let outcome = match committed {
            Some(t) => say!(lang, "{t} committed, but {banks}", "{t}已提交，但{banks}"),
            None => banks,
        };
        let (cause, explanation) = match self.now.settings().asks_outcomes {
            false => (
                say!(lang, "{they} voted yes and {obstacle}", "{them}投了赞成票，而{obstacle}"),
                say!(
                    lang,
                    "After its yes, no {bank} may decide alone, because the coordinator may have committed or aborted. It keeps its locks until a node that knows the decision tells it.",
                    "投了赞成票的{bank}不能自行决定，因为协调者可能已提交，也可能已中止。它只能继续持锁，直到知道决定的节点告诉它。"
                ),
            ),
            true => (
                say!(lang, "{they} crashed after voting and {obstacle}", "{them}投票后崩溃过，而{obstacle}"),
                say!(
                    lang,
                    "A node that crashed cannot know what the others decided without it. Even in 3PC, it waits until one tells it the decision, or until all are back without one.",
                    "崩溃过的节点无从知道其他节点在此期间作了什么决定。即使在 3PC 中，它也要等到有节点告知决定，或者所有节点都已恢复且都没有决定。"
                ),
            ),
        };
        let note = say!(lang, "The locks stay, but no {money} is lost.", "锁不会释放，但{money}没有丢。");
        Conclusion::new(State::Stuck, word!(lang, "blocked", "被阻塞"), outcome)
            .because(cause)
            .note(self.earlier_loss().unwrap_or(note))
            .about(blocked.banks.iter().copied())
            .explained(explanation)
    }

    pub(super) fn unanswered(&self, request: &Request<'_, Node<V>>, obstacle: Obstacle) -> Conclusion {
        let (lang, bank, yours) = (self.lang, &self.bank, self.yours(request.command));
        let (blocked, is_new) = (self.now.blocked(), self.made.sends_command());
        if let Some(blocked) = blocked.as_ref().filter(|_| !is_new) {
            return self.blocking(blocked, None);
        }
        let own =
            self.now.ended().filter(|focus| !is_new && self.now.was_requested_by(focus.t, request.client));
        let ahead = self.now.ahead_in_queue(request.client);
        let outcome = match own.map(|focus| focus.aborted.is_empty()) {
            _ if let Some(ahead) = ahead => {
                let own = self.requests_name(&[request.command], false);
                let ahead = match is_typed(self.now.moment, request.client, ahead) {
                    true => self.requests_name(&[ahead], false),
                    false => say!(lang, "an earlier request", "先前的请求"),
                };
                say!(lang, "{own} is queued behind {ahead}", "{own}排在{ahead}之后等待")
            }
            Some(true) => {
                say!(lang, "{yours} committed, but you get no answer", "{yours}已提交，但你收不到答复")
            }
            Some(false) => {
                say!(lang, "{yours} was rolled back, but you get no answer", "{yours}已回滚，但你收不到答复")
            }
            None if obstacle.fault == Fault::DiskLost => {
                say!(lang, "{yours} gets no answer", "{yours}得不到答复")
            }
            None => say!(lang, "{yours} is still pending", "{yours}仍在等待答复"),
        };
        let (label, explanation) = match obstacle.node {
            _ if ahead.is_some() => (
                word!(lang, "queued", "排队中"),
                say!(
                    lang,
                    "Your client sends one request at a time, and retries it until it gets a response. Neither request has failed, so both may still commit.",
                    "你的客户端一次只发送一个请求，并且一直重试到收到响应为止。两个请求都没有失败，之后都可能提交。"
                ),
            ),
            COORDINATOR if obstacle.fault == Fault::DiskLost => (
                word!(lang, "no answer", "没有答复"),
                say!(
                    lang,
                    "The coordinator's log held its decisions. Without it, any answer could contradict one, so the coordinator stays out, even after a restart.",
                    "协调者的决定都记在它的日志里。日志丢失后，任何答复都可能与先前的决定矛盾，所以即使重启，它也不再参与。"
                ),
            ),
            COORDINATOR => (
                word!(lang, "pending", "等待中"),
                say!(
                    lang,
                    "Only the coordinator starts transactions and answers clients, and no other node replaces it in that. Your client retries until the coordinator is back.",
                    "只有协调者能发起事务、答复客户端，这两件事没有节点能代替它。你的客户端会一直重试，直到协调者恢复。"
                ),
            ),
            _ => (
                word!(lang, "outcome unknown", "结果未知"),
                say!(
                    lang,
                    "That {bank} may have decided without the coordinator. Until it replies, either answer could be false, so the coordinator gives none.",
                    "那家{bank}可能已在协调者不知情时作出决定。在它回复之前，任何答复都可能是错的，所以协调者不作答复。"
                ),
            ),
        };
        Conclusion::new(State::Stuck, label, outcome)
            .because(self.obstacle_text(obstacle))
            .note(blocked.map_or_else(|| self.losses(), |blocked| self.blocked_text(&blocked)))
            .about(
                self.now
                    .moment
                    .reader()
                    .filter(|it| *it == request.client)
                    .map(Address::Client)
                    .into_iter()
                    .chain([obstacle.node.into()]),
            )
            .explained(explanation)
    }

    /// No transaction is open, so the verdict is about the next one.
    pub(super) fn availability(&self) -> Conclusion {
        let (lang, bank, accounts) = (self.lang, &self.bank, &self.accounts);
        let stuck = |label: &str, outcome: String, obstacle: Obstacle| {
            let conclusion =
                Conclusion::new(State::Stuck, label, outcome).because(self.obstacle_text(obstacle));
            conclusion.note(self.losses()).about([obstacle.node])
        };
        if let Some(obstacle) = self.now.absence(COORDINATOR) {
            let outcome = say!(lang, "No transaction can start", "任何事务都无法开始");
            return stuck(word!(lang, "no coordinator", "协调者不可用"), outcome, obstacle).explained(say!(
                lang,
                "Every transaction goes through the one coordinator, and no other node can start one. That makes it a single point of failure.",
                "所有事务都要经过唯一的协调者，其他节点都不能发起事务。所以它是单点故障。"
            ));
        }
        let obstacles = self.now.banks().filter_map(|bank| self.now.obstacle(COORDINATOR, bank));
        let (lost, absent): (Vec<_>, Vec<_>) = obstacles.partition(|it| it.fault == Fault::DiskLost);
        if let Some(first) = absent.first() {
            let is_isolated = absent.len() == self.now.banks().count()
                && absent.len() > 1
                && absent.iter().all(|it| it.fault == Fault::Unreachable);
            let obstacle = absent.iter().find(|it| self.is_target(it.node)).unwrap_or(first);
            let needed = self.name(obstacle.node);
            let outcome =
                say!(lang, "No transaction with {needed} can commit", "涉及{needed}的事务都无法提交");
            let mut conclusion = stuck(word!(lang, "unavailable", "不可用"), outcome, *obstacle);
            if is_isolated {
                let coordinator = self.name(COORDINATOR);
                conclusion.outcome = say!(lang, "No transaction can commit", "任何事务都无法提交");
                conclusion = conclusion
                    .because(say!(lang, "{coordinator} reaches no {bank}", "{coordinator}联系不上任何{bank}"))
                    .about([COORDINATOR]);
            }
            return conclusion.explained(say!(
                lang,
                "A commit needs a yes from every {bank} that takes part, because each holds different {accounts}. No majority can stand in for a missing one.",
                "每家{bank}保存的{accounts}都不同，所以提交需要所有参与的{bank}赞成。多数派不能代替缺席的那一家。"
            ));
        }
        if let Some(obstacle) = lost.iter().find(|it| self.is_target(it.node)) {
            let out = self.name(obstacle.node);
            let outcome = say!(lang, "{out} cannot take part again", "{out}无法再参与事务");
            return Conclusion::new(State::Refused, word!(lang, "stays out", "已停用"), outcome)
                .because(say!(
                    lang,
                    "its disk held its {accounts} and its votes",
                    "它的{accounts}和投票记录都在丢失的磁盘上"
                ))
                .note(self.losses())
                .about([obstacle.node])
                .explained(self.no_copies_text());
        }
        let restarted = self.made.actions.iter().filter_map(|action| match action {
            Intervention::Restart { node } => Some(*node),
            _ => None,
        });
        if let [node] = *Vec::from_iter(restarted) {
            let back = self.name(node);
            return Conclusion::new(State::Done, word!(lang, "recovered", "已恢复"), say!(lang, "{back} has recovered", "{back}已恢复"))
                .because(say!(lang, "it replayed its log", "它重放了自己的日志"))
                .note(self.losses())
                .about([node])
                .explained(say!(
                    lang,
                    "A node writes each yes vote and each commit to its log before it acts on it. So a crash erases only what it has not promised.",
                    "节点先把赞成票和提交记录写入日志，然后才据此行动。所以崩溃只会抹掉它还没有承诺的内容。"
                ));
        }
        let coordinator = self.name(COORDINATOR);
        let cause = match lost.is_empty() {
            true => say!(lang, "{coordinator} reaches every {bank}", "{coordinator}能联系到所有{bank}"),
            false => say!(
                lang,
                "{coordinator} reaches every intact {bank}",
                "{coordinator}能联系到所有完好的{bank}"
            ),
        };
        Conclusion::new(State::Done, word!(lang, "available", "可用"), say!(lang, "Transactions can commit", "事务可以正常提交"))
            .because(cause)
            .note(self.losses())
            .about([COORDINATOR])
            .explained(say!(
                lang,
                "A commit needs the coordinator and every {bank} that takes part. The coordinator resends a message until it gets a reply or times out.",
                "提交需要协调者和所有参与的{bank}。协调者会重发消息，直到收到回复或超时。"
            ))
    }

    /// Whether the move was aimed at this node.
    pub(super) fn is_target(&self, wanted: NodeId) -> bool {
        self.made.actions.iter().any(|action| match action {
            Intervention::Crash { node, .. }
            | Intervention::Pause { node }
            | Intervention::LoseDisk { node }
            | Intervention::Restart { node } => *node == wanted,
            Intervention::Partition { groups } => groups.iter().any(|group| *group == [wanted]),
            _ => false,
        })
    }
}
