//! Transactions, anomalies and doubts in words.

use lamplight_lang::{Lang, say, word};

use super::anomaly::{Anomaly, Basis, Evidence, Reason, Shape, WrongRead};
use super::{Datatype, Doubt, MicroOp};
use crate::value::{Value, shorten};

const LABEL_CHARS: usize = 240;

/// Such as `append 1 2, r 3 → [1]`.
pub fn label(ops: &[MicroOp], datatype: Datatype) -> String {
    label_of(ops, datatype, true)
}

/// The reads of a transaction that did not succeed have no results.
pub(crate) fn label_of(ops: &[MicroOp], datatype: Datatype, has_results: bool) -> String {
    let step = |op: &MicroOp| match (op, datatype) {
        (MicroOp::Read { key, value }, _) if has_results => format!("r {key} → {}", value.brief()),
        (MicroOp::Read { key, .. }, _) => format!("r {key}"),
        (MicroOp::Write { key, value }, Datatype::List) => format!("append {key} {value}"),
        (MicroOp::Write { key, value }, Datatype::Register) => format!("w {key} {value}"),
    };
    shorten(&Vec::from_iter(ops.iter().map(step)).join(", "), LABEL_CHARS)
}

impl Anomaly {
    /// Its name and meaning, and then a line for each edge.
    pub fn text(&self, datatype: Datatype, lang: Lang) -> String {
        let edges =
            self.edges().map(|(from, to, reason)| format!("\n  {}", reason.text(from, to, datatype, lang)));
        self.meaning(lang) + &String::from_iter(edges)
    }

    /// The edges of its cycle, between positions in `transactions`.
    pub fn edges(&self) -> impl Iterator<Item = (usize, usize, &Reason)> {
        let reasons = match &self.evidence {
            Evidence::Cycle { reasons, .. } => reasons.as_slice(),
            Evidence::Read { .. } => &[],
        };
        reasons.iter().enumerate().map(|(from, reason)| (from, (from + 1) % reasons.len(), reason))
    }

    /// Its name, and a sentence on what that means here.
    pub fn meaning(&self, lang: Lang) -> String {
        let meaning = match &self.evidence {
            Evidence::Read { kind, key, value } => kind.text(self.transactions.len(), key, value, lang),
            Evidence::Cycle { reasons, .. } => say!(
                lang,
                "Each transaction must precede the next, in a cycle with {}.",
                "每个事务都必须排在下一个之前，形成了环，其中{}。",
                Shape::of(reasons).text(lang)
            ),
        };
        say!(lang, "{}: {meaning}", "{}：{meaning}", self.name())
    }
}

impl Shape {
    fn text(self, lang: Lang) -> &'static str {
        match self {
            Shape::G0 => word!(lang, "only write dependencies (ww) on data", "的数据依赖都是写依赖（ww）"),
            Shape::G1c => {
                word!(lang, "a read dependency (wr) and no anti-dependency", "有读依赖（wr），没有反依赖")
            }
            Shape::Single => word!(lang, "exactly one anti-dependency (rw)", "恰有一条反依赖（rw）"),
            Shape::Nonadjacent => {
                word!(lang, "several anti-dependencies (rw), none adjacent", "有多条互不相邻的反依赖（rw）")
            }
            Shape::G2 => word!(
                lang,
                "adjacent anti-dependencies (rw), as in write skew",
                "有相邻的反依赖（rw），写偏斜就属于这一类"
            ),
        }
    }
}

impl WrongRead {
    /// `other` is the number of the other transaction, which can be the reader itself.
    fn text(self, other: usize, key: &Value, value: &Value, lang: Lang) -> String {
        let problem = match self {
            WrongRead::Garbage => say!(lang, "but no transaction wrote that", "但没有任何事务写过这个值"),
            WrongRead::Duplicate => {
                say!(lang, "and the list has that element twice", "而这个元素在列表中出现了两次")
            }
            WrongRead::Aborted => say!(lang, "but its writer T{other} aborted", "但写入它的 T{other} 已中止"),
            WrongRead::Intermediate => say!(
                lang,
                "an intermediate state: its writer T{other} then wrote the key again",
                "这是中间状态：写入它的 T{other} 随后又写了这个键"
            ),
            WrongRead::Future => say!(lang, "which it wrote only afterward", "但它自己之后才写入这个值"),
            WrongRead::Internal => {
                say!(lang, "which contradicts its own earlier reads or writes", "这与它自己之前的读写矛盾")
            }
            WrongRead::Diverged => say!(
                lang,
                "and T{other} read another list. Neither is a prefix of the other",
                "而 T{other} 读到了另一个列表，两者互不为前缀"
            ),
            WrongRead::Reordered => say!(
                lang,
                "but the element that T{other} appended before it does not precede it",
                "但 T{other} 先追加的元素没有排在它前面"
            ),
            WrongRead::LostUpdate => say!(
                lang,
                "and so did T{other}. Both then wrote the key and committed",
                "T{other} 也读到了同一版本，随后两者都写了这个键并提交"
            ),
        };
        say!(
            lang,
            "T1 read {1} from key {0}, {problem}.",
            "T1 从键 {0} 读到了 {1}，{problem}。",
            key.brief(),
            value.brief()
        )
    }
}

