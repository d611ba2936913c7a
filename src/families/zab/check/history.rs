//! Real-time order in the clients' history.
//!
//! Every response names the zxid that it reflects, and the judge checks its contents against the state at that zxid. So the
//! zxids are a witness for the linearization, and only their order remains to be checked.

use lamplight_check::annotations::Annotations;
use lamplight_check::history::OperationOf;
use lamplight_check::{evidence, require};
use lamplight_protocol::ClientId;

use crate::protocol::{Answer, Completion, Label, Request, Zab, Zxid};

/// A write must be ordered after every response that preceded its invocation, and a sync not before any of them.
pub(super) fn check(history: &[OperationOf<Zab>]) -> Result<(), String> {
    let completed = history.iter().filter_map(|operation| match &operation.answered {
        Some((step, Answer::Done(done))) if done.is_response() => Some((operation, *step, done)),
        _ => None,
    });
    let mut responses: Vec<(u32, ClientId, &Completion)> =
        completed.clone().map(|(operation, step, done)| (step, operation.client, done)).collect();
    responses.sort_by_key(|(step, ..)| *step);
    let mut responses = responses.into_iter().peekable();
    let mut latest: Option<(Zxid, ClientId)> = None;
    for (operation, _, done) in completed {
        require!(
            done.request == operation.command,
            "{}'s “{}” got the result of another request",
            "{} 的“{}”得到的是另一个请求的结果",
            operation.client,
            Label::from(&operation.command)
        );
        while let Some((_, client, earlier)) = responses.next_if(|(step, ..)| *step < operation.asked) {
            latest = latest.max(Some((earlier.zxid, client)));
        }
        let Some((seen, witness)) = latest.filter(|_| !done.request.is_read()) else { continue };
        if done.zxid < seen || (done.zxid == seen && done.request != Request::Sync) {
            return Err(evidence!(
                "{}'s “{}” took effect at {}, but {witness} had already seen {seen} when it was sent",
                "{} 的“{}”在 {} 生效，但该请求发出时 {witness} 已见过 {seen}",
                operation.client,
                Label::from(&done.request),
                done.zxid
            ));
        }
    }
    Ok(())
}

fn response(answer: &Answer) -> Option<&Completion> {
    match answer {
        Answer::Done(done) if done.is_response() => Some(done),
        _ => None,
    }
}

/// Writes and syncs in zxid order. Reads are not linearizable, so they have no place in it, and may be stale.
pub(super) fn annotate(history: &[OperationOf<Zab>]) -> Annotations {
    let ordered = history.iter().filter_map(|operation| {
        let done = response(&operation.answered.as_ref()?.1).filter(|done| !done.request.is_read())?;
        Some((done.zxid, done.request == Request::Sync, operation.asked))
    });
    let mut ordered: Vec<_> = ordered.collect();
    ordered.sort_unstable();
    let order = ordered.into_iter().map(|(.., asked)| asked).collect();
    Annotations::of_order(order).with_stale_reads(history, |(_, read), (_, write)| {
        let (read, write) = (response(read)?, response(write)?);
        let reads_znode = matches!(read.request, Request::GetData { .. } | Request::Exists { .. });
        let changes_znode = write.result.is_ok()
            && matches!(
                write.request,
                Request::SetData { .. } | Request::Delete { .. } | Request::Create { sequential: false, .. }
            );
        let is_stale = reads_znode
            && changes_znode
            && read.zxid < write.zxid
            && read.request.path() == write.request.path();
        is_stale.then_some(true)
    })
}
