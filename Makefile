# `make` alone lists what there is. A line with two hashes describes its target.

.DEFAULT_GOAL := help
.PHONY: help serve dev build cli test test-ci test-all test-rest lint generate oracles soak check-deep check-rules coverage mutants bench figure package docs-sites test-installs screenshots fmt setup clean

# The port of `make serve` and `make dev`; if it is taken, the next free one is used.
PORT ?= 8080
# The path below which `make serve` shows the page, to try a sub-path.
BASE ?= /
# Stages of `make test`, such as STAGES="fmt native"; all of them by default.
STAGES ?=
# Restricts `make serve`, `make dev`, `make test` and `make soak` to one folder of src/families/, such as FAMILY=raft.
# `make package` and `make cli` take several.
FAMILY ?=
export FAMILY
# Protocols of `make check-deep` and `make check-rules`; all of them by default.
PROTOCOLS ?=
# Hosts of `make docs-sites`; all of them by default.
HOSTS ?=
# The protocol of `make figure`.
PROTOCOL ?= raft

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

serve: ## Serve a preview on loopback as soon as Raft is built, and build the other protocols behind it
	@exec scripts/serve --port $(PORT) --base $(BASE)

dev: setup ## The same with an incremental build that follows your edits (FAMILY=raft builds one family)
	@exec scripts/serve --dev --port $(PORT) --base $(BASE)

build: setup ## Build the release page into dist/, for any static host and any sub-path
	@scripts/build

cli: ## Build a command line with only Raft, Paxos, 2PC and hashing (FAMILY="zab queue" adds families)
	@scripts/cli $(FAMILY)

test: ## Test the shared crates, Raft, Paxos, 2PC and hashing, natively and in a browser (STAGES=native and FAMILY=zab select)
	@scripts/test $(STAGES)

lint: ## Run every linter, formatter check and type checker
	@scripts/test --lint $(STAGES)

test-all: ## Run every check that must pass, the linters included
	@scripts/test --all $(STAGES)

test-ci: ## Run what CI runs after test: the linters, the compatibility tests, and the other tests of the core and the widget
	@scripts/test --ci $(STAGES)

test-rest: ## Run the checks of test-all that test leaves out
	@scripts/test --rest $(STAGES)

soak: ## Run test-all with the long tests, and each end-to-end test in all its languages and ways
	@SOAK=1 scripts/test --all $(STAGES)

generate: ## Rewrite the files that are generated from the Rust code (catalogue, schema, TypeScript types)
	@scripts/generate

oracles: ## Run real Redis, etcd, ZooKeeper, HDFS, nginx and others on loopback and record the transcripts that the tests compare with
	@scripts/oracles

check-deep: ## Put every protocol through 200,000 seeds at each of four sizes, then check-rules (hours; SEEDS, NODES, PROTOCOLS split it)
	@scripts/check-deep $(PROTOCOLS)
	@[ -n "$(SEEDS)$(NODES)" ] || scripts/check-rules $(PROTOCOLS)

check-rules: ## Break each rule of each protocol in turn, and say which seeds find it
	@scripts/check-rules $(PROTOCOLS)

coverage: ## Measure which lines of protocol code the checker reaches (FAMILY=raft measures one family)
	@scripts/coverage

mutants: ## Plant random bugs in protocol code and count those that the checker finds (MINUTES=60 limits the time)
	@scripts/mutants

bench: setup ## Measure speed, memory, frame rate and sizes
	@scripts/bench

figure: ## Write one file for other pages, target/lamplight-raft.js (PROTOCOL=paxos and so on for the others)
	@scripts/figure $(PROTOCOL)

package: setup ## Write the npm package to target/package/ (FAMILY="raft paxos" writes target/partial-package/)
	@scripts/build $(FAMILY)
	@scripts/package $(if $(FAMILY),--partial)

# These need the whole package.
docs-sites test-installs screenshots: override FAMILY =

docs-sites: package ## Step a figure in every bundler, site generator and framework, and in WebKit (HOSTS="bundlers mdbook" selects)
	@scripts/docs-sites $(HOSTS)

test-installs: package ## Install from the tarball, with npm from Git and with cargo from Git, and step a cluster in each
	@scripts/test-installs

screenshots: package ## Retake the screenshots that the documentation displays
	@scripts/setup-tests
	@node scripts/screenshots.mjs dist

fmt: ## Format the code
	@cargo fmt --all

setup: ## Only install what the build needs and the machine lacks
	@scripts/setup

clean: ## Remove what was built; the tools in .tools/ stay
	@cargo clean
	@rm -rf dist
