# An image with the `lamplight` command and a shell, for docs/cluster/check-job.yaml. Tag it with the version in Cargo.toml:
#
#   docker build --tag lamplight:0.5.0 .
#   docker run --rm lamplight:0.5.0 check raft --seeds 0..100
FROM rust:1.95.0-slim-bookworm AS build
WORKDIR /lamplight
COPY . .
RUN cargo build --locked --profile optimized --bin lamplight

FROM debian:bookworm-slim
COPY --from=build /lamplight/target/optimized/lamplight /usr/local/bin/lamplight
# The user `nobody`. Kubernetes can verify `runAsNonRoot` only for a numeric ID.
USER 65534:65534
ENTRYPOINT ["lamplight"]
