name: known
model: FailingWalk.tla
check: [Early, Late]
expect: {Early: violated}
