package kafka

import (
	"strings"

	"mc/model"
)

const (
	needsAlter   = "isr_update=alter-partition"
	needsZk      = "isr_update=zk-cas"
	needsOnFetch = "truncation=on-fetch"
	needsLookup  = "truncation=epoch-offset|epoch-pair"
	needsEpochs  = "truncation=epoch-offset|epoch-pair|on-fetch"

	// What is needed of the bounds.
	restarts  = "kills or lossy_crashes or clean_stops or half_appends or dir_failures or disk_replacements"
	asProcess = "reassignment=process"
	starts    = "deletes or retentions"
)

// setting is a constant with the part of a Protocol that it sets.
type setting struct {
	model.Constant
	set func(p *Protocol, v int)
}

// Column is an axis or a switch with its value in every generation.
type Column struct {
	model.Constant
	set   func(p *Protocol, v int)
	Cells []string // one per generation; notThere where the key has no meaning
	needs string   // the axis, and the values of it, that give the key a meaning
}

// notThere marks a cell in which a key does not apply.
const notThere = "n/a"

// flag is a switch: its field, its cells, what it goes back to, what it says.
func flag(name string, field func(*Protocol) *bool, cells, ref, doc string) Column {
	c := model.Constant{Name: name, Doc: doc, Switch: true, Ref: ref, Role: model.OfVariant, Prevents: prevents[name]}
	return Column{Constant: c, set: func(p *Protocol, v int) { *field(p) = v != 0 }, Cells: spread(cells)}
}

// axis is a choice: its field, its values in the order of their numbers, and
// the rest as for a flag.
func axis[T ~uint8](name string, field func(*Protocol) *T, values, cells, ref, doc string) Column {
	c := flag(name, nil, cells, ref, doc)
	c.Switch, c.Choices = false, strings.Split(values, " | ")
	c.set = func(p *Protocol, v int) { *field(p) = T(v) }
	return c
}

// either is an axis of two values whose field says whether it is the second.
func either(name string, field func(*Protocol) *bool, values, cells, ref, doc string) Column {
	c := flag(name, field, cells, ref, doc)
	c.Switch, c.Choices = false, strings.Split(values, " | ")
	return c
}

// when gives the axis values without which a key has no meaning.
func (c Column) when(needs string) Column {
	c.needs = needs
	return c
}

// needing gives the conditions without which another value than the default
// does nothing.
func (c Column) needing(needs ...string) Column {
	c.Needs = needs
	return c
}

// ofScenario marks what says how a scenario is looked at, or how its cluster
// is set up, rather than which protocol runs.
func (c Column) ofScenario() Column {
	c.Role = model.OfScenario
	return c
}

// spread reads a row of cells; a single one stands for all generations.
func spread(cells string) []string {
	f := strings.Fields(strings.ReplaceAll(cells, "--", notThere))
	for len(f) < len(Generations) {
		f = append(f, f[len(f)-1])
	}
	return f
}

