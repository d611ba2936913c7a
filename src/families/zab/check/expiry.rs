//! No session expires early, however the leader counts silence.

use std::collections::BTreeMap;

use lamplight_check::calm::Calm;
use lamplight_check::node_step::NodeModel;
use lamplight_check::rule::CheckedRule;
use lamplight_check::{Checkable, require};
use lamplight_protocol::EffectBody;
use lamplight_sim::{Cluster, Step};

use super::rule_names::SESSION_TIMEOUT;
use super::turn::{Checked, Turn};
use crate::protocol::{Change, Reason, Record, SessionId, Timer, Zab};

/// By a leader's clock, when each open session's timeout last certainly began.
#[derive(Default)]
pub(super) struct Expiry(BTreeMap<SessionId, u64>);

impl NodeModel<Zab> for Expiry {
    type Shared = Calm;

    const RULE: CheckedRule = SESSION_TIMEOUT;

    fn start(turn: &mut Turn<'_>, _: Option<Self>, _: &mut Calm) -> Checked<Option<Self>> {
        Ok(turn.node.server().map(|_| Expiry::default()))
    }

    fn step(&mut self, turn: &mut Turn<'_>, calm: &mut Calm) -> Checked {
        if turn.is_chosen && turn.fired(Timer::Tick) {
            self.0.clear();
        }
        for effect in turn.effects {
            match (effect.why, &effect.body) {
                (Reason::Establishes { .. }, _) => {
                    let tree = turn.node.server().and_then(|server| server.tree());
                    self.0 = tree
                        .iter()
                        .flat_map(|tree| tree.sessions())
                        .map(|it| (*it, turn.clock_us()))
                        .collect();
                }
                (Reason::Proposes(..), EffectBody::Append { record: Record::Txn(txn) }) => match txn.change {
                    Change::CreateSession => _ = self.0.insert(SessionId(txn.zxid), turn.clock_us()),
                    Change::CloseSession(session) if txn.connection.is_none() => {
                        self.expire(turn, session, calm)?
                    }
                    Change::CloseSession(session) => _ = self.0.remove(&session),
                    _ => {}
                },
                _ => {}
            }
        }
        Ok(())
    }

    fn observe(calm: &mut Calm, cluster: &Cluster<Zab>, step: &Step<'_, Zab>) {
        calm.step(cluster, step);
    }
}

impl Expiry {
    fn expire(&mut self, turn: &Turn<'_>, session: SessionId, calm: &Calm) -> Checked {
        let (cluster, timeout_us) = (turn.cluster, turn.options.session_timeout_us);
        let age_us = self.0.remove(&session).map_or(timeout_us, |us| turn.clock_us().saturating_sub(us));
        // Timers on a drifting clock are rounded.
        require!(
            age_us >= timeout_us - timeout_us / 200,
            "expires session {session} after {age_us} µs, but the timeout is {timeout_us} µs",
            "在 {age_us} µs 后就使会话 {session} 过期，但超时时间是 {timeout_us} µs"
        );
        let is_timely =
            calm.duration_us(cluster.now_us()) > 2 * timeout_us && Zab::promises_progress(cluster.setup());
        let mut clients =
            cluster.nodes().iter().flatten().filter_map(Zab::application).map(|it| it.session());
        require!(
            !is_timely || !clients.any(|client| client.id() == Some(session) && client.is_connected()),
            "expires session {session}, although its client is connected and there is no fault",
            "使会话 {session} 过期，但它的客户端仍保持连接，且没有任何故障"
        );
        Ok(())
    }
}
