//! The options of `wasm-bindgen` that Trunk and Lamplight's scripts use, with the same output.

use std::error::Error;

use lexopt::{Arg, Parser, ValueExt};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    // The command's defaults differ from the library's.
    bindgen.typescript(true).omit_default_module_path(false);
    let mut out_dir = None;
    let mut parser = Parser::from_env();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("version") => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            Arg::Long("target") => match parser.value()?.string()?.as_str() {
                "web" => bindgen.web(true)?,
                other => return Err(format!("The target {other} needs the full wasm-bindgen-cli.").into()),
            },
            Arg::Long("out-dir") => {
                out_dir = Some(parser.value()?);
                continue;
            }
            Arg::Long("out-name") => bindgen.out_name(&parser.value()?.string()?),
            Arg::Long("no-typescript") => bindgen.typescript(false),
            Arg::Long("remove-name-section") => bindgen.remove_name_section(true),
            Arg::Value(input) => bindgen.input_path(input),
            other => return Err(other.unexpected().into()),
        };
    }
    Ok(bindgen.generate(out_dir.ok_or("--out-dir is missing.")?)?)
}
