//! The picture of Paxos Commit: the banks, and one column for the Paxos instance of each bank's vote.

mod instances;
mod verdict;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, Fill, Label, Picture, Symbol, Text};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use self::instances::Form;
use super::roles;
use crate::protocol::paxos_commit::PaxosCommit;
use crate::protocol::paxos_commit::manager::State;
use crate::protocol::{Duty, TransactionId};
use crate::scene::picture::parts::{self, Ledger};
use crate::scene::picture::{bug, clients};

/// How many cards the banks have.
const CARDS_MAX: usize = 3;
/// With more acceptors than this, they share one card.
const SEPARATE_ACCEPTORS_MAX: u16 = 3;

pub(super) fn picture(moment: &Moment<'_, PaxosCommit>) -> Picture {
    let lang = moment.lang;
    let acceptors = moment.options().acceptors(moment.cluster.setup().nodes);
    // A node that is both an acceptor and a bank is drawn as an acceptor.
    let sites: Vec<NodeId> = moment.node_ids().filter(|node| !acceptors.contains(*node)).collect();
    let is_in_doubt =
        |site| moment.cluster.node(site).is_some_and(|node| node.manager.in_doubt().next().is_some());
    let banks = || parts::bank_cards(moment, &sites, CARDS_MAX, &|site| bank(moment, site), &is_in_doubt);
    let shared = || Card::new(acceptors.iter().map(Address::Node), title(lang));
    let is_separate = acceptors.len() <= SEPARATE_ACCEPTORS_MAX;
    let grid = |form| match form {
        Form::Cards => instances::lanes(moment, form).block(),
        Form::Table => shared().with(instances::lanes(moment, form)).block(),
        Form::NarrowTable => {
            shared().with(instances::lanes(moment, form)).with(instances::statuses(moment)).block()
        }
    };
    let verdict = bug::disclose::<PaxosCommit>(verdict::verdict(moment), &moment.options().break_rules, lang);
    let left = Block::column(banks().into_iter().chain([clients::card(moment, 1).secondary()]).collect());
    let right = Block::column(vec![
        grid(if is_separate { Form::Cards } else { Form::Table }),
        verdict.block(if is_separate { 2 } else { 1 }),
    ]);
    let wide = Block::row(vec![left.gaps(0, 14).weight(1), right.weight(3)]).gaps(200, 8);
    let machines = Block::column(vec![Block::row(banks()).gaps(6, 8), grid(Form::NarrowTable)]).gaps(0, 60);
    let narrow = Block::column(vec![machines, verdict.block(2)]).gaps(0, 6);
    Picture::new(Block::either(wide, narrow))
        .explain(Symbol::Tile(Fill::Filled, Tone::Good), word!(lang, "chosen", "已选定"))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Plain), word!(lang, "only accepted", "仅被接受"))
        .explain(Symbol::Corner("1".to_owned()), word!(lang, "ballot (attempt)", "提案编号"))
}

fn title(lang: Lang) -> Label {
    Label::or(
        word!(
            lang,
            "Paxos Commit: a vote is chosen by a majority in one ballot",
            "Paxos Commit：多数派接受同一提案，票才被选定"
        ),
        word!(lang, "Paxos Commit: one Paxos per vote", "Paxos Commit：每张票一次 Paxos"),
    )
}

/// Whether a running node has reached the opposite of the first decision on `t`.
fn is_split(moment: &Moment<'_, PaxosCommit>, t: TransactionId) -> bool {
    let watch = moment.cluster.monitor().focus().filter(|watch| watch.txn.id == t);
    watch.and_then(|watch| watch.decision).is_some_and(|(_, outcome)| {
        let opposite = Some((t, outcome.opposite()));
        let mut running = moment.cluster.nodes().iter().flatten();
        running.any(|node| node.leader.last_decided == opposite || node.manager.last_ended == opposite)
    })
}

fn name(moment: &Moment<'_, PaxosCommit>, node: NodeId) -> String {
    roles::name(node, moment.cluster.setup().nodes, moment.options(), moment.lang)
}

fn bank(moment: &Moment<'_, PaxosCommit>, site: NodeId) -> Card {
    let lang = moment.lang;
    let (status, tone) =
        moment.cluster.node(site).map_or((Label::default(), Tone::Plain), |node| bank_status(moment, node));
    let manager =
        moment.state(site).filter(|node| !matches!(node.duty, Duty::Out(_))).map(|node| &node.manager);
    let ledger = manager.and_then(|manager| Ledger::of(&manager.store, &manager.locks));
    Card::new([Address::Node(site)], name(moment, site))
        .status(status, tone)
        .with(ledger.map_or_else(|| Text::new(""), |ledger| account(&ledger, focus(moment), lang)))
}

fn focus(moment: &Moment<'_, PaxosCommit>) -> Option<TransactionId> {
    moment.cluster.monitor().focus().map(|watch| watch.txn.id)
}

fn account(ledger: &Ledger<'_>, focus: Option<TransactionId>, lang: Lang) -> Text {
    let (name, value) = (ledger.name(), ledger.value);
    match ledger.holder() {
        Some(t) => {
            let text = match focus == Some(t) {
                true => say!(lang, "{name}: {value}, locked", "{name}：{value}，已锁"),
                false => say!(lang, "{name}: {value}, locked by {t}", "{name}：{value}，被 {t} 锁住"),
            };
            Text::new(Label::or(text, say!(lang, "{name} locked", "{name} 已锁")))
        }
        None => Text::new(Label::or(format!("{name}: {value}"), value.to_string())),
    }
}

fn bank_status(moment: &Moment<'_, PaxosCommit>, node: &PaxosCommit) -> (Label, Tone) {
    let (lang, manager) = (moment.lang, &node.manager);
    let in_focus = moment.cluster.monitor().focus().and_then(|watch| manager.branches.get(&watch.txn.id));
    let (t, (state, tone)) =
        match (node.duty, in_focus.or(manager.branches.values().next()), manager.last_ended) {
            (Duty::Out(_), ..) => return (parts::quarantined(lang), Tone::Bad),
            (Duty::Starting, ..) => return (word!(lang, "starting", "启动中").into(), Tone::Plain),
            (_, Some(branch), _) => (
                branch.txn.id,
                match branch.state {
                    State::Waiting(_) => (word!(lang, "waiting", "等待锁"), Tone::Member),
                    State::Executed(_) => (word!(lang, "executed", "已执行"), Tone::Member),
                    State::Forcing { .. } => (word!(lang, "voting", "记录投票"), Tone::Member),
                    State::Prepared(_) => (word!(lang, "in doubt", "存疑"), Tone::Contender),
                },
            ),
            (.., Some((t, outcome))) => (t, parts::ended(outcome, is_split(moment, t), lang)),
            (.., None) => return (word!(lang, "idle", "空闲").into(), Tone::Plain),
        };
    (parts::state_label(t, focus(moment), state), tone)
}
