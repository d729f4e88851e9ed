/* Planted bugs: a guard of the product that a build for testing the tests takes away, one at a time.
 *
 * Room: schemas/runtime, pure. An ordinary build compiles PLANTED (NAME) to the constant false: nothing of it remains, and
 * there is no variable. A build with -DMAITRED_PLANTED=ON has the one global of the pure rooms, which the simulators' --plant
 * sets before anything runs. Thread safety: none needed, it is written once. Source: the rules (R1 to X5) that
 * client/manual/contributors/design.md lists; test/sim/planted.c says of each what it breaks and who must see it.
 *
 * A guard reads `if (guard && !PLANTED (NAME))`: what is planted is the guard's absence, as somebody might have written it.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_PLANTED_H
#define MAITRED_SCHEMAS_RUNTIME_PLANTED_H

/* clang-format off */
#define PLANTED_LIST(X) \
    X (CHANGE_KEEPS_STOCK) \
    X (CHANGE_UNSEEN) \
    X (CHOICE_GONE_SOLD) \
    X (CODE_NEVER_ENDS) \
    X (CONFIRM_WITHOUT_ITEMS) \
    X (ERASE_KEEPS_NOTES) \
    X (CANCELLED_AFTER_CHECK_IN) \
    X (DECLINED_KEEPS_ITS_PLACE) \
    X (DELIVERED_TOO_FAR) \
    X (FEED_CUT_UNSEEN) \
    X (FEED_FREED_UNHEARD) \
    X (FEED_PAGE_SKIPS) \
    X (FEED_TIME_UNHEARD) \
    X (FEED_WAIT_SKIPS) \
    X (READ_SEES_LATER_ROWS) \
    X (READ_SHARED_TOO_LATE) \
    X (G1_COMMIT_UNVERIFIED) \
    X (G1_NO_COMMIT) \
    X (G2_BEHIND_DATA) \
    X (G4_NO_STAGGER) \
    X (HALF_A_BASKET) \
    X (HOLD_EXPIRES_TWICE) \
    X (ID_OF_BOOKING_TAKEN) \
    X (ID_OF_PROVIDER_TAKEN) \
    X (LIMIT_NOT_CHECKED) \
    X (LOGOUT_ENDS_OTHERS) \
    X (KEYS_ANY_IS_TAKEN) \
    X (KEYS_FORBIDDEN_RETURNS) \
    X (PLACED_DONE_UNFILLED) \
    X (PLACED_GONE_AT_ONCE) \
    X (PLACED_ID_AGAIN) \
    X (PLACED_INVITED_TWICE) \
    X (PLACED_KEPT_TOO_LATE) \
    X (PLACED_KEPT_UNSEEN) \
    X (PLACED_LATE_NOTE) \
    X (PLACED_PAIR_VOTES) \
    X (PLACED_TOO_FEW) \
    X (PLACED_TWO_MISSED) \
    X (PLACES_ASKED_IS_TOLD) \
    X (PLACES_REFUSAL_HEARD) \
    X (PLACES_TABLES_SKIPPED) \
    X (PLACES_TOLD_EARLY) \
    X (MESSAGE_CUT_EARLY) \
    X (MESSAGE_LEFT_READS) \
    X (MESSAGE_PAGE_SKIPS) \
    X (MESSAGE_UNREAD_AGAIN) \
    X (MONEY_FOR_NOTHING) \
    X (MONEY_NOT_THERE) \
    X (MONEY_ONE_SIDE) \
    X (MONEY_REPORTED_TWICE) \
    X (MONEY_STAYS_BEHIND) \
    X (MONEY_STEP_FORGOTTEN) \
    X (MONEY_TWICE) \
    X (ORDERS_AT_NIGHT) \
    X (ROOM_FOR_ANY) \
    X (ROOMS_BY_ORDER) \
    X (TABLES_AT_NIGHT) \
    X (REQUEST_CONFIRMS_ITSELF) \
    X (REQUEST_HALF_APPROVED) \
    X (REQUEST_LOSES_A_PART) \
    X (QUOTA_NOT_ASKED) \
    X (QUOTA_NOT_RETURNED) \
    X (R1_TERM_BEFORE_SYNC) \
    X (R1_VOTE_BEFORE_SYNC) \
    X (R1_VOTE_NOT_STORED) \
    X (R2_ACK_BEFORE_SYNC) \
    X (R2_APPLY_UNSYNCED) \
    X (R2_ENTRIES_AFTER_STATE) \
    X (R2_OWN_COPY_UNSYNCED) \
    X (R3_OLD_TERM_BY_COUNTING) \
    X (R4_CONFIGURE_BEFORE_NOOP) \
    X (R4_READ_BEFORE_NOOP) \
    X (R5_ROUND_ID_REUSED) \
    X (R5_STALE_ROUND_ECHOED) \
    X (R6_LEASE_READ) \
    X (R7_CONFIG_ON_COMMIT) \
    X (R7_NO_ROLLBACK) \
    X (R7_SNAPSHOT_UNCOMMITTED) \
    X (R7_TWO_IN_FLIGHT) \
    X (R8_NO_JOINT) \
    X (R8_ONE_HALF) \
    X (R9_LEARNER_SILENT) \
    X (R9_PROMOTED_BEHIND) \
    X (R10_NO_CHECK_QUORUM) \
    X (R10_NO_PREVOTE) \
    X (R10_REFUSAL_HIDES_TERM) \
    X (R11_NOT_STICKY) \
    X (R12_AMNESIA_UNSEEN) \
    X (R12_CLEARED_EARLY) \
    X (R12_IMAGE_TRUSTED) \
    X (R12_MARK_NOT_KEPT) \
    X (R12_OFFER_OUTLIVES) \
    X (R12_SUSPECT_COUNTS) \
    X (R12_SUSPECT_VOTES) \
    X (R12_TERM_AGAIN) \
    X (R12_VOTE_FORGOTTEN) \
    X (R13_CHUNK_TWICE) \
    X (R13_CONFLICT_KEPT) \
    X (R13_INSTALL_GOES_BACK) \
    X (R13_STALE_LOG_LOADED) \
    X (R14_INDEX_AHEAD_OF_STATE) \
    X (R15_NEVER_GIVES_UP) \
    X (R15_PROPOSES_MEANWHILE) \
    X (R15_TARGET_UNCHECKED) \
    X (R16_CUT_KEEPS_MEMBERS) \
    X (ROWS_ANSWERED_EARLY) \
    X (ROWS_INDEX_STALE) \
    X (ROWS_OUTLIVE_LEADER) \
    X (ROWS_PATCH_OF_APPLIED) \
    X (ROWS_SKIPPED_BY_REWIND) \
    X (ROWS_WITHOUT_CAUSES) \
    X (S1_INCARNATION_NOT_STORED) \
    X (S2_DEAD_FORGOTTEN) \
    X (S3_POSITION_IS_IDENTITY) \
    X (S4_TABLE_STAYS_FULL) \
    X (S4_TOLD_FOR_EVER) \
    X (S5_STALL_BLAMES_OTHERS) \
    X (S6_OLD_HINT_WINS) \
    X (SLOT_SOLD_TWICE) \
    X (STOCK_NOT_RETURNED) \
    X (STOCK_OVERSOLD) \
    X (STORE_BATCH_OF_HALVES) \
    X (STORE_DROPPED_TURN_UNSEEN) \
    X (STORE_REBUILT_TRUSTED) \
    X (STORE_UNLISTED_UNSEEN) \
    X (R12_EMPTIED_STANDS) \
    X (STORE_ENTRY_UNCHECKED) \
    X (STORE_GENERATION_STAYS) \
    X (STORE_HOLE_BY_INDEX) \
    X (STORE_HOLE_UNSEEN) \
    X (STORE_LOST_END_UNSEEN) \
    X (STORE_ROT_IS_TORN) \
    X (STORE_SUSPECT_UNMARKED) \
    X (STORE_TURNS_DROPPED_EARLY) \
    X (TXN_DOUBT_REFUSES) \
    X (TXN_FEE_UNHEARD) \
    X (TXN_HEARD_WHEN_TOLD) \
    X (TXN_NOBODY_GIVES_WAY) \
    X (TXN_OLD_ATTEMPT_COUNTS) \
    X (TXN_OLD_NEWS_COUNTS) \
    X (TXN_OLD_PART_COUNTS) \
    X (TXN_ORPHANS_STAY) \
    X (TXN_SETTLED_EARLY) \
    X (TXN_TAKEN_TWICE) \
    X (TXN_TOLD_EARLY) \
    X (UNITS_NOT_RETURNED) \
    X (V1_RULES_OF_THE_BINARY) \
    X (V2_ABSENT_FORGOTTEN) \
    X (WAITING_APART_FORGOTTEN) \
    X (WAITING_GETS_WHAT_IS_TAKEN) \
    X (WAITING_LAST_COMES_FIRST) \
    X (WAITING_NOT_TOLD) \
    X (WORK_LEASE_FOR_EVER) \
    X (WORK_OLD_SAVE_COUNTS) \
    X (WORK_TASKS_FORGOTTEN) \
    X (X1_NOT_RECORDED) \
    X (X1_REPLY_OF_ANOTHER) \
    X (X2_NO_HORIZON) \
    X (X3_BODY_NOT_COMPARED) \
    X (X4_FOLLOWS_THE_WALL) \
    X (X5_ELECTION_RESETS_TIME) \
    X (X5_PAUSE_UNSEEN) \
    X (X5_SLEEP_NOT_COUNTED)
/* clang-format on */

#define PLANTED_MEMBER(name) PLANTED_##name,
enum planted { PLANTED_NONE = 0, PLANTED_LIST (PLANTED_MEMBER) PLANTED_COUNT };
#undef PLANTED_MEMBER

#ifdef MAITRED_PLANTED
extern enum planted planted_chosen;
#define PLANTED(name) (planted_chosen == PLANTED_##name)
#else
#define PLANTED(name) (PLANTED_##name == PLANTED_NONE) /* constant false, and still a name that must exist */
#endif

#endif
