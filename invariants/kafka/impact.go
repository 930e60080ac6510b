package kafka

import "mc/model"

// What a broken claim means to whoever writes to a partition and reads it.
const (
	ackedLost     = "acknowledged record lost"
	committedLost = "committed record lost or diverging"
	readGone      = "read and later gone"
	readTwice     = "read twice or out of order"
	ackedOneLost  = "acks=1 record lost"
	unavailable   = "unavailable"
	refused       = "refused"
	delayed       = "slow"
	inside        = "internal only"
)

// Impacts are the consequences, the worst first.
var Impacts = model.Impacts{
	{Name: ackedLost, Doc: "A record that was acknowledged with acks=all is lost."},
	{Name: committedLost, Doc: "A committed record is lost, or replicas hold different records at its offset."},
	{Name: readGone, Doc: "A consumer read a record that later reads no longer return."},
	{Name: readTwice, Doc: "A consumer receives a record twice or out of order."},
	{Name: ackedOneLost, Doc: "A record that was acknowledged with acks=1 is lost, which Kafka allows."},
	{Name: unavailable, Doc: "The partition has no leader, a broker halts, or clients stop getting responses."},
	{Name: refused, Doc: "The leader rejects a producer's write."},
	{Name: delayed, Doc: "No data is lost, but an operation is delayed or an offset temporarily goes backward."},
	{Name: inside, Doc: "Internal broker state is inconsistent. Clients are affected only if another property is also violated."},
}

// impacts are those of the properties by name.
var impacts = map[string]string{
	"committed-on-leader":       committedLost,
	"acked-all-never-lost":      ackedLost,
	"committed-somewhere":       committedLost,
	"committed-stable":          committedLost,
	"never-truncates-committed": inside,

	"hw-within-maximal-isr":    inside,
	"hw-within-controller-isr": inside,
	"hw-within-eligible":       inside,
	"hw-within-local-isr":      inside,
	"strong-isr":               inside,

	"every-hw-within-isr":         inside,
	"every-hw-within-running-isr": inside,

	"hw-within-recorded":         inside,
	"leader-hw-monotone":         inside,
	"leader-hw-behind-committed": inside,
	"follower-hw-within-log":     inside,
	"follower-hw-monotone":       inside,
	"hw-needs-min-isr":           inside,

	"log-matching-below-hw":   committedLost,
	"no-uncommitted-exposure": readGone,
	"epoch-cache-matches-log": inside,
	"log-epochs-monotone":     inside,
	"recovered-is-durable":    inside,

	"log-start-within-hw":      inside,
	"hw-not-below-log-start":   inside,
	"log-start-within-log":     inside,
	"full-truncation-needed":   delayed,
	"remote-matches-committed": committedLost,
	"history-has-no-hole":      committedLost,
	"hw-position-known":        unavailable,
	"log-start-monotone":       inside,

	"remote-leo-sound":      inside,
	"isr-recorded-sound":    inside,
	"remote-prefix-matches": inside,
	"isr-within-maximal":    inside,
	"single-pending":        inside,
	"one-leader-per-epoch":  inside,
	"append-needs-min-isr":  inside,

	"leader-in-isr":                 inside,
	"isr-non-empty":                 inside,
	"fenced-not-in-isr":             inside,
	"epochs-monotone":               inside,
	"epoch-bumped-only-when-needed": inside,
	"stale-proposal-rejected":       inside,
	"reassignment-ends-in-sync":     inside,
	"partition-offline":             unavailable,

	"elr-well-formed":          inside,
	"elr-complete":             inside,
	"unclean-restart-excluded": inside,

	"consumer-repeatable":    readGone,
	"latest-offset-monotone": delayed,
	"ack-implies-copies":     inside,
	"ack-is-own-record":      inside,
	"wait-belongs-to-leader": inside,
	"no-duplicate-committed": readTwice,
	"sequence-in-order":      readTwice,
	"after-append-reachable": refused,
	"produce-refused":        refused,
	"acked-one-lost":         ackedOneLost,
	"reader-not-reset":       readTwice,
	"reader-misses-nothing":  committedLost,
	"preferred-in-sync":      inside,
	"open-has-owner":         delayed,

	"pending-change-under-way":   delayed,
	"stale-leader-has-news":      delayed,
	"hw-raised-when-possible":    delayed,
	"hw-waits-only-for-eligible": delayed,
	"epoch-start-fixed":          delayed,
	"newcomer-caught-up":         delayed,
	"newcomer-not-alone-behind":  delayed,
	"removes-only-laggards":      delayed,
	"divergence-shrinks":         delayed,
	"fetcher-alive":              delayed,
	"nobody-halts":               unavailable,

	"offline-heals":         unavailable,
	"follower-catches-up":   delayed,
	"joins-isr":             delayed,
	"pending-resolves":      delayed,
	"produce-answered":      unavailable,
	"isr-stabilises":        delayed,
	"isr-settles":           delayed,
	"fetcher-joins-isr":     delayed,
	"hw-advances":           unavailable,
	"broker-recovers":       unavailable,
	"follower-hw-converges": delayed,
	"shutdown-completes":    delayed,
	"reader-advances":       unavailable,
	"lso-advances":          unavailable,
	"elr-recovers":          unavailable,
}
