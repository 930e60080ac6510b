name: known
model: FailingCounterexample.tla
check: [Early, Late]
expect: {Early: violated}
