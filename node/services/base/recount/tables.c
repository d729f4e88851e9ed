#include "node/services/base/recount/tables.h"

#include "node/services/base/keys.h"
#include "schemas/generated/account.h"
#include "schemas/generated/address.h"
#include "schemas/generated/alias.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/business.h"
#include "schemas/generated/calendar.h"
#include "schemas/generated/backup.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/days.h"
#include "schemas/generated/events.h"
#include "schemas/generated/folio.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/keyring.h"
#include "schemas/generated/log.h"
#include "schemas/generated/members.h"
#include "schemas/generated/message.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/person.h"
#include "schemas/generated/photo.h"
#include "schemas/generated/placement.h"
#include "schemas/generated/privacy.h"
#include "schemas/generated/reserve.h"
#include "schemas/generated/saved.h"
#include "schemas/generated/series.h"
#include "schemas/generated/short_name.h"
#include "schemas/generated/signup.h"
#include "schemas/generated/tables.h"
#include "schemas/generated/till.h"
#include "schemas/generated/txn.h"
#include "schemas/generated/units.h"
#include "schemas/generated/work.h"

#define ANY_LEN UINT8_MAX /* logins */
#define CURRENCY_LEN 3
#define FIRST 1
#define SECOND (1 + ID_SIZE)
#define AFTER_TIME (1 + 8)
#define NOBODY UINT8_MAX /* a person's or the shard's rows, and those that a deletion removes in another way */