impl Reason {
    /// `from` and `to` are positions in the cycle.
    pub fn text(&self, from: usize, to: usize, datatype: Datatype, lang: Lang) -> String {
        let from = format!("T{}", from + 1);
        let to = format!("T{}", to + 1);
        let wrote = match datatype {
            Datatype::List => word!(lang, "appended", "追加"),
            Datatype::Register => word!(lang, "wrote", "写入"),
        };
        let why = match self {
            Reason::Ww { key, value, next, basis } => say!(
                lang,
                "(ww): {from} {wrote} {1} to key {0}, and {to} {wrote} {2} after that.{3}",
                "（ww）：{from} 向键 {0} {wrote}了 {1}，{to} 在其后{wrote}了 {2}。{3}",
                key.brief(),
                value.brief(),
                next.brief(),
                basis.text(&to, value, next, lang)
            ),
            Reason::Wr { key, value } => say!(
                lang,
                "(wr): {from} {wrote} {1} to key {0}, and {to} read it.",
                "（wr）：{from} 向键 {0} {wrote}了 {1}，{to} 读到了它。",
                key.brief(),
                value.brief()
            ),
            Reason::Rw { key, next, .. } if datatype == Datatype::List => say!(
                lang,
                "(rw): {from} read key {} and did not see {}, which {to} appended.",
                "（rw）：{from} 读取键 {} 时，没有看到 {to} 追加的 {}。",
                key.brief(),
                next.brief()
            ),
            Reason::Rw { key, value, next, basis } => say!(
                lang,
                "(rw): {from} read {1} from key {0}, and {to} wrote the later version {2}.{3}",
                "（rw）：{from} 从键 {0} 读到了 {1}，而 {to} 写入了更新的版本 {2}。{3}",
                key.brief(),
                value.brief(),
                next.brief(),
                basis.text(&to, value, next, lang)
            ),
            Reason::Process => say!(
                lang,
                "(process): The same process ran {from} before {to}.",
                "（进程顺序）：同一个进程先执行 {from}，后执行 {to}。"
            ),
            Reason::Realtime => say!(
                lang,
                "(real time): {from} completed before {to} began.",
                "（实时顺序）：{from} 在 {to} 开始之前已经完成。"
            ),
        };
        say!(lang, "{from} → {to} {why}", "{from} → {to}{why}")
    }
}

impl Basis {
    /// A further sentence on why `value` precedes `next`, which `writer` wrote.
    fn text(self, writer: &str, value: &Value, next: &Value, lang: Lang) -> String {
        let value = value.brief();
        let next = next.brief();
        match self {
            Basis::Initial => String::new(),
            Basis::List => say!(lang, " A read returned them in this order.", "有一次读取显示了这个顺序。"),
            Basis::Absent => {
                say!(lang, " A read has {value} without {next}.", "有一次读取包含 {value}，但还没有 {next}。")
            }
            Basis::Read => say!(lang, " {writer} had read {value}.", "{writer} 写入前读到的是 {value}。"),
            Basis::Process => say!(
                lang,
                " {writer}'s process had written {value}.",
                "{value} 是 {writer} 的进程之前写入的。"
            ),
            Basis::Realtime => say!(
                lang,
                " The key held {value} before {writer} began.",
                "{value} 在 {writer} 开始之前就已写入。"
            ),
            Basis::SeenByProcess => say!(
                lang,
                " One process read or wrote {value}, and later {next}.",
                "同一个进程先读到或写入 {value}，之后才是 {next}。"
            ),
            Basis::SeenInRealtime => say!(
                lang,
                " The key held {value} before a read or write of {next} began.",
                "某次对 {next} 的读写开始之前，{value} 就已写入。"
            ),
        }
    }
}

impl Doubt {
    /// Why there is no verdict.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Doubt::Budget => say!(
                lang,
                "The dependencies have cycles, and the search for a forbidden one used up its budget.",
                "依赖图中有环，但搜索用尽了预算，未能确定其中是否有模型禁止的环。"
            ),
            Doubt::NoEvidence => say!(
                lang,
                "No successful transaction read another's write, so the history says nothing about isolation.",
                "没有任何成功的事务读到其他事务的写入，因此这份历史记录无法说明隔离性。"
            ),
            Doubt::RepeatedWrite { key, value } => say!(
                lang,
                "Key {} gets the value {} twice. The check needs unique values to tell which write a read saw.",
                "键 {} 两次得到值 {}。写入的值必须唯一，才能确定读到的是哪一次写入。",
                key.brief(),
                value.brief()
            ),
            Doubt::Partial(model) => say!(
                lang,
                "Only some violations of {model} can be detected, and none was found. The history violates the stronger model {}.",
                "只能检测 {model} 的部分异常，目前没有发现。这份历史记录不满足更强的 {}。",
                model.proven_by().unwrap_or_default()
            ),
        }
    }
}
