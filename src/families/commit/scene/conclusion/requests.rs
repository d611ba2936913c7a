//! The reader's requests that a move settles, and their names in a verdict.

use lamplight_protocol::ClientId;
use lamplight_scene::conclusion::{Conclusion, Move};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::as_name;
use lamplight_scene::{say, word};
use lamplight_sim::client::Client;
use lamplight_sim::{Address, Intervention, InterventionOf};

use super::Case;
use crate::protocol::{Answer, COORDINATOR, Command, Node, Outcome};
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;
use crate::scene::causes::ended_text;

/// How many responses after a move are examined.
const RESPONSES_MAX: usize = 64;
/// More payments than this are counted, and not listed.
const AMOUNTS_MAX: usize = 3;

/// A request of the reader that has received its response since the move.
pub(super) struct Settled {
    command: Command,
    /// `None` if it was rejected.
    outcome: Option<Outcome>,
    /// Whether its client timed out, and the transaction that settled it began after the move.
    is_retried: bool,
    /// Whether it is the move's own request, which is the subject of the verdict.
    is_subject: bool,
}

/// Whether the reader has sent this command. A scenario or a workload can use the same client.
pub(super) fn is_typed<V: Drawn>(now: &Moment<'_, Node<V>>, sender: ClientId, sent: &Command) -> bool {
    let mut actions =
        now.recording.into_iter().flat_map(|it| it.interventions().range(..now.cluster.steps()));
    actions.any(|(_, action)| {
        matches!(action, Intervention::Command { client, command } if *client == sender && command == sent)
    })
}

/// In the order of the responses. A workload's requests are not the reader's.
pub(super) fn settled<V: Drawn>(made: &Move<'_, Node<V>>, now: &Moment<'_, Node<V>>) -> Vec<Settled> {
    let (before, end) = (made.before, now.cluster.steps());
    let Some(recording) = now.recording.filter(|_| before.workload().is_none()) else { return Vec::new() };
    let responses = recording.infos(before.steps()).take_while(|info| info.index < end);
    let mut cluster = before.clone();
    let settle = |(step, party): (u32, Option<Address>)| {
        let Some(Address::Client(id)) = party else { return None };
        let is_sent = |action: &&InterventionOf<Node<V>>| matches!(action, Intervention::Command { client, .. } if *client == id);
        let earlier = before.clients().get(id.index())?;
        let sent = earlier.waiting.len() + made.actions.iter().filter(is_sent).count();
        let last = earlier.issued + sent as u64;

        recording.move_to(&mut cluster, step);
        let client = cluster.clients().get(id.index()).filter(|client| client.issued <= last)?;
        let request = client.outstanding.clone().filter(|it| is_typed(now, id, &it.command))?;
        let is_last = client.issued == last;

        recording.move_to(&mut cluster, step + 1);
        let ending = match cluster.result(id)? {
            Answer::Committed { transaction, .. } => Some((*transaction, Outcome::Commit)),
            Answer::Aborted { transaction, .. } => Some((*transaction, Outcome::Abort)),
            _ => None,
        };
        // The number of attempts would also count a redirect.
        let has_timed_out = cluster.now_us() > request.since_us + cluster.setup().client.timeout_us;
        let is_new = ending.is_some_and(|(t, _)| !before.monitor().accounts().contains_key(&t));
        Some(Settled {
            command: request.command,
            outcome: ending.map(|(_, outcome)| outcome),
            is_retried: has_timed_out && is_new,
            is_subject: is_last && made.request.as_ref().is_some_and(|own| own.client == id),
        })
    };
    let responses = responses.filter(|info| info.flags.is_done()).take(RESPONSES_MAX);
    responses.map(|info| (info.index, info.party)).filter_map(settle).collect()
}

fn amount(command: &Command) -> Option<String> {
    let Command::Transfer { amount, .. } = command else { return None };
    Some(amount.to_string().replace('-', "−"))
}

