//! The arrangement for an author's own system: each machine by its name, in its group, below the clients' commands.

use lamplight_draw::sort::CompactSort;
use lamplight_scenario::naming::{RoundTrip, Site as Group};

use crate::control::{Input, InputKind};
use crate::detail::Detail;
use crate::lang::time;
use crate::model::Tone;
use crate::moment::Moment;
use crate::picture::deployment::{Exchange, Host, Region, Site, Sites};
use crate::picture::{Block, CommandBox, Label, Part, Picture, Shown};
use crate::protocol::{ClientId, NodeId};
use crate::sim::cluster::kind_code;
use crate::sim::{Address, Happening, Intervention};
use crate::{Portray, names, narration, say, word};

/// A larger cluster keeps its protocol's own picture.
const GROUPED_NODES_MAX: u16 = 12;
const NAMED_NODES_MAX: u16 = 7;
const CLIENTS_MAX: usize = 2;
/// The least width of the clients, and of the tally beside them.
const HALF_WIDTH_MIN: u16 = 290;
/// The same if each response has its duration.
const TIMED_WIDTH_MIN: u16 = 400;
/// How many steps back a response is looked for, and how many of a client's responses there are replayed.
const STEPS_BACK_MAX: usize = 20_000;
const RESPONSES_MAX: usize = 4;

