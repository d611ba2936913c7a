//! A gateway, with what its transaction does and how far it is.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Label, Steps, StepsRow, Text};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::store::Store;
use super::{Room, harm};
use crate::protocol::gateway::{Gateway, Phase, Transaction};
use crate::protocol::{AbortCause, Action, Command, Isolation, Key, Mutation, Request};

/// How many characters of a transaction's name and purpose fit in a gateway on a phone.
const NARROW_PURPOSE_MAX: usize = 14;

pub(super) fn card(store: &Store<'_>, id: NodeId, room: Room) -> Card {
    let lang = store.lang;
    let gateway = store.moment.cluster.node(id).and_then(|node| node.gateway());
    let shown = gateway.and_then(|gateway| Some((gateway, foremost(gateway)?)));
    let others = gateway.map_or(0, |gateway| {
        gateway
            .transactions
            .values()
            .filter(|transaction| !transaction.is_finished())
            .count()
            .saturating_sub(1)
    });
    let (lines, tone) = match (gateway, shown) {
        (_, Some((gateway, transaction))) => {
            let (progress, tone) = progress(store, gateway, transaction);
            ([purpose(store, transaction), reads(store, transaction), progress], tone)
        }
        (Some(_), None) => (idle(lang), Tone::Plain),
        (None, _) => crashed(store, id),
    };
    let [purpose, reads, progress] = lines;
    let transaction = shown.map(|(_, transaction)| transaction);
    let (reads, tone) = match transaction.and_then(Transaction::start_ts) {
        Some(ts) if harm::has_misread(store, ts) => {
            (Text::new(reads).tone(Tone::Bad), if tone == Tone::Good { Tone::Plain } else { tone })
        }
        _ => (Text::new(reads), tone),
    };
    let (reads, progress) = (reads.block(), Text::new(progress).tone(tone).block());
    let (reads, progress) = match transaction.is_some_and(has_reads_as_result) {
        true => (reads, progress.secondary()),
        false => (reads.secondary(), progress),
    };
    let lines = vec![Text::new(purpose).bold().block(), reads, progress];
    let (name, lines) = (store.box_name(id), Block::column(lines).gaps(0, 0));
    if room == Room::Narrow {
        let title = if others > 0 { Label::or(format!("{name} (+{others})"), name) } else { name.into() };
        return Card::new([Address::Node(id)], title).with(lines);
    }
    let status = match (others, store.options().isolation) {
        (1.., _) => {
            Label::or(say!(lang, "also runs {others} more", "另有 {others} 个事务"), format!("+{others}"))
        }
        (0, Isolation::Snapshot) => word!(lang, "snapshot isolation", "快照隔离").into(),
        (0, Isolation::Serializable) => word!(lang, "serializable", "可串行化").into(),
    };
    let steps = steps(transaction.map(|transaction| transaction.phase), lang);
    Card::new([Address::Node(id)], name).status(status, Tone::Plain).with(lines).with(steps.block().aside())
}

/// The oldest transaction that is still working, or else the newest. One that waits for its client comes between.
fn foremost(gateway: &Gateway) -> Option<&Transaction> {
    let unfinished = || gateway.transactions.values().filter(|transaction| !transaction.is_finished());
    let working = unfinished().find(|transaction| transaction.phase != Phase::Open);
    working.or_else(|| unfinished().next_back()).or_else(|| gateway.transactions.values().next_back())
}

/// Whether it is a finished query, whose values matter more than the word “done”.
fn has_reads_as_result(transaction: &Transaction) -> bool {
    transaction.phase == Phase::ReadOnly
        && !is_payment(transaction)
        && !transaction.buffer.snapshot.is_empty()
}

fn is_payment(transaction: &Transaction) -> bool {
    matches!(transaction.command, Command::Transfer { .. } | Command::Withdraw { .. })
}

fn idle(lang: Lang) -> [Label; 3] {
    [Label::default(), Label::default(), word!(lang, "no transaction", "没有事务").into()]
}

