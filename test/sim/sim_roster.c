#include "test/sim/sim_roster.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MEMORY_BYTES (64 * 1024)
#define MOVES_MAX SIM_SHARDS_MAX
#define CHANGES_MIND 12 /* one in so many looks at a removal takes it back */
#define PAUSES 40       /* likewise, of looks at the record: the moves are paused, or go on */
#define REPLACES 5      /* one in so many seeds grows to three voters, and then replaces nodes */
#define SECOND_GONE_US (3 * 1000 * 1000)

struct committed {
    struct placement record;
    void *memory;
};

/* What a leader told of its shards; it may arrive when another change has begun. */
struct note {
    struct note_moves_request request;
    struct placement_move moves[MOVES_MAX];
};

struct sim_roster {
    struct committed *log; /* every record that there was */
    size_t count, size;
    struct first_placement first;
    struct placed_member members[SIM_NODES_MAX];
    char endpoints[SIM_NODES_MAX][SIM_ENDPOINT_SIZE];
    uint8_t places[SIM_SHARDS_MAX * RAFT_MEMBERS_MAX];
    uint32_t shard_count;
    size_t seen[SIM_NODES_MAX + 1];   /* by node, on its disk: which of the log it knows */
    uint64_t made[SIM_NODES_MAX + 1]; /* likewise: its replicas from this id on may not be made */
    bool stopped[SIM_NODES_MAX + 1];  /* it has read that it has nothing any more: the process ends, for good */
    struct note late;
    struct arena arena;
    uint64_t memory[MEMORY_BYTES / sizeof (uint64_t)];
};

void sim_roster_draw (struct sim *sim)
{
    if (!sim->options.families_set && sim->options.services && sim->options.seed % 8 == 5)
        sim->families |= SIM_ROSTER;
    sim->founders = sim->nodes_count;
    if (!(sim->families & SIM_ROSTER) || !sim->options.services) {
        sim->families &= ~(uint32_t) SIM_ROSTER;
        return;
    }
    sim->families &=
        ~(uint32_t) (SIM_MEMBERS | SIM_WIPE | SIM_IMAGE); /* the record says who has what, and nobody else */
    sim->founders = 1 + (uint32_t) (sim->options.seed / 8 % sim->nodes_count);
    if (sim_roster_resizes (sim) && sim->founders < PLACEMENT_FACTOR_HIGH)
        sim->founders = PLACEMENT_FACTOR_HIGH;
}

/* ---- the log of records */

static const struct placement *newest (const struct sim_roster *roster)
{
    return &roster->log[roster->count - 1].record;
}

const struct placement *sim_roster_seen (const struct sim *sim, const struct sim_node *node)
{
    return &sim->roster->log[sim->roster->seen[node->index]].record;
}

static void commit (struct sim *sim, const struct placement *record)
{
    static uint8_t bytes[PLACEMENT_ENCODED_MAX];
    struct sim_roster *roster = sim->roster;
    struct committed next = {.memory = malloc (MEMORY_BYTES)};
    struct arena arena;
    size_t len;
    placement_check (record, roster->shard_count);
    enum status status = codec_encode (&placement_type, record, bytes, sizeof bytes, &len);
    maitre_assert (status == STATUS_OK && next.memory != NULL);
    arena_init (&arena, next.memory, MEMORY_BYTES);
    uint8_t *copy = arena_copy (&arena, bytes, len);
    if (copy == NULL ||
        codec_decode (&placement_type, bytes_of (copy, len), CODEC_STRICT, &arena, &next.record, NULL) != STATUS_OK ||
        !placement_valid (&next.record, roster->shard_count))
        sim_fail (sim, "the record of the members does not read back");
    sim_grow (&roster->log, &roster->size, roster->count, sizeof next);
    roster->log[roster->count++] = next;
    arena_reset (&roster->arena);
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        uint64_t state = placement_member_state (newest (roster), n);
        if (roster->stopped[n] && state != STANDING_LEAVING && state != STANDING_LEFT)
            sim_fail (sim, "node %u has stopped for good, and is a member again", n);
    }
}

/* From now on messages and configurations may name it. */
static void claim (struct sim *sim, const struct placement_slot *slot)
{
    while (sim->replicas_made < slot->replica)
        sim_new_replica (sim, slot->node);
    sim->replica_nodes[slot->replica] = slot->node;
}