impl<V: Drawn> Case<'_, V> {
    fn others(&self) -> impl Iterator<Item = &Settled> {
        self.settled.iter().filter(|it| !it.is_subject)
    }

    pub(super) fn has_settled_others(&self) -> bool {
        self.others().next().is_some()
    }

    /// Whether a later commit may have changed the balances in the subject's response.
    pub(super) fn is_superseded(&self) -> bool {
        let mut later = self.settled.iter().skip_while(|it| !it.is_subject).skip(1);
        later.any(|it| it.outcome == Some(Outcome::Commit))
    }

    /// The subject's name. It has its amount only beside another request.
    pub(super) fn yours(&self, command: &Command) -> String {
        let is_retried = self.settled.iter().any(|it| it.is_subject && it.is_retried);
        if amount(command).is_some()
            && !is_retried
            && self.others().any(|it| amount(&it.command) == amount(command))
        {
            return as_name(word!(self.lang, "your last payment", "最后一笔转账"));
        }
        if self.has_settled_others() {
            return self.requests_name(&[command], is_retried);
        }
        let retried =
            if is_retried { word!(self.lang, "retried ", "重试的") } else { word!(self.lang, "", "的") };
        as_name(&match command {
            Command::Transfer { .. } => say!(self.lang, "your {retried}payment", "你{retried}转账"),
            Command::Transaction { .. } => say!(self.lang, "your {retried}transaction", "你{retried}事务"),
        })
    }

    /// `your payment of 7`, `your retried payments of 42 and 5`, or `your 4 other requests`.
    pub(super) fn requests_name(&self, commands: &[&Command], is_retried: bool) -> String {
        let (lang, count) = (self.lang, commands.len());
        let retried = if is_retried { word!(lang, "retried ", "重试的") } else { "" };
        let amounts: Option<Vec<String>> = commands.iter().copied().map(amount).collect();
        as_name(&match amounts.as_deref().filter(|_| count <= AMOUNTS_MAX) {
            Some([only]) => say!(lang, "your {retried}payment of {only}", "{retried}转账 {only}"),
            Some([first @ .., last]) => {
                let first = first.join(word!(lang, ", ", "、"));
                say!(lang, "your {retried}payments of {first} and {last}", "{retried}转账 {first} 和 {last}")
            }
            _ if count == 1 => say!(lang, "your {retried}transaction", "{retried}事务"),
            _ => say!(lang, "your {count} other {retried}requests", "另外 {count} 个{retried}请求"),
        })
    }

    /// The transaction that a retry has replaced.
    fn aborted_attempt(&self) -> Option<String> {
        let is_retried = self.settled.iter().any(|it| it.is_retried);
        let attempt = self.now.ended().filter(|focus| is_retried && focus.committed.is_empty())?;
        let is_waited_for = |client: &Client<Node<V>>| self.now.was_requested_by(attempt.t, client.id);
        let name = transaction_name(attempt.t, self.lang);
        let was_requested = self.made.before.clients().iter().any(is_waited_for);
        let coordinator = self.now.moment.state(COORDINATOR);
        was_requested.then(|| {
            match coordinator.is_some_and(|node| node.incarnation() > attempt.t.incarnation) {
                true => say!(
                    self.lang,
                    "{name} had no commit record and aborted. ",
                    "{name}没有提交记录，已中止。"
                ),
                false => say!(self.lang, "{name} aborted. ", "{name}已中止。"),
            }
        })
    }

    /// Opens a verdict with the fate of the reader's other requests, which have changed the balances too.
    pub(super) fn with_others(&self, mut conclusion: Conclusion) -> Conclusion {
        let lang = self.lang;
        let mut fates = Vec::new();
        let mut opening = self.aborted_attempt().unwrap_or_default();
        for fate @ (outcome, is_retried) in self.others().map(|it| (it.outcome, it.is_retried)) {
            if fates.contains(&fate) {
                continue;
            }
            fates.push(fate);
            let alike = self.others().filter(|it| (it.outcome, it.is_retried) == fate);
            let commands = Vec::from_iter(alike.map(|it| &it.command));
            let ended = match outcome {
                Some(outcome) => ended_text(outcome, lang),
                None if commands.len() == 1 => word!(lang, "is rejected", "被拒绝"),
                None => word!(lang, "are rejected", "被拒绝"),
            };
            let name = self.requests_name(&commands, is_retried);
            opening += &say!(lang, "{name} {ended}. ", "{name}{ended}。");
        }
        conclusion.outcome.insert_str(0, &opening);
        conclusion
    }
}