static const struct table_layout layouts[UINT8_MAX] = {
    [TABLE_META] = {1},
    [TABLE_RECORD] = {1 + 2 * ID_SIZE, &request_record_type, .owners = {NOBODY}},
    [TABLE_KEY] = {1 + 2 * ID_SIZE, &key_record_type, .owners = {NOBODY}},
    [TABLE_KEY_AGE] = {1 + 3 * ID_SIZE, .owners = {NOBODY}},
    [TABLE_KEY_COUNT] = {1 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_ENTRY_PART] = {1 + 4},
    [TABLE_PROVIDER] = {1 + ID_SIZE, &provider_type},
    [TABLE_OFFER] = {1 + ID_SIZE, &offer_type},
    [TABLE_OFFER_HEAD] = {1 + ID_SIZE},
    [TABLE_PROVIDER_OFFER] = {1 + 2 * ID_SIZE},
    [TABLE_OFFER_DAYS] = {1 + ID_SIZE + 4, &offer_days_page_type},
    [TABLE_MEMBER] = {1 + 2 * ID_SIZE, &member_type},
    [TABLE_CHANGE] = {1 + ID_SIZE + 8 + 4, &change_record_type},
    [TABLE_CHANGE_ACTOR] = {1 + 2 * ID_SIZE, &member_type, .unexported = true},
    [TABLE_SUSPENDED] = {1 + ID_SIZE},
    [TABLE_DELETION] = {1, &deletion_record_type},
    [TABLE_DELETED] = {1 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_PROMOTION] = {1 + ID_SIZE + PROMOTION_CODE_LEN_MAX, &promotion_type},
    [TABLE_PROMOTION_USE] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_PHOTO] = {1 + ID_SIZE, &photo_record_type, .owners = {NOBODY}},
    [TABLE_PHOTO_GALLERY] = {1 + ID_SIZE, &photo_gallery_type},
    [TABLE_PHOTO_CHUNK] = {1 + ID_SIZE + 4, .owners = {NOBODY}},
    [TABLE_PHOTO_DUE] = {1 + 8 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_PHOTO_USAGE] = {2 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_SHORT_NAME] = {ANY_LEN, &short_name_record_type},
    [TABLE_SHORT_NAME_OF] = {ANY_LEN},
    [TABLE_SHORT_NAME_STATE] = {1 + ID_SIZE, &short_name_state_type},
    [TABLE_COUNTER] = {1 + ID_SIZE + 4},
    [TABLE_USAGE] = {1 + 2 * ID_SIZE},
    [TABLE_RESOURCE_USERS] = {1 + ID_SIZE, &resource_users_type},
    [TABLE_RESOURCE_ITEM] = {1 + ID_SIZE + 4 + 4 + ID_SIZE},
    [TABLE_RESOURCE_BOOKING] = {1 + ID_SIZE},
    [TABLE_RESOURCE_KEPT] = {1 + ID_SIZE + 4 + 4 + 4 + ID_SIZE},
    [TABLE_RESOURCE_EVENTS] = {1 + 2 * ID_SIZE, .owners = {FIRST, SECOND}},
    [TABLE_RESOURCE_LAPSED] = {1 + 2 * ID_SIZE + 4 + 4 + 4, .owners = {FIRST, SECOND}},
    [TABLE_LINKS_CHECKED] = {1},
    [TABLE_GROUP_CUSTOMER] = {1 + 2 * ID_SIZE, &group_customer_type},
    [TABLE_SERIES] = {1 + ID_SIZE, &series_record_type, .owners = {NOBODY}},
    [TABLE_CHANGE_REQUEST] = {1 + 2 * ID_SIZE, .owners = {FIRST, SECOND}},
    [TABLE_RESERVATION] = {1 + ID_SIZE, &reservation_type},
    [TABLE_CUSTOMER_RESERVATION] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_PROVIDER_RESERVATION] = {1 + 2 * ID_SIZE},
    [TABLE_RESERVATION_DAYS] = {1 + ID_SIZE + 1 + 4 + ID_SIZE},
    [TABLE_RESERVATION_CHANGED] = {1 + ID_SIZE + 8 + ID_SIZE, .owners = {FIRST, SECOND + 8}},
    [TABLE_RESERVATION_REMOVED] = {1 + ID_SIZE + 8 + ID_SIZE},
    [TABLE_RESERVATION_BACKFILL] = {1},
    [TABLE_HOLD_DUE] = {1 + 8 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_COUNTER_HOLD] = {1 + ID_SIZE + 8 + ID_SIZE},
    [TABLE_CUSTOMER_HOLD] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_GUEST_ITEM] = {1 + ID_SIZE + 4 + ID_SIZE + 4},
    [TABLE_ARRIVAL] = {1 + ID_SIZE + 8 + ID_SIZE + 4},
    [TABLE_COMBINATIONS] = {1 + ID_SIZE, &joined_list_type},
    [TABLE_ORDER] = {1 + ID_SIZE, &order_type},
    [TABLE_CUSTOMER_ORDER] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_PROVIDER_ORDER] = {1 + 2 * ID_SIZE},
    [TABLE_COURIER_ORDER] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_ORDER_DUE] = {1 + 8 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_ORDER_NUMBER] = {1 + ID_SIZE + 4 + 4},
    [TABLE_ORDER_OPEN] = {1 + ID_SIZE + 8 + ID_SIZE},
    [TABLE_GUEST_ORDER] = {1 + 2 * ID_SIZE},
    [TABLE_PARTY_ORDER] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_DISH_DAY] = {1 + ID_SIZE + 4},
    [TABLE_DISH_POSITION] = {1 + ID_SIZE},
    [TABLE_GUEST_COUNTRIES] = {1 + 2 * ID_SIZE, &guest_list_type, .owners = {FIRST, SECOND}},
    [TABLE_GUEST_LIST] = {1 + 2 * ID_SIZE, &guest_list_type, .owners = {FIRST, SECOND}},
    [TABLE_METADATA] = {1 + 2 * ID_SIZE, &metadata_record_type, .owners = {FIRST, SECOND}},
    [TABLE_CONTACT_DAYS] = {1 + ID_SIZE},
    [TABLE_CONTACT_DUE] = {1 + 8 + ID_SIZE + 1, .owners = {NOBODY}},
    [TABLE_FACTOR_REQUIRED] = {1 + ID_SIZE},
    [TABLE_INVITATIONS] = {1 + ID_SIZE, &staff_invitations_type, .unexported = true},
    [TABLE_LEGAL] = {1 + ID_SIZE + 4, &legal_texts_type},
    [TABLE_PRIVACY_LOG] = {1 + ID_SIZE + 8, &privacy_entry_type},
    [TABLE_USER] = {ANY_LEN, &user_record_type, .owners = {NOBODY}},
    [TABLE_ALIAS] = {1 + CODE_DIGEST_LEN_MAX, &alias_entry_type, .owners = {NOBODY}},
    [TABLE_USED_LINK] = {1 + LINK_NAME_LEN_MAX, .owners = {NOBODY}},
    [TABLE_FORMER_PROVIDER] = {1 + 2 * ID_SIZE, .owners = {1, 1 + ID_SIZE}},
    [TABLE_ALIAS_OF] = {1 + ID_SIZE + 1, .owners = {NOBODY}},
    [TABLE_SAVED_BOOKINGS] = {1 + ID_SIZE, &saved_bookings_type, .owners = {NOBODY}},
    [TABLE_USER_ID] = {1 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_SESSION] = {1 + 2 * ID_SIZE, &session_record_type, .owners = {NOBODY}},
    [TABLE_API_KEY] = {1 + ID_SIZE, &api_key_type},
    [TABLE_ENDED_TOKENS] = {1 + ID_SIZE, &ended_tokens_type},
    [TABLE_SIGNUP] = {1, &signup_settings_type},
    [TABLE_SIGNUP_ACCOUNT] = {1 + ID_SIZE, &signup_account_type},
    [TABLE_APPLICATION_DUE] = {1 + 8 + ID_SIZE},
    [TABLE_LAST_BACKUP] = {1, &backup_note_type},
    [TABLE_PLACEMENT] = {1, &placement_type},
    [TABLE_KEYRING] = {1, &keyring_type},
    [TABLE_EVENT] = {1 + 8, &feed_event_type},
    [TABLE_PREPARED] = {1 + ID_SIZE, &txn_prepared_type, .owners = {NOBODY}},
    [TABLE_WAITING_APART] = {1 + ID_SIZE},
    [TABLE_WAITING_TURN] = {1 + ID_SIZE},
    [TABLE_NEWS] = {1 + 4 + 8 + ID_SIZE, .owners = {NOBODY}},
    [TABLE_PLACE] = {1 + ID_SIZE + 4, .owners = {NOBODY}},
    [TABLE_TOLD] = {1},
    [TABLE_RECOVERY] = {1},
    [TABLE_CARD_REWIND] = {1, &card_mark_type},
    [TABLE_EVENTS_SURVIVED] = {1 + 8},
    [TABLE_COUNTER_WAITING] = {1 + ID_SIZE + 8 + ID_SIZE},
    [TABLE_COUNTER_FREED] = {1 + ID_SIZE},
    [TABLE_CONVERSATION] = {1 + ID_SIZE, &conversation_type},
    [TABLE_TALKER] = {1 + 2 * ID_SIZE, &talker_type},
    [TABLE_PERSON_CONVERSATION] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_MESSAGE] = {1 + ID_SIZE + 8, &message_type},
    [TABLE_MESSAGE_DUE] = {1 + 8 + ID_SIZE, .owners = {AFTER_TIME}},
    [TABLE_INBOX] = {1 + ID_SIZE + 1 + ID_SIZE},
    [TABLE_INBOX_UNMAILED] = {1 + 8 + ID_SIZE + 1 + ID_SIZE, .owners = {AFTER_TIME}},
    [TABLE_INBOX_BACKFILL] = {1},
    [TABLE_TASK] = {1 + ID_SIZE, &task_type, .owners = {NOBODY}},
    [TABLE_TASK_DEAD] = {1 + ID_SIZE, &task_type, .owners = {NOBODY}},
    [TABLE_WORK_MARK] = {1, &work_mark_type},
    [TABLE_WORK_LEASE] = {1, &work_lease_type},
    [TABLE_HOOK] = {1 + ID_SIZE, &hook_type},
    [TABLE_POSTCODE] = {1 + 4, &postcode_record_type},
    [TABLE_PAYMENT] = {1 + ID_SIZE, &payment_type},
    [TABLE_PAYMENT_OF] = {1 + 2 * ID_SIZE, .owners = {SECOND}},
    [TABLE_PAYMENT_STEP] = {1 + 1 + 8 + ID_SIZE, .owners = {1 + AFTER_TIME}},
    [TABLE_FOLIO_ACCOUNT] = {1 + 2 * ID_SIZE, &folio_account_type, .owners = {FIRST, SECOND}},
    [TABLE_BILL] = {1 + ID_SIZE, &bills_type},
    [TABLE_ACCOUNT] = {1 + ID_SIZE + 1 + CURRENCY_LEN, &account_type},
    [TABLE_LEDGER] = {1 + ID_SIZE + 1 + CURRENCY_LEN + 8, &ledger_entry_type},
    [TABLE_WALLET_HOLD] = {1 + ID_SIZE, &wallet_hold_type, .owners = {NOBODY}},
    [TABLE_RECEIPT] = {1 + ID_SIZE + 8, &receipt_type},
    [TABLE_TILL_OPEN] = {1 + ID_SIZE + CURRENCY_LEN, &till_shift_type},
    [TABLE_TILL_CLOSED] = {1 + ID_SIZE + 8, &till_shift_type},
    [TABLE_RECEIPT_BALANCE] = {1 + ID_SIZE + 1 + ID_SIZE + CURRENCY_LEN, &receipt_balance_type,
        .owners = {FIRST, SECOND + 1}},
    [TABLE_RECEIPT_OF] = {1 + ID_SIZE + 1 + ID_SIZE + 8, .owners = {SECOND + 1}},
    [TABLE_FEE_TAX_RATE] = {1 + 2 * ID_SIZE, .owners = {FIRST, SECOND}},
    [TABLE_FOLIO] = {1 + ID_SIZE + 4, &folio_entry_type},
    [TABLE_FOLIO_GOODWILL] = {1 + 2 * ID_SIZE, &posted_goodwill_type, .owners = {FIRST, SECOND}},
    [TABLE_CONTACT_CHANGES] = {1 + ID_SIZE, &contact_changes_type},
    [TABLE_OFFER_SUPPLY] = {1 + ID_SIZE + 4},
    [TABLE_CLAIM] = {1 + 3 * ID_SIZE},
    [TABLE_CLAIMS_CONVERTED] = {1, .owners = {NOBODY}},
    [TABLE_ZONE_CHANGED] = {1 + ID_SIZE},
    [TABLE_QUOTA_CLAIMS] = {1 + ID_SIZE + 4},
    [TABLE_PAST_BLOCKS] = {1 + ID_SIZE + 4},
    [TABLE_CHARGE] = {1 + ID_SIZE + 4, &reserve_line_type},
    [TABLE_INVOICE] = {1 + ID_SIZE + 8, &invoice_type},
    [TABLE_INVOICE_OF] = {1 + 2 * ID_SIZE + 8, .owners = {SECOND}},
    [TABLE_INVOICE_CREDITED] = {1 + ID_SIZE + 8},
    [TABLE_INVOICE_COVERAGE] = {1 + ID_SIZE, &invoice_coverage_type},
    [TABLE_INVOICE_SETTINGS] = {1 + ID_SIZE, &invoice_settings_type},
    [TABLE_INVOICE_UNPAID] = {1 + 2 * ID_SIZE + 8},
    [TABLE_INVOICE_MAIL] = {1 + ID_SIZE, &invoice_mails_type},
    [TABLE_FOLIO_DAY] = {1 + 2 * ID_SIZE + 8, .owners = {FIRST, SECOND + 4}},
    [TABLE_ORDER_TIME] = {1 + ID_SIZE + 8 + ID_SIZE},
    [TABLE_ORDER_BACKFILL] = {1},
    [TABLE_GOODWILL] = {1 + 2 * ID_SIZE + CURRENCY_LEN, .owners = {FIRST, SECOND}},
    [TABLE_PAID_PART] = {1 + 2 * ID_SIZE},
    [TABLE_FORMER_PART] = {1 + 2 * ID_SIZE},
    [TABLE_CARD_ACCOUNT] = {1 + ID_SIZE, &card_account_type},
    [TABLE_CARD_MARK] = {ANY_LEN, &card_mark_type},
    [TABLE_NUMBER_SERIES] = {1 + 8},
    [TABLE_CALENDAR] = {1 + ID_SIZE, &calendar_type},
    [TABLE_CALENDAR_IMPORT] = {1 + ID_SIZE, &calendar_import_type},
    [TABLE_PROVIDER_CALENDAR] = {1 + 2 * ID_SIZE},
    [TABLE_UNIT] = {1 + ID_SIZE + 4, &unit_type},
    [TABLE_UNIT_NAME] = {ANY_LEN},
    [TABLE_UNIT_LAYOUT] = {1 + ID_SIZE},
    [TABLE_UNIT_PAGE] = {1 + ID_SIZE + 4},
    [TABLE_UNIT_OCCUPANT] = {1 + ID_SIZE + 4 + 4},
    [TABLE_UNIT_CANCELLED] = {1 + ID_SIZE, &unit_booking_type},
    [TABLE_UNIT_BOOKING] = {1 + ID_SIZE, &unit_booking_type},
    [TABLE_UNIT_MOVES] = {1 + ID_SIZE, &unit_move_log_type},
    [TABLE_UNIT_ADOPTION] = {1 + ID_SIZE + 4},
    [TABLE_UNIT_UNASSIGNED] = {1 + ID_SIZE + 4 + 4 + ID_SIZE},
    [TABLE_UNIT_BLOCK] = {1 + ID_SIZE + 4 + 4, &unit_block_type},
};

