name: deleted-and-exposed
title: What was deleted is no bar to another record at its offset
about: >-
  b1 still thinks that it leads and has r2 at offset 0, where r1 is committed and then deleted. It fetches at the start of the
  new leader's log, is not told that it diverges, and joins the ISR by that fetch. Elected, it shows r2 at offset 0, and the
  others, r1 gone, take it over.
model: kafka
set:
  acks: "1"
  deletes: "1"
  planned_elections: "1"
  session_expirations: "1"
  fetch_records: "1"
  generation: "4.4"
  lag_timeouts: "0"
  max_leader_epoch: "2"
  min_insync_replicas: "1"
  records: "2"
  replicas: "3"
  session_recoveries: "1"
check: [no-uncommitted-exposure]
expect:
  no-uncommitted-exposure: {violated: 26}
steps:
  - do: Fence b1   # the session of b1 expires
  - do: Unfence b1   # b1 is unfenced
  - do: Learn b2   # b2 leads epoch 1
  - do: Produce b2 1   # b2 appends r1
  - do: Produce b1 1   # b1 appends r2
  - do: Learn b1   # b1 follows b2 in epoch 1
  - do: Learn b3   # b3 follows b2 in epoch 1
  - do: Fetch b3   # b3 fetches at 0
  - do: Respond b3   # b3 appends r1
  - do: FetchEarly b3   # b3 fetches at 1, b2 raises its high watermark to 1
  - do: DeleteRecords b2 1   # the log of b2 begins at 1
  - do: Fetch b1   # b1 fetches at 1
  - do: AlterPartition b2   # the controller decides on ISR {b1, b2, b3}
  - do: Elect b1   # b1 is elected
  - do: Learn b2   # b2 follows b1 in epoch 2
  - do: Learn b1   # b1 leads epoch 2
  - do: Fetch b2   # b2 fetches at 1
  - do: Respond b2   # b2 takes over the answer
  - do: Learn b3   # b3 follows b1 in epoch 2
  - do: Fetch b3   # b3 fetches at 1
  - do: Respond b3   # b3 takes over the answer, cuts its log to 0
  - do: Fetch b3   # b3 fetches at 0
  - do: Respond b3   # b3 appends r2
  - do: Fetch b2   # b2 fetches at 1
  - do: FetchEarly b3   # b3 fetches at 1, b1 raises its high watermark to 1
