#include "test/sim/planted.h"

#include <stdio.h>
#include <string.h>

#define SEEDS 2000

#define RAFT "maitred_sim", ""
#define RAFT_WITH(families) "maitred_sim", "--families " families
#define NODES "maitred_sim", "--services" /* with the families that each seed draws */
#define SHARD SHARD_WITH ("4000")         /* few faults, so that seeds are cheap and bookings many */
#define SHARD_WITH(families) "maitred_sim", "--services --families " families
#define UNIT(program) program, "" /* a unit test: one run, without seeds */
#define GOSSIP "maitred_sim_gossip", ""
#define CALLS "maitred_calls", ""
#define STORIES "maitred_calls", "--stories"
#define PORTALS "maitred_calls", "--portals"
#define LAWS "maitred_calls", "--laws 60"

#define ENTRY(name, trap, model, breaks) [PLANTED_##name] = {#name, trap, model, SEEDS, breaks}

static const struct planted_entry entries[PLANTED_COUNT] = {
    ENTRY (R1_VOTE_NOT_STORED, "R1", RAFT, "the vote is not written with the term: a restart votes again"),
    ENTRY (R1_VOTE_BEFORE_SYNC, "R1", RAFT, "a granted vote leaves before it is synced"),
    ENTRY (R1_TERM_BEFORE_SYNC, "R1", RAFT, "others learn of a term that a crash takes back"),
    ENTRY (R2_ACK_BEFORE_SYNC, "R2", RAFT, "a follower acknowledges entries before they are synced"),
    ENTRY (R2_OWN_COPY_UNSYNCED, "R2", RAFT, "a leader counts its own copy before it is synced"),
    ENTRY (R2_APPLY_UNSYNCED, "R2", RAFT, "what a quorum holds is applied although it is not synced here"),
    ENTRY (R2_ENTRIES_AFTER_STATE, "R2", RAFT, "term and vote are written first, the entries with the next batch"),
    ENTRY (R3_OLD_TERM_BY_COUNTING, "R3", RAFT_WITH ("60000"),
        "an entry of an older term commits because a quorum holds it"),
    ENTRY (R4_READ_BEFORE_NOOP, "R4", RAFT, "a fresh leader answers reads before its no-op has committed"),
    ENTRY (R4_CONFIGURE_BEFORE_NOOP, "R4", RAFT, "a fresh leader changes the members before its no-op has committed"),
    ENTRY (R5_ROUND_ID_REUSED, "R5", RAFT, "later reads join a ReadIndex round that is under way, retries keep its id"),
    ENTRY (R5_STALE_ROUND_ECHOED, "R5", RAFT, "an answer to an old leader's round carries the round"),
    ENTRY (R6_LEASE_READ, "R6", RAFT, "a leader trusts its clock and answers reads without asking anybody"),
    ENTRY (
        R17_LONGER_LOG_IGNORED, "R17", SHARD_WITH ("90"), "a follower answers a search although its leader has more"),
    ENTRY (R7_CONFIG_ON_COMMIT, "R7", RAFT, "followers take a configuration up when it commits, not on append"),
    ENTRY (R7_NO_ROLLBACK, "R7", RAFT, "a truncated configuration stays in force"),
    ENTRY (R7_TWO_IN_FLIGHT, "R7", RAFT, "a second change begins before the first has committed"),
    ENTRY (R7_SNAPSHOT_UNCOMMITTED, "R7", SHARD_WITH ("20018000"),
        "a snapshot carries the newest configuration, not the one of its index"),
    ENTRY (R8_ONE_HALF, "R8", RAFT, "in a joint configuration the coming half decides alone"),
    ENTRY (R8_NO_JOINT, "R8", RAFT, "voters are exchanged in one step"),
    ENTRY (R9_LEARNER_SILENT, "R9", RAFT, "a learner that is asked for a vote does not answer"),
    ENTRY (R9_PROMOTED_BEHIND, "R9", RAFT, "a learner becomes a voter before it has caught up"),
    ENTRY (R10_NO_PREVOTE, "R10", RAFT, "whoever hears nothing takes the next term at once"),
    ENTRY (R10_NO_CHECK_QUORUM, "R10", RAFT, "a leader that nobody answers leads on"),
    ENTRY (R10_REFUSAL_HIDES_TERM, "R10", RAFT, "a refused pre-vote does not show the higher term"),
    ENTRY (R11_NOT_STICKY, "R11", RAFT, "a voter that hears its leader well votes for another all the same"),
    ENTRY (R12_SUSPECT_VOTES, "R12", UNIT ("test_raft_suspect"), "a replica that lost its tail votes like any other"),
    ENTRY (
        R12_SUSPECT_COUNTS, "R12", RAFT_WITH ("2094"), "what a suspect acknowledges counts towards commits and reads"),
    ENTRY (R12_TERM_AGAIN, "R12", UNIT ("test_raft_suspect"),
        "suspects elect a leader in a term that they may have forgotten"),
    ENTRY (R12_VOTE_FORGOTTEN, "R12", UNIT ("test_raft_suspect"),
        "a suspect is trusted while the candidate that has its forgotten vote can still win"),
    ENTRY (R12_AMNESIA_UNSEEN, "R12", RAFT, "a leader goes on counting what a replica acknowledged in an earlier life"),
    ENTRY (R12_CLEARED_EARLY, "R12", RAFT, "a suspect is trusted again before it has caught up"),
    ENTRY (R12_IMAGE_TRUSTED, "R12", SHARD_WITH ("10000080"),
        "a node whose disk was put back to an older image is trusted"),
    ENTRY (R12_MARK_NOT_KEPT, "R12", SHARD_WITH ("10000000"),
        "a replica that is told of its amnesia does not write the mark"),
    ENTRY (R12_OFFER_OUTLIVES, "R12", RAFT_WITH ("408c"),
        "a replica takes leadership that was offered to an earlier life of it"),
    ENTRY (R13_CONFLICT_KEPT, "R13", RAFT_WITH ("10030"), "a snapshot leaves entries in the log that contradict it"),
    ENTRY (R13_STALE_LOG_LOADED, "R13", UNIT ("test_raft_snapshot"),
        "a restart loads entries of a history that a snapshot replaced"),
    ENTRY (R13_INSTALL_GOES_BACK, "R13", SHARD_WITH ("3040c"), "a late snapshot takes the state back"),
    ENTRY (R13_CHUNK_TWICE, "R13", SHARD_WITH ("30404"), "a repeated chunk is stored again"),
    ENTRY (R14_INDEX_AHEAD_OF_STATE, "R14", SHARD_WITH ("10080"),
        "the applied index that is written with the state is ahead of it"),
    ENTRY (R15_PROPOSES_MEANWHILE, "R15", RAFT, "a leader that hands over takes proposals"),
    ENTRY (R15_TARGET_UNCHECKED, "R15", RAFT, "leadership is handed to a replica whose log is behind"),
    ENTRY (R15_NEVER_GIVES_UP, "R15", RAFT_WITH ("4001"), "a hand-over that nobody takes stops proposals for good"),
    ENTRY (R16_CUT_KEEPS_MEMBERS, "R16", RAFT_WITH ("18080"),
        "a cut drops a change of members, and the members that a log begins with stay as they were"),
    ENTRY (STORE_HOLE_UNSEEN, "store", UNIT ("test_store_rot"),
        "the numbers of turns are not compared: a lost one is not missed"),
    ENTRY (STORE_HOLE_BY_INDEX, "store", UNIT ("test_store_rot"),
        "behind a hole a log goes on where its indexes do, whatever the terms say"),
    ENTRY (STORE_BATCH_OF_HALVES, "store", UNIT ("test_store_rot"),
        "behind damage the rest of a batch is taken for the rest of the one before"),
    ENTRY (STORE_ROT_IS_TORN, "store", UNIT ("test_store_damage"),
        "rot is cut like a torn end, with all that stands behind it"),
    ENTRY (STORE_SUSPECT_UNMARKED, "store", UNIT ("test_store_damage"),
        "a torn end is cut, and the folder is not suspect"),
    ENTRY (
        STORE_LOST_END_UNSEEN, "store", UNIT ("test_store_damage"), "a log that ends before MARK is taken for whole"),
    ENTRY (STORE_ENTRY_UNCHECKED, "store", UNIT ("test_store_rot"), "an entry's checksum is not compared"),
    ENTRY (STORE_DROPPED_TURN_UNSEEN, "store", UNIT ("test_store_rot"),
        "batches that were lost without a gap in the numbers are not missed"),
    ENTRY (R12_EMPTIED_STANDS, "R12", UNIT ("test_raft_suspect"),
        "replicas that all start over with nothing elect one of them: what they held is forgotten in silence"),
    ENTRY (STORE_UNLISTED_UNSEEN, "store", UNIT ("test_store_unlisted"),
        "a log whose index lost its newest lines is taken as it was before them"),
    ENTRY (STORE_REBUILT_TRUSTED, "store", UNIT ("test_store_rebuild"),
        "a log that was made anew from what is left of it is trusted as if it were whole"),
    ENTRY (STORE_GENERATION_STAYS, "store", UNIT ("test_store_log"),
        "an installed snapshot's generation is not written with its cut"),
    ENTRY (STORE_TURNS_DROPPED_EARLY, "store", UNIT ("test_store_log"), "a turn that a replica still needs is dropped"),
    ENTRY (G1_NO_COMMIT, "G1", RAFT, "heartbeats carry no commit index"),
    ENTRY (G1_COMMIT_UNVERIFIED, "G1", RAFT, "a heartbeat commits entries that were not compared with the leader's"),
    ENTRY (G2_BEHIND_DATA, "G2", RAFT, "heartbeats wait behind unacknowledged appends"),
    ENTRY (G5_RESTS_BEHIND, "G5", SHARD, "a follower rests before it has applied everything"),
    ENTRY (G5_PULSE_IGNORED, "G5", SHARD, "a resting follower does not count its leader's pulses"),
    ENTRY (G4_NO_STAGGER, "G4", RAFT, "at a restart all replicas stand for election at the same moment"),
    ENTRY (S1_INCARNATION_NOT_STORED, "S1", GOSSIP, "an incarnation is told before it is stored"),
    ENTRY (S2_DEAD_FORGOTTEN, "S2", GOSSIP, "the dead are never tried again"),
    ENTRY (S3_POSITION_IS_IDENTITY, "S3", GOSSIP, "a member is known by its place, not by its folder's id"),
    ENTRY (S4_TABLE_STAYS_FULL, "S4", GOSSIP, "a full table has no room for the living"),
    ENTRY (S4_TOLD_FOR_EVER, "S4", GOSSIP, "a change is passed on without end"),
    ENTRY (S5_STALL_BLAMES_OTHERS, "S5", GOSSIP, "a node that stood still blames the others for it"),
    ENTRY (S6_OLD_HINT_WINS, "S6", GOSSIP, "a leader hint of an older term replaces a newer one"),
    ENTRY (
        PLACES_TOLD_EARLY, "places", SHARD_WITH ("90"), "how far everybody was told is kept before they have heard it"),
    ENTRY (PLACES_ASKED_IS_TOLD, "places", SHARD_WITH ("90"),
        "who was asked to be told counts as told: a kill forgets him"),
    ENTRY (PLACES_REFUSAL_HEARD, "places", SHARD_WITH ("90"),
        "a shard that refuses to hear is taken for one that has heard"),
    ENTRY (PLACES_JOINED_AS_ONE, "places", SHARD_WITH ("90"), "a call for several shards names only the first"),
    ENTRY (PLACES_TABLES_SKIPPED, "places", SHARD_WITH ("8000000"), "of what is older than the feed nobody is told"),
    ENTRY (FEED_FREED_UNHEARD, "feed", UNIT ("test_services_events"), "what is free again is no event"),
    ENTRY (NODE_WRONG_ROW_IN_MEMORY, "node", NODES, "a leader uses a row that has changed in its memory"),
    ENTRY (NODE_WRONG_ROW_ON_DISK, "node", NODES, "a replica serves its stored rows without checking them"),
    ENTRY (NODE_MAJORITY_DECIDES, "node", NODES, "a wrong replica and its copy outvote the correct one"),
    ENTRY (NODE_STALL_FILLS_MEMORY, "node", NODES, "a stalled follower stops the writes of its node's other shards"),
    ENTRY (NODE_BAD_BLOCK_CRASHES, "node", NODES, "a bad block in a backup or a snapshot crashes the leader"),
    ENTRY (
        NODE_HANDOVER_OVERFLOWS, "node", NODES, "a booking over two shards that has waited for a handover waits twice"),
    ENTRY (NODE_LEADERS_BY_GOSSIP, "node", NODES, "a node learns the leaders of many shards by gossip alone"),
    ENTRY (NODE_OLD_CHECK_TRUSTED, "node", NODES, "the retry of a refused deletion trusts the earlier check"),
    ENTRY (X1_NOT_RECORDED, "X1", SHARD, "applying leaves no record of the request id"),
    ENTRY (X1_REPLY_OF_ANOTHER, "X1", SHARD_WITH ("4030"),
        "a caller gets the reply of the entry that took its entry's place"),
    ENTRY (X2_NO_HORIZON, "X2", SHARD, "a repeat older than the horizon is applied again"),
    ENTRY (X3_BODY_NOT_COMPARED, "X3", SHARD, "the same id with another body gets the first one's reply"),
    ENTRY (X4_FOLLOWS_THE_WALL, "X4", SHARD_WITH ("100000"), "log time jumps ahead with the wall clocks"),
    ENTRY (X5_ELECTION_RESETS_TIME, "X5", SHARD, "an election resets how long ago the last entry was stamped"),
    ENTRY (X5_SLEEP_NOT_COUNTED, "X5", SHARD_WITH ("4000000"), "the hours of a suspension are missing in log time"),
    ENTRY (
        X5_PAUSE_UNSEEN, "X5", SHARD_WITH ("4000000"), "a cluster of paused machines refuses good clients for hours"),
    ENTRY (V1_RULES_OF_THE_BINARY, "V1", SHARD_WITH ("8000000"),
        "a new release applies entries by its newest rules, before the cluster has raised them"),
    ENTRY (ROWS_OUTLIVE_LEADER, "E1", SHARD_WITH ("4030"),
        "a leader that is elected again builds on rows that were never committed"),
    ENTRY (ROWS_ANSWERED_EARLY, "E2", SHARD_WITH ("4030"),
        "a refusal is sent before the rows that it depends on are committed"),
    ENTRY (ROWS_INDEX_STALE, "E3", UNIT ("test_shard_search"), "a follower's search index does not follow the rows"),
    ENTRY (ROWS_WITHOUT_CAUSES, "E4", UNIT ("test_rewind"), "a restore includes an entry without its cause"),
    ENTRY (ROWS_SKIPPED_BY_REWIND, "E5", UNIT ("test_rewind"),
        "a restore leaves out an entry on which later patches build"),
    ENTRY (V2_ABSENT_FORGOTTEN, "V2", SHARD_WITH ("8000000"),
        "the rules are raised while a node that runs an older release is away"),
    ENTRY (PLACED_DONE_UNFILLED, "placement", SHARD_WITH ("20000080"),
        "a node counts as in although its replicas are still empty"),
    ENTRY (PLACED_PAIR_VOTES, "placement", SHARD_WITH ("20000000"),
        "both of two nodes have a vote: without the second nothing can be written"),
    ENTRY (PLACED_GONE_AT_ONCE, "placement", SHARD_WITH ("20000080"),
        "a node drops its replica as soon as another one is to have it"),
    ENTRY (PLACED_ID_AGAIN, "placement", SHARD_WITH ("20000080"), "a change gives out the replica ids of the last one"),
    ENTRY (PLACED_KEPT_TOO_LATE, "placement", SHARD_WITH ("20000080"),
        "a removal is taken back when the node has stopped for good"),
    ENTRY (PLACED_KEPT_UNSEEN, "placement", SHARD_WITH ("20000080"),
        "a node counts as taken back while shards are still without it"),
    ENTRY (PLACED_INVITED_TWICE, "placement", UNIT ("test_placement_members"), "an invitation lets a second node in"),
    ENTRY (PLACED_TOO_FEW, "placement", UNIT ("test_placement_members"),
        "a node may leave although too few are left for every copy"),
    ENTRY (KEYS_ANY_IS_TAKEN, "keys", UNIT ("test_keyring"), "a node takes a key that nobody was told of"),
    ENTRY (KEYS_FORBIDDEN_RETURNS, "keys", UNIT ("test_keyring"), "a node that is forbidden takes a new key"),
    ENTRY (PLACED_TWO_MISSED, "placement", UNIT ("test_placement_absence"),
        "a node is given up by itself while others are missing, too"),
    ENTRY (PLACED_LATE_NOTE, "placement", UNIT ("test_placement_members"),
        "what was told of an earlier change counts for the one that is under way"),
    ENTRY (SLOT_SOLD_TWICE, "reserve", SHARD, "a slot is given to more than it has room for"),
    ENTRY (LIMIT_NOT_CHECKED, "reserve", SHARD, "a customer takes more than the offer's limit"),
    ENTRY (UNITS_NOT_RETURNED, "reserve", SHARD, "what is released or cancelled stays counted"),
    ENTRY (HOLD_EXPIRES_TWICE, "reserve", SHARD, "an expired hold gives its units back twice"),
    ENTRY (HALF_A_BASKET, "reserve", SHARD, "a booking of two things takes only the first"),
    ENTRY (CANCELLED_AFTER_CHECK_IN, "reserve", SHARD, "a guest who has checked in cancels the stay"),
    ENTRY (DECLINED_KEEPS_ITS_PLACE, "reserve", SHARD, "what was asked for stays taken after the provider declined"),
    ENTRY (REQUEST_CONFIRMS_ITSELF, "reserve", SHARD, "a customer confirms what the provider has not approved"),
    ENTRY (
        REQUEST_HALF_APPROVED, "T6", SHARD, "a request is booked although a provider of another shard is still asked"),
    ENTRY (REQUEST_LOSES_A_PART, "T6", SHARD, "one provider declines, and the others' part of the request goes on"),
    ENTRY (WAITING_APART_FORGOTTEN, "reserve", SHARD,
        "nobody looks whether what several shards have is free for who waits"),
    ENTRY (WAITING_GETS_WHAT_IS_TAKEN, "reserve", SHARD, "who waits is given a place that is still another's"),
    ENTRY (WAITING_NOT_TOLD, "calls", STORIES, "a place is free, and nobody who waits for it hears of it"),
    ENTRY (WAITING_LAST_COMES_FIRST, "reserve", UNIT ("test_services_waiting"),
        "of those who wait the last one gets the place"),
    ENTRY (QUOTA_NOT_ASKED, "reserve", SHARD, "rooms are sold that share a house which is full"),
    ENTRY (
        QUOTA_NOT_RETURNED, "reserve", SHARD, "a room that is given back stays taken in the house that it is part of"),
    ENTRY (FEED_TIME_UNHEARD, "events", SHARD, "a hold that runs out is no event"),
    ENTRY (FEED_PAGE_SKIPS, "events", SHARD, "a full page's cursor leaves out the event that had no room"),
    ENTRY (FEED_CUT_UNSEEN, "events", SHARD, "a cursor behind what was dropped goes on as if nothing were missing"),
    ENTRY (READ_SEES_LATER_ROWS, "P2", SHARD_WITH ("20000"),
        "a read that has paused sees rows that were written meanwhile"),
    ENTRY (READ_SHARED_TOO_LATE, "P2", UNIT ("test_shard_budgets"),
        "a read gets the answer of an identical one that began before it"),
    ENTRY (FEED_WAIT_SKIPS, "events", SHARD, "a reader that waited in vain goes on one event too far"),
    ENTRY (TXN_TOLD_EARLY, "T1", SHARD_WITH ("4082"), "parts follow a decision that is not in the log yet"),
    ENTRY (TXN_TAKEN_TWICE, "T2", SHARD_WITH ("4046"), "what is prepared again takes its units again"),
    ENTRY (TXN_OLD_NEWS_COUNTS, "T2", UNIT ("test_services_txn"),
        "a part follows news that it has heard, or that newer ones overtook"),
    ENTRY (TXN_OLD_PART_COUNTS, "T2", UNIT ("test_services_txn"),
        "a booking takes an older word of how its part is for the newest"),
    ENTRY (
        TXN_SETTLED_EARLY, "T3", SHARD_WITH ("8"), "who asks is told that nothing was decided, while it still may be"),
    ENTRY (TXN_OLD_ATTEMPT_COUNTS, "T3", UNIT ("test_services_txn"), "giving up an attempt gives up the one after it"),
    ENTRY (TXN_ORPHANS_STAY, "T4", SHARD_WITH ("4082"), "a part that hears nothing of its booking does not ask"),
    ENTRY (TXN_FEE_UNHEARD, "T4", UNIT ("test_services_txn_pay"),
        "a part does not hear what is charged for giving it back late"),
    ENTRY (TXN_HEARD_WHEN_TOLD, "T4", SHARD_WITH ("4082"), "news count as heard when they were sent"),
    ENTRY (TXN_NOBODY_GIVES_WAY, "T5", UNIT ("test_services_txn"), "of two in each other's way both wait"),
    ENTRY (TXN_DOUBT_REFUSES, "T5", UNIT ("test_services_txn"), "sold out for good, by units that come back"),
    ENTRY (MESSAGE_CUT_EARLY, "message", SHARD, "with the old messages of a conversation the young ones leave"),
    ENTRY (MESSAGE_LEFT_READS, "message", SHARD, "who has left a conversation reads on"),
    ENTRY (MESSAGE_PAGE_SKIPS, "message", SHARD, "a reader who goes on leaves out a message"),
    ENTRY (MESSAGE_UNREAD_AGAIN, "message", SHARD, "a late read mark takes a newer one back"),
    ENTRY (MONEY_ONE_SIDE, "money", SHARD, "an entry of the ledger is in one account alone"),
    ENTRY (MONEY_TWICE, "money", SHARD_WITH ("4046"), "a wallet that is asked again pays again"),
    ENTRY (MONEY_REPORTED_TWICE, "money", SHARD, "a report that comes again counts for the next step"),
    ENTRY (MONEY_STEP_FORGOTTEN, "money", SHARD, "what a wallet refused is taken for paid"),
    ENTRY (MONEY_STAYS_BEHIND, "money", SHARD, "a booking is over, and its money is neither released nor given back"),
    ENTRY (MONEY_NOT_THERE, "money", SHARD, "a wallet pays what is not in it"),
    ENTRY (MONEY_FOR_NOTHING, "money", SHARD, "what has to be paid first is given away"),
    ENTRY (CHANGE_KEEPS_STOCK, "order", SHARD, "what is taken off an order stays counted"),
    ENTRY (DELIVERED_TOO_FAR, "address", UNIT ("test_services_address"), "orders are brought beyond the last area"),
    ENTRY (WORK_LEASE_FOR_EVER, "work", UNIT ("test_services_work"), "a worker that is gone keeps its lease"),
    ENTRY (WORK_OLD_SAVE_COUNTS, "work", SHARD, "a worker that was replaced saves on"),
    ENTRY (WORK_TASKS_FORGOTTEN, "work", SHARD, "a save moves the cursor and leaves the tasks out"),
    ENTRY (CHANGE_UNSEEN, "order", UNIT ("test_services_order_change"),
        "an order changes at a price that nobody was shown"),
    ENTRY (CHOICE_GONE_SOLD, "order", UNIT ("test_services_order_change"), "a choice that is sold out is sold"),
    ENTRY (ORDERS_AT_NIGHT, "order", UNIT ("test_services_order_change"), "a kitchen that is shut gets orders"),
    ENTRY (ROOM_FOR_ANY, "reserve", SHARD, "more people book a room than there is room for"),
    ENTRY (
        TABLES_AT_NIGHT, "reserve", UNIT ("test_services_tables"), "a customer books a table while the house is shut"),
    ENTRY (CODE_NEVER_ENDS, "auth", UNIT ("test_services_person"), "a link for a forgotten password works for ever"),
    ENTRY (
        ERASE_KEEPS_NOTES, "auth", UNIT ("test_services_person"), "who was erased is named in the notes of bookings"),
    ENTRY (CONFIRM_WITHOUT_ITEMS, "calls", UNIT ("test_services_txn"),
        "confirming a hold that has no items left in its shard asserts"),
    ENTRY (LAW_1_QUOTE_WITHOUT_FEE, "calls", LAWS, "a quote leaves the fee out"),
    ENTRY (LAW_2_CHARGES_FORGOTTEN, "calls", LAWS, "moving a stay with extras makes cancelling it cheaper"),
    ENTRY (LAW_3_GAP_PAYS_AGAIN, "calls", LAWS, "giving up a middle night costs a second cleaning"),
    ENTRY (LAW_4_NO_SHOW_IS_CHEAPER, "calls", LAWS, "a no-show pays half the fee"),
    ENTRY (LAW_5_ORDER_DECIDES, "calls", LAWS, "the order of items decides ties"),
    ENTRY (LAW_6_WISH_IS_WITHDRAWAL, "calls", LAWS, "the desk of a joint booking never charges for a change"),
    ENTRY (LAW_7_KEPT_NIGHTS_REPRICED, "calls", LAWS, "a move prices every night anew"),
    ENTRY (LAW_8_FEE_OUTLIVES_REINSTATING, "calls", LAWS, "a reinstated booking keeps its cancellation fee"),
    ENTRY (LAW_9_CITY_TAX_UNSLEPT, "calls", LAWS, "a no-show owes city tax"),
    ENTRY (LAW_10_PAST_CAPACITY_CHANGES, "calls", LAWS, "a new capacity changes past occupancy"),
    ENTRY (LAW_21_DEPOSIT_GOES_TO_FIRM, "calls", LAWS, "a firm that takes over a room gets the guest's deposit"),
    ENTRY (LAW_22_CREDIT_STAYS_BEHIND, "calls", LAWS, "credit does not pay an invoice's other bookings"),
    ENTRY (LAW_23_REFUND_STAYS_IN_SALES, "calls", LAWS, "a refunded meal stays in the sales"),
    ENTRY (THING_OVERBOOKED_HOUSE, "calls", STORIES, "with overbooking, all rooms of a let house are sold too"),
    ENTRY (THING_HOUSE_OCCUPIES_NO_ROOM, "calls", STORIES,
        "a guest checks in to a room before the house's guests have left"),
    ENTRY (UNCHECKED_CREATE, "calls", PORTALS, "a new booking does not ask whether it fits"),
    ENTRY (UNCHECKED_MOVE, "calls", PORTALS, "a move does not ask whether it fits"),
    ENTRY (UNCHECKED_REINSTATE, "calls", PORTALS, "a reinstatement does not ask whether it fits"),
    ENTRY (UNCHECKED_UNDO, "calls", PORTALS, "undoing a check-out does not ask whether it fits"),
    ENTRY (UNCHECKED_ASSIGN, "calls", PORTALS, "an upgrade does not ask whether it fits"),
    ENTRY (UNCHECKED_BLOCK, "calls", PORTALS, "a block does not ask whether it fits"),
    ENTRY (UNCHECKED_CHECK_IN, "calls", PORTALS, "a check-in does not ask whether the last guest has left"),
    ENTRY (THING_EDIT_FREES_SALE, "calls", STORIES, "new hours or resources of an offer free what was sold"),
    ENTRY (THING_LAST_ROOM_FREED, "calls", STORIES, "removing the last named room frees what a house has sold"),
    ENTRY (THING_SET_UP_SERVES_NOBODY, "calls", STORIES,
        "a class is called off, and its court does not go to the waiting list"),
    ENTRY (THING_QUOTA_TAKES_NO_UNIT, "calls", STORIES, "a members' booking takes no named court"),
    ENTRY (
        THING_SERIES_BY_FIRST_DATES, "calls", STORIES, "cancelling later dates of a series cancels earlier ones too"),
    ENTRY (ID_OF_PROVIDER_TAKEN, "calls", CALLS, "a booking with a provider's id reaches that provider's payments"),
    ENTRY (ID_OF_BOOKING_TAKEN, "calls", CALLS, "an order and a reservation share an id, and so a bill"),
    ENTRY (LOGOUT_ENDS_OTHERS, "calls", CALLS, "a logout names somebody else's id as the session that ended"),
    ENTRY (ROOMS_BY_ORDER, "calls", CALLS, "an order takes rooms past the rules of their offer"),
    ENTRY (STOCK_OVERSOLD, "order", SHARD, "an order takes stock that is not there"),
    ENTRY (STOCK_NOT_RETURNED, "order", SHARD, "a declined order keeps its stock"),
};

