"""Runs the tasks of mc shard on Spark: spark-submit drive.py RUN [flags of mc shard next]

Set spark.task.cpus = --task-workers. mc is outside the JVM: on YARN and Kubernetes
spark.executor.memoryOverhead is at least --task-memory (default 2GiB), times the number of concurrent tasks, plus 20%.
Never set spark.executor.pyspark.memory: it limits the address space, and no Go program starts then.
mc is built with CGO_ENABLED=0; RUN must have the same path on all nodes. If killed, repeat the command to resume.
"""
import os, subprocess, sys, time
from pyspark import SparkContext

def do(line):
    p = subprocess.run(line, shell=True, stderr=subprocess.PIPE, text=True, errors="replace")
    if p.returncode:
        raise RuntimeError(f"{line}: exit code {p.returncode}\n{p.stderr}")

sc = SparkContext(appName="mc shard")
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
    lines = p.stdout.splitlines()
    try:
        sc.parallelize(lines, len(lines)).foreach(do)
    except Exception as failed:  # some tasks, after Spark's own tries; what is left is told again
        print(failed, file=sys.stderr)
