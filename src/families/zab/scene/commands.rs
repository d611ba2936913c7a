//! Requests as a person types them, in the style of ZooKeeper's shell.

use lamplight_scene::model::Prompt;
use lamplight_scene::{Lang, say, word};

use crate::protocol::{DATA_BYTES_MAX, PATH_BYTES_MAX, Request};

pub(super) fn text(request: &Request) -> String {
    let flag = |is_set: &bool, flag: &'static str| if *is_set { flag } else { "" };
    let version = |version: &Option<u32>| version.map_or(String::new(), |version| format!("-v {version} "));
    let text = match request {
        Request::Create { path, data, ephemeral, sequential } => {
            format!("create {}{}{path} {data}", flag(ephemeral, "-e "), flag(sequential, "-s "))
        }
        Request::Delete { path, version: expected } => format!("delete {}{path}", version(expected)),
        Request::SetData { path, data, version: expected } => {
            format!("set {}{path} {data}", version(expected))
        }
        Request::GetData { path, watch } => format!("get {}{path}", flag(watch, "-w ")),
        Request::Exists { path, watch } => format!("exists {}{path}", flag(watch, "-w ")),
        Request::GetChildren { path, watch } => format!("ls {}{path}", flag(watch, "-w ")),
        Request::Sync => "sync".to_owned(),
        Request::Close => "close".to_owned(),
    };
    text.trim_end().to_owned()
}

fn next_word<'a>(rest: &mut &'a str) -> &'a str {
    let (word, after) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
    *rest = after.trim_start();
    word
}

fn read(mut rest: &str) -> Option<Request> {
    let verb = next_word(&mut rest);
    let (mut ephemeral, mut sequential, mut watch, mut version) = (false, false, false, None);
    while rest.starts_with('-') {
        match (verb, next_word(&mut rest)) {
            ("create", "-e") => ephemeral = true,
            ("create", "-s") => sequential = true,
            ("get" | "exists" | "ls", "-w") => watch = true,
            ("set" | "delete", "-v") => version = Some(next_word(&mut rest).parse().ok()?),
            _ => return None,
        }
    }
    let word = next_word(&mut rest);
    let path = word.into();
    Some(match (verb, word, rest) {
        ("sync", "", _) => Request::Sync,
        ("close", "", _) => Request::Close,
        (_, "", _) => return None,
        ("create", _, data) => Request::Create { path, data: data.into(), ephemeral, sequential },
        ("set", _, data) => Request::SetData { path, data: data.into(), version },
        ("delete", _, "") => Request::Delete { path, version },
        ("get", _, "") => Request::GetData { path, watch },
        ("exists", _, "") => Request::Exists { path, watch },
        ("ls", _, "") => Request::GetChildren { path, watch },
        _ => return None,
    })
}

/// Whether a flag follows the path. ZooKeeper's shell would read it as a flag, so it must not silently become data.
fn has_flag_in_data(request: &Request) -> bool {
    match request {
        Request::Create { data, .. } => data.split_whitespace().any(|word| matches!(word, "-e" | "-s")),
        Request::SetData { data, .. } => data.split_whitespace().any(|word| word == "-v"),
        _ => false,
    }
}

pub(super) fn parse(text: &str, lang: Lang) -> Result<Request, String> {
    const FORMS: &str = "create [-e] [-s] PATH [DATA], set [-v VERSION] PATH DATA, delete [-v VERSION] PATH, \
                         get [-w] PATH, exists [-w] PATH, ls [-w] PATH, sync, close";
    match read(text.trim()) {
        Some(request) if has_flag_in_data(&request) => Err(say!(
            lang,
            "Flags come before the path, as in “create -e /a”. Put quotes around data that looks like a flag.",
            "选项应写在路径之前，例如“create -e /a”。形似选项的数据请加引号。"
        )),
        Some(request) if request.is_valid() => Ok(request),
        Some(_) => Err(say!(
            lang,
            "A path looks like /a/b and has at most {PATH_BYTES_MAX} bytes. Data has at most {DATA_BYTES_MAX} bytes.",
            "路径形如 /a/b，最多 {PATH_BYTES_MAX} 字节；数据最多 {DATA_BYTES_MAX} 字节。"
        )),
        None => Err(say!(lang, "Enter one of: {FORMS}.", "请输入以下命令之一：{FORMS}。")),
    }
}

pub(super) fn prompts(lang: Lang) -> Vec<Prompt> {
    let prompts = [
        (word!(lang, "create a znode", "创建 znode"), "create /a 1"),
        (word!(lang, "set its data", "写入数据"), "set /a 2"),
        (word!(lang, "read and watch it", "读取并监视"), "get -w /a"),
        (word!(lang, "create an ephemeral sequential znode", "创建临时顺序 znode"), "create -e -s /lock-"),
        (word!(lang, "list and watch children", "列出并监视子节点"), "ls -w /"),
        (word!(lang, "catch up with the leader", "追上领导者"), "sync"),
        (word!(lang, "close the session", "关闭会话"), "close"),
    ];
    prompts.map(|(label, example)| Prompt { label: label.to_owned(), example: example.to_owned() }).into()
}
