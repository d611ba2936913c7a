//! What a verdict calls a request, and why one gets no response.

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, as_name};
use lamplight_scene::situation::{Fact, Facts, Fault, Kind, Move, Request, Words, running};
use lamplight_scene::{say, word};
use lamplight_sim::{Address, Cluster, Intervention};

use super::progress::{counts, settling, withholders};
use super::{faults, faults_text, obstacles, settings};
use crate::protocol::{COORDINATOR, Command, Duty, Node, Outcome, Place, TransactionId};
use crate::scenario::{ACCOUNTS, BANK};
use crate::scene::Drawn;
use crate::scene::picture::focus::{Focus, books, is_open};

/// A request as a verdict mentions it.
#[derive(Clone, PartialEq, Debug)]
pub struct Named {
    /// Its sender.
    pub client: ClientId,
    /// What it asks for.
    pub command: Command,
    /// Whether its client is the one on the reader's card.
    pub is_own: bool,
    /// Whether an earlier transaction has executed it, and aborted.
    pub is_retried: bool,
    /// Whether it needs its amount, because it stands beside another request.
    pub has_amount: bool,
}

/// The reader's request has no response, and gets none until a fault is repaired.
#[derive(PartialEq, Debug)]
pub struct Wait {
    /// The request.
    pub request: Named,
    /// What is wrong with the node that it needs first.
    pub fault: Fault,
    /// The request that its client must finish first. The inner `None` is one that the reader has not sent.
    pub ahead: Option<Option<Named>>,
    /// How the banks have ended it.
    pub outcome: Option<Outcome>,
}

/// The tours call the built-in accounts by their owners' names. `None` if a key is unfit for a sentence.
pub(super) fn owner(place: &Place) -> Option<String> {
    let mut name = is_quotable(&place.key).then(|| place.key.to_string())?;
    if ACCOUNTS.iter().any(|(key, _)| *key == name) {
        name.get_mut(..1)?.make_ascii_uppercase();
    }
    Some(name)
}

impl Named {
    pub(super) fn of<V: Drawn>(now: &Moment<'_, Node<V>>, client: ClientId, command: &Command) -> Named {
        let is_own = client == now.reader().unwrap_or(ClientId(0));
        Named { client, command: command.clone(), is_own, is_retried: false, has_amount: !is_own }
    }

    /// The same beside another request, if the reader has sent it. A scenario or a workload can use the same client.
    pub(super) fn typed<V: Drawn>(
        now: &Moment<'_, Node<V>>,
        sender: ClientId,
        sent: &Command,
    ) -> Option<Named> {
        let mut actions = now.recording?.interventions().range(..now.cluster.steps());
        actions
            .any(|(_, action)| matches!(action, Intervention::Command { client, command } if (*client, command) == (sender, sent)))
            .then(|| Named { has_amount: true, ..Named::of(now, sender, sent) })
    }

    /// `your payment`, `your retried payment of 42` or `Bob's payment of 10`.
    pub(super) fn text(&self, names: &dyn Names) -> String {
        let lang = names.lang();
        let (payer, kind) = match &self.command {
            Command::Transfer { from, amount, .. } if self.has_amount => {
                (owner(from), say!(lang, "payment of {}", "转账 {}", amount.to_string().replace('-', "−")))
            }
            Command::Transfer { from, .. } => (owner(from), say!(lang, "payment", "转账")),
            Command::Transaction { .. } => (None, say!(lang, "transaction", "事务")),
        };
        let whose = match self.is_own {
            true => say!(lang, "your", "你"),
            false => say!(
                lang,
                "{}'s",
                "{} ",
                payer.unwrap_or_else(|| say!(lang, "client {}", "客户端 {}", self.client))
            ),
        };
        let retried =
            if self.is_retried { word!(lang, "retried ", "重试的") } else { word!(lang, "", "的") };
        as_name(&say!(lang, "{whose} {retried}{kind}", "{whose}{retried}{kind}"))
    }
}

/// The recent transactions that have executed a client's outstanding request, if that changes something.
pub(crate) fn attempts<V: Drawn>(
    cluster: &Cluster<Node<V>>,
    client: ClientId,
) -> impl Iterator<Item = TransactionId> {
    let request =
        cluster.clients().get(client.index()).and_then(|it| Some((client, it.outstanding.as_ref()?.request)));
    let monitor = cluster.monitor();
    monitor.accounts().keys().copied().filter(move |t| request.is_some() && monitor.request_of(*t) == request)
}

fn outcome<V: Drawn>(cluster: &Cluster<Node<V>>, client: ClientId) -> Option<Outcome> {
    let latest = attempts(cluster, client).last().filter(|t| !is_open(cluster, *t))?;
    let Focus { committed, aborted, .. } = Focus::about(cluster, latest)?;
    (committed.is_empty() != aborted.is_empty()).then_some(if aborted.is_empty() {
        Outcome::Commit
    } else {
        Outcome::Abort
    })
}

/// The faults of the banks that a running coordinator waits for, once a whole round of inquiries has followed the move.
fn silent_banks<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    client: ClientId,
) -> Option<Vec<Fault>> {
    let cluster = now.cluster;
    let has_asked = cluster.now_us() >= made.before.cluster.now_us() + 2 * settings(now).decision_timeout_us;
    let outstanding = cluster.clients().get(client.index())?.outstanding.as_ref().filter(|_| has_asked)?;
    let own = books(cluster).filter(|(_, book)| book.client() == Some((client, outstanding.request)));
    // A restarted coordinator must hear from the only bank, which may have committed this request in one phase.
    let coordinator = cluster.node(COORDINATOR)?;
    let is_unknown =
        coordinator.incarnation() > 1 && !coordinator.coordinator()?.has_ended(client, outstanding.request);
    let only = only_bank(now, &outstanding.command).filter(|_| is_unknown);
    Some(own.flat_map(|(t, book)| withholders(now, t, book)).chain(faults(now, COORDINATOR, only)).collect())
}