fn crashed(store: &Store<'_>, id: NodeId) -> ([Label; 3], Tone) {
    let lang = store.lang;
    let Some(ts) = store.history.unfinished.get(&id).and_then(|unfinished| unfinished.first()) else {
        return (idle(lang), Tone::Plain);
    };
    let keys = || store.locks().filter(|(_, lock)| lock.start_ts == *ts).map(|(key, _)| key);
    let locks = match keys().count() {
        0 => word!(lang, "holds no lock now", "目前没有锁").into(),
        count => {
            let (keys, s) = (store.list(keys()), plural(count));
            Label::or(
                say!(lang, "still locked: {keys}", "仍被锁住：{keys}"),
                say!(lang, "{count} lock{s} left", "留下 {count} 把锁"),
            )
        }
    };
    let purpose = Label::or(
        say!(lang, "crashed while it ran T{ts}", "运行 T{ts} 时崩溃"),
        say!(lang, "crashed in T{ts}", "T{ts} 中途崩溃"),
    );
    let tone = if keys().next().is_some() { Tone::Bad } else { Tone::Plain };
    ([purpose, word!(lang, "its state is lost", "状态已丢失").into(), locks], tone)
}

fn purpose(store: &Store<'_>, transaction: &Transaction) -> Label {
    let lang = store.lang;
    let name = transaction.start_ts().map_or_else(|| "T?".to_owned(), |ts| format!("T{ts}"));
    let writes = || transaction.buffer.mutations.iter().filter(|(_, mutation)| **mutation != Mutation::Lock);
    let (text, short) = match &transaction.command {
        Command::Transfer { from, to, amount } => (
            say!(lang, "transfer {amount} from {from} to {to}", "从 {from} 转 {amount} 给 {to}"),
            Some(format!("{from}→{to} {amount}"))
                .filter(|route| name.len() + route.chars().count() <= NARROW_PURPOSE_MAX)
                .unwrap_or_else(|| say!(lang, "transfer {amount}", "转账 {amount}")),
        ),
        Command::Withdraw { from, backed_by, amount } => (
            say!(
                lang,
                "take {amount} from {from}, backed by {backed_by}",
                "从 {from} 取 {amount}，由 {backed_by} 担保"
            ),
            format!("{from} -{amount}"),
        ),
        Command::Read { keys } => {
            (say!(lang, "read {}", "读取 {}", store.list(keys.iter())), say!(lang, "read only", "只读"))
        }
        Command::Begin if transaction.start_ts().is_some() => {
            (say!(lang, "begun", "已开启"), say!(lang, "begun", "已开启"))
        }
        Command::Begin => (say!(lang, "begin", "开启事务"), say!(lang, "begin", "开启事务")),
        Command::Get { key } if writes().next().is_none() => {
            (say!(lang, "read {key}", "读取 {key}"), say!(lang, "no writes", "没有写入"))
        }
        _ if writes().next().is_none() => {
            (say!(lang, "no writes", "没有写入"), say!(lang, "no writes", "没有写入"))
        }
        _ => {
            let pairs = writes().map(|(key, mutation)| {
                let value = if let Mutation::Put(value) = mutation { Some(*value) } else { None };
                format!("{key} = {}", store.value(value))
            });
            let (count, s) = (writes().count(), plural(writes().count()));
            (
                say!(lang, "write {}", "写入 {}", store.list(pairs)),
                say!(lang, "{count} write{s}", "{count} 次写入"),
            )
        }
    };
    Label::or(
        say!(lang, "{name}: {text}", "{name}：{text}"),
        say!(lang, "{name}: {short}", "{name}：{short}"),
    )
}

fn reads(store: &Store<'_>, transaction: &Transaction) -> Label {
    let (lang, snapshot) = (store.lang, &transaction.buffer.snapshot);
    if snapshot.is_empty() {
        return Label::default();
    }
    let pairs = store.list(snapshot.iter().map(|(key, value)| format!("{key} = {}", store.value(*value))));
    let values = store.list(snapshot.values().map(|value| store.value(*value)));
    let short = match snapshot.len() {
        ..=2 => say!(lang, "read {values}", "读到 {values}"),
        count => say!(lang, "read {count} keys", "读了 {count} 个键"),
    };
    Label::or(say!(lang, "read {pairs}", "读到 {pairs}"), short)
}

