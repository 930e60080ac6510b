name: known
model: FailingReplay.tla
check: [Early, Late]
expect: {Early: violated}
