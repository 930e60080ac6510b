name: high-watermark
title: High-watermark truncation loses a committed record
model: Truncation.tla
expect:
  NoDataLoss: {violated: 7}