uint32_t sim_roster_voters (const struct sim *sim, uint32_t shard)
{
    struct placement_row row;
    if (sim->roster == NULL || !newest (sim->roster)->has_rows)
        return sim->roster == NULL ? sim->voters : sim->first_count[shard];
    placement_row_get (newest (sim->roster), sim->roster->shard_count, shard, &row);
    return placement_row_voters (newest (sim->roster), sim->roster->shard_count, &row);
}

/* What the judges go by: the members that each shard is to have, and whether it is on the way there. */
static void publish (struct sim *sim)
{
    const struct placement *record = newest (sim->roster);
    for (uint32_t shard = 0; shard < sim->shards_count && record->has_rows; shard++) {
        struct placement_row row;
        placement_row_get (record, sim->roster->shard_count, shard, &row);
        sim->first_count[shard] = row.count;
        for (uint32_t i = 0; i < row.count; i++) {
            claim (sim, &row.wanted[i]);
            sim->first[shard][i] = (struct raft_member){
                .replica = row.wanted[i].replica, .node = row.wanted[i].node, .rank = (uint8_t) i, .roles = RAFT_VOTER};
        }
        sim->changes[shard].running = record->has_running;
    }
}

void sim_roster_found (struct sim *sim)
{
    if (!(sim->families & SIM_ROSTER))
        return;
    struct sim_roster *roster = sim->roster = calloc (1, sizeof *roster);
    maitre_assert (roster != NULL);
    arena_init (&roster->arena, roster->memory, sizeof roster->memory);
    roster->shard_count = sim->shards_count - 1;
    for (uint32_t n = 1; n <= sim->founders; n++) {
        sim_engine_endpoint (n, SIM_PORT_CLIENT, roster->endpoints[n - 1]);
        struct bytes text = bytes_text (roster->endpoints[n - 1]);
        roster->members[n - 1] = (struct placed_member){.node = n,
            .state = STANDING_MEMBER,
            .client_endpoint = text,
            .peer_endpoint = text,
            .gossip_endpoint = text};
    }
    uint32_t width = sim->first_count[0];
    for (uint32_t shard = 0; shard < sim->shards_count; shard++)
        for (uint32_t i = 0; i < width; i++)
            roster->places[shard * width + i] = (uint8_t) sim->first[shard][i].node;
    roster->first = (struct first_placement){.members = roster->members,
        .members_count = sim->founders,
        .replication = sim->voters,
        .nodes = bytes_of (roster->places, (size_t) sim->shards_count * width)};
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        roster->made[n] = sim->replicas_made + 1;
    struct placement none = placement_none ();
    commit (sim, &none);
}

void sim_roster_close (struct sim *sim)
{
    struct sim_roster *roster = sim->roster;
    if (roster == NULL)
        return;
    for (size_t i = 0; i < roster->count; i++)
        free (roster->log[i].memory);
    free (roster->log);
    free (roster);
    sim->roster = NULL;
}

/* ---- a node goes by what it has seen */

static uint64_t own_replica (const struct sim *sim, const struct sim_node *node, uint32_t shard)
{
    struct placement_row row;
    placement_row_get (sim_roster_seen (sim, node), sim->roster->shard_count, shard, &row);
    const struct placement_slot *slot = placement_row_find (&row, node->index);
    return slot == NULL ? 0 : slot->replica;
}

static bool awake (const struct sim *sim, const struct sim_node *node)
{
    return node->alive && sim->time_us >= node->paused_until_us;
}

static struct sim_stored *held (const struct sim_node *node, uint32_t shard)
{
    struct sim_stored *stored = node->disk.replicas;
    while (stored != NULL && stored->shard != shard)
        stored = stored->next;
    return stored;
}

/* Up to where the replica knows what is committed. Who stands still, or led once, knows less than others. */
static uint64_t known_to (const struct sim_group *group, const struct sim_replica *replica)
{
    struct raft_status status;
    uint64_t newest = group->committed_count;
    raft_status (replica->raft, &status);
    bool holds = newest > status.commit && raft_term_at (replica->raft, newest) == group->committed[newest - 1].term;
    return holds ? newest : status.commit;
}