bool planted_choose (const char *name)
{
#ifdef MAITRED_PLANTED
    for (unsigned i = PLANTED_NONE + 1; i < PLANTED_COUNT; i++)
        if (strcmp (entries[i].name, name) == 0) {
            planted_chosen = (enum planted) i;
            return true;
        }
    fprintf (stderr, "no planted bug is called %s; --plants lists them\n", name);
#else
    fprintf (stderr, "this build has no planted bugs (%s): configure one with -DMAITRED_PLANTED=ON\n", name);
#endif
    return false;
}

/* Those that are not found within a few seconds: not for every run of the tests. */
static bool takes_long (enum planted which)
{
    static const enum planted slow[] = {
        PLANTED_R3_OLD_TERM_BY_COUNTING,
        PLANTED_R4_CONFIGURE_BEFORE_NOOP,
        PLANTED_R5_STALE_ROUND_ECHOED,
        PLANTED_R7_CONFIG_ON_COMMIT,
        PLANTED_R8_NO_JOINT,
        PLANTED_R9_LEARNER_SILENT,
        PLANTED_R10_NO_CHECK_QUORUM,
        PLANTED_R12_SUSPECT_COUNTS,
        PLANTED_R12_SUSPECT_VOTES,
        PLANTED_R12_CLEARED_EARLY,
        PLANTED_R12_OFFER_OUTLIVES,
        PLANTED_R13_CONFLICT_KEPT,
        PLANTED_R13_STALE_LOG_LOADED,
        PLANTED_R13_CHUNK_TWICE,
        PLANTED_R13_INSTALL_GOES_BACK,
        PLANTED_R15_NEVER_GIVES_UP,
        PLANTED_S2_DEAD_FORGOTTEN,
        PLANTED_S5_STALL_BLAMES_OTHERS,
        PLANTED_S6_OLD_HINT_WINS,
        PLANTED_STORE_LOST_END_UNSEEN,
        PLANTED_STORE_ROT_IS_TORN,
        PLANTED_STORE_SUSPECT_UNMARKED,
        PLANTED_PLACED_KEPT_TOO_LATE,
        PLANTED_PLACED_KEPT_UNSEEN,
        PLANTED_PLACED_DONE_UNFILLED,
        PLANTED_CANCELLED_AFTER_CHECK_IN,
        PLANTED_REQUEST_HALF_APPROVED,
        PLANTED_ROWS_ANSWERED_EARLY,
        PLANTED_WAITING_APART_FORGOTTEN,
        PLANTED_X2_NO_HORIZON,

        PLANTED_X4_FOLLOWS_THE_WALL,
        PLANTED_X5_PAUSE_UNSEEN,
    };
    for (size_t i = 0; i < sizeof slow / sizeof *slow; i++)
        if (slow[i] == which)
            return true;
    return strcmp (entries[which].trap, "node") == 0;
}

bool planted_print (void)
{
    for (unsigned i = PLANTED_NONE + 1; i < PLANTED_COUNT; i++) {
        const struct planted_entry *entry = &entries[i];
        if (entry->name == NULL) {
            fprintf (stderr, "planted bug %u of schemas/runtime/planted.h has no entry in test/sim/planted.c\n", i);
            return false;
        }
        printf ("%s\t%s\t%s\t%s\t%u\t%s\t%s\n", entry->name, entry->trap, entry->program, entry->flags, entry->seeds,
            entry->breaks, takes_long ((enum planted) i) ? "" : "quick");
    }
    return true;
}
