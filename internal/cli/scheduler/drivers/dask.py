"""Runs the tasks of mc shard on Dask: DASK=tcp://HOST:8786 python drive.py RUN [flags of mc shard next]

Start workers with --nthreads = their cores / --task-workers. Dask's --memory-limit does not count mc's
processes, so leave --task-memory (default 2GiB) plus 20% free for each thread. Worker and driver see RUN under
one path and mc under one name (--program). If this script is killed, repeat the command to resume.
"""
import os, subprocess, sys, time
from dask.distributed import Client

def do(line):
    p = subprocess.run(line, shell=True, stderr=subprocess.PIPE, text=True, errors="replace")
    if p.returncode:
        raise RuntimeError(f"{line}: exit code {p.returncode}\n{p.stderr}")

if __name__ == "__main__":
    client = Client(os.environ["DASK"])
    before, rounds = "", 0
    while True:
        p = subprocess.run(["mc", "shard", "next", "--run", *sys.argv[1:]], stdout=subprocess.PIPE, text=True)
        if p.returncode or not p.stdout:
            sys.exit(p.returncode)
        before, rounds = p.stdout, rounds + 1 if p.stdout == before else 1
        if rounds > 5:
            sys.exit("mc: no progress in 5 rounds:\n" + p.stdout)
        if rounds > 1:  # NFS can hide reports for 60 s
            time.sleep(int(os.environ.get("MC_BACKOFF") or 5) << (rounds - 2))
        # Not pure: a line that comes again is to be done again, not remembered.
        for task in client.map(do, p.stdout.splitlines(), pure=False, retries=3):
            if error := task.exception():  # waits for the task
                print(error, file=sys.stderr)