/* The members of a shard by the newest that is committed; none if nobody who is up holds that. */
static struct raft_configuration committed_members (const struct sim *sim, uint32_t shard)
{
    const struct sim_group *group = &sim->oracle.groups[shard];
    struct raft_configuration committed = {0}, then;
    uint64_t newest = group->committed_count;
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        const struct sim_node *node = &sim->nodes[n];
        for (size_t i = 0; node->alive && i < node->replicas_count; i++) {
            const struct sim_replica *replica = node->replicas[i];
            if (replica->shard != shard)
                continue;
            uint64_t known = known_to (group, replica);
            if (known < newest || !raft_configuration_at (replica->raft, known, &then))
                continue;
            newest = known;
            committed = then;
        }
    }
    return committed;
}

/* The shard has gone on without it. */
static void require_gone (struct sim *sim, const struct sim_stored *stored)
{
    const struct raft_configuration committed = committed_members (sim, stored->shard);
    const struct raft_member *member = raft_configuration_find (&committed, stored->replica);
    if (member != NULL && (member->roles & RAFT_VOTER) != 0 && !raft_configuration_joint (&committed))
        sim_fail (
            sim, "shard %u: replica %lu is dropped, and still votes", stored->shard, (unsigned long) stored->replica);
}

static bool drop (struct sim *sim, struct sim_node *node, struct sim_stored *stored)
{
    uint64_t replica = stored->replica;
    const struct sim_replica *open = sim_node_find (node, replica);
    if (open != NULL && open->shard_core->leader_node == node->index)
        return false; /* it hands over first */
    require_gone (sim, stored);
    if (stored->damaged)
        sim->oracle.groups[stored->shard].damaged--;
    sim_trace (sim, "%u.%u: replica %lu is dropped", node->index, stored->shard, (unsigned long) replica);
    sim_node_drop_replica (sim, node, replica);
    sim_disk_erase (node, replica);
    return true;
}

static void make (struct sim *sim, struct sim_node *node, uint32_t shard, uint64_t replica, bool starts)
{
    uint64_t folder = bytes_get_u64 (node->uuid.b);
    if (replica < sim->roster->made[node->index])
        sim_fail (sim, "%u.%u: replica %lu was made, and is missing", node->index, shard, (unsigned long) replica);
    if (sim_oracle_known (sim, SIM_FACT_MADE, 0, replica, 0))
        sim_fail (sim, "replica id %lu is given out for the second time", (unsigned long) replica);
    sim_oracle_fact (sim, SIM_FACT_MADE, 0, replica, 0, folder);
    struct sim_stored *stored = sim_disk_create (node, shard, replica, NULL);
    sim_trace (sim, "%u.%u: replica %lu is made", node->index, shard, (unsigned long) replica);
    if (!starts)
        sim_node_open_replica (sim, node, stored);
}

static bool dies (struct sim *sim, struct sim_node *node, bool starts)
{
    if (starts || !sim->chaos || !(sim->families & SIM_CRASH) || !sim_chance (sim, 12))
        return false;
    sim_fault_dies (sim, node);
    return true;
}

static void settle (struct sim *sim, struct sim_node *node, bool starts)
{
    struct sim_roster *roster = sim->roster;
    const struct placement *record = sim_roster_seen (sim, node);
    bool over = true;
    uint32_t moves, done;
    if (!record->has_rows)
        return;
    placement_count (record, &moves, &done);
    if (placement_member_state (record, node->index) == STANDING_LEAVING && done == moves)
        roster->stopped[node->index] = true;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        struct sim_stored *stored = held (node, shard);
        if (stored != NULL && stored->replica != own_replica (sim, node, shard) && !drop (sim, node, stored))
            over = false;
    }
    if (!over || dies (sim, node, starts))
        return;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        uint64_t own = own_replica (sim, node, shard);
        if (own != 0 && held (node, shard) == NULL)
            make (sim, node, shard, own, starts);
    }
    if (!dies (sim, node, starts))
        roster->made[node->index] = record->next_replica;
}

void sim_roster_started (struct sim *sim, struct sim_node *node)
{
    if (sim->roster != NULL)
        settle (sim, node, true);
}