fn progress(store: &Store<'_>, gateway: &Gateway, transaction: &Transaction) -> (Label, Tone) {
    if let Some(blocked) = blocked(store, gateway, transaction) {
        return (blocked, Tone::Contender);
    }
    let (lang, commit_ts) = (store.lang, transaction.commit_ts.unwrap_or_default());
    let (waiting, all) = (store.list(transaction.waiting.iter()), transaction.buffer.mutations.len());
    let (locked, s) = (all.saturating_sub(transaction.waiting.len()), plural(all));
    let awaits_primary = transaction.primary.is_some_and(|primary| transaction.waiting.contains(&primary));
    let working = |text, short| (Label::or(text, short), Tone::Member);
    let needs_commit_ts = || {
        working(
            say!(lang, "asks PD for a commit timestamp", "向 PD 请求提交时间戳"),
            say!(lang, "needs timestamp", "等待提交时间戳"),
        )
    };
    match transaction.phase {
        Phase::Starting => working(
            say!(lang, "asks PD for a start timestamp", "向 PD 请求开始时间戳"),
            say!(lang, "starting", "正在开始"),
        ),
        Phase::Reading => {
            working(say!(lang, "reading {waiting}", "正在读取 {waiting}"), say!(lang, "reading", "正在读取"))
        }
        Phase::Open => working(
            say!(lang, "open, waits for its client", "未结束，等待客户端"),
            say!(lang, "still open", "尚未结束"),
        ),
        Phase::Prewritten => needs_commit_ts(),
        // The `early_commit_timestamp` rule.
        Phase::Prewriting if transaction.waiting.is_empty() => needs_commit_ts(),
        Phase::Prewriting => working(
            say!(
                lang,
                "prewriting: {locked} of {all} lock{s} confirmed",
                "正在预写：{all} 把锁中已确认 {locked} 把"
            ),
            say!(lang, "locking: {locked} of {all} keys", "正在加锁：{locked}/{all}"),
        ),
        Phase::Committing if awaits_primary => working(
            say!(
                lang,
                "committing its primary, {waiting}, at {commit_ts}",
                "正以时间戳 {commit_ts} 提交主键 {waiting}"
            ),
            say!(lang, "committing @{commit_ts}", "正在提交 @{commit_ts}"),
        ),
        Phase::Committing => working(
            say!(lang, "committing {waiting} before its primary", "先于主键提交 {waiting}"),
            say!(lang, "secondaries first", "先提交从键"),
        ),
        Phase::Committed => {
            let short = say!(lang, "committed @{commit_ts}", "已提交 @{commit_ts}");
            let text = match transaction.waiting.is_empty() {
                true => say!(lang, "committed at timestamp {commit_ts}", "已在时间戳 {commit_ts} 提交"),
                false => say!(
                    lang,
                    "committed at {commit_ts}; unlocking {waiting}",
                    "已在 {commit_ts} 提交；正在解锁 {waiting}"
                ),
            };
            (Label::or(text, short), Tone::Good)
        }
        Phase::ReadOnly if is_payment(transaction) => (
            Label::or(
                word!(lang, "declined: the balances do not allow it", "已拒绝：余额不允许"),
                word!(lang, "declined", "已拒绝"),
            ),
            Tone::Plain,
        ),
        Phase::ReadOnly => (word!(lang, "done", "已完成").into(), Tone::Good),
        Phase::Aborted(cause) => (aborted(cause, lang), Tone::Contender),
        Phase::Unknown => (word!(lang, "outcome unknown", "结果未知").into(), Tone::Contender),
    }
}

