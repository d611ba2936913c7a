//! Collects the families' run digests, because a test in a browser cannot read files.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=../../src/families/mod.rs");
    let mut digests = String::new();
    for family in fs::read_dir("../../src/families")? {
        let folder = family?.path().join("tests/digests");
        let Ok(files) = fs::read_dir(&folder) else { continue };
        println!("cargo::rerun-if-changed={}", folder.display());
        for file in files {
            let path = file?.path();
            let protocol = path.file_stem().unwrap_or_default().display();
            digests += &format!("# {protocol}\n{}", fs::read_to_string(&path)?);
        }
    }
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("digests.txt"), digests)?)
}
