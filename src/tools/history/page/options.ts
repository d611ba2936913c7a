// The form for what a history does not say about itself.

import { html } from "../../../web/embed/dom.ts";
import { row, say } from "./parts.ts";
import type { Options } from "./types.ts";

/** The models of `transactions/consistency.rs` that are checked in full, apart from the default. */
const CONSISTENCY_MODELS = [
  ...["serializable", "snapshot-isolation", "repeatable-read", "consistent-view", "read-committed", "read-uncommitted"],
  ...["strong-session-serializable", "strong-session-snapshot-isolation", "strong-session-read-committed", "strong-session-read-uncommitted"],
  ...["strong-snapshot-isolation", "strong-read-committed", "strong-read-uncommitted"],
];

export function optionsForm(onchange: () => void, values?: Options) {
  const models = [
    ["", say("Automatic", "自动")],
    ["register", say("register: one value", "register：单个值")],
    ["kv", say("kv: a value for each key", "kv：每个键一个值")],
    ["list-append", say("list-append: transactions on lists", "list-append：列表事务")],
    ["rw-register", say("rw-register: transactions on registers", "rw-register：寄存器事务")],
    ["set", say("set: a grow-only set", "set：只增集合")],
    ["counter", say("counter: a sum of deltas", "counter：计数器")],
  ];
  const model = html("select", { className: "boxed" }, ...models.map(([value, label]) => html("option", { value }, label)));
  model.value = values?.model ?? "";
  const consistency = html("select", { className: "boxed" }, new Option("strict-serializable", ""), ...CONSISTENCY_MODELS.map((name) => new Option(name)));
  consistency.value = values?.consistency_models[0] ?? "";
  const initial = html("input", { type: "text", placeholder: "nil", value: values?.initial ?? "", autocomplete: "off", autocapitalize: "off", spellcheck: false });
  const ignoreNil = html("input", { type: "checkbox", checked: values?.ignore_nil_reads ?? false });
  const strictCas = html("input", { type: "checkbox", checked: values?.strict_cas ?? false });
  const fields = row(
    html("label", {}, say("Model", "模型"), model),
    html("label", {}, say("Isolation", "事务隔离级别"), consistency),
    html("label", {}, say("Initial value", "初始值"), initial),
    html("label", {}, ignoreNil, say("Ignore reads of nil", "忽略读到 nil 的操作")),
    html("label", {}, strictCas, say("A failed cas saw another value", "将 cas 失败视为值不匹配")),
  );
  const form = html("form", { onchange, onsubmit: (event) => event.preventDefault() }, fields);
  return {
    element: html("details", {}, html("summary", {}, say("Options", "选项")), form),
    read: (): Options => ({ model: model.value || null, initial: initial.value.trim() || null, ignore_nil_reads: ignoreNil.checked, strict_cas: strictCas.checked, consistency_models: consistency.value ? [consistency.value] : [] }),
    reset: () => form.reset(),
  };
}
