//! Tables of the alerting rules, Prometheus's samples, and the newest documents in the index.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::time;
use lamplight_scene::model::{Cell, Row, Table, Tone};
use lamplight_scene::{Lang, word};

use super::messages::id_text;
use super::{facts, seconds};
use crate::protocol::metrics::all_series;
use crate::protocol::{INDEX, Line, Monitoring, Name, Options, PROMETHEUS, Role};

const ROUNDS_SHOWN: usize = 6;
const DOCUMENTS_SHOWN: usize = 20;

fn cell(text: String, tone: Tone) -> Option<Cell> {
    Some(Cell { text, tone, settled: true, changed: false, hint: String::new() })
}

fn row(name: String, cells: Vec<Option<Cell>>) -> Row {
    Row { name, address: None, faint: false, key: None, is_current: false, cells }
}

fn table(title: &str, note: &str, columns: Vec<String>, rows: Vec<Row>) -> Table {
    Table { title: title.to_owned(), chart: None, note: note.to_owned(), columns, rows }
}

fn rules(node: Option<&Monitoring>, options: &Options, lang: Lang) -> Table {
    let rows = options.alerts.iter().map(|rule| {
        let state = node.and_then(Monitoring::prometheus).map(|it| it.alerts.state(Name::new(&rule.alert)));
        let (_, text, tone) = facts::state(state.unwrap_or_default(), lang);
        let details =
            [seconds(rule.for_us / 1_000), seconds(rule.keep_firing_for_us / 1_000), rule.expr.clone()];
        let cells =
            [cell(text.to_owned(), tone)].into_iter().chain(details.map(|text| cell(text, Tone::Plain)));
        row(rule.alert.clone(), cells.collect())
    });
    let columns = [word!(lang, "state", "状态"), "for", "keep_firing_for", "expr"].map(str::to_owned);
    table(
        word!(lang, "Alerts", "告警"),
        word!(lang, "Prometheus's rules", "Prometheus 的规则"),
        columns.into(),
        rows.collect(),
    )
}

fn samples(node: Option<&Monitoring>, lang: Lang) -> Table {
    let stored = node.and_then(Monitoring::prometheus).into_iter().flat_map(|it| it.tsdb.newest_first());
    let mut rounds: Vec<_> = stored.take(ROUNDS_SHOWN).collect();
    rounds.reverse();
    let targets = rounds.last().map(|round| round.targets()).unwrap_or_default();
    let rows = all_series(&targets).into_iter().map(|(series, target, column)| {
        let tone = |is_up| if is_up { Tone::Plain } else { Tone::Bad };
        let cells = rounds
            .iter()
            .map(|round| cell(round.text(target, column), tone(round.metrics(target).is_some())));
        row(series, cells.collect())
    });
    let note = word!(lang, "one column for each recent scrape", "最近几次抓取，每次一列");
    table(
        word!(lang, "Samples", "样本"),
        note,
        rounds.iter().map(|round| seconds(round.at_ms)).collect(),
        rows.collect(),
    )
}

fn documents(node: Option<&Monitoring>, lang: Lang) -> Table {
    let lines: Vec<&Line> = match node.map(|node| &node.role) {
        Some(Role::Index(index)) => {
            index.segments.iter().flat_map(|it| &it.lines).rev().take(DOCUMENTS_SHOWN).collect()
        }
        _ => Vec::new(),
    };
    let rows = lines.iter().map(|line| {
        let is_repeated = lines.iter().filter(|other| other.id == line.id).count() > 1;
        let texts = [
            line.host.to_string(),
            line.request.to_string(),
            line.status.to_string(),
            line.level().to_owned(),
            time(line.latency_us, lang),
        ];
        row(
            id_text(line.id),
            texts.map(|text| cell(text, if is_repeated { Tone::Bad } else { Tone::Plain })).into(),
        )
    });
    let columns = ["host", "request", "status", "level", word!(lang, "latency", "延迟")].map(str::to_owned);
    let note = word!(lang, "the newest documents in the index", "索引中最新的文档");
    table(word!(lang, "Logs", "日志"), note, columns.into(), rows.collect())
}

pub(super) fn tables(nodes: &[Option<Monitoring>], options: &Options, lang: Lang) -> Vec<Table> {
    let node = |id: NodeId| nodes.get(id.index()).and_then(Option::as_ref);
    vec![
        rules(node(PROMETHEUS), options, lang),
        samples(node(PROMETHEUS), lang),
        documents(node(INDEX), lang),
    ]
}