/// The bank that decides a command in one phase.
fn only_bank<V: Drawn>(now: &Moment<'_, Node<V>>, command: &Command) -> Option<NodeId> {
    let places = command.places();
    let bank = places.first()?.site;
    let is_valid = command.operations(now.cluster.setup().nodes).is_ok();
    (settings(now).one_phase && is_valid && places.iter().all(|place| place.site == bank)).then_some(bank)
}

fn wait<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    request: &Request<'_, Node<V>>,
) -> Option<(Wait, Vec<Fault>)> {
    let (id, client) = (request.client, now.cluster.clients().get(request.client.index())?);
    let first = &client.outstanding.as_ref()?.command;
    let mut blamed = faults(now, id, [COORDINATOR]);
    if blamed.is_empty() {
        blamed = silent_banks(made, now, id)?;
    }
    let fault = *blamed.first()?;
    // Once it is back, the coordinator may have to ask the banks.
    let asked = first.places().into_iter().map(|place| place.site).filter(|_| settings(now).asks_outcomes);
    let alone =
        [first].into_iter().chain(client.waiting.iter()).filter_map(|command| only_bank(now, command));
    blamed.extend(faults(now, COORDINATOR, asked.chain(alone)));
    let ahead = (!client.waiting.is_empty()).then(|| Named::typed(now, id, first));
    let outcome = outcome(now.cluster, id).filter(|_| ahead.is_none() && fault.node() == COORDINATOR);
    let request = Named::of(now, id, request.command);
    let request = Named { has_amount: request.has_amount || ahead.is_some(), ..request };
    Some((Wait { request, fault, ahead, outcome }, blamed))
}

/// Also leaves the verdict open while the nodes are at work.
pub(super) fn find<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    let waiting = made.request.as_ref().filter(|request| request.is_waiting);
    let wait = waiting.and_then(|request| wait(made, now, request));
    // A coordinator that waits for a bank starts a new transaction for each retry.
    let retries = wait.as_ref().is_some_and(|(wait, _)| wait.fault.node() != COORDINATOR);
    let is_at_work = settling(now).into_iter().any(|t| counts(made.before.cluster, t))
        || running(now.cluster).any(|(_, node)| node.duty() == Duty::Starting);
    if (is_at_work && !retries) || (waiting.is_some() && wait.is_none()) {
        facts.leave_open();
    }
    // Blocked banks already say what holds up an earlier request.
    if let Some((wait, blamed)) =
        wait.filter(|_| made.sends_command() || obstacles::in_doubt(now, |_| true).is_none())
    {
        facts.blame(Kind::Blocked, wait, blamed);
    }
}

impl<V: Drawn> Fact<Node<V>> for Wait {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let (lang, bank, own) = (names.lang(), BANK.one(names), self.request.text(names));
        let unanswered = match self.request.is_own {
            true => word!(lang, "you get no answer", "你收不到答复"),
            false => word!(lang, "gets no answer", "得不到答复"),
        };
        let sentence = match (&self.ahead, self.outcome, self.fault) {
            (Some(ahead), ..) => {
                let ahead = ahead
                    .as_ref()
                    .filter(|it| matches!(it.command, Command::Transfer { .. }))
                    .map_or_else(|| say!(lang, "an earlier request", "先前的请求"), |it| it.text(names));
                say!(lang, "{own} is queued behind {ahead}", "{own}排在{ahead}之后等待")
            }
            (_, Some(Outcome::Commit), _) => {
                say!(lang, "{own} committed, but {unanswered}", "{own}已提交，但{unanswered}")
            }
            (_, Some(Outcome::Abort), _) => {
                say!(lang, "{own} was rolled back, but {unanswered}", "{own}已回滚，但{unanswered}")
            }
            (.., Fault::LostDisk(_)) => say!(lang, "{own} gets no answer", "{own}得不到答复"),
            _ => say!(lang, "{own} is still pending", "{own}仍在等待答复"),
        };
        let (label, explanation) = match self.fault {
            _ if self.ahead.is_some() => (
                word!(lang, "queued", "排队中"),
                say!(
                    lang,
                    "Your client sends one request at a time, and retries it until it gets a response. Neither request has failed, so both may still commit.",
                    "你的客户端一次只发送一个请求，并且一直重试到收到响应为止。两个请求都没有失败，之后都可能提交。"
                ),
            ),
            Fault::LostDisk(COORDINATOR) => (
                word!(lang, "no answer", "没有答复"),
                say!(
                    lang,
                    "The coordinator's log held its decisions. Without it, any answer could contradict one, so the coordinator stays out, even after a restart.",
                    "协调者的决定都记在它的日志里。日志丢失后，任何答复都可能与先前的决定矛盾，所以即使重启，它也不再参与。"
                ),
            ),
            fault if fault.node() == COORDINATOR => (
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
        let client = self.request.is_own.then_some(Address::Client(self.request.client));
        Words::new(label, sentence)
            .detail(faults_text(&[self.fault], names))
            .about(client.into_iter().chain([self.fault.node().into()]))
            .explained(explanation)
    }
}
