//! Implements the traits of [`crate::subject`] for any protocol. This is compiled once for each, so it stays thin.

mod convert;
mod models;
mod simulation;

use std::marker::PhantomData;
use std::rc::Rc;
use std::sync::Arc;

use lamplight_scenario::attachment::Attachment;
use lamplight_scenario::saved::timed_interventions;
use serde_json::Value;

use self::convert::{erase_run, erase_setup, typed_act, typed_setup};
use self::simulation::Running;
use crate::check::run::{self, Plan};
use crate::check::{Checkable, FaultModel};
use crate::lang::Lang;
use crate::meter::Meter;
use crate::protocol::{RuleName, RuleSet};
use crate::scene::condition::Vocabulary;
use crate::scene::load::link_of;
use crate::scene::load::load;
use crate::scene::names::{Naming, given_run_names, naming};
use crate::scene::scenario::Scenario;
use crate::scene::scenario::json::value_of;
use crate::scene::verdict::named_review;
use crate::scene::verdict::wording::history_name;
use crate::scene::{Portray, Prompt};
use crate::sim::random::Stream;
use crate::sim::{Cluster, Scripted};
use crate::subject::{Act, Bounds, Explored, Payload, Run, Setup, Simulation, Subject, Task, Watching};

struct Adapter<P>(PhantomData<fn() -> P>);

pub(crate) fn subject<P: Checkable + Portray>() -> &'static dyn Subject {
    &Adapter::<P>(PhantomData)
}

impl<P: Checkable + Portray> Subject for Adapter<P> {
    fn rules(&self) -> &'static [RuleName] {
        P::RULES
    }

    fn rule_text(&self, rule: &RuleName, lang: Lang) -> &'static str {
        P::rule_text(rule.name, lang).unwrap_or(rule.meaning).trim()
    }

    fn rule_groups(&self, lang: Lang) -> Vec<crate::scene::option_group::OptionGroup> {
        P::setup_form(lang).rule_groups
    }

    fn examples(&self, lang: Lang) -> Vec<Prompt> {
        P::example_conditions(lang)
    }

    fn vocabulary(&self, nodes: u16, clients: u16) -> Vocabulary {
        Vocabulary::of::<P>(nodes, clients)
    }

    fn naming(&self, setup: &Setup) -> Naming {
        typed_setup::<P>(setup).map(|setup| naming::<P>(setup.nodes, &setup.options)).unwrap_or_default()
    }

    fn history_name(&self, setup: &Setup, lang: Lang) -> Option<&'static str> {
        history_name(&P::properties(&typed_setup(setup)?, lang))
    }

    fn steps(&self) -> u32 {
        P::STEPS
    }

    fn default_options(&self) -> Value {
        value_of(&P::Options::default())
    }

    fn draw(&self, nodes: u16, rules: RuleSet, plain: bool, stream: &mut Stream) -> (Setup, FaultModel) {
        let mut setup = P::draw_setup(nodes, stream);
        let mut faults = P::fault_model(&setup);
        P::harden(&mut setup, &mut faults, stream);
        if !plain {
            faults.draw_surroundings(&mut setup, stream);
            P::fit_timeouts(&mut setup);
        }
        rules.iter().for_each(|rule| P::break_rule(&mut setup.options, rule));
        (erase_setup(&setup), faults)
    }

    fn with_broken(&self, setup: &Setup, rules: RuleSet) -> Option<Setup> {
        let mut setup = typed_setup::<P>(setup)?;
        rules.iter().for_each(|rule| P::break_rule(&mut setup.options, rule));
        Some(erase_setup(&setup))
    }

    fn invalid(&self, setup: &Setup, lang: Lang) -> Option<String> {
        Some(lamplight_scenario::problems::errors_text(&typed_setup::<P>(setup)?.check().err()?, lang))
    }

    fn start<'a>(
        &self,
        setup: &Setup,
        seed: u64,
        watching: Watching<'a>,
    ) -> Option<Box<dyn Simulation + 'a>> {
        let typed = typed_setup::<P>(setup)?;
        typed.check().ok()?;
        Some(Box::new(Running::new(Cluster::new(Arc::new(typed), seed), watching, setup.given.clone())))
    }

    fn check(&self, base: Option<&Setup>, nodes: u16, rule: Option<u8>, seed: u64) -> (u32, Option<Run>) {
        let subject = match base.and_then(typed_setup::<P>) {
            Some(setup) => run::Subject::Setup(Box::new(setup)),
            None => run::Subject::Protocol { nodes, adjust: |_| {}, broken: rule },
        };
        let run = run::run(&subject, seed, Plan::of::<P>());
        let failure = run.failure.as_ref();
        (
            run.steps,
            failure.map(|found| erase_run(&found.setup, seed, &found.interventions, &[], found.steps)),
        )
    }

    fn load(&self, source: &str, lang: Lang) -> Result<Run, String> {
        let (scenario, recording) = load::<P>(source).map_err(|cause| cause.text(lang))?;
        let skipped: Vec<u32> = recording.skipped().iter().map(|(step, _)| *step).collect();
        Ok(erase_run(&scenario.setup, scenario.seed, &scenario.interventions, &skipped, recording.steps()))
    }

    fn timed_actions(&self, source: &str) -> Vec<Scripted<Act>> {
        let timed = load::<P>(source).map(|(_, recording)| timed_interventions(&recording));
        timed.unwrap_or_default().iter().map(convert::erase_scripted::<P>).collect()
    }

    fn publish(&self, run: &Run) -> Option<(String, String)> {
        let mut scenario = Scenario::of_setup(typed_setup::<P>(&run.setup)?, run.seed);
        for (step, act) in &run.interventions {
            scenario.interventions.insert(*step, typed_act::<P>(act)?);
        }
        scenario.cursor = run.steps;
        let recording = scenario.record().ok()?;
        Some((link_of(&scenario, &recording), crate::scene::script::print(&scenario)))
    }

    fn evidence(&self, link: &str, property: &str, lang: Lang) -> Option<String> {
        let (Scenario { setup, .. }, recording) = load::<P>(link).ok()?;
        let given = Attachment::names_in(link, &naming::<P>(setup.nodes, &setup.options));
        let names = given_run_names(&setup, &given, lang);
        let verdicts = named_review(&recording, recording.steps(), &names).verdicts;
        verdicts.into_iter().find(|verdict| verdict.property == property)?.evidence
    }

    fn edit_command(&self, command: &Payload, edit: &mut dyn FnMut(&mut Value)) -> Option<Payload> {
        let mut value = value_of(command.downcast_ref::<P::Command>()?);
        edit(&mut value);
        Some(Rc::new(<P::Command as serde::Deserialize>::deserialize(&value).ok()?))
    }

    fn models(&self) -> Vec<Bounds> {
        P::models().iter().map(models::bounds).collect()
    }

    fn explore<'a>(
        &self,
        model: usize,
        rules: RuleSet,
        meter: &'a Meter,
        visited: &'a dyn Fn(u64),
    ) -> Task<'a, Option<Explored>> {
        Box::pin(models::explore::<P>(model, rules, meter, visited))
    }
}
