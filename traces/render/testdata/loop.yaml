name: run
model: toy/commit
check: [agreement]
expect:
  agreement: violated
# mc checksum fe2ae8a0a485cafc
exported: true
steps:   # The comments describe the original run.
  - do: Vote p1     # p1 is ready
  - do: Decide      # Decide
  - do: Hear p1     # Hear p1
  - do: Refuse p2   # Refuse p2
  # The next step (Again) returns to the initial state. This cycle repeats forever.