static void take (struct sim *sim, struct sim_node *node)
{
    struct sim_roster *roster = sim->roster;
    size_t seen = roster->seen[node->index], next = seen + 1 + sim_below (sim, roster->count - seen - 1);
    const struct placement *record = &roster->log[next].record;
    enum placement_folder folder = placement_folder_of (record, node->index, &node->uuid);
    bool known = !record->has_rows || node->index <= record->members_count;
    if (!known || folder == PLACEMENT_FOLDER_AWAITED || folder == PLACEMENT_FOLDER_REFUSED)
        return; /* not this folder's business */
    roster->seen[node->index] = next;
    if (dies (sim, node, false))
        return;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        enum status status = sim_engine_map (node->engine, shard);
        maitre_assert (status == STATUS_OK);
        sim_engine_hint_again (node->engine, shard);
    }
}

/* ---- what is asked of the system shard */

/* Anybody's patience may be over. */
static uint32_t missed_by_all (const struct sim *sim, const struct placement *record, uint32_t count)
{
    enum placement_presence presence[SIM_NODES_MAX + 1];
    for (uint32_t n = 1; n <= count; n++) {
        bool left = placement_member_state (record, n) == STANDING_LEFT;
        presence[n] = left ? PLACEMENT_OUT : awake (sim, &sim->nodes[n]) ? PLACEMENT_THERE : PLACEMENT_OVERDUE;
    }
    return placement_overdue (record, presence, count);
}

/* The next node joins, with `replaces` in the place of that one. */
static enum placement_verdict join (struct sim *sim, struct placement *record, uint32_t node, uint32_t replaces)
{
    static const uint8_t key[32];
    struct sim_roster *roster = sim->roster;
    char text[SIM_ENDPOINT_SIZE];
    sim_engine_endpoint (node, SIM_PORT_CLIENT, text);
    struct join_request request = {.has_hash = true,
        .hash = {{(uint8_t) node}},
        .has_first = true,
        .first = roster->first,
        .client_endpoint = bytes_text (text),
        .peer_endpoint = bytes_text (text),
        .gossip_endpoint = bytes_text (text),
        .public_key = bytes_of (key, sizeof key)};
    struct invite_request invite = {
        .hash = request.hash, .for_ms = 1000, .has_replaces = replaces != 0, .replaces = replaces};
    enum placement_verdict verdict = placement_invite (record, &invite, 0, &roster->arena);
    if (verdict == PLACEMENT_FINE)
        verdict = placement_join (record, &request, roster->shard_count, 1, &roster->arena);
    if (verdict == PLACEMENT_FINE)
        commit (sim, record);
    return verdict;
}

static void begin (struct sim *sim, struct placement *record)
{
    struct sim_roster *roster = sim->roster;
    uint32_t count = record->has_rows ? (uint32_t) record->members_count : sim->founders;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++)
        if (sim->oracle.groups[shard].damaged > 0)
            return;
    uint32_t missed = missed_by_all (sim, record, count);
    uint32_t node = missed != 0 ? missed : (uint32_t) sim_between (sim, 1, count);
    enum placement_verdict verdict = PLACEMENT_NO_SUCH_NODE;
    bool replaces = sim->options.seed % REPLACES == 0;
    if (replaces && sim_roster_replace (sim, record, node, &roster->arena) == PLACEMENT_FINE) {
        verdict = PLACEMENT_FINE;
        commit (sim, record);
    } else if ((missed == 0 || replaces) && count < sim->nodes_count && (replaces || sim_chance (sim, 2))) {
        node = count + 1;
        verdict = join (sim, record, node, 0);
    } else {
        struct remove_node_request request = {.node = node,
            .has_known_folder = true,
            .known_folder = sim->nodes[node].uuid,
            .has_first = true,
            .first = roster->first,
            .has_automatic = missed != 0,
            .automatic = missed != 0};
        verdict = placement_remove (record, &request, roster->shard_count, 1, &roster->arena);
        if (verdict == PLACEMENT_FINE)
            commit (sim, record);
    }
    if (verdict != PLACEMENT_FINE)
        return;
    sim_fault_count (sim, SIM_ROSTER);
    sim_trace (sim, "node %u joins or leaves", node);
}

