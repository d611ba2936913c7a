//! Saves what somebody wants to have of a run.

use wasm_bindgen_futures::spawn_local;

use super::page::Page;
use crate::ui::ask::Ask;
use crate::ui::dom;
use crate::ui::export::{Export, Form};
use crate::ui::words;
use crate::wire::{Export as Wire, Saved};
use crate::word;

/// The most bytes that the page puts into one file; the command line writes longer ones.
const BYTES_MAX: u32 = 64_000_000;

impl Page {
    /// Saves a file, or says why not. Returns whether the page is drawn anew.
    pub(super) async fn export(&mut self, export: Export) -> bool {
        let (lang, ui) = (self.ui.lang, self.ui.clone());
        let Some(run) = &self.run else { return false };
        let (facts, state) = (run.facts(), run.state());
        let name = format!("{}-{}{}", facts.scenario.replace('/', "-"), state.cursor, export.ending());
        let what = match export {
            Export::Trace => Wire::Trace,
            Export::Shiviz(from, to) => Wire::Shiviz(from, to),
            Export::Scenario => Wire::Scenario,
            Export::Metrics => Wire::Metrics,
            Export::Mermaid(from, to) | Export::MermaidToPaste(from, to) => Wire::Mermaid(from, to),
            Export::Stage(_) => Wire::Stage,
            Export::Diagram(_) => {
                let (from_us, to_us) =
                    self.diagram.with(|diagram| diagram.window.range_us()).unwrap_or_default();
                Wire::Diagram(from_us, to_us)
            }
        };
        let saved = match what {
            Wire::Diagram(from_us, to_us) => {
                let filter = self.diagram.with(|diagram| diagram.filter()).unwrap_or_default();
                run.export_flow(from_us, to_us, filter, lang).await
            }
            what => run.export(what, BYTES_MAX, lang).await,
        };
        if run.fault().is_some() {
            return true;
        }
        let Some(Saved { text, size }) = saved else {
            let said = word!(
                lang,
                "This run is too long to export in the browser. Use the command line instead.",
                "这次运行太长，无法在浏览器中导出。请使用命令行工具。"
            );
            self.toast(said.to_owned());
            return true;
        };
        let size = size.unwrap_or_default();
        match export {
            Export::MermaidToPaste(..) => spawn_local(async move {
                let said = if dom::copy(&text).await {
                    word!(lang, "Diagram copied.", "已复制时序图。")
                } else {
                    word!(
                        lang,
                        "The browser blocked clipboard access. Save the file instead.",
                        "浏览器不允许复制，请改为保存文件。"
                    )
                };
                ui.ask(Ask::Say(said.to_owned()));
            }),
            Export::Stage(Form::Png) | Export::Diagram(Form::Png) => spawn_local(async move {
                if dom::save_as_png(&name, &text, size).await.is_none() {
                    let said = word!(
                        lang,
                        "The browser could not render the image. Save it as SVG instead.",
                        "浏览器无法绘制图片，请改存为 SVG。"
                    );
                    ui.ask(Ask::Say(said.to_owned()));
                }
            }),
            _ => drop(dom::download(&name, export.media_type(), &text)),
        }
        if dom::is_framed() && !matches!(export, Export::MermaidToPaste(..)) {
            self.toast(words::may_not_save(lang).to_owned());
            return true;
        }
        false
    }
}
