/* What is left of each shard. The members in the replicas' own logs decide, because a shard may be in the middle of a move. */
#include "node/members/recovery.h"

struct replica_reports_reply recovery_survey_own (struct core *core)
{
    struct replica_reports_reply reply = {.epoch = core->map.epoch,
        .replicas = arena_alloc (&core->arena, (core->config.shards + 1) * sizeof *reply.replicas)};
    maitre_assert (reply.replicas != NULL);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct replica *replica = core->replicas[shard];
        uint8_t members[RAFT_CONFIGURATION_BYTES_MAX];
        struct shard_status status;
        if (replica == NULL || replica->damaged || replica->dead)
            continue;
        shard_status_get (replica->core, &status);
        size_t len = raft_configuration_encode (shard_members (replica->core), members);
        const uint8_t *kept = arena_copy (&core->arena, members, len);
        maitre_assert (kept != NULL);
        reply.replicas[reply.replicas_count++] = (struct replica_report){.shard = shard,
            .replica = replica->id,
            .term = status.term,
            .last_term = status.last_term,
            .last_index = status.last_index,
            .last_write_ms = shard_log_last_time_ms (replica->core),
            .members = bytes_of (kept, len),
            .suspect = status.suspect,
            .unchecked = status.trust == SHARD_UNCHECKED,
            .sound = status.trust == SHARD_VERIFIED && status.stalled_index == 0};
    }
    return reply;
}

static bool is_placed (const struct core *core, uint32_t node, const struct replica_report *report)
{
    const struct route_shard *route = route_map_shard (&core->map, (uint32_t) report->shard);
    for (uint32_t i = 0; route != NULL && i < route->replicas_count; i++)
        if (route->replicas[i].node == node)
            return route->replicas[i].replica == report->replica;
    return false;
}

static bool is_newer (const struct replica_report *report, uint64_t term, uint64_t index)
{
    return report->last_term != term ? report->last_term > term : report->last_index > index;
}

void recovery_survey_add (
    const struct core *core, struct shard_survey *surveys, uint32_t node, const struct replica_reports_reply *reports)
{
    for (size_t i = 0; i < reports->replicas_count; i++) {
        const struct replica_report *report = &reports->replicas[i];
        struct raft_configuration members;
        if (!is_placed (core, node, report) || surveys[report->shard].present_count == ROUTE_REPLICAS_MAX)
            continue;
        struct shard_survey *survey = &surveys[report->shard];
        survey->term = report->term > survey->term ? report->term : survey->term;
        survey->is_unchecked = survey->is_unchecked || report->unchecked;
        survey->present[survey->present_count++] = report->replica;
        if (!report->suspect)
            survey->voting[survey->voting_count++] = report->replica;
        if (raft_configuration_decode (report->members, &members) != STATUS_OK || members.count == 0)
            continue;
        if (is_newer (report, survey->newest_term, survey->newest_index)) {
            survey->newest_term = report->last_term;
            survey->newest_index = report->last_index;
            survey->newest_node = node;
            survey->members = members;
        }
        if (report->sound && is_newer (report, survey->best.last_term, survey->best.last_index)) {
            survey->best = *report;
            survey->best.members = (struct bytes){0};
            survey->best_node = node;
        }
    }
}

static bool is_listed (const uint64_t *replicas, uint32_t count, uint64_t replica)
{
    for (uint32_t i = 0; i < count; i++)
        if (replicas[i] == replica)
            return true;
    return false;
}

/* By a majority without suspects, or by all voters together (R12). */
bool recovery_survey_can_elect (const struct shard_survey *survey)
{
    uint64_t votes[RAFT_MEMBERS_MAX] = {0};
    bool has_all = survey->members.count > 0;
    for (uint32_t i = 0; i < survey->members.count; i++) {
        const struct raft_member *member = &survey->members.members[i];
        votes[i] = is_listed (survey->voting, survey->voting_count, member->replica);
        has_all = has_all && (member->roles == RAFT_LEARNER ||
                                 is_listed (survey->present, survey->present_count, member->replica));
    }
    return has_all || raft_quorum_reached (&survey->members, votes) == 1;
}
