name: follower-produce
title: "A follower accepts a record from a producer"
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {IsLeader: "<- KnowsAnyLeader", MaxFences: 0}
check: none
never:
  follower-ahead: '\E r \in Replicas : Leo(r) > Leo(controller.leader)'
