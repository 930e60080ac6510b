# Runs the tasks of mc shard on this machine, in parallel with -j:
#   make -f drive.mk -j 4 RUN=/shared/run [NEXT='flags of mc shard next']
# -j times --task-workers must not exceed the CPU count, -j times --task-memory must fit in memory.
# If this script is killed, repeat the command to resume. If mc shard next fails, make exits with 2, as it
# always does, and prints mc's exit code as "Error N".
SHELL := bash
export RUN
.PHONY: all
all:
	@tasks=$$(mktemp) before='' rounds=0; trap 'rm -f "$$tasks"' EXIT; \
	while now=$$(mc shard next --run "$$RUN" $(NEXT)) || exit; [[ -n $$now ]]; do \
		[[ $$now == "$$before" ]] || rounds=0; before=$$now; \
		if ((++rounds > 5)); then printf 'mc: no progress in 5 rounds:\n%s\n' "$$now" >&2; exit 1; fi; \
		if ((rounds > 1)); then sleep $$(($${MC_BACKOFF:-5} << (rounds - 2))); fi; \
		printf '%s\n' "$$now" >"$$tasks"; \
		TASKS=$$tasks $(MAKE) -s -k -f $(firstword $(MAKEFILE_LIST)) $$(seq -f task-%.0f $$(wc -l <"$$tasks")) || true; \
	done
task-%:
	@line=$$(sed -n '$*p' "$$TASKS") && sh -c "$$line"
