"""Runs tests from "mc tests --trace" on a small log: driver.py FILE...

The log decides only what a follower appends and deletes. The driver takes everything else from the model's states.
"""

import json
import sys
from dataclasses import dataclass, field
from pathlib import Path

from itf_py import State, trace_from_json, value_from_json


@dataclass
class Log:
    """The leader epoch of each record."""

    epochs: list[int] = field(default_factory=list)

    def end_of(self, epoch: int) -> int:
        return sum(e <= epoch for e in self.epochs)

    def become_follower(self, high_watermark: int) -> None:
        """Keeps the records above the high watermark, which may be committed (KIP-101)."""

    def truncate(self, leader: "Log", last_epoch: int) -> None:
        shared = max((e for e in leader.epochs if e <= last_epoch), default=last_epoch)
        del self.epochs[min(self.end_of(shared), leader.end_of(shared)) :]


def apply(logs: dict[str, Log], before: State, after: State) -> None:
    action = after.values["mbt::actionTaken"]
    args = {name: pick.value for name, pick in after.values["mbt::nondetPicks"]._asdict().items()}
    if action == "Produce":
        logs[args["l"]].epochs.append(before.values["metadata"][args["l"]].leaderEpoch)
    elif action == "Fetch" and args["delivered"]:
        follower = logs[args["f"]]
        offset = len(follower.epochs)
        follower.epochs.extend(logs[args["l"]].epochs[offset : offset + 1])
    elif action == "FetchAndTruncate":
        follower = logs[args["f"]]
        follower.truncate(logs[args["l"]], follower.epochs[-1] if follower.epochs else -1)
    elif action == "ApplyMetadata" and after.values["controller"].leader != args["r"]:
        logs[args["r"]].become_follower(before.values["hw"][args["r"]])
    elif action == "PowerFailure":
        del logs[args["r"]].epochs[len(after.values["log"][args["r"]]) :]


def run(file: Path) -> None:
    test = trace_from_json(json.loads(file.read_bytes()))
    if "log" not in test.meta.get("mc.fix", "log").split(","):
        sys.exit(f"{file}: the fix shows only in {test.meta['mc.fix']}, which this driver does not compare")
    logs = {broker: Log() for broker in test.states[0].values["log"]}
    for step, (before, after) in enumerate(zip(test.states, test.states[1:], strict=False), start=1):
        if "mc.disabled" in after.meta:
            sys.exit(f"{file}, step {step}: the code must refuse this step, but this log has no guards")
        apply(logs, before, after)
        others = [value_from_json(other["log"]) for other in after.meta.get("mc.alternatives", []) if "log" in other]
        allowed = [{broker: list(epochs) for broker, epochs in log.items()} for log in [after.values["log"], *others]]
        actual = {broker: log.epochs for broker, log in logs.items()}
        if actual not in allowed:
            sys.exit(f"{file}, step {step}, {after.values['mbt::actionTaken']}: the logs are {actual}, not {allowed[0]}")


files = [Path(name) for name in sys.argv[1:]] or sys.exit("no tests")
for file in files:
    run(file)
print(f"{len(files)} tests passed")
