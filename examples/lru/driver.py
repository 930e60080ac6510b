"""Runs the tests that "mc tests LRU.tla --refusals -o DIR/" wrote against an OrderedDict: driver.py DIR."""

import json
import sys
from collections import OrderedDict
from pathlib import Path

from itf_py import Trace, trace_from_json


def run(name: str, test: Trace) -> None:
    cache: OrderedDict[str, int] = OrderedDict()
    size = test.states[0].values["size"]
    for step, state in enumerate(test.states):
        action = state.values["mbt::actionTaken"]
        args = {key: pick.value for key, pick in state.values["mbt::nondetPicks"]._asdict().items()}
        if action == "Add":
            cache[args["key"]] = args["value"]
        if action in ("Add", "Get") and args["key"] in cache:
            cache.move_to_end(args["key"])
        elif action == "Remove":
            cache.pop(args["key"], None)
        elif action == "Resize":
            size = args["n"]
        while len(cache) > (0 if action == "Purge" else size):
            cache.popitem(last=False)
        if action == "RemoveOldest" and cache:
            cache.popitem(last=False)
        if [list(item) for item in cache.items()] != state.values["entries"]:
            sys.exit(f"{name}, step {step}, {action}{args}: the cache has {cache}, not {state.values['entries']}")


files = sorted(Path(sys.argv[1]).glob("*.itf.json")) or sys.exit("no tests")
for file in files:
    run(file.name, trace_from_json(json.loads(file.read_bytes())))
print(f"{len(files)} tests passed")