// prevents says of each switch, of each axis that is a protocol's, and of what else can
// keep records from being lost, what cannot happen with which value.
var prevents = map[string]model.Prevention{
	"unclean_elections": {By: "0", Words: "A replica that lacks committed records cannot be elected; the partition stays " +
		"offline instead (unclean.leader.election.enable=false)."},
	"truncation": {By: "on-fetch", Words: "A follower cannot delete too many records after a leader change, and cannot keep records that the leader never had."},
	"fence_fetch": {By: "on", Words: "A deposed leader cannot serve a follower that is in another leader epoch, or count its " +
		"fetch offset."},
	"fence_lookup": {By: "on", Words: "A follower cannot get its truncation offset from a leader in a different leader epoch."},
	"register_epoch_on_election": {By: "on", Words: "Before a new leader's first append, OffsetsForLeaderEpoch cannot miss " +
		"the new epoch or return an offset that contradicts the log."},
	"truncate_every_epoch_bump": {By: "on", Words: "A follower cannot keep records that its leader deleted between two terms as leader."},
	"expand_needs_leso": {By: "on", Words: "A replica that lacks committed records cannot join the ISR by reaching a new " +
		"leader's stale high watermark."},
	"idle_stuck_stays": {By: "on", Words: "A follower that has every record cannot be removed from the ISR for lagging."},
	"cache_trunc_on_noop": {By: "on", Words: "A stale entry for an epoch without records cannot survive and produce wrong " +
		"epoch end offsets."},
	"isr_update": {By: "alter-partition", Words: "A leader cannot change the ISR without the controller's approval, or get " +
		"stuck with a stale zkVersion."},
	"hw_after_alter_commit": {By: "on", Words: "After a confirmed ISR shrink, a high watermark update cannot be delayed until" +
		" the next fetch."},
	"diverge_skips_state_update": {By: "on", Words: "Records that a follower is about to truncate cannot advance the high " +
		"watermark or qualify the follower for the ISR."},
	"diverge_skips_hw": {By: "on", Words: "A consumer cannot read records from a follower that is about to truncate them."},
	"ap_carries_sender_broker_epoch": {By: "on", Words: "A request sent before a leader's restart cannot change the ISR after" +
		" the restart."},
	"eligible_not_fenced": {By: "on", Words: "A broker that the controller considers unavailable cannot become an in-sync replica."},
	"eligible_broker_epoch": {By: "on", Words: "A broker that restarted with an empty disk cannot join the ISR based on a " +
		"fetch from before the restart."},
	"hw_ignores_ineligible": {By: "on", Words: "A broker that is fenced or shutting down cannot block commits forever."},
	"shrink_bumps_leader_epoch": {By: "on", Words: "After the controller removes a replica from the ISR, the leader cannot keep " +
		"committing with its outdated copy of the ISR."},
	"rereg_removes_isr":   {By: "on", Words: "A broker that lost records in a crash cannot stay in the ISR by restarting quickly."},
	"fence_one_at_a_time": {By: "on", Words: "When two brokers fail together, one of them cannot remain in the ISR or be elected."},
	"strict_min_isr_hw": {By: "on", Words: "A leader cannot commit a record that fewer than min.insync.replicas replicas are " +
		"known to have."},
	"elr":                             {By: "on", Words: "A power failure on the last ISR member cannot destroy records that an eligible leader replica still has."},
	"clean_shutdown_detection":        {By: "on", Words: "A rolling restart cannot leave the partition without an eligible leader."},
	"recovery":                        {By: "last-leader", Words: "Losing every eligible leader cannot cause a permanent outage, because the last leader is re-elected when it returns."},
	"last_known_leader_must_be_alive": {By: "on", Words: "An unavailable broker cannot become leader."},
	"shrink_eagerly": {By: "off", Words: "A record cannot be committed before it reaches every ISR member that the controller" +
		" may still elect."},
	"split_expand":                {By: "off", Words: "A leader cannot ask to add a follower to the ISR based on an outdated check."},
	"fetch_waits":                 {By: "off", Words: "A Fetch response cannot wait for new records to arrive."},
	"split_lookup":                {By: "off", Words: "A follower cannot apply an OffsetsForLeaderEpoch response from an earlier leader epoch."},
	"caught_up_by_previous_fetch": {By: "on", Words: "A follower that is only one batch behind a busy leader cannot be treated as lagging."},
	"hw_waits_for_caught_up": {By: "on", Words: "The high watermark cannot keep moving ahead of a follower that is trying to rejoin " +
		"the ISR."},
	"lag_clock_of_isr_only": {By: "on", Words: "After an election, the high watermark cannot wait for a replica that stopped " +
		"fetching long ago."},
	"recovery_keeps_epoch_zero": {By: "on", Words: "After a power failure, a follower cannot fall back to high-watermark " +
		"truncation because epoch 0 is unknown."},
	"last_fetched_epoch_kept": {By: "on", Words: "Log divergence cannot go undetected in the fetch that follows an empty response."},
	"controller_checks_leader_in_isr": {By: "on", Words: "A partition cannot end up with a requested ISR that is empty or " +
		"excludes its leader."},
	"retry_empties_isr": {By: "off", Words: "A retry cannot remove every replica from the ISR."},
	"cache_repaired_on_load": {By: "on", Words: "An epoch whose records were lost in a power failure cannot produce an end " +
		"offset beyond the log end."},
	"cache_without_batch_epochs": {By: "off", Words: "A follower cannot truncate to the wrong offset because its epoch cache " +
		"lacks the epochs of its records."},
	"checkpoint_drops_unhosted": {By: "off", Words: "A restarting broker cannot forget a partition's high watermark and " +
		"truncate to offset 0."},
	"marker_removed_after_loading": {By: "off", Words: "A crash during log loading cannot be mistaken for a clean shutdown."},
	"recovery_point_at_end_after_recovery": {By: "off", Words: "Log recovery cannot skip a record that a second power failure" +
		" corrupted."},
	"load_error_stops_cleanly":   {By: "off", Words: "A log that still needs recovery cannot be treated as cleanly shut down."},
	"append_after_failed_append": {By: "off", Words: "A broker cannot write two records at one offset and read back the wrong one."},
	"directory_fails_alone": {By: "on", Words: "The partitions on a broker's good disks cannot go offline " +
		"because another of its disks has failed."},
	"replica_recreated_in_other_dir": {By: "off", Words: "A broker whose log was replaced by an empty one cannot keep its " +
		"place in the ISR."},
	"fsync_each_write": {By: "on", Words: "A power failure cannot lose an appended record."},
	"idempotence":      {By: "on", Words: "A retried record cannot appear twice or out of order."},
	"wait_checked_on_demotion": {By: "on", Words: "A producer cannot get an acknowledgment for a record that the broker " +
		"truncated between two terms as leader."},
	"offset_not_available": {By: "on", Words: "A client cannot see the latest offset go backward."},
	"read_above_hw_is_error": {By: "off", Words: "A consumer that is ahead of a new leader's high watermark cannot be forced " +
		"to reset its position."},
	"consumer_read_atomic": {By: "on", Words: "A concurrent append cannot expose uncommitted data to clients."},
	"drop_stale_lookups":   {By: "on", Words: "A follower cannot truncate based on outdated epoch end offsets."},
	"drop_stale_fetches":   {By: "on", Words: "An outdated fetch response cannot make a follower truncate or append."},
	"removed_partition_is_cut": {By: "off", Words: "A new leader cannot lose records because of a response that it received " +
		"as a follower."},
	"append_checks_leader_epoch": {By: "on", Words: "A delayed Fetch response cannot make two replicas' logs diverge."},
	"session_forgets_epoch":      {By: "off", Words: "A follower cannot bypass leader epoch fencing by using an existing fetch session."},
	"thread_dies_with_partition": {By: "off", Words: "One bad partition cannot stop the replication of all " +
		"others from that leader."},
	"truncation_of_removed_kills_thread": {By: "off", Words: "Removing one partition from a fetcher cannot stop replication " +
		"of the other partitions from that leader."},
	"log_start_replicated": {By: "on", Words: "A follower cannot keep records that a client deleted and serve them after " +
		"becoming leader."},
	"retention_stops_at_hw":    {By: "on", Words: "Retention cannot delete a record that is not committed yet."},
	"hw_stays_above_start":     {By: "on", Words: "A broker cannot lead with a high watermark that points before its first record."},
	"reply_start":              {By: "with-records", Words: "Deleting records during a fetch cannot make a follower receive data below its new log start offset."},
	"divergence_before_range":  {By: "off", Words: "A follower that is behind the leader's log start offset cannot get stuck on an impossible truncation."},
	"out_of_range_empties_log": {By: "off", Words: "A follower cannot discard committed records that it would then have to copy again."},
	"remote_storage":           {By: "off", Words: "Records cannot be lost or duplicated by a move to remote storage."},
	"copied_ignores_lineage":   {By: "off", Words: "A segment uploaded by a deposed leader cannot count as a copy of different records."},
	"hw_position_must_be_local": {By: "off", Words: "Fetches cannot all fail because the leader's high watermark points into " +
		"remote storage."},
	"start_checkpoint_skips_aligned": {By: "off", Words: "Deleted records cannot reappear after a restart."},
	"reads_beyond_end":               {By: "off", Words: "A follower cannot receive a record that lies beyond its leader's log end offset."},
	"same_epoch_keeps_state":         {By: "on", Words: "An ISR change cannot stall the high watermark or keep caught-up replicas out of the ISR."},
	"equal_epoch_news":               {By: "off", Words: "A leader cannot forget a pending ISR change that the controller goes on to accept."},
	"reelection_resets_remotes":      {By: "on", Words: "A leader cannot commit a record that a follower fetched earlier but has since deleted."},
	"fence_min_isr_change": {By: "on", Words: "A leader cannot use an outdated min.insync.replicas to commit a record that an " +
		"eligible leader replica lacks."},
	"isr_news_lost":                       {By: "off", Words: "A leader cannot keep using an outdated ISR forever."},
	"deposed_controller_writes":           {By: "off", Words: "A delayed write from an earlier election cannot overwrite a newer election."},
	"cas_retry_sees_own_write":            {By: "off", Words: "A leader cannot commit using an ISR that it has already replaced in ZooKeeper."},
	"zk_mode_brokers":                     {By: "off", Words: "A leader cannot miss an ISR change that happens within its leader epoch."},
	"migration_shrink_keeps_leader_epoch": {By: "off", Words: "A ZooKeeper-mode broker cannot keep using the old ISR after a shrink."},
	"deaf_while_stopping":                 {By: "off", Words: "A broker that has handed over leadership cannot keep accepting records until it exits."},
	"proposal_after_error":                {By: "again", Words: "A leader cannot wait forever for an ISR change that is never retried."},
	"swap_keeps_epoch": {By: "on", Words: "A replica that is moved to another disk cannot lose the start " +
		"of its epoch, and fail to rejoin."},
	"reassigned_by":                  {By: "kraft", Words: "A removed replica cannot receive its assignment out of order with other metadata."},
	"reassignment_raises_epoch":      {By: "removals", Words: "A removed replica cannot count toward commits in the following leader epoch."},
	"completes_when_added_joined":    {By: "off", Words: "A reassignment cannot complete with fewer in-sync replicas than its target."},
	"completes_with_lagging_replica": {By: "on", Words: "A lagging replica that stays assigned cannot block the move of another replica."},
	"unclean_setting_ignored":        {By: "off", Words: "The controller cannot ignore unclean.leader.election.enable=true and leave the partition offline."},
	"unassigned_fetch": {By: "refused", Words: "A broker outside the assignment cannot count as a follower or fail fetches of" +
		" other partitions."},
	"leader_keeps_old_assignment": {By: "off", Words: "A leader cannot wait for a removed replica or add it to the ISR."},
	"controller_checks_replicas":  {By: "on", Words: "A removed replica cannot become an ISR member."},
	"stop_replica_without_epoch":  {By: "off", Words: "A stale request cannot delete a replica that was added back."},
	"fetch_from_follower":         {By: "off", Words: "A consumer cannot read from a replica that is lagging or about to truncate."},
	"preferred_may_lag":           {By: "off", Words: "A consumer cannot be sent to a follower that never catches up."},
	"out_of_range":                {By: "truncate", Words: "Having more records than the leader cannot make a follower exit at every start."},
	"single_controller":           {By: "on", Words: "A deposed controller cannot make a leader stop sending ISR changes permanently."},
}
