// Package windows explains a partition's INFO-level logs with the Kafka model.
//
// The model has few epochs and records, so the package splits the history into
// windows. A window starts where the ISR is full and every replica is in the
// current leader epoch, which is the model's initial state after renumbering.
// Each model record stands for the records between two logged offsets.
//
// A window is explained if some run of the model
//
//   - passes through the logged leaders, ISRs, ELRs and replica sets in order,
//   - has the logged leader epochs, except in ZooKeeper mode, where the
//     controller also increments the epoch for changes that keep the leader,
//   - gives each broker its logged role changes, restarts and truncations, in
//     order and with the logged log end offsets, and
//   - commits the records below each logged high watermark.
//
// Epochs order the events of different nodes. Produce requests, fetches and
// session expiries are inferred, so the run is one of several possible runs.
//
// The search is incomplete, and its failure proves nothing. Only the rules in
// contradiction.go report that the logs contradict the protocol.
//
// # Limits
//
// A window can have at most 5 brokers, 7 leader epochs, 20 distinct offsets and 500
// changes. A larger window is reported as "not modelled". By default, the search
// explores at most 200,000 states across all windows; mc validate --places changes that
// limit. These limits do not affect the data-loss verdict.
package windows
