//! Configurations on the stage and in the inspector, and the operator commands that change them.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::{Cell, Field, Prompt, Quorum, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::recovery;
use crate::protocol::{Configuration, Operation, Server, Tally};

const OLD: Tone = Tone::Contender;
const NEW: Tone = Tone::Good;

/// `n1 n2 n3`, or a dash for the empty set. A script's names may contain spaces, so they get commas.
pub(super) fn listed(nodes: NodeSet, names: &dyn Names) -> String {
    let is_named = nodes.iter().any(|node| names.role(node).is_some());
    let separator = if is_named { word!(names.lang(), ", ", "、") } else { " " };
    let all: Vec<String> = nodes.iter().map(|node| names.of(node)).collect();
    if all.is_empty() { "–".to_owned() } else { all.join(separator) }
}

pub(super) fn configuration_text(configuration: &Configuration, names: &dyn Names) -> String {
    let lang = names.lang();
    let [old, new, learners] =
        [configuration.old_voters, configuration.voters, configuration.learners].map(|it| listed(it, names));
    let voters = match configuration.is_joint() {
        true => say!(lang, "joint: old {old}, new {new}", "联合配置：旧 {old}，新 {new}"),
        false => say!(lang, "voters {new}", "投票成员 {new}"),
    };
    match configuration.learners.is_empty() {
        true => voters,
        false => say!(lang, "{voters}; learners {learners}", "{voters}；学习者 {learners}"),
    }
}

/// The role of a follower that is not a voter, according to its own configuration.
pub(super) fn nonvoting_role(node: &Server, lang: Lang) -> Option<(&'static str, Tone)> {
    match node.configuration() {
        configuration if configuration.is_voter(node.id()) => None,
        configuration if configuration.learners.contains(node.id()) => {
            Some((word!(lang, "learner", "学习者"), Tone::Plain))
        }
        _ => Some((word!(lang, "non-member", "非成员"), Tone::Absent)),
    }
}

/// During joint consensus, the sides on which a node votes.
pub(super) fn badge(node: &Server, lang: Lang) -> Option<Cell> {
    let configuration = Some(node.configuration()).filter(|configuration| configuration.is_joint())?;
    let (text, tone) =
        match (configuration.old_voters.contains(node.id()), configuration.voters.contains(node.id())) {
            (true, true) => (word!(lang, "both", "新旧"), Tone::Member),
            (true, false) => (word!(lang, "old", "旧"), OLD),
            (false, true) => (word!(lang, "new", "新"), NEW),
            (false, false) => return None,
        };
    let settled = node.configuration_index() <= node.commit_index();
    Some(Cell {
        text: text.to_owned(),
        tone,
        settled,
        changed: false,
        hint: configuration_text(configuration, &lang),
    })
}

/// During joint consensus, the old and the new majority: a candidate's votes, or the replicas of a leader's C_old,new entry.
pub(super) fn quorums(nodes: &[Option<Server>]) -> Vec<Quorum> {
    let mut quorums = Vec::new();
    for node in nodes.iter().flatten().filter(|node| node.configuration().is_joint()) {
        let (configuration, index) = (node.configuration(), node.configuration_index());
        let holds = |voter: &NodeId| match node.progress(*voter) {
            Some(progress) => progress.match_index >= index,
            None => *voter == node.id() && node.durable_index() >= index,
        };
        let agreed = match node.votes() {
            Some(votes) => votes.granted,
            None if node.is_leader() => configuration.all_voters().iter().filter(holds).collect(),
            None => continue,
        };
        for (voters, tone) in [(configuration.old_voters, OLD), (configuration.voters, NEW)] {
            quorums.push(Quorum {
                asked_by: Address::Node(node.id()),
                members: voters.iter().filter(|voter| agreed.contains(*voter)).map(Address::Node).collect(),
                tone,
                is_complete: Tally::of(agreed, voters).is_majority(),
            });
        }
    }
    quorums
}

pub(super) fn quorum_name(tone: Tone, lang: Lang) -> Option<&'static str> {
    match tone {
        OLD => Some(word!(lang, "old majority", "旧配置多数派")),
        NEW => Some(word!(lang, "new majority", "新配置多数派")),
        _ => None,
    }
}

/// The inspector's fields, once the cluster has spare nodes or has changed its configuration.
pub(super) fn fields(node: &Server, has_spares: bool, names: &dyn Names) -> Vec<Field> {
    let lang = names.lang();
    let mut fields = Vec::new();
    if has_spares || node.configuration_index() > 0 {
        let text = configuration_text(node.configuration(), names);
        fields.push(Field::new("configuration", word!(lang, "configuration", "配置"), text).hint(word!(
            lang,
            "the latest configuration in its log, committed or not",
            "日志中最新的配置，无论是否已提交"
        )));
    }
    if let Some(requested) = node.requested_configuration() {
        let text = configuration_text(requested, names);
        fields.push(
            Field::new("requested_configuration", word!(lang, "requested", "请求的配置"), text).hint(word!(
                lang,
                "the leader appends it once the new voters have caught up",
                "新的投票成员追上日志后，领导者才会追加此配置"
            )),
        );
    }
    fields
}

