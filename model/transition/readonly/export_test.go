package readonly

const WatchedCalls = watchedCalls

var IsForeign = isForeign
