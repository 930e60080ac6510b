name: toy-loss-run
model: toy/replicated-log
set:
  brokers: "2"
  generation: "hw-truncation"
  kills: "2"
  records: "1"
check: [committed-on-leader]
expect:
  committed-on-leader: violated
# mc checksum e1420c6f14796c16
exported: true
steps:   # The comments describe the original run.
  - do: Produce      # b1 appends m0
  - do: Fetch b2     # b2 fetches at 0
  - do: Fetch b2     # b2 fetches at 1
  - do: Kill b1      # b1 is killed
  - do: Kill b2      # b2 is killed
  - do: Restart b2   # b2 restarts
  - do: Elect b2     # b2 is elected