pub(super) fn operation_text(operation: &Operation) -> String {
    match operation {
        Operation::TransferLeadership { to } => format!("transfer {to}"),
        Operation::Readmit => "readmit".to_owned(),
        Operation::ForceNewCluster => "force-new-cluster".to_owned(),
        Operation::AddLearner { node } => format!("learner {node}"),
        Operation::AddVoter { node } => format!("add {node}"),
        Operation::RemoveServer { node } => format!("remove {node}"),
        Operation::ChangeVoters { voters } => {
            voters.iter().fold("voters".to_owned(), |text, node| format!("{text} {node}"))
        }
    }
}

pub(super) fn parse_operation(text: &str) -> Option<Operation> {
    let mut words =
        text.split(|letter: char| letter.is_whitespace() || letter == ',').filter(|word| !word.is_empty());
    let verb = words.next()?;
    let node = |word: &str| word.strip_prefix('n')?.parse::<u16>().ok()?.checked_sub(1).map(NodeId);
    let nodes: Vec<NodeId> = words.map(node).collect::<Option<_>>()?;
    Some(match (verb, nodes.as_slice()) {
        ("readmit", []) => Operation::Readmit,
        ("force-new-cluster", []) => Operation::ForceNewCluster,
        ("transfer", &[to]) => Operation::TransferLeadership { to },
        ("learner", &[node]) => Operation::AddLearner { node },
        ("add" | "promote", &[node]) => Operation::AddVoter { node },
        ("remove", &[node]) => Operation::RemoveServer { node },
        ("voters", _) => Operation::ChangeVoters { voters: nodes },
        _ => return None,
    })
}

/// What the latest leader can do with a node, or the node's own readmission or forced recovery.
pub(super) fn operations_on(nodes: &[Option<Server>], node: NodeId, lang: Lang) -> Vec<(NodeId, Prompt)> {
    let mut offers = Vec::new();
    let mut offer = |receiver: NodeId, label: &str, operation: Operation| {
        offers.push((receiver, Prompt { label: label.to_owned(), example: operation_text(&operation) }));
    };
    let up = || nodes.iter().flatten();
    if up().any(|server| server.id() == node && server.is_out()) {
        offer(node, word!(lang, "Allow readmission", "允许重新接纳"), Operation::Readmit);
    }
    if recovery::has_lost_quorum(nodes, node) {
        offer(node, word!(lang, "Force a new cluster", "强制组建新集群"), Operation::ForceNewCluster);
    }
    let leaders = up().filter(|server| server.is_leader());
    if let Some(leader) = leaders.max_by_key(|server| (server.cluster(), server.term())) {
        let Configuration { voters, learners, .. } = *leader.configuration();
        let mut offer = |label, operation| offer(leader.id(), label, operation);
        if learners.contains(node) {
            offer(word!(lang, "Promote to voter", "提升为投票成员"), Operation::AddVoter { node });
        } else if !voters.contains(node) {
            offer(word!(lang, "Add as a voter", "添加为投票成员"), Operation::AddVoter { node });
            offer(word!(lang, "Add as a learner", "添加为学习者"), Operation::AddLearner { node });
        } else if node != leader.id() {
            offer(
                word!(lang, "Transfer leadership here", "将领导权移交给它"),
                Operation::TransferLeadership { to: node },
            );
        }
        if learners.contains(node) || (voters.contains(node) && voters.len() > 1) {
            offer(word!(lang, "Remove from the cluster", "移出集群"), Operation::RemoveServer { node });
        }
    }
    offers
}

/// What an operator can ask of this node now.
pub(super) fn prompts(node: &Server, nodes: u16, lang: Lang) -> Vec<Prompt> {
    let mut prompts = Vec::new();
    let mut offer = |label: String, operation: Operation| {
        prompts.push(Prompt { label, example: operation_text(&operation) });
    };
    if node.is_out() {
        offer(word!(lang, "allow readmission", "允许重新接纳").to_owned(), Operation::Readmit);
    }
    if node.is_leader() {
        let configuration = node.configuration();
        for to in configuration.voters.without(NodeSet::of(node.id())).iter() {
            offer(
                say!(lang, "transfer leadership to {to}", "将领导权移交给 {to}"),
                Operation::TransferLeadership { to },
            );
        }
        for node in NodeSet::all(nodes).without(configuration.members()).iter() {
            offer(
                say!(lang, "add {node} as a voter", "添加 {node} 为投票成员"),
                Operation::AddVoter { node },
            );
            offer(
                say!(lang, "add {node} as a learner", "添加 {node} 为学习者"),
                Operation::AddLearner { node },
            );
        }
        for node in configuration.learners.iter() {
            offer(
                say!(lang, "promote {node} to voter", "将 {node} 提升为投票成员"),
                Operation::AddVoter { node },
            );
        }
        let removable = if configuration.voters.len() > 1 { configuration.voters } else { NodeSet::EMPTY };
        for node in removable.union(configuration.learners).iter() {
            offer(say!(lang, "remove {node}", "移除 {node}"), Operation::RemoveServer { node });
        }
    }
    if !node.is_out() && !node.is_blank() {
        offer(say!(lang, "force a new cluster", "强制组建新集群"), Operation::ForceNewCluster);
    }
    prompts
}
