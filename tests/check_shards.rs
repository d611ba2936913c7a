//! `lamplight check --shard` and `lamplight merge`: merged shards equal a single run.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const CLEAN: &str = "paxos --seeds 3..14 --steps 300";
const BROKEN: &str = "raft --nodes 3 --seeds 0..5 --steps 400 --break vote_twice";

fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("shards").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    folder
}

/// Runs a shell command with `lamplight` on the path. Returns its output, its errors and its exit status.
fn sh(folder: &Path, command: &str) -> (String, String, i32) {
    let binaries = Path::new(env!("CARGO_BIN_EXE_lamplight")).parent().unwrap();
    let path = format!("{}:{}", binaries.display(), std::env::var("PATH").unwrap());
    let done =
        Command::new("sh").args(["-c", command]).env("PATH", path).current_dir(folder).output().unwrap();
    let [output, errors] = [done.stdout, done.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    (output, errors, done.status.code().unwrap())
}

fn write_shards(folder: &Path, check: &str, count: u32) {
    for index in 0..count {
        sh(folder, &format!("lamplight check {check} --shard {index}/{count} --json > {index}.json"));
    }
}

#[test]
fn merged_shards_equal_a_single_run() {
    for (name, check, status) in [("clean", CLEAN, 0), ("broken", BROKEN, 1)] {
        let folder = folder(name);
        write_shards(&folder, check, 3);
        for form in ["", "--json"] {
            let single = sh(&folder, &format!("lamplight check {check} {form}"));
            assert_eq!(single.2, status, "{single:?}");
            assert_eq!(sh(&folder, &format!("lamplight merge 2.json 0.json 1.json {form}")), single);
        }
    }
}

#[test]
fn a_merge_names_what_is_missing_or_does_not_belong() {
    let folder = folder("faulty");
    write_shards(&folder, CLEAN, 4);
    sh(&folder, &format!("lamplight check {CLEAN} --shard 0/2 --json > half.json"));
    sh(&folder, &format!("lamplight check {CLEAN} --nodes 3 --shard 1/4 --json > other.json"));
    let whole = fs::read_to_string(folder.join("1.json")).unwrap();
    fs::write(folder.join("empty.json"), "").unwrap();
    fs::write(folder.join("cut.json"), &whole[..whole.len() / 2]).unwrap();
    fs::write(folder.join("newer.json"), whole.replace("\"check_report\":1", "\"check_report\":2")).unwrap();
    fs::write(folder.join("edited.json"), whole.replace("\"runs\":3", "\"runs\":4")).unwrap();
    fs::write(folder.join("narrow.json"), whole.replace("\"job\":{", "\"job\":{\"guarantees_only\":true,"))
        .unwrap();
    for (files, error) in [
        ("0.json empty.json 2.json 3.json", "no report covers seeds 5..8 (shard 1/4)"),
        ("1.json", "no report covers seeds 3..5 (shard 0/4), 8..14 (shards 2/4 to 3/4)"),
        ("1.json half.json", "half.json (shard 0/2) and 1.json (shard 1/4) both ran seeds 5..8"),
        ("0.json 0.json", "both ran seeds 3..5"),
        ("0.json other.json", "belong to different checks: they differ in nodes"),
        ("0.json narrow.json", "they differ in guarantees_only"),
        ("cut.json", "cut.json: not a report"),
        ("newer.json", "needs a newer version"),
        ("edited.json", "the report is damaged"),
        ("empty.json", "no report"),
    ] {
        let (_, errors, status) = sh(&folder, &format!("lamplight merge {files}"));
        assert!(status == 2 && errors.contains(error), "{files}: {errors}");
    }
    assert_eq!(sh(&folder, "lamplight merge half.json 2.json 3.json").2, 0);
    assert!(sh(&folder, &format!("lamplight check {CLEAN} --shard 4/4")).1.contains("count from 0"));
}

#[test]
fn the_commands_of_the_cluster_jobs_produce_every_shard() {
    let (folder, jobs) = (folder("jobs"), Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/cluster"));
    let manifest = fs::read_to_string(jobs.join("check-job.yaml")).unwrap();
    let pod = manifest.lines().find_map(|line| line.trim().strip_prefix("- lamplight ")).unwrap();
    let task = jobs.join("check-array.sbatch");
    for index in 0..2 {
        let kubernetes = format!("CHECK='{CLEAN}' SHARDS=2 JOB_COMPLETION_INDEX={index}; lamplight {pod}");
        assert_eq!(sh(&folder, &format!("({kubernetes}) >> pods.log")).2, 0);
        let slurm = format!("SLURM_ARRAY_JOB_ID=7 SLURM_ARRAY_TASK_COUNT=2 SLURM_ARRAY_TASK_ID={index}");
        assert_eq!(sh(&folder, &format!("{slurm} sh '{}' {CLEAN}", task.display())).2, 0);
    }
    // A violation is a result. Invalid input must keep its status, on which the Job fails.
    for (check, status) in [(BROKEN, 0), ("raft --sedes 0..5", 2)] {
        let kubernetes = format!("CHECK='{check}' SHARDS=1 JOB_COMPLETION_INDEX=0; lamplight {pod}");
        assert_eq!(sh(&folder, &kubernetes).2, status);
        let slurm = "SLURM_ARRAY_JOB_ID=8 SLURM_ARRAY_TASK_COUNT=1 SLURM_ARRAY_TASK_ID=0";
        assert_eq!(sh(&folder, &format!("{slurm} sh '{}' {check}", task.display())).2, status);
    }
    let single = sh(&folder, &format!("lamplight check {CLEAN}"));
    assert_eq!(sh(&folder, "lamplight merge - < pods.log"), single);
    assert_eq!(sh(&folder, "lamplight merge check-7-*.json"), single);
}

#[test]
fn the_image_has_the_versions_of_the_workspace() {
    let (dockerfile, tag) = (include_str!("../Dockerfile"), concat!("lamplight:", env!("CARGO_PKG_VERSION")));
    assert!(dockerfile.contains(concat!("FROM rust:", env!("CARGO_PKG_RUST_VERSION"), ".")));
    assert!(dockerfile.contains(&format!("--tag {tag} ")));
    assert!(include_str!("../docs/cluster/check-job.yaml").contains(&format!("image: {tag}\n")));
}
