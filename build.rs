//! Collects the glossaries of the registered families from their folders.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// Reads a file, and reruns this script when it changes.
fn read(path: &Path) -> io::Result<String> {
    println!("cargo::rerun-if-changed={}", path.display());
    fs::read_to_string(path)
}

/// The entries of a folder in a fixed order. A missing folder has none.
fn entries(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> =
        fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn stem(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let list = read(Path::new("src/families/mod.rs"))?;
    let mut families = entries(Path::new("src/families"));
    families.retain(|folder| list.contains(&format!("lamplight_{}::", stem(folder).replace('-', "_"))));

    for name in ["glossary.en.md", "glossary.zh.md"] {
        let mut parts = vec![read(&Path::new("static/lessons").join(name))?];
        for file in
            families.iter().map(|family| family.join("lessons").join(name)).filter(|file| file.exists())
        {
            parts.push(read(&file)?);
        }
        fs::write(out.join(name), parts.join("\n"))?;
    }
    Ok(())
}
