package kafka

import (
	"slices"

	"mc/model"
)

// glossary defines the terms of Kafka's documentation. Each picture is the last state of a
// script in specs/glossary.
var glossary = []model.Term{
	{Names: []string{"partition", "log", "partition log"}, See: []string{"replicas"},
		Sentence: "A partition is an ordered sequence of records, and a log is one replica's copy of that sequence on disk.",
		Picture:  picture("logs", "The partition has three logs; the logs of b2 and b3 are prefixes of b1's log."),
		Doc:      "Only one partition is modeled. Other partitions affect the modeled partition only when they share its fetcher thread or its disk.",
	},
	{Names: []string{"offset"}, See: []string{"log-matching-below-hw", "LEO"},
		Sentence: "An offset is a record's position in the log, and is the same on every replica.",
		Picture:  picture("logs", "The numbers above the logs are offsets. Record \"c\" has offset 2 on every replica that fetches it."),
	},
	{Names: []string{"replica", "replication factor", "replication.factor", "default.replication.factor"},
		See:      []string{"replicas"},
		Sentence: "A replica is one broker's copy of a partition, and the replication factor is the number of replicas.",
		Picture:  picture("logs", "The replication factor is 3: brokers b1, b2 and b3 each have a replica."),
		Doc: "The constant `replicas` sets the replication factor. By default, every broker has a replica. To let a " +
			"reassignment move replicas between brokers, set `reassignment=process`.",
	},
	{Names: []string{"leader", "follower", "leader and follower"},
		See:      []string{"one-leader-per-epoch", "Learn"},
		Sentence: "The leader is the replica that accepts writes and serves fetches, and the followers copy its log.",
		Picture:  picture("logs", "The label next to each broker shows whether that broker considers itself leader or follower. The line labeled \"controller\" shows which broker was really elected.", "leader"),
	},
	{Names: []string{"LEO", "log end offset"}, See: []string{"remote-leo-sound"},
		Sentence: "The log end offset (LEO) is the offset at which a replica will append its next record.",
		Picture: picture("logs", "The LEOs of b1, b2 and b3 are 3, 2 and 1. Leader b1 learns a follower's LEO only when that follower sends its "+
			"next fetch. In the diagram, b1 therefore still believes that b2's LEO is 1 and b3's LEO is 0.", "LEO of"),
		Doc: "Each broker has its own LEO, and the leader also records an LEO for each follower.",
	},
	{Names: []string{"HW", "high watermark"},
		See:      []string{"update_hw_after_isr_change", "strict_min_isr_hw", "hw-within-maximal-isr"},
		Sentence: "The high watermark (HW) is the offset below which records are committed and visible to consumers.",
		Picture: picture("the-high-watermark", "Leader b1's high watermark is 1 because the slowest follower, b3, has only one record. Record \"b\" is in "+
			"only two logs and is not committed.", "LEO of"),
		Doc: "The leader computes the high watermark, and followers learn it from fetch responses.",
	},
	{Names: []string{"committed", "committed record"},
		See:      []string{"committed-on-leader", "committed-somewhere"},
		Sentence: "A record is committed once the leader's high watermark passes it; a committed record should survive the loss of any one replica.",
		Picture:  picture("the-high-watermark", "The leader commits record \"a\" after learning that all three replicas have it. Record \"b\" is not committed yet, although b2 has it too.", "committed"),
	},
	{Names: []string{"ISR", "in-sync replicas"}, See: []string{"isr_update", "KIP-497"},
		Sentence: "The in-sync replicas (ISR) are the leader and its caught-up followers; a record is committed only when every ISR member has it.",
		Picture:  picture("the-isr", "Follower b3 never fetched, so leader b1 removed it from the ISR. The high watermark then advanced to 1, because both remaining members, b1 and b2, have record \"a\".", "ISR", "partition epoch", "LEO of"),
		Doc:      "The controller and the leader each keep a copy of the ISR, and the copies can differ temporarily.",
	},
	{Names: []string{"maximal ISR", "maximalIsr"}, See: []string{"hw-within-maximal-isr"},
		Sentence: "The maximal ISR is the current ISR plus any followers that the leader has asked the controller to add.",
		Picture:  picture("the-maximal-isr", "The leader commits a record only when every member of the maximal ISR has it. Here b3 is joining the ISR and lacks record \"b\", so the high watermark stays at 1.", "ISR", "pending", "maximal ISR", "LEO of", "AlterPartition"),
	},
	{Names: []string{"min.insync.replicas", "min ISR", "min insync replicas"},
		See:      []string{"min_insync_replicas", "strict_min_isr_hw", "append-needs-min-isr"},
		Sentence: "The min.insync.replicas setting is the smallest ISR size at which the leader accepts acks=all writes.",
		Picture:  picture("min-insync-replicas", "The ISR has 1 member, but min.insync.replicas is 2. The leader therefore rejected record \"b\", which was sent with acks=all and is not in any log. The leader accepted record \"c\", which was sent with acks=1. Since Kafka 3.7, the high watermark does not advance while the ISR is too small, so consumers cannot read record \"c\" yet.", "ISR", "ELR"),
		Doc:      "The constant min_insync_replicas sets this minimum for the controller and the brokers. To model brokers that disagree with the controller about the minimum, also set broker_min_insync_replicas.",
	},
	{Names: []string{"acks", "acks=1", "acks=all", "acks=0", "acks=-1"},
		See:      []string{"acks-one-lost-acks-all-kept", "track_acks"},
		Sentence: "The acks setting tells a producer to wait for no broker (acks=0), for the leader (acks=1) or for every ISR member (acks=all or -1).",
		Picture:  picture("acks", "Only the leader has records \"a\" and \"b\". The leader has acknowledged record \"a\", which was sent with acks=1. Record \"b\" was sent with acks=all, so the leader waits for the followers before acknowledging it.", "acked", "acked with acks=1", "waiting"),
	},
	{Names: []string{"acknowledged", "acked"}, See: []string{"acked-all-never-lost", "acked-one-lost"},
		Sentence: "A record is acknowledged when the leader reports success to the producer.",
		Picture:  picture("an-acknowledgement", "With acks=all, the leader acknowledges record \"a\" only after both followers have it. With acks=1, the leader would not wait for followers.", "committed", "acked"),
	},
	{Names: []string{"leader epoch"}, See: []string{"one-leader-per-epoch", "fence_fetch"},
		Sentence: "The leader epoch is a counter that increases with each leader change, so that brokers can reject stale requests.",
		Picture:  picture("leader-epochs", "Each record stores its leader epoch. Leader b1 wrote record \"a\" in epoch 0, and leader b2 wrote record \"b\" in epoch 1. Broker b1 is now down and has not learned of epoch 1.", "leader epoch", "epochs"),
	},
	{Names: []string{"partition epoch", "zkVersion", "partitionEpoch"},
		See: []string{"stale-proposal-rejected", "isr_update"},
		Sentence: "The partition epoch is a counter that increases with each leader or ISR change, so that the controller can reject requests based " +
			"on stale state.",
		Picture: picture("the-isr", "The ISR shrink raised the partition epoch from 0 to 1 and left the leader epoch unchanged.",
			"partition epoch", "leader epoch"),
		Doc: "The partition epoch is named `Version` in mc's Go source code.",
	},
	{Names: []string{"broker epoch", "incarnation"}, See: []string{"isr_join_checks_broker_epoch", "KIP-903"},
		Sentence: "The broker epoch is a number that changes each time a broker registers, so that the controller can detect restarts.",
		Picture:  picture("broker-epochs", "Broker b3 has restarted and registered with a new broker epoch. It stays out of the ISR until it catches up.", "broker epoch of", "ISR"),
		Doc:      "The broker epoch is named `Incarnation` in mc's Go source code.",
	},
	{Names: []string{"epoch cache", "leader-epoch-checkpoint", "leader epoch cache"},
		See:      []string{"epoch-cache-matches-log", "truncation-offset"},
		Sentence: "The epoch cache lists the start offset of each leader epoch in a replica's log; Kafka uses the cache to find where two logs diverge.",
		Picture: picture("leader-epochs", "The diagram shows each cache entry as epoch:offset. On b2, epoch 0 starts at offset 0 and epoch 1 starts at offset 1."+
			" The caches of b1 and b3 have no entry for epoch 1 yet.", "epochs"),
	},
	{Names: []string{"truncation", "truncate"},
		See:      []string{"truncation-offset", "never-truncates-committed", "KIP-101"},
		Sentence: "Truncation deletes records from the end of a follower's log to make that log match the leader's.",
		Picture: picture("truncation", "Leader b2 reported that epoch 0 ends at offset 1, so b1 deleted the uncommitted "+
			"record \"b\" at offset 1.", "epochs", "committed"),
	},
	{Names: []string{"legacy mode", "legacy", "legacy truncation", "high-watermark truncation"},
		See:      []string{"epoch mode", "hw-truncation", "kip-101-data-loss"},
		Sentence: "In legacy mode, a follower truncates its log to its own high watermark, which can delete committed records.",
		Picture:  picture("the-high-watermark", "A follower learns the high watermark one fetch after the leader. In legacy mode, a follower that restarts deletes every record after its own mark."),
		Doc: "Kafka worked this way before KIP-101. mc compare checks this mode, which is today's Kafka with only that rule (truncation=fenced-high-watermark). " +
			"The protocol version hw-truncation also lacks every later fix. In the TLA+ module KafkaReplication, this mode sets EpochTruncation = FALSE.",
	},
	{Names: []string{"epoch mode", "epoch", "epoch truncation", "leader epoch truncation"},
		See:      []string{"legacy mode", "leader epoch", "KIP-101", "kip-101-fixed"},
		Sentence: "In epoch mode, a follower uses leader epochs to find where its log diverges from the leader's, and truncates only there.",
		Picture:  picture("truncation", "Leader b2 reported that epoch 0 ends at offset 1, so b1 kept record \"a\" and deleted only the uncommitted record \"b\".", "epochs"),
		Doc: "KIP-101 introduced this mode. mc compare checks this mode. The protocol version kip-101 also lacks every later fix. " +
			"In the TLA+ module KafkaReplication, this mode sets EpochTruncation = TRUE.",
	},
	{Names: []string{"divergence", "diverging logs", "log divergence"},
		See:      []string{"log-matching-below-hw", "different-records-at-one-offset"},
		Sentence: "Two logs diverge when they hold different records at the same offset.",
		Picture: picture("divergence", "At offset 1, b1 has record \"b\" and b2 has record \"c\". Neither record is committed. When b1 learns that b2 is the "+
			"new leader, b1 will replace record \"b\" with record \"c\". No committed data is lost here, because the logs differ "+
			"only above the high watermark.", "committed"),
	},
	{Names: []string{"controller"}, See: []string{"single_controller", "AlterPartition"},
		Sentence: "The controller is the node that elects partition leaders and manages the ISR.",
		Picture:  picture("the-elr", "The line labeled \"controller\" shows the partition's current leader, epochs and ISR. A broker's copy of that state can be out of date, as b1's copy of the ISR is here. In ZooKeeper mode, the controller is one of the brokers. In KRaft mode, a separate quorum acts as the controller. Kafka 4.0 and later support only KRaft.", "leader", "leader epoch", "partition epoch", "ISR", "ELR", "last known", "fenced"),
	},
	{Names: []string{"AlterPartition", "AlterIsr", "AlterPartition request"},
		See:      []string{"KIP-497", "isr_update", "pending-change-under-way"},
		Sentence: "AlterPartition is the request that a leader sends to the controller to change the ISR.",
		Picture: picture("an-alter-partition-request", "b1 has asked to remove b3 from the ISR. Until the controller responds, b1 cannot commit records that b3 lacks. Before Kafka 2.7 (KIP-497), leaders wrote ISR changes directly to ZooKeeper.",
			"ISR", "pending", "maximal ISR", "AlterPartition"),
	},
	{Names: []string{"fencing", "fenced"}, See: []string{"fence_fetch", "fenced-not-in-isr"},
		Sentence: "Fencing means either taking a broker out of service when its session expires, or rejecting a request that has " +
			"an old epoch.",
		Picture: picture("fencing", "b3 is running but unresponsive. The controller has fenced b3, so it is out of the ISR "+
			"and cannot be elected.", "fenced", "ISR", "partition epoch"),
	},
	{Names: []string{"session", "broker session"},
		See:      []string{"session_expirations", "session-fence-by-the-controller"},
		Sentence: "A session is a lease that a broker keeps alive by sending heartbeats to the controller.",
		Picture:  picture("fencing", "In this example, the session timeout is 9 seconds. Broker b3 stopped sending heartbeats, so its session expired and the controller fenced it.", "fenced"),
		Doc: "Any session may expire at any step, because the model does not measure time. The constant session_expirations " +
			"sets the maximum number of expirations. To simulate time, write a script (a fixed sequence of steps) and set " +
			"the session timeout under `clock` with the key `session`.",
	},
	{Names: []string{"clean leader election", "clean election"},
		See:      []string{"leader-election-order", "unclean_elections"},
		Sentence: "A clean leader election chooses a replica that should have every committed record: an ISR member or an eligible leader replica.",
		Picture:  picture("leader-epochs", "When the controller fenced the old leader b1, it elected b2 from the ISR. The new leader b2 has the committed record \"a\".", "leader", "leader epoch", "ISR", "committed"),
	},
	{Names: []string{"unclean leader election", "unclean election"},
		See:      []string{"unclean_elections", "jepsen-2013-broken", "unclean-election-by-default-broken"},
		Sentence: "An unclean leader election restores availability by choosing a leader that may lack committed records.",
		Picture:  picture("an-unclean-election", "The new leader b3 was outside the ISR and has only record \"a\". When b1 and b2 become followers of b3, they will delete the committed record \"b\".", "committed", "leader", "ISR"),
	},
	{Names: []string{"ELR", "eligible leader replicas"}, See: []string{"elr", "KIP-966", "elr-complete"},
		Sentence: "Eligible leader replicas (ELR) are replicas outside the ISR that are safe to elect because they have every committed record (KIP-966).",
		Picture:  picture("the-elr", "Here min.insync.replicas is 2. When b3 left the ISR, the ISR was still large enough, so b3 did not join the ELR. When b2 left, the ISR fell below the minimum, so b2 joined the ELR.", "ISR", "ELR"),
		Doc:      "A replica that leaves the ISR joins the ELR if the remaining ISR is smaller than min.insync.replicas.",
	},
	{Names: []string{"last known leader", "LastKnownElr", "last known ELR"},
		See: []string{"recovery", "last_known_leader_must_be_alive"},
		Sentence: "The last known leader is the partition's most recent leader, which the controller re-elects if both the ISR " +
			"and the ELR are empty.",
		Picture: picture("the-last-known-leader", "Broker b1 was the last leader. It lost its log in a power failure, so the controller removed it from the ELR "+
			"when it restarted. The ISR and ELR are now empty, so the controller elects b1 although its log is now empty.", "leader", "ISR", "ELR", "last known"),
	},
	{Names: []string{"clean shutdown", "unclean shutdown", "controlled shutdown"},
		See:      []string{"clean_shutdown_detection", "controlled_shutdowns"},
		Sentence: "A clean shutdown flushes the log and writes a marker file, whereas an unclean shutdown may lose the end of the log.",
		Picture:  picture("shutdowns", "b2 shut down cleanly and still has record \"a\". b3 lost power before flushing and lost the record.", "flushed"),
	},
	{Names: []string{"page cache", "flush", "fsync"}, See: []string{"fsync_each_write", "power_failures"},
		Sentence: "The page cache is the memory in which the operating system holds writes until they are flushed to disk.",
		Picture: picture("the-page-cache", "The page cache survives a process crash but not a power failure. b2's process crashed, but b2 kept records \"a\" and \"b\". b3 lost power and lost the "+
			"unflushed record \"b\".", "flushed"),
	},
	{Names: []string{"replica.lag.time.max.ms", "lag window", "replica lag time"},
		See:      []string{"lag_timeouts", "idle_follower_stays_in_isr"},
		Sentence: "The replica.lag.time.max.ms setting limits how long a follower may lag before the leader removes it from the ISR.",
		Picture:  picture("the-lag-window", "In this example, replica.lag.time.max.ms is 30 seconds, and the leader checks for lag every 15 seconds. Follower b3 stopped fetching at second 1 and exceeded the limit at second 31. The leader removed b3 from the ISR at the next check, at second 45.", "ISR"),
		Doc: "Any follower may time out at any step, because the model does not measure time. The constant lag_timeouts " +
			"sets the maximum number of follower timeouts. To simulate time, write a script (a fixed sequence of steps) " +
			"and set replica.lag.time.max.ms under `clock` with the key `lag`.",
	},
	{Names: []string{"reassignment", "partition reassignment"}, See: []string{"reassignments", "KAFKA-15665"},
		Sentence: "A reassignment moves a partition to different brokers, and removes the old replicas only after the new ones catch up.",
		Picture:  picture("a-reassignment", "The reassignment replaces b2 with b3 and keeps b1. During the move, all three brokers have a replica, and b2 stays in the ISR.", "replicas", "adding", "removing", "ISR"),
	},
	{Names: []string{"preferred leader", "preferred leader election"},
		See:      []string{"planned_elections", "reelected-leader-stale-offsets"},
		Sentence: "The preferred leader is the first broker in a partition's replica list, and Kafka tries to keep that broker as leader.",
		Picture: picture("a-preferred-leader", "b1 is first in the replica list. Leadership moved to b2 in epoch 1 and "+
			"returned to b1 in epoch 2. No broker has learned of epoch 2 yet, so the diagram still labels b2 as leader.", "leader", "leader epoch", "ISR"),
	},
	{Names: []string{"zombie leader", "zombie", "deposed leader"},
		See:      []string{"one-leader-per-epoch", "former-leader-alter-partition-rejected"},
		Sentence: "A zombie leader is a former leader that still accepts writes because it has not learned that it was replaced.",
		Picture: picture("a-zombie-leader", "b1 still acts as leader and has appended record \"b\". The controller has already elected b2, so no replica will "+
			"fetch that record from b1.", "leader", "leader epoch", "ISR", "committed"),
	},
	{Names: []string{"offline", "offline partition"},
		See:      []string{"last-leader-returns", "unclean_elections"},
		Sentence: "A partition is offline when it has no leader, so clients can neither write nor read.",
		Picture: picture("an-offline-partition", "The partition has no leader. Clients must wait for b1, the last leader, to return.",
			"leader", "ISR", "ELR", "last known", "fenced"),
	},
	{Names: []string{"under min ISR", "below min ISR"},
		See:      []string{"append-needs-min-isr", "strict_min_isr_hw"},
		Sentence: "A partition is under min ISR when its ISR has fewer members than min.insync.replicas.",
		Picture:  picture("min-insync-replicas", "The ISR has 1 member, but min.insync.replicas is 2.", "ISR", "ELR"),
	},
	{Names: []string{"under-replicated", "under-replicated partition"}, See: []string{"lag_timeouts"},
		Sentence: "A partition is under-replicated when at least one of its replicas is outside the ISR.",
		Picture:  picture("the-isr", "Only two of the three replicas are in the ISR. Here min.insync.replicas is 2, so one more failure would make the leader reject acks=all writes.", "ISR"),
	},
}

