name: readers-and-writers
title: "Readers and writers: a writer always has exclusive access"
model: readers-and-writers
check: [writers-are-alone, one-writer, all-read]
expect:
  writers-are-alone: holds
  one-writer: holds
  all-read: {reachable: 7}
symmetry: on
