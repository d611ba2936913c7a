//! No command destroys its input or one of its outputs, and a file's content matches its extension.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

const SCRIPT: &str = "protocol raft\nnodes 3\nwait 400ms\n";

/// A new folder with the script as `story.txt`.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("cli_files").join(name);
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(folder.join("sub")).unwrap();
    fs::write(folder.join("story.txt"), SCRIPT).unwrap();
    folder
}

/// The exit status and standard error. Standard input is the script's file.
fn lamplight(folder: &Path, arguments: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    command.args(arguments.split(' ')).current_dir(folder).stdout(Stdio::null());
    let done = command.stdin(File::open(folder.join("story.txt")).unwrap()).output().unwrap();
    (done.status.code().unwrap(), String::from_utf8(done.stderr).unwrap())
}

#[track_caller]
fn assert_refused(folder: &Path, arguments: &str, cause: &str) {
    let entries = || fs::read_dir(folder).unwrap().count();
    let before = entries();
    let (status, said) = lamplight(folder, arguments);
    assert!(status == 2 && said.contains(cause), "{arguments}: {status}, {said}");
    assert_eq!(fs::read_to_string(folder.join("story.txt")).unwrap(), SCRIPT, "{arguments}");
    assert_eq!(entries(), before, "{arguments}");
}

#[test]
fn an_output_is_never_the_input() {
    let folder = folder("input");
    fs::hard_link(folder.join("story.txt"), folder.join("twin")).unwrap();
    for command in [
        "render story.txt --step 5 --output",
        "render - --step 5 --output",
        "export story.txt --format trace --output",
        "explain story.txt --step 5 --output",
        "run story.txt --trace",
        "run story.txt --metrics",
        "distribution story.txt --seeds 1 --until n1.up --csv",
        "distribution story.txt --seeds 1 --until n1.up --svg",
    ] {
        for output in ["story.txt", "sub/../story.txt", "twin"] {
            assert_refused(&folder, &format!("{command} {output}"), "the command's input");
        }
    }
    assert_refused(&folder, "lab echo --tape story.txt -- python3 story.txt", "the command's input");
    assert_refused(&folder, "test -w echo --bin story.txt --tape ./story.txt", "the command's input");
}

#[test]
fn two_outputs_never_share_a_destination() {
    let folder = folder("outputs");
    for flags in [
        "--trace f --metrics f",
        "--trace f --metrics sub/../f",
        "--trace - --metrics -",
        "--narrate --trace -",
    ] {
        assert_refused(&folder, &format!("run story.txt {flags}"), "writes there too");
    }
    assert_refused(&folder, "distribution story.txt --until n1.up --csv f --svg ./f", "writes there too");
    for _ in 0..2 {
        assert_eq!(lamplight(&folder, "run story.txt --trace f --metrics g"), (0, String::new()));
    }
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("new", folder.join("link")).unwrap();
        assert_refused(&folder, "run story.txt --trace link --metrics new", "writes there too");
        assert_eq!(lamplight(&folder, "run story.txt --trace /dev/null --metrics /dev/null").0, 0);
    }
}

#[test]
fn a_file_has_the_content_that_its_extension_names() {
    let folder = folder("extensions");
    assert_refused(&folder, "render story.txt --step 5 --output s.PNG", "writes SVG");
    assert_refused(&folder, "export story.txt --format diagram --output s.pdf", "writes SVG");
    assert_refused(&folder, "export story.txt --format stage --output s.json", "writes SVG");
    assert_refused(&folder, "distribution story.txt --until n1.up --svg s.png", "writes SVG");
    assert_refused(&folder, "explain story.txt --step 5 --output s.svg", "not an image");
    assert_refused(&folder, "export story.txt --format scenario --output s.lamp", "a script");
    assert_eq!(lamplight(&folder, "explain story.txt --step 5 --format svg --output s.svg").0, 0);
}