// picture shows the last state of a glossary script, with a caption and the given fields.
func picture(of, says string, fields ...string) model.Picture {
	return model.Picture{Spec: "picture-of-" + of, Fields: fields, Says: says}
}

// terms lists the Kafka terms that are not names in the model: the glossary, the words of results, Kafka's
// settings, and the features that the model omits.
var terms = slices.Concat(glossary, resultTerms, []model.Term{
	{Names: []string{"data loss", "loss"}, See: []string{"committed-on-leader", "committed-somewhere", "acked-all-never-lost"},
		Doc: "Three invariants detect data loss. The invariant committed-on-leader requires the leader to have every " +
			"committed record. The invariant committed-somewhere requires at least one broker to have every committed " +
			"record. The invariant acked-all-never-lost requires the leader to have every acknowledged record."},
	{Names: []string{"flush.messages", "log.flush.interval.messages"}, See: []string{"fsync_each_write", "flushes"},
		Doc: "To model flush.messages=1, set fsync_each_write=on. Otherwise a power failure loses unflushed records."},
	{Names: []string{"unclean.leader.election.enable", "UncleanLeaderElectionsPerSec"}, See: []string{"unclean_elections"},
		Doc: "To allow unclean leader elections in mc's model, set the constant unclean_elections to the maximum number of " +
			"such elections."},

	{Names: []string{"retention", "log.retention.ms", "retention.ms", "log start offset", "DeleteRecords"},
		See: []string{"retentions", "deletes", "log-start-within-hw"},
		Doc: "The constant `retentions` limits how often retention deletes old records. The constant `deletes` limits " +
			"DeleteRecords requests."},
	{Names: []string{"auto.offset.reset", "consumer position", "client.rack", "preferred read replica", "KIP-392"}, See: []string{"consumer", "read_replica_may_lag"},
		Doc: "Set consumer=on to add one consumer that tracks its position. With fetch_from_follower=on, it shares a rack " +
			"with the last broker."},
	{Names: []string{"idempotent producer", "enable.idempotence", "producer id", "sequence number", "KIP-98"}, See: []string{"idempotence", "retries"},
		Doc: "Set idempotence=on to model one producer with sequence numbers. Each broker derives the producer state from its log."},
	{Names: []string{"transactions", "transaction", "transaction marker", "last stable offset", "LSO", "read_committed", "isolation.level"},
		See: []string{"transaction_markers", "open-has-owner", "lso-advances"},
		Doc: "Set transaction_markers above 0 to model one transactional producer. The model does not distinguish commit " +
			"markers from abort markers."},
	{Names: []string{"exactly once", "producer epoch", "KIP-890"},
		LeftOut: true, Doc: "The model has no producer epoch fencing and no retries within a transaction."},
	{Names: []string{"tiered storage", "remote storage", "KIP-405"}, See: []string{"remote_storage", "remote_segment_copies", "history-has-no-hole"},
		Doc: "Set remote_segment_copies above 0 to let leaders copy closed segments to remote storage. Brokers may then " +
			"delete their local copies."},
	{Names: []string{"compaction", "log compaction", "cleanup.policy"}, LeftOut: true, Doc: "The model never compacts a log."},
	{Names: []string{"consumer group", "consumer groups", "rebalance", "offset commit", "KIP-848"}, LeftOut: true,
		Doc: "A consumer reads one partition and keeps its own position."},
	{Names: []string{"quotas", "quota", "ACL", "TLS", "SASL"}, LeftOut: true, Doc: "The model has no throttling, " +
		"authentication or authorization."},
	{Names: []string{"MirrorMaker", "cluster linking"}, LeftOut: true, Doc: "The model has only one cluster."},
})
