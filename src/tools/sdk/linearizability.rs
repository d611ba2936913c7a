//! Checks a client history against a user's sequential specification.

use std::fmt::Debug;
use std::marker::PhantomData;

use lamplight_check::annotations::Annotations;
use lamplight_check::history::Operation;
use lamplight_check::linearizability::{self as checker, Model, Verdict, WORK_MAX};
use lamplight_check::{Judgement, evidence};

use crate::command::request_text;
use crate::debug_text::shown;
use crate::{Protocol, timeouts};

/// What the cluster should behave like: one copy of the data, which starts as its `Default`.
pub trait Sequential<P: Protocol>: Default + Clone + Ord + Debug {
    /// Executes a request.
    fn apply(&mut self, request: &P::Request) -> P::Response;

    /// Whether a request never changes the data. Saying so makes the check much faster.
    fn is_read(_request: &P::Request) -> bool {
        false
    }

    /// The part of the data that a request uses. Each key has a copy of its own, and is checked separately.
    fn key(_request: &P::Request) -> String {
        String::new()
    }
}

pub(crate) type History<P> = [Operation<<P as Protocol>::Request, <P as Protocol>::Response>];

struct Specification<P, S>(PhantomData<(P, S)>);

impl<P: Protocol, S: Sequential<P>> Model for Specification<P, S> {
    type Command = P::Request;
    type Answer = P::Response;
    type Part = String;
    type State = S;

    fn part(&self, request: &P::Request) -> String {
        S::key(request)
    }

    fn initial(&self, _: &String) -> S {
        S::default()
    }

    fn apply(
        &self,
        state: &S,
        request: &P::Request,
        seen: Option<&P::Response>,
    ) -> impl IntoIterator<Item = S> {
        let mut next = state.clone();
        let expected = next.apply(request);
        seen.is_none_or(|seen| *seen == expected).then_some(next)
    }

    fn is_read(&self, request: &P::Request) -> bool {
        S::is_read(request)
    }
}

pub(crate) fn judge<P: Protocol, S: Sequential<P>>(history: &History<P>) -> Judgement {
    let found = match timeouts::check(&Specification::<P, S>(PhantomData), history) {
        Verdict::Linearizable => return Judgement::Kept,
        Verdict::Undecided { part } => {
            return Judgement::Undecided(evidence!("key {}", "键 {}", shown(&part)));
        }
        Verdict::Contradiction(found) => found,
    };
    let mut text = evidence!(
        "not linearizable: starting from {}, no sequential order explains these operations:",
        "不满足线性一致性：从 {} 开始，任何串行顺序都无法解释以下操作：",
        Vec::from_iter(found.before.iter().map(|state| shown(state))).join(" / ")
    );
    for Operation { client, command, asked, answered, .. } in &found.operations {
        let request = request_text(command);
        text += &match answered {
            Some((step, response)) => evidence!(
                "\n  {client}, steps {asked} to {step}: {request}: {}",
                "\n  {client}，第 {asked} 至 {step} 步：{request}：{}",
                shown(response)
            ),
            None => evidence!(
                "\n  {client}, from step {asked}: {request}: no response",
                "\n  {client}，从第 {asked} 步起：{request}：没有响应"
            ),
        };
    }
    Judgement::Broken(text)
}

pub(crate) fn annotate<P: Protocol, S: Sequential<P>>(history: &History<P>) -> Annotations {
    let model = Specification::<P, S>(PhantomData);
    if let Verdict::Contradiction(found) = timeouts::check(&model, history) {
        let mut annotations = Annotations::default();
        annotations.contradiction = found.operations.iter().map(|operation| operation.asked).collect();
        return annotations;
    }
    checker::annotate(
        &model,
        timeouts::linearizable_subset(&model, history).as_deref().unwrap_or(history),
        WORK_MAX,
    )
}
