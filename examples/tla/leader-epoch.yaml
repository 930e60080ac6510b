name: leader-epoch
title: Leader epoch truncation keeps every committed record
model: Truncation.tla
set: {UseLeaderEpoch: "TRUE"}
expect:
  NoDataLoss: holds
