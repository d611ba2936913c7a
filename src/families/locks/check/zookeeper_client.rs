//! A worker's rules toward ZooKeeper: it enters only when every earlier znode is gone, watches only its predecessor, and
//! stops relying on the lock in time when it loses its connection.

use std::ops::Bound;

use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::EffectBody;
use lamplight_zab::protocol::{self as zab, ClientPacket, Error, Request};

use super::turn::{Checked, Turn, TurnExt};
use super::worker::{Transition, Verdict};
use super::zookeeper_server::Ensemble;
use crate::protocol::{Message, Reason, Timer};

#[derive(Default)]
pub(super) struct ZookeeperClient {
    /// The name of the current attempt's znode, without the sequence number.
    prefix: Option<String>,
    is_connected: bool,
    /// When it last heard from the server that it was connected to.
    heard_us: u64,
    /// Whether it lost its connection in this step.
    has_disconnected: bool,
}

fn sequence(name: &str) -> Option<u64> {
    name.rsplit('-').next()?.parse().ok()
}

impl ZookeeperClient {
    /// `entered` is the token with which the worker claims to enter its critical section in this step.
    pub(super) fn observe(
        &mut self,
        turn: &Turn<'_>,
        entered: Option<u64>,
        ensemble: &Ensemble,
    ) -> Checked<Option<Verdict>> {
        let (node, was_connected) = (turn.id, self.is_connected);
        let (mut is_stray, mut has_ended) = (false, false);
        for effect in turn.effects {
            let Reason::Zab(why) = effect.why else { continue };
            match why {
                zab::Reason::Connected(..) => self.is_connected = true,
                zab::Reason::Disconnected(_) => self.is_connected = false,
                zab::Reason::NoConnection(_) | zab::Reason::StaleSegment(_) => is_stray = true,
                zab::Reason::SessionExpired
                | zab::Reason::Completes { error: Some(Error::LimitExceeded), .. } => {
                    (self.is_connected, has_ended) = (false, true);
                }
                zab::Reason::Issues(..) => self.check_request(turn, &effect.body, ensemble)?,
                _ => {}
            }
        }
        self.has_disconnected = was_connected && !self.is_connected;
        if self.is_connected && !is_stray && matches!(turn.message(), Some((_, Message::Zab(_)))) {
            self.heard_us = turn.clock_us();
        }
        if has_ended {
            return Ok(Some(Verdict::Lapsed));
        }
        if turn.says(|why| why == Reason::LeaseIsGone) {
            require!(
                self.own(ensemble).is_none(),
                "{node} gives up its place in the queue, although its znode exists",
                "{node} 放弃了在队列中的位置，但它的 znode 仍然存在"
            );
            return Ok(Some(Verdict::Refused));
        }
        let Some((token, prefix)) = entered.zip(self.prefix.as_ref()) else { return Ok(None) };
        let path = format!("/{prefix}");
        let from = ensemble.proposed.range::<str, _>((Bound::Included(path.as_str()), Bound::Unbounded));
        let numbers = from.take_while(|other| other.starts_with(&path)).filter_map(|own| sequence(own));
        let Some(own) = numbers.filter(|number| !turn.options.fencing || number + 1 == token).min() else {
            return Err(evidence!(
                "{node} enters with token {token}, which belongs to no znode of its attempt",
                "{node} 带着令牌 {token} 进入临界区，但该令牌不属于本次加锁的任何 znode"
            ));
        };
        match ensemble.tree.children("/").find(|name| sequence(name) < Some(own)) {
            Some(earlier) => Err(evidence!(
                "{node} enters with znode number {own}, although {earlier} is ahead of it",
                "{node} 以序号为 {own} 的 znode 进入临界区，但 {earlier} 排在它前面"
            )),
            None => Ok(Some(Verdict::Granted { token, since_us: None })),
        }
    }

    /// The sequence number of the attempt's znode, if that exists.
    fn own(&self, ensemble: &Ensemble) -> Option<u64> {
        let prefix = self.prefix.as_ref()?;
        sequence(ensemble.tree.children("/").find(|name| name.starts_with(prefix))?)
    }

    fn check_request(
        &self,
        turn: &Turn<'_>,
        sent: &EffectBody<crate::Locks>,
        ensemble: &Ensemble,
    ) -> Checked {
        let EffectBody::Send { message: Message::Zab(zab::Message::Client(segment)), .. } = sent else {
            return Ok(());
        };
        let Some(ClientPacket::Request(request)) = segment.message() else { return Ok(()) };
        let (node, watch_all) = (turn.id, turn.options.watch_all);
        let with = |watch: bool| match watch {
            true => evidence_word!("with a watch", "并设置监听"),
            false => evidence_word!("without a watch", "且不设置监听"),
        };
        match request {
            Request::GetChildren { watch, .. } => {
                require!(
                    *watch == watch_all,
                    "{node} lists the znodes {}, although watch_all is {watch_all}",
                    "{node} 列出各 znode {}，但 watch_all 为 {watch_all}",
                    with(*watch)
                );
            }
            Request::GetData { path, watch } => {
                let Some((watched, own)) = sequence(path).zip(self.own(ensemble)) else { return Ok(()) };
                let mut numbers = ensemble.tree.children("/").filter_map(sequence);
                require!(
                    *watch
                        && !watch_all
                        && watched < own
                        && !numbers.any(|number| watched < number && number < own),
                    "{node} has znode number {own} and reads {path} {}, which is not the watch that it needs",
                    "{node} 的 znode 序号为 {own}，它读取 {path} {}，但这不是它需要的监听",
                    with(*watch)
                );
            }
            Request::Delete { path, .. } => {
                require!(
                    path.starts_with(&format!("/{node}-")),
                    "{node} deletes {path}, which is not its own",
                    "{node} 删除了不属于它的 {path}"
                );
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn check(&mut self, turn: &Turn<'_>, transition: Transition, believes: bool) -> Checked {
        let node = turn.id;
        match transition {
            Transition::Begins { owner, .. } => self.prefix = Some(format!("{node}-{:08x}-", owner.nonce)),
            Transition::Ends => self.prefix = None,
            Transition::Continues => {}
        }
        if believes {
            let deletes = |why| matches!(why, Reason::Zab(zab::Reason::Queues(label)) if label.as_str().starts_with("delete"));
            let is_repeat = turn.says(|why| why == Reason::ResumesSession);
            require!(
                !turn.says(deletes) || is_repeat,
                "{node} deletes its znode inside its critical section",
                "{node} 在临界区内删除了自己的 znode"
            );
            let left_us = self.has_disconnected.then(|| turn.validity_left_us(self.heard_us));
            turn.check_timer(Timer::Validity, !self.is_connected, left_us)?;
        }
        Ok(())
    }
}