/* A removal is taken back: by whoever changes his mind, or because the node is there again. */
static bool stays_after_all (struct sim *sim, struct placement *record)
{
    struct sim_roster *roster = sim->roster;
    uint32_t node = (uint32_t) record->running.node;
    enum placement_presence presence[SIM_NODES_MAX + 1];
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        presence[n] = awake (sim, &sim->nodes[n]) ? PLACEMENT_THERE : PLACEMENT_MISSED;
    bool back = placement_returned (record, presence, sim->nodes_count) == node && sim_chance (sim, 4);
    if (placement_member_state (record, node) != STANDING_LEAVING || !(back || sim_chance (sim, CHANGES_MIND)))
        return false;
    struct keep_node_request request = {.node = node, .has_automatic = back, .automatic = back};
    if (placement_keep (record, &request, roster->shard_count, 1, &roster->arena) != PLACEMENT_FINE)
        return false;
    commit (sim, record);
    sim_trace (sim, "node %u stays after all", node);
    return true;
}

/* What the leaders of one node know of their shards, by the record that this node has seen. */
static void tell (struct sim *sim, const struct sim_node *node, struct note *note)
{
    const struct placement *record = sim_roster_seen (sim, node);
    note->request = (struct note_moves_request){
        .node = record->running.node, .first_replica = record->running.first_replica, .moves = note->moves};
    for (size_t i = 0; i < node->replicas_count && record->has_running; i++) {
        const struct sim_shard *shard = node->replicas[i]->shard_core;
        uint32_t number = node->replicas[i]->shard;
        if (shard->placed_for == placement_moves_for (record, number) && placement_moves (record, number) &&
            shard->placing > placement_phase_of (record, number))
            note->moves[note->request.moves_count++] =
                (struct placement_move){.shard = number, .phase = shard->placing};
    }
}

/* Whoever reads that a node is in counts on every copy: each belongs to its shard, and those that the change has made, ids from
 * `first` on, are filled. */
static void require_filled (struct sim *sim, const struct placement *record, uint64_t first)
{
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        const struct raft_configuration members = committed_members (sim, shard);
        struct placement_row row;
        placement_row_get (record, sim->roster->shard_count, shard, &row);
        for (uint32_t i = 0; i < row.count; i++) {
            if (members.count > 0 && raft_configuration_find (&members, row.wanted[i].replica) == NULL)
                sim_fail (sim, "shard %u: the change is over, and goes on without replica %lu", shard,
                    (unsigned long) row.wanted[i].replica);
            const struct sim_stored *stored =
                sim_disk_find (&sim->nodes[row.wanted[i].node].disk, row.wanted[i].replica);
            if (row.wanted[i].replica >= first && (stored == NULL || sim_stored_last (stored) == 0))
                sim_fail (sim, "shard %u: the change is over, and replica %lu is empty", shard,
                    (unsigned long) row.wanted[i].replica);
        }
    }
}

static bool take_note (struct sim *sim, struct placement *record, const struct note *note)
{
    if (note->request.moves_count == 0)
        return false;
    struct note_moves_request request = note->request;
    request.moves = (struct placement_move *) (uintptr_t) note->moves;
    uint64_t first = placement_first_unfilled (record);
    placement_note (record, &request, &sim->roster->arena);
    if (!record->has_running)
        require_filled (sim, record, first);
    commit (sim, record);
    return true;
}

static void hear_leaders (struct sim *sim, struct placement *record)
{
    struct note note;
    const struct sim_node *teller = &sim->nodes[sim_between (sim, 1, sim->nodes_count)];
    if (!awake (sim, teller))
        return;
    tell (sim, teller, &note);
    if (sim->chaos && sim_chance (sim, 4))
        sim->roster->late = note;
    else
        (void) take_note (sim, record, &note);
}

static void go_on (struct sim *sim, struct placement *record)
{
    struct sim_roster *roster = sim->roster;
    const struct placed_node *row = placement_node (record, record->running.node);
    const struct sim_node *subject = &sim->nodes[record->running.node];
    uint32_t moves, done;
    placement_count (record, &moves, &done);
    bool leaves = placement_member_state (record, subject->index) == STANDING_LEAVING;
    if (sim_roster_is_retired (record, subject->index, &subject->uuid)) {
        uint32_t next = (uint32_t) record->members_count + 1;
        if (next <= sim->nodes_count && sim_chance (sim, 4) &&
            join (sim, record, next, subject->index) == PLACEMENT_FINE) {
            sim_trace (sim, "node %u takes the place of node %u", next, subject->index);
        } else if (sim_chance (sim, 4) &&
                   placement_undo (record, roster->shard_count, &roster->arena) == PLACEMENT_FINE) {
            commit (sim, record);
            sim_trace (sim, "the replacement of node %u is cancelled", subject->index);
        }
        return;
    }
    if (!leaves && !row->has_folder) {
        if (awake (sim, subject) &&
            placement_bind (record, subject->index, row->first_replica, &subject->uuid) == STATUS_OK)
            commit (sim, record);
        return;
    }
    if (leaves && done == moves) { /* it has ended, or cannot be reached */
        struct note over = {.request = {.node = subject->index,
                                .first_replica = record->running.first_replica,
                                .moves_count = 1,
                                .has_ended = true,
                                .ended = true}};
        (void) take_note (sim, record, &over);
        return;
    }
    hear_leaders (sim, record);
}