impl<P: Portray> Moment<'_, P> {
    /// Whether the script has groups that the picture has room for.
    pub fn has_groups(&self) -> bool {
        !self.naming().deployment().sites.is_empty() && self.cluster.setup().nodes <= GROUPED_NODES_MAX
    }

    /// For each node, the number of its group. A node that is in none counts as a group of its own.
    pub fn group_numbers(&self) -> Vec<u16> {
        let sites = &self.naming().deployment().sites;
        // An inner group precedes its outer one.
        let number = |node: NodeId| sites.iter().position(|site| site.nodes().contains(node));
        self.node_ids().map(|node| number(node).unwrap_or(sites.len() + node.index()) as u16).collect()
    }

    /// Whether to draw the author's own system. Without groups, a choice of one of the `other_parts` keeps the usual picture.
    pub fn is_deployed(&self, other_parts: &[&str]) -> bool {
        self.has_groups() || (self.has_named_nodes() && !other_parts.iter().any(|part| self.is_chosen(part)))
    }

    /// Whether a few nodes have names, which need more room than a disc has.
    pub fn has_named_nodes(&self) -> bool {
        self.cluster.setup().nodes <= NAMED_NODES_MAX
            && self.naming().given().any(|(it, _)| it.node().is_some())
    }

    /// The whole picture, with a family's tally and hosts.
    pub fn deployed(&self, tally: Option<Block>, host: &dyn Fn(NodeId) -> Host) -> Picture {
        let is_timed = !self.naming().deployment().round_trips.is_empty();
        let top = Block::wrap(
            if is_timed { TIMED_WIDTH_MIN } else { HALF_WIDTH_MIN },
            [self.part("clients", self.client_lines())].into_iter().chain(tally).collect(),
        );
        let sites = Part::Sites(self.sites(Some(host))).into();
        let mut picture = Picture::new(Block::column(vec![top.gaps(20, 2), sites]).gaps(0, 12));
        picture.command_row = self.row_beside_client_lines(|last| self.prompt_after(last));
        picture
    }

    /// The reader's box. It leaves the response to [`Self::client_lines`], unless a workload would replace it there.
    pub fn row_beside_client_lines(
        &self,
        suggest: impl Fn(Option<&P::Command>) -> String,
    ) -> Option<CommandBox> {
        self.command_row(suggest).map(|row| CommandBox { shows_response: row.stops_load, ..row })
    }

    /// The groups. Without hosts, each only lists its members.
    pub fn sites(&self, host: Option<&dyn Fn(NodeId) -> Host>) -> Sites {
        let deployment = self.naming().deployment();
        let alone = |node| {
            let hosts = vec![host?(node)];
            Some(Site { name: String::new(), hosts, note: Label::default(), is_down: false, button: None })
        };
        let (mut sites, mut regions) = (Vec::new(), Vec::new());
        // For each group, the sites that it covers.
        let mut covered = vec![0..0; deployment.sites.len()];
        for (index, group) in deployment.sites.iter().enumerate().filter(|(_, group)| group.outer.is_none()) {
            let first = sites.len();
            for (own, inner) in deployment.sites.iter().enumerate().filter(|(_, it)| it.outer == Some(index))
            {
                covered.get_mut(own).into_iter().for_each(|range| *range = sites.len()..sites.len() + 1);
                sites.push(self.site(inner, host));
            }
            if sites.len() == first {
                sites.push(self.site(group, host));
            } else {
                let is_direct = |node: &NodeId| deployment.site_of((*node).into()) == Some(group);
                sites.extend(group.nodes().iter().filter(is_direct).filter_map(alone));
                regions.push(Region { name: group.name.clone(), sites: first..sites.len() });
            }
            covered.get_mut(index).into_iter().for_each(|range| *range = first..sites.len());
        }
        let others = self.node_ids().filter(|node| deployment.site_of(Address::Node(*node)).is_none());
        sites.extend(others.filter_map(alone));
        let line = |trip: &RoundTrip| {
            let mut ends = trip.between.map(|group| (group, covered.get(group).cloned().unwrap_or_default()));
            ends.compact_sort_by_key(|(_, sites)| sites.start);
            let [(one, left), (other, right)] = ends;
            let time = duration(trip.us, self);
            let name = |group: usize| deployment.sites.get(group).map_or("", |it| &it.name);
            // A line that ends at an outer group would otherwise seem to belong to the site beside it.
            let label = match deployment.has_inner(one) || deployment.has_inner(other) {
                true => Label::or(format!("{} ↔ {}: {time}", name(one), name(other)), time),
                false => time.into(),
            };
            (left.end <= right.start).then(|| ([left.end.saturating_sub(1), right.start], label))
        };
        let round_trips = deployment.round_trips.iter().filter_map(line).collect();
        Sites { sites, regions, round_trips, is_list: false }
    }

    /// The machines in their groups, beside a picture that has their messages.
    pub fn listed(&self, host: &dyn Fn(NodeId) -> Host) -> Block {
        Part::Sites(Sites { is_list: true, ..self.sites(Some(host)) }).into()
    }

    fn site(&self, group: &Group, host: Option<&dyn Fn(NodeId) -> Host>) -> Site {
        let (name, nodes, lang) = (&group.name, group.nodes(), self.lang);
        let running = Vec::from_iter(nodes.iter().filter(|node| self.cluster.node(*node).is_some()));
        let has_started = self.cluster.steps() >= self.cluster.setup().nodes.into();
        let is_down = has_started && running.is_empty() && !nodes.is_empty();
        let (label, kind) = match is_down {
            true => (
                say!(lang, "Restart {name}", "重启 {name}"),
                InputKind::Power { nodes: nodes.iter().collect(), restarts: true },
            ),
            false => (
                say!(lang, "Take {name} down", "让 {name} 宕机"),
                InputKind::Power { nodes: running, restarts: false },
            ),
        };
        let listed = || group.members.iter().filter(|_| host.is_none() || nodes.is_empty());
        Site {
            name: name.clone(),
            hosts: host.into_iter().flat_map(|host| nodes.iter().map(host)).collect(),
            note: self.label(|names| {
                Vec::from_iter(listed().map(|it| names.party(*it))).join(word!(lang, ", ", "、"))
            }),
            is_down,
            button: (has_started && !nodes.is_empty()).then_some(Input { label, kind }),
        }
    }

    /// Each client with its latest command and the response.
    pub fn client_lines(&self) -> Block {
        if self.is_hidden("clients") {
            return Block { shown: Shown::Never, ..Part::Space.into() };
        }
        let is_used = |client: &ClientId| {
            self.actions().any(|it| matches!(it, Intervention::Command { client: own, .. } if own == client))
        };
        let mut clients = Vec::from_iter((0..self.cluster.setup().clients).map(ClientId).filter(is_used));
        if self.has_workload() || clients.len() > CLIENTS_MAX {
            return Block::row(self.client_cards(CLIENTS_MAX));
        }
        clients.extend(self.reader().filter(|_| !self.is_hidden("idle-clients") && clients.is_empty()));
        if clients.is_empty() {
            return Block { shown: Shown::Never, ..Part::Space.into() };
        }
        // An idle client keeps its room, so that nothing moves when it sends a command.
        let line = |client| Block {
            is_blank: self.hides_idle(client),
            ..Part::Exchange(self.exchange(client)).into()
        };
        Block::column(clients.into_iter().map(line).collect()).gaps(0, 4)
    }

    fn exchange(&self, client: ClientId) -> Exchange {
        let (lang, names) = (self.lang, self.picture_names());
        let command = self.past_actions().rev().find_map(|action| match action {
            Intervention::Command { client: own, command } if *own == client => Some(command),
            _ => None,
        });
        let response = |(command, answer)| {
            let usual = names::phrase(&names, &|names| narration::answer::<P>(answer, names));
            let own = narration::response::<P>(command, answer, &names);
            let text = format!("→ {}", own.unwrap_or(usual));
            let tone = match P::is_success(answer) {
                true if self.has_fault_since_response(client) => Tone::Absent,
                true => Tone::Member,
                false => Tone::Plain,
            };
            let timed = self.response_us(client).map(|us| format!("{text} · {}", duration(us, self)));
            (Label::of_forms(timed.into_iter().chain([text]).collect()), tone)
        };
        let waiting =
            || (command.map(|_| word!(lang, "waiting…", "等待中……")).unwrap_or_default().into(), Tone::Plain);
        let (response, tone) = command.zip(self.response(client)).map_or_else(waiting, response);
        // A single client needs no number.
        let usual = match self.cluster.setup().clients {
            1 => word!(lang, "client", "客户端").into(),
            _ => Label::or(say!(lang, "client {client}", "客户端 {client}"), client.to_string()),
        };
        let name = self.name_or(client, usual);
        let site = self.naming().deployment().site_of(client.into());
        let placed = site.map(|site| say!(lang, "{} in {}", "{}（{}）", name.text, site.name));
        Exchange {
            client: client.into(),
            name: Label::of_forms(placed.into_iter().chain(name.forms().map(str::to_owned)).collect()),
            command: command.map(|it| narration::command::<P>(it, &names)).unwrap_or_default(),
            response,
            tone,
        }
    }

    /// Beside a later failure, a response in full color would seem to have survived it.
    fn has_fault_since_response(&self, client: ClientId) -> bool {
        let Some(recording) = self.recording else { return false };
        let is_fault = |act: &_| matches!(act, Intervention::Crash { .. } | Intervention::Partition { .. });
        let mut faults =
            recording.interventions().range(..self.cluster.steps()).filter(|(_, act)| is_fault(*act));
        faults.next_back().is_some_and(|(step, _)| {
            let mut later =
                (*step..self.cluster.steps()).take(STEPS_BACK_MAX).filter_map(|index| recording.info(index));
            !later.any(|it| it.kind == kind_code::ANSWER && it.party == Some(client.into()))
        })
    }

    /// How long a client has waited for its last response, if the script gives round-trip times.
    fn response_us(&self, client: ClientId) -> Option<u64> {
        let recording = self.recording.filter(|_| !self.naming().deployment().round_trips.is_empty())?;
        let steps =
            (0..self.cluster.steps()).rev().take(STEPS_BACK_MAX).filter_map(|index| recording.info(index));
        let responses =
            steps.filter(|step| step.kind == kind_code::ANSWER && step.party == Some(client.into()));
        // A retry can get a second response, which the client ignores.
        responses.take(RESPONSES_MAX).find_map(|step| {
            match Detail::of_all(recording, &[step.index]).pop()?.happening {
                Happening::Answered { since_us, .. } => Some(step.time_us.saturating_sub(since_us)),
                _ => None,
            }
        })
    }
}

/// Whole milliseconds, as a page about regions gives them.
fn duration<P: Portray>(us: u64, moment: &Moment<'_, P>) -> String {
    if (10_000..1_000_000).contains(&us) || (us < 10_000 && us.is_multiple_of(1_000)) {
        return format!("{} ms", (us + 500) / 1_000);
    }
    time(us, moment.lang)
}
