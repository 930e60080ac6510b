package kafka

import "mc/model"

// resultTerms are the words that mc's results use for Kafka's designs and faults. They have no pictures.
var resultTerms = []model.Term{
	{Names: []string{"crash", "crashes", "process crash"},
		Sentence: "A crash ends a broker's process without a clean shutdown.",
		Doc: "The broker loses no records, because unflushed records survive in the page cache. The constant process_crashes " +
			"is the bound.",
		See: []string{"process_crashes", "power failure", "page cache"}},
	{Names: []string{"design", "designs"},
		Sentence: "A design is a protocol as intended, without the bugs of any release.",
		Doc:      "The modes are designs, so a release can fail where its mode holds.",
		See:      []string{"mode", "release"}},
	{Names: []string{"driver"},
		Sentence: "A driver is a file that lists the operations needed to reproduce a trace on a real Kafka cluster."},
	{Names: []string{"expired session", "expired sessions", "session expiry"},
		Sentence: "An expired session means that the controller missed a broker's heartbeats, and fences the broker.",
		Doc:      "The broker may still be running. The constant session_expirations is the bound.",
		See:      []string{"session_expirations", "session", "fencing"}},
	{Names: []string{"lag timeout"},
		Sentence: "A lag timeout occurs when a follower exceeds replica.lag.time.max.ms, so that the leader may remove it from " +
			"the ISR.",
		Doc: "The constant lag_timeouts is the bound.",
		See: []string{"lag_timeouts", "ISR"}},
	{Names: []string{"mode", "modes"},
		Sentence: "A mode is Kafka's design with neither, one or both of KIP-101 and KIP-966.",
		Doc: "Legacy mode has neither, epoch mode has KIP-101, and elr mode adds the released half of KIP-966. Each mode has " +
			"all of Kafka's other fixes, whereas a version lacks all later fixes.",
		See: []string{"legacy mode", "epoch mode", "ELR", "design", "release"}},
	{Names: []string{"planned election", "leader move", "leader moves"},
		Sentence: "A planned election, or leader move, is a leader election that no failure causes, such as a preferred leader " +
			"election.",
		Doc: "The constant planned_elections is the bound.",
		See: []string{"planned_elections", "preferred leader"}},
	{Names: []string{"power failure"},
		Sentence: "A power failure stops a broker and loses its unflushed records.",
		Doc:      "The constant power_failures is the bound.",
		See:      []string{"power_failures", "crash", "page cache"}},
	{Names: []string{"prerequisite", "prerequisites"},
		Sentence: "A prerequisite is a change on which a fix depends.",
		Doc: "For example, the ELR is safe only if the high watermark stops while the ISR is below min ISR. mc applies each " +
			"fix with its prerequisites.",
		See: []string{"release"}},
	{Names: []string{"reconnection", "reconnections", "session recovery", "late heartbeat"},
		Sentence: "A reconnection occurs when a fenced broker resumes its heartbeats without restarting.",
		Doc:      "The constant session_recoveries is the bound.",
		See:      []string{"session_recoveries", "expired session"}},
	{Names: []string{"release", "releases"},
		Sentence: "A release is published software, such as Kafka 3.9, with the bugs that it had.",
		Doc:      "The constant generation selects a release or a version, such as kip-101.",
		See:      []string{"version", "design"}},
	{Names: []string{"released half", "unreleased half"},
		Sentence: "The released half of KIP-966 is the eligible leader replicas (ELR).",
		Doc: "The unreleased half is unclean recovery: if the ISR and the ELR are both empty, the controller compares the " +
			"logs of replicas before it elects one.",
		See: []string{"ELR", "KIP-966", "recovery"}},
}