void sim_roster_next (struct sim *sim)
{
    struct sim_roster *roster = sim->roster;
    struct placement record = *newest (roster);
    bool decides = sim_find_leader (sim, 0) != NULL;
    arena_reset (&roster->arena);
    if (decides && roster->late.request.moves_count > 0 && record.has_running && sim_chance (sim, 4)) {
        (void) take_note (sim, &record, &roster->late);
        roster->late.request.moves_count = 0;
    } else if (decides && (sim->chaos ? sim_chance (sim, PAUSES) : record.paused)) {
        placement_pause (&record, sim->chaos && !record.paused);
        commit (sim, &record);
    } else if (decides && sim_roster_resize (sim, &record, &roster->first, &roster->arena)) {
        commit (sim, &record);
    } else if (decides && placement_resizes (&record)) {
        hear_leaders (sim, &record);
    } else if (decides && record.has_running) {
        if (!sim->chaos || !stays_after_all (sim, &record))
            go_on (sim, &record);
    } else if (decides && sim->chaos && sim_chance (sim, 4)) {
        begin (sim, &record);
    }
    publish (sim);
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        struct sim_node *node = &sim->nodes[n];
        if (awake (sim, node) && roster->seen[n] + 1 < roster->count && sim_chance (sim, 2))
            take (sim, node);
        if (awake (sim, node))
            settle (sim, node, false);
    }
}

bool sim_roster_settled (const struct sim *sim, const struct sim_replica *leader)
{
    const struct raft_configuration *members = raft_configuration (leader->raft);
    uint32_t shard = leader->shard, voters = 0;
    bool right = members->count == sim->first_count[shard];
    for (uint32_t i = 0; i < sim->first_count[shard]; i++)
        right = right && raft_configuration_find (members, sim->first[shard][i].replica) != NULL;
    for (uint32_t i = 0; i < members->count; i++)
        voters += members->members[i].roles == RAFT_VOTER;
    right = right && voters == sim_roster_voters (sim, shard);
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        const struct sim_node *node = &sim->nodes[n];
        const struct placement *record = sim_roster_seen (sim, node);
        bool holds = held (node, shard) != NULL;
        right = right && (!record->has_rows || holds == (own_replica (sim, node, shard) != 0));
    }
    return right || !newest (sim->roster)->has_rows;
}

/* Two nodes, one of which came later: the first has all votes, so that nothing waits for the second one. Two that were founded
 * together both have one. */
void sim_roster_second_gone (struct sim *sim)
{
    struct raft_status before, then, after;
    struct sim_replica *leader = sim_phase_all_well (sim) ? sim_find_leader (sim, 0) : NULL;
    if (sim->roster == NULL || leader == NULL || sim->first_count[0] != 2 || sim->voters < 3 ||
        !newest (sim->roster)->has_rows)
        return;
    const struct raft_configuration *members = raft_configuration (leader->raft);
    uint32_t other = members->members[members->members[0].node == leader->node->index].node;
    raft_status (leader->raft, &before);
    (void) sim_node_crash (sim, &sim->nodes[other]);
    sim_run_until (sim, sim->time_us + SECOND_GONE_US, true);
    raft_status (leader->raft, &then);
    sim_run_until (sim, sim->time_us + SECOND_GONE_US, false);
    raft_status (leader->raft, &after);
    if (after.role != RAFT_LEADER || after.term != before.term || after.commit < then.last_index)
        sim_fail (sim, "node %u of two is gone, and the other one does not go on", other);
    sim_node_start (sim, &sim->nodes[other]);
    sim_run_until (sim, sim->time_us + SECOND_GONE_US, false);
}
