// Runs the tasks of mc shard on Spark, with no Python on its workers:
//   RUN=/shared/run NEXT='flags of mc shard next' spark-shell -i drive.scala
// Set spark.task.cpus = --task-workers. mc is outside the JVM: on YARN and Kubernetes
// spark.executor.memoryOverhead is at least --task-memory (default 2GiB), times the number of concurrent tasks, plus 20%.
// mc is built with CGO_ENABLED=0; RUN must have the same path on all nodes. If killed, repeat the command to resume.
{
  import scala.sys.process._
  val ask = Seq("mc", "shard", "next", "--run", sys.env("RUN")) ++ sys.env.getOrElse("NEXT", "").split(" +").filter(_ != "")
  var (before, rounds, over) = (Seq[String](), 0, false)
  while (!over) {
    var lines = Seq[String]()
    val code = Process(ask) ! ProcessLogger(line => lines :+= line, line => Console.err.println(line))
    if (code != 0) sys.exit(code)
    rounds = if (lines == before) rounds + 1 else 1
    before = lines
    over = lines.isEmpty
    if (!over && rounds > 5) { Console.err.println("mc: no progress in 5 rounds:\n" + lines.mkString("\n")); sys.exit(1) }
    // NFS can hide reports for 60 s.
    if (!over && rounds > 1) Thread.sleep((sys.env.getOrElse("MC_BACKOFF", "5").toLong * 1000) << (rounds - 2))
    // Task output returns to the driver. The next round repeats a failed task.
    val sh = Seq("xargs", "-d", "\n", "-n", "1", "sh", "-c", "sh -c \"$1\" 2>&1 || echo \"$1: exit code $?\"", "sh")
    try { if (!over) sc.parallelize(lines, lines.length).pipe(sh).collect().foreach(line => Console.err.println(line)) }
    catch { case e: Exception => Console.err.println(e) }
  }
  sys.exit(0)
}
