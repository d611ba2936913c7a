//! The names of variants and fields, as a reader sees them.

use lamplight_lang::Language;

use super::language;

const UNITS: [(&str, &str); 3] = [("_us", " µs"), ("_ms", " ms"), ("_percent", "%")];

/// A field that is not listed keeps its English name.
const CHINESE: &[(&str, &str)] = &[
    ("accepted_by", "接受者"),
    ("acknowledge", "需要确认"),
    ("action", "操作"),
    ("ahead", "前面的键数"),
    ("alive", "有效"),
    ("ballot", "提案编号"),
    ("block", "块"),
    ("blocks", "块"),
    ("client", "客户端"),
    ("clock", "时钟"),
    ("command", "命令"),
    ("commit_ts", "提交时间戳"),
    ("consumer", "消费者"),
    ("content", "内容"),
    ("current_epoch", "当前纪元"),
    ("data", "数据"),
    ("dirty", "脏标记"),
    ("epoch", "纪元"),
    ("expires", "过期时间"),
    ("fence", "最大令牌"),
    ("fenced", "已隔离"),
    ("file", "文件"),
    ("follower", "跟随者"),
    ("forced", "强制写入"),
    ("generation", "代"),
    ("grant", "授权编号"),
    ("highest", "最高提案"),
    ("hint", "提示"),
    ("item", "记录"),
    ("joins_in", "加入时的纪元"),
    ("key", "键"),
    ("kind", "类型"),
    ("last_fetched", "上次拉取的纪元"),
    ("latency", "延迟"),
    ("leader", "领导者"),
    ("leader_epoch", "领导者纪元"),
    ("learners", "学习者"),
    ("lease", "租约"),
    ("length", "长度"),
    ("lock", "锁"),
    ("mutation", "修改"),
    ("name", "名称"),
    ("node", "节点"),
    ("number", "编号"),
    ("offset", "位移"),
    ("old_voters", "旧投票成员"),
    ("oldest", "最早"),
    ("outcome", "结果"),
    ("owner", "持有者"),
    ("participants", "参与者"),
    ("partition", "分区"),
    ("path", "路径"),
    ("pending", "待处理计数"),
    ("pipeline", "流水线"),
    ("predecessor", "前驱"),
    ("primary", "主键"),
    ("promise", "承诺"),
    ("promised_by", "承诺者"),
    ("proposal", "提案"),
    ("rate", "速率"),
    ("reads", "读取"),
    ("request", "请求"),
    ("result", "结果"),
    ("retries", "重试上限"),
    ("revision", "修订号"),
    ("round", "轮次"),
    ("safe_point", "安全点"),
    ("sequence", "序列号"),
    ("session", "会话"),
    ("site", "参与者"),
    ("sites", "参与者"),
    ("slot", "槽位"),
    ("slots", "槽位"),
    ("stamp", "世代戳"),
    ("start_ts", "开始时间戳"),
    ("state", "状态"),
    ("status", "状态"),
    ("term", "任期"),
    ("text", "文本"),
    ("timeout", "超时"),
    ("token", "令牌"),
    ("transaction", "事务"),
    ("value", "值"),
    ("version", "版本"),
    ("vote", "投票"),
    ("vote_granted", "同意"),
    ("voters", "投票成员"),
    ("watches", "监视"),
    ("write", "写入"),
    ("writers", "写入者"),
    ("writes", "写入"),
];

/// In CamelCase, even if Serde renames it. Like the name of an RPC, it is the same in both languages.
pub(super) fn variant(name: &str) -> String {
    let words = name.split(['_', '-']).filter_map(|word| word.split_at_checked(1));
    words.map(|(first, rest)| first.to_ascii_uppercase() + rest).collect()
}

/// The label of a field, and the unit of its value.
pub(super) fn field(name: &str) -> (String, &'static str) {
    let name = name.strip_prefix("is_").unwrap_or(name);
    let with_unit = UNITS.iter().find_map(|(suffix, unit)| Some((name.strip_suffix(suffix)?, *unit)));
    let (name, unit) = with_unit.unwrap_or((name, ""));
    match (language().language, CHINESE.iter().find(|(known, _)| *known == name)) {
        (Language::Zh, Some((_, chinese))) => ((*chinese).to_owned(), unit),
        _ => (Vec::from_iter(name.split('_').map(spelled)).join(" "), unit),
    }
}

fn spelled(word: &str) -> &str {
    match word {
        "ts" => "timestamp",
        "id" => "ID",
        "isr" => "ISR",
        "elr" => "ELR",
        _ => word,
    }
}
