"""Prints what kafka-python computes, one JSON object per line. It is in Python because it calls that library."""

import json
import random
from types import SimpleNamespace

from kafka.coordinator.assignors.range import RangePartitionAssignor
from kafka.coordinator.assignors.roundrobin import RoundRobinPartitionAssignor
from kafka.partitioner.default import DefaultPartitioner, murmur2

TOPIC = "topic"


def cluster(partitions):
    """The metadata of a cluster with one topic."""
    numbers = set(range(partitions))
    return SimpleNamespace(
        topics=lambda: {TOPIC},
        partitions_for_topic=lambda _: numbers,
        available_partitions_for_topic=lambda _: numbers,
    )


def emit(**fields):
    print(json.dumps(fields, separators=(",", ":")))


draw = random.Random(1)
for length in [*range(20)] * 5:
    data = draw.randbytes(length)
    emit(bytes=list(data), murmur2=murmur2(data))

for key in [*range(50), *draw.sample(range(50, 65_536), 150)]:
    serialized = str(key).encode()
    partition = DefaultPartitioner().partition
    emit(key=key, partitions=[partition(TOPIC, key, serialized, None, None, cluster(count)) for count in range(1, 9)])

for name, assignor in [("range", RangePartitionAssignor), ("round_robin", RoundRobinPartitionAssignor)]:
    for partitions in range(1, 13):
        for size in range(1, 7):
            ids = [f"member-{place}" for place in range(size)]
            members = [
                SimpleNamespace(member_id=member, group_instance_id=None, metadata=assignor.metadata([TOPIC]))
                for member in draw.sample(ids, size)
            ]
            result = assignor.assign(cluster(partitions), members)
            owned = [[it.partition for it in result[member].partitions()] for member in ids]
            emit(assignor=name, count=partitions, members=owned)
