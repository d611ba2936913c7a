//! The settings of the links that a script's `rtt` lines describe.

use super::Action;
use crate::naming::{Deployment, Site};
use crate::sim::{Address, LinkOptions, Scripted};

/// The round-trip time within a group, unless the script gives it or a shorter one between groups.
const LOCAL_US: u64 = 500;
/// The mean jitter is at most this share of a link's latency.
const JITTER_SHARE: u64 = 20;

/// The actions that give each link its half of a round trip, on average. `usual` has the network's other settings.
pub(crate) fn links<'a>(deployment: &'a Deployment, usual: LinkOptions) -> Vec<Scripted<Action>> {
    let Deployment { sites, round_trips, .. } = deployment;
    let Some(shortest_us) = round_trips.iter().map(|trip| trip.us).min() else { return Vec::new() };
    let of_site = |(index, site): (usize, &'a Site)| {
        let own = site.members.iter().filter(move |it| deployment.site_of(**it) == Some(site));
        own.map(move |it| ([index, site.outer.unwrap_or(index)], *it))
    };
    let machines = || sites.iter().enumerate().flat_map(of_site);
    // Each machine has its inner and its outer group, which may be the same.
    let link = |(([one, around_one], from), ([other, around_other], to)): (
        ([usize; 2], Address),
        ([usize; 2], Address),
    )| {
        let between = |(one, other): (usize, usize)| {
            round_trips.iter().find(|trip| trip.between == [one.min(other), one.max(other)])
        };
        let is_near = around_one == around_other;
        let pairs = [(one, other), (one, around_other), (around_one, other), (around_one, around_other)];
        // The time within a region is that between its zones.
        let given = pairs.into_iter().take(if one == other { 1 } else { 4 }).find_map(between);
        let one_way_us = given.map(|trip| trip.us).or(is_near.then_some(LOCAL_US.min(shortest_us)))? / 2;
        let jitter_us_mean = usual.jitter_us_mean.min(one_way_us / JITTER_SHARE);
        let options =
            Some(LinkOptions { latency_us_min: one_way_us - jitter_us_mean, jitter_us_mean, ..usual });
        let is_used = from != to && from.node().or(to.node()).is_some();
        is_used.then_some(Scripted { at_us: 0, from_leader: false, act: Action::Link { from, to, options } })
    };
    machines().flat_map(|from| machines().map(move |to| (from, to))).filter_map(link).collect()
}