/// What a transaction does about another's lock.
fn blocked(store: &Store<'_>, gateway: &Gateway, transaction: &Transaction) -> Option<Label> {
    let lang = store.lang;
    let calls = || gateway.rpc.calls.values().filter(|call| call.purpose.task == transaction.task());
    if let Some((call, (key, lock))) = calls().find_map(|call| Some((call, call.purpose.resolves?))) {
        let (ts, primary) = (lock.start_ts, lock.primary);
        let Request::Key(request) = call.request else { return None };
        return Some(match request.action {
            Action::ResolveLock { commit_ts: Some(_) } => Label::or(
                say!(lang, "commits T{ts}'s lock on {key}", "代为提交 T{ts} 在 {key} 上的锁"),
                say!(lang, "finishes T{ts}", "代为提交 T{ts}"),
            ),
            Action::ResolveLock { commit_ts: None } => Label::or(
                say!(lang, "rolls back T{ts}'s lock on {key}", "回滚 T{ts} 在 {key} 上的锁"),
                say!(lang, "rolls back T{ts}", "回滚 T{ts}"),
            ),
            _ => Label::or(
                say!(
                    lang,
                    "blocked by T{ts}; checks its primary, {primary}",
                    "被 T{ts} 阻塞；正查询其主键 {primary}"
                ),
                say!(lang, "blocked by T{ts}", "被 T{ts} 阻塞"),
            ),
        });
    }
    // Between two checks of the primary key, it backs off and repeats its own request.
    let is_waiting =
        transaction.lock_waits > 0 && matches!(transaction.phase, Phase::Reading | Phase::Prewriting);
    let older_lock = |key: &Key| {
        let lock = store.row(*key)?.lock.filter(|lock| Some(lock.start_ts) < transaction.start_ts())?;
        Some((*key, lock.start_ts))
    };
    let (key, ts) = transaction.waiting.iter().filter(|_| is_waiting).find_map(older_lock)?;
    Some(Label::or(
        say!(lang, "blocked by T{ts}'s lock on {key}", "被 T{ts} 在 {key} 上的锁阻塞"),
        say!(lang, "blocked by T{ts}", "被 T{ts} 阻塞"),
    ))
}

fn aborted(cause: AbortCause, lang: Lang) -> Label {
    let why = match cause {
        AbortCause::Requested => say!(lang, "its client rolled it back", "客户端要求回滚"),
        AbortCause::WriteConflict { key } => {
            return Label::or(
                say!(lang, "aborted: write conflict on {key}", "已中止：{key} 上有写冲突"),
                word!(lang, "aborted: conflict", "已中止：写冲突"),
            );
        }
        AbortCause::RolledBack => say!(lang, "it was rolled back", "已被回滚"),
        AbortCause::TooOld => say!(lang, "its snapshot is too old", "快照过旧"),
        AbortCause::Full { key } => say!(lang, "no room for {key}", "{key} 没有空间"),
        AbortCause::TooLarge => say!(lang, "too large", "事务过大"),
        AbortCause::Abandoned | AbortCause::NoTransaction => say!(lang, "its client gave up", "客户端已放弃"),
    };
    Label::or(say!(lang, "aborted: {why}", "已中止：{why}"), word!(lang, "aborted", "已中止"))
}

fn steps(phase: Option<Phase>, lang: Lang) -> Steps {
    let phases = [
        Label::or(word!(lang, "read", "读取"), ""),
        Label::or(word!(lang, "prewrite", "预写"), word!(lang, "lock", "预写")),
        Label::or(word!(lang, "commit", "提交"), ""),
        Label::or(word!(lang, "committed", "已提交"), word!(lang, "done", "完成")),
    ];
    let (phase, tone) = match phase {
        Some(Phase::Reading | Phase::Open) => (Some(0), Tone::Member),
        Some(Phase::ReadOnly) => (Some(0), Tone::Good),
        Some(Phase::Prewriting | Phase::Prewritten) => (Some(1), Tone::Member),
        Some(Phase::Committing) => (Some(2), Tone::Member),
        Some(Phase::Committed) => (Some(3), Tone::Good),
        Some(Phase::Starting | Phase::Aborted(_) | Phase::Unknown) | None => (None, Tone::Plain),
    };
    Steps { phases: phases.into(), rows: vec![StepsRow { name: String::new(), phase, tone }] }
}