const struct table_layout *table_layout_of (struct bytes key)
{
    if (key.len == 0 || key.len > KEY_BYTES_MAX || key.data[0] >= UINT8_MAX)
        return NULL;
    const struct table_layout *layout = &layouts[key.data[0]];
    bool fits = layout->key_len == ANY_LEN ? key.len > 1 : key.len == layout->key_len;
    return fits ? layout : NULL;
}

const struct codec_type *table_type (uint8_t table)
{
    return table < UINT8_MAX ? layouts[table].type : NULL;
}

size_t table_owner_offset (uint8_t table)
{
    if (table == UINT8_MAX || layouts[table].key_len <= ID_SIZE || layouts[table].owners[0] == NOBODY)
        return 0;
    return layouts[table].owners[0] != 0 ? layouts[table].owners[0] : FIRST;
}

size_t table_owners (struct bytes key, struct id owners[TABLE_OWNERS_MAX])
{
    size_t first = table_owner_offset (key.data[0]);
    if (first == 0 || !key_read_id (key, first, &owners[0]))
        return 0;
    size_t second = layouts[key.data[0]].owners[1];
    return second != 0 && key_read_id (key, second, &owners[1]) ? 2 : 1;
}

size_t table_value_bytes (void)
{
    size_t most = 0;
    for (size_t i = 0; i < UINT8_MAX; i++) {
        const struct codec_type *type = layouts[i].type;
        if (type != NULL && type->size + type->arena_max > most)
            most = type->size + (size_t) type->arena_max;
    }
    return most;
}
