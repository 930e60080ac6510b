----------------------------- MODULE KafkaTrace -----------------------------
(* Checks that a log of events is a behavior of KafkaReplication.           *)
(*                                                                          *)
(* Each line of the log names an event and a broker, and has the broker's   *)
(* log end offset and high watermark after the event. The checker infers    *)
(* the other variables. The environment variable TRACE selects another log. *)
EXTENDS KafkaReplication, Json, IOUtils

Events == ndJsonDeserialize(IF "TRACE" \in DOMAIN IOEnv THEN IOEnv.TRACE ELSE "KafkaTrace.ndjson")

VARIABLE line  \* the position of the next event
entry == Events[line]

\* The next event has this name, and the step is the given action.
Logged(name, action) ==
  /\ line <= Len(Events)
  /\ entry.event = name
  /\ action
  /\ Len(log'[entry.broker]) = entry.leo
  /\ hw'[entry.broker] = entry.hw
  /\ line' = line + 1

ProduceEvent  == Logged("produce", Produce(entry.broker))
FetchEvent    == Logged("fetch", Fetch(entry.broker, entry.leader, TRUE))
TruncateEvent == Logged("truncate", FetchAndTruncate(entry.broker, entry.leader))
MetadataEvent == Logged("metadata", ApplyMetadata(entry.broker))
CrashEvent    == Logged("crash", Crash(entry.broker))
FenceEvent    == Logged("fence", Fence(entry.broker))
RestartEvent  == Logged("restart", Restart(entry.broker))

TraceInit == Init /\ line = 1
TraceNext == ProduceEvent \/ FetchEvent \/ TruncateEvent \/ MetadataEvent \/ CrashEvent \/ FenceEvent \/ RestartEvent

\* Some behavior has a step for every event.
Accepted == TLCGet("stats").diameter = Len(Events) + 1
=============================================================================
