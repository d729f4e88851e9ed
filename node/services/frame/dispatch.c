/* Which function carries out which method: one line each. Methods of class LOCAL are the entry node's own. */
#include "node/services/frame/dispatch.h"

#include "node/services/accounts/alias/alias.h"
#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/group/group.h"
#include "node/services/accounts/key_links/key_links.h"
#include "node/services/accounts/legal/legal.h"
#include "node/services/accounts/members/members.h"
#include "node/services/accounts/person/person.h"
#include "node/services/accounts/places/places.h"
#include "node/services/accounts/signup/signup.h"
#include "node/services/base/link.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/billing/invoice/invoice.h"
#include "node/services/billing/pay_calls/pay.h"
#include "node/services/billing/report/report.h"
#include "node/services/billing/till/till.h"
#include "node/services/booking/charge/charge.h"
#include "node/services/booking/closure/closure.h"
#include "node/services/booking/conflicts/conflicts.h"
#include "node/services/booking/quote/quote.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/series/series.h"
#include "node/services/booking/txn/txn.h"
#include "node/services/business/business.h"
#include "node/services/catalog/catalog.h"
#include "node/services/catalog/photo/photo.h"
#include "node/services/catalog/short_name/short_name.h"
#include "node/services/frame/activity/activity.h"
#include "node/services/frame/cluster/cluster.h"
#include "node/services/inventory/avail/avail.h"
#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/table_calls/table_calls.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/inbox/inbox.h"
#include "node/services/messaging/message/message.h"
#include "node/services/messaging/sweep/sweep.h"
#include "node/services/messaging/work/work.h"
#include "node/services/ordering/address/address.h"
#include "node/services/ordering/menu/menu.h"
#include "node/services/ordering/order/order.h"
#include "node/services/pricing/promotion.h"
#include "schemas/runtime/assert.h"

static_assert (METHOD_NUMBER_MAX <= UINT16_MAX, "the table is short enough to be indexed by number");

static const struct service_method table[METHOD_NUMBER_MAX + 1] = {
    [METHOD_NUMBER_AUTH_REGISTER] = {.apply = auth_register_apply, .prepare = auth_register_prepare, .anonymous = true},
    [METHOD_NUMBER_AUTH_LOGIN] = {.apply = auth_login_apply,
        .prepare = auth_password_prepare,
        .guard = auth_login_guard,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_REFRESH] = {.apply = auth_refresh_apply,
        .prepare = auth_refresh_prepare,
        .guard = auth_refresh_guard,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_REVOKE] = {.apply = auth_revoke_apply},
    [METHOD_NUMBER_AUTH_CHANGE_PASSWORD] = {.apply = auth_change_password_apply,
        .prepare = auth_change_password_prepare,
        .guard = auth_change_password_guard,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_SET_ROLE] = {.apply = auth_set_role_apply},
    [METHOD_NUMBER_AUTH_GET_USER] = {.read = auth_get_user_read},
    [METHOD_NUMBER_AUTH_FIND_USER] = {.read = auth_find_user_read},
    [METHOD_NUMBER_AUTH_LIST_USERS] = {.read = auth_list_users_read},
    [METHOD_NUMBER_AUTH_LOCK] = {.apply = auth_lock_apply},
    [METHOD_NUMBER_AUTH_RESET_PASSWORD] = {.apply = auth_reset_password_apply, .prepare = auth_reset_password_prepare},
    [METHOD_NUMBER_AUTH_DELETE_USER] = {.apply = auth_delete_user_apply},
    [METHOD_NUMBER_AUTH_ALLOW_RESET] = {.apply = auth_allow_reset_apply, .prepare = auth_allow_reset_prepare},
    [METHOD_NUMBER_AUTH_REDEEM_RESET] = {.apply = auth_redeem_reset_apply,
        .prepare = auth_redeem_reset_prepare,
        .guard = auth_redeem_reset_guard,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_FORGOT_PASSWORD] = {.apply = auth_forgot_password_apply, .anonymous = true},
    [METHOD_NUMBER_AUTH_ISSUE_RESET] = {.apply = auth_issue_reset_apply, .prepare = auth_issue_reset_prepare},
    [METHOD_NUMBER_AUTH_GET_PROFILE] = {.read = auth_get_profile_read},
    [METHOD_NUMBER_AUTH_SET_PROFILE] = {.apply = auth_set_profile_apply},
    [METHOD_NUMBER_AUTH_ENABLE_FACTOR] = {.apply = auth_enable_factor_apply,
        .prepare = auth_password_prepare,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_DISABLE_FACTOR] = {.apply = auth_disable_factor_apply,
        .prepare = auth_password_prepare,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_RESET_FACTOR] = {.apply = auth_reset_factor_apply},
    [METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION] = {.apply = auth_request_confirmation_apply},
    [METHOD_NUMBER_AUTH_ISSUE_CONFIRMATION] = {.apply = auth_issue_confirmation_apply, .prepare = auth_code_prepare},
    [METHOD_NUMBER_AUTH_CONFIRM_EMAIL] = {.apply = auth_confirm_email_apply, .prepare = auth_code_prepare},
    [METHOD_NUMBER_AUTH_CHANGE_EMAIL] = {.apply = auth_change_email_apply,
        .prepare = auth_password_prepare,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_QUEUE_MAIL] = {.apply = auth_queue_mail_apply},
    [METHOD_NUMBER_AUTH_CLOSE_ACCOUNT] = {.apply = auth_close_account_apply, .prepare = auth_password_prepare},
    [METHOD_NUMBER_AUTH_GET_OPTIONS] = {.read = auth_get_options_read, .anonymous = true},
    [METHOD_NUMBER_AUTH_FIND_ALIAS] = {.read = alias_find_read},
    [METHOD_NUMBER_AUTH_PUT_ALIAS] = {.apply = alias_put_apply},
    [METHOD_NUMBER_AUTH_BAR_LINK] = {.apply = auth_bar_link_apply},
    [METHOD_NUMBER_AUTH_GET_ALIASES] = {.read = alias_get_read},
    [METHOD_NUMBER_AUTH_REGISTER_IDENTITY] = {.apply = auth_register_identity_apply},
    [METHOD_NUMBER_AUTH_LINK_IDENTITY] = {.apply = auth_link_identity_apply, .prepare = auth_password_prepare},
    [METHOD_NUMBER_AUTH_UNLINK_IDENTITY] = {.apply = auth_unlink_identity_apply,
        .prepare = auth_password_prepare,
        .anonymous = true},
    [METHOD_NUMBER_AUTH_OPEN_SESSION] = {.apply = auth_open_session_apply, .prepare = auth_open_session_prepare},
    [METHOD_NUMBER_AUTH_SAVE_BOOKING] = {.apply = auth_save_booking_apply, .prepare = auth_code_prepare},
    [METHOD_NUMBER_AUTH_LIST_SESSIONS] = {.read = auth_list_sessions_read},
    [METHOD_NUMBER_AUTH_LIST_SAVED_BOOKINGS] = {.read = auth_list_saved_read},
    [METHOD_NUMBER_PRIVACY_EXPORT] = {.read = person_export_booking_read},
    [METHOD_NUMBER_PRIVACY_ERASE] = {.apply = person_erase_booking_apply},
    [METHOD_NUMBER_PRIVACY_RECORD] = {.apply = person_record_apply},
    [METHOD_NUMBER_PRIVACY_LOG] = {.read = person_log_read},
    [METHOD_NUMBER_AUTH_EXPORT] = {.read = person_export_read},
    [METHOD_NUMBER_AUTH_ERASE] = {.apply = person_erase_apply},
    [METHOD_NUMBER_AUTH_GET_CONTACT] = {.read = person_get_contact_read},
    [METHOD_NUMBER_AUTH_END_TOKENS] = {.apply = auth_end_tokens_apply},
    [METHOD_NUMBER_AUTH_LIST_ENDED_TOKENS] = {.read = auth_list_ended_tokens_read},
    [METHOD_NUMBER_AUTH_CREATE_API_KEY] = {.apply = auth_create_api_key_apply},
    [METHOD_NUMBER_AUTH_REVOKE_API_KEY] = {.apply = auth_revoke_api_key_apply},
    [METHOD_NUMBER_AUTH_LIST_API_KEYS] = {.read = auth_list_api_keys_read},

    [METHOD_NUMBER_CATALOG_PUT_PROVIDER] = {.apply = catalog_put_provider_apply},
    [METHOD_NUMBER_CATALOG_PUT_OFFER] = {.apply = catalog_put_offer_apply},
    [METHOD_NUMBER_CATALOG_PATCH_PROVIDER] = {.apply = catalog_patch_provider_apply},
    [METHOD_NUMBER_CATALOG_SET_HOURS] = {.apply = catalog_set_hours_apply},
    [METHOD_NUMBER_CATALOG_PATCH_OFFER] = {.apply = catalog_patch_offer_apply},
    [METHOD_NUMBER_CATALOG_COPY_TO_ALL] = {.apply = catalog_copy_to_all_apply},
    [METHOD_NUMBER_CATALOG_SET_OFFER_STATE] = {.apply = catalog_set_offer_state_apply},
    [METHOD_NUMBER_CATALOG_ARCHIVE_OFFER] = {.apply = catalog_archive_offer_apply},
    [METHOD_NUMBER_CATALOG_RESTORE_OFFER] = {.apply = catalog_restore_offer_apply},
    [METHOD_NUMBER_CATALOG_LIST_CHANGES] = {.read = business_list_changes_read},
    [METHOD_NUMBER_CATALOG_UNDO_CHANGES] = {.apply = business_undo_apply},
    [METHOD_NUMBER_CATALOG_SUSPEND] = {.apply = business_suspend_apply},
    [METHOD_NUMBER_CATALOG_EXPORT_PROVIDER] = {.read = business_export_read},
    [METHOD_NUMBER_CATALOG_DELETE_PROVIDER] = {.apply = business_delete_apply},
    [METHOD_NUMBER_CATALOG_ADJUST_CAPACITY] = {.apply = catalog_adjust_capacity_apply},
    [METHOD_NUMBER_CATALOG_SET_DAYS] = {.apply = catalog_set_days_apply},
    [METHOD_NUMBER_CATALOG_GET_DAYS] = {.read = catalog_get_days_read, .anonymous = true},
    [METHOD_NUMBER_CATALOG_PUT_PROMOTION] = {.apply = promotion_put_apply},
    [METHOD_NUMBER_CATALOG_DELETE_PROMOTION] = {.apply = promotion_delete_apply},
    [METHOD_NUMBER_CATALOG_LIST_PROMOTIONS] = {.read = promotion_list_read},
    [METHOD_NUMBER_CATALOG_GET] = {.read = catalog_get_read, .anonymous = true},
    [METHOD_NUMBER_CATALOG_LIST] = {.read = catalog_list_read, .anonymous = true},

    [METHOD_NUMBER_CATALOG_ADD_MEMBERS] = {.apply = members_add_apply},
    [METHOD_NUMBER_CATALOG_REMOVE_MEMBER] = {.apply = members_remove_apply},
    [METHOD_NUMBER_CATALOG_REQUIRE_FACTOR] = {.apply = members_require_factor_apply},
    [METHOD_NUMBER_CATALOG_INVITE_MEMBER] = {.apply = members_invite_apply},
    [METHOD_NUMBER_CATALOG_WITHDRAW_INVITATION] = {.apply = members_withdraw_apply},
    [METHOD_NUMBER_CATALOG_ISSUE_INVITATION] = {.apply = members_issue_apply, .prepare = auth_code_prepare},
    [METHOD_NUMBER_CATALOG_ACCEPT_INVITATION] = {.apply = members_accept_apply, .prepare = auth_code_prepare},
    [METHOD_NUMBER_CATALOG_SET_LEGAL] = {.apply = legal_set_apply},
    [METHOD_NUMBER_CATALOG_GET_LEGAL] = {.read = legal_get_read, .anonymous = true},
    [METHOD_NUMBER_CATALOG_LIST_MEMBERS] = {.read = members_list_read},
    [METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS] = {.read = members_missing_read},
    [METHOD_NUMBER_CATALOG_CHECK_LINK] = {.read = link_check_read},
    [METHOD_NUMBER_CATALOG_HAND_OVER_LINK] = {.apply = key_links_hand_over_apply},

    [METHOD_NUMBER_CATALOG_SET_SHORT_NAME] = {.apply = short_name_set_apply, .prepare = short_name_change_prepare},
    [METHOD_NUMBER_CATALOG_PREPARE_SHORT_NAME] = {.apply = short_name_prepare_apply},
    [METHOD_NUMBER_CATALOG_CLAIM_SHORT_NAME] = {.apply = short_name_claim_apply},
    [METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME] = {.apply = short_name_release_apply,
        .prepare = short_name_change_prepare},
    [METHOD_NUMBER_CATALOG_FIND_SHORT_NAME] = {.read = short_name_find_read, .anonymous = true},
    [METHOD_NUMBER_CATALOG_LIST_SHORT_NAMES] = {.read = short_name_list_read, .anonymous = true},

    [METHOD_NUMBER_CATALOG_GET_SIGNUP] = {.read = signup_get_read, .anonymous = true},
    [METHOD_NUMBER_CATALOG_SET_SIGNUP] = {.apply = signup_set_apply},
    [METHOD_NUMBER_CATALOG_APPLY] = {.apply = signup_apply_apply},
    [METHOD_NUMBER_CATALOG_DECIDE_APPLICATION] = {.apply = signup_decide_apply},
    [METHOD_NUMBER_CATALOG_LIST_APPLICATIONS] = {.read = signup_list_read},
    [METHOD_NUMBER_CATALOG_CLAIM_OPENING] = {.apply = signup_claim_apply},
    [METHOD_NUMBER_CATALOG_OPEN_PROVIDER] = {.apply = signup_open_apply},

    [METHOD_NUMBER_CLUSTER_NOTE_BACKUP] = {.apply = activity_note_backup_apply},
    [METHOD_NUMBER_CLUSTER_ACTIVITY] = {.read = activity_read},

    [METHOD_NUMBER_PHOTO_CREATE] = {.apply = photo_create_apply},
    [METHOD_NUMBER_PHOTO_WRITE] = {.apply = photo_write_apply},
    [METHOD_NUMBER_PHOTO_UPDATE] = {.apply = photo_update_apply},
    [METHOD_NUMBER_PHOTO_DELETE] = {.apply = photo_delete_apply},
    [METHOD_NUMBER_PHOTO_READ] = {.read = photo_read_read, .anonymous = true},

    [METHOD_NUMBER_AVAIL_CHECK] = {.read = avail_check_read, .anonymous = true},
    [METHOD_NUMBER_AVAIL_LIST_FREE] = {.read = avail_list_free_read, .anonymous = true},
    [METHOD_NUMBER_AVAIL_FIND_COMMON] = {.read = avail_find_common_read, .anonymous = true},
    [METHOD_NUMBER_AVAIL_SEARCH] = {.read = avail_search_read, .anonymous = true},
    [METHOD_NUMBER_AVAIL_FIND_TABLE] = {.read = avail_find_table_read, .anonymous = true},

    [METHOD_NUMBER_AVAIL_SESSIONS] = {.read = avail_sessions_read, .anonymous = true},
    [METHOD_NUMBER_AVAIL_GRID] = {.read = avail_grid_read, .anonymous = true},
    [METHOD_NUMBER_CATALOG_CLOSE] = {.apply = closure_close},
    [METHOD_NUMBER_CATALOG_CONFLICTS] = {.read = conflicts_read},
    [METHOD_NUMBER_CATALOG_PREVIEW_CLOSE] = {.read = closure_close},
    [METHOD_NUMBER_SERIES_CREATE] = {.apply = series_create},
    [METHOD_NUMBER_SERIES_QUOTE] = {.read = series_create},
    [METHOD_NUMBER_SERIES_CHANGE] = {.apply = series_change},
    [METHOD_NUMBER_SERIES_QUOTE_CHANGE] = {.read = series_change},
    [METHOD_NUMBER_SERIES_GET] = {.read = series_get_read},
    [METHOD_NUMBER_GROUPS_ADD] = {.apply = group_add_apply},
    [METHOD_NUMBER_GROUPS_INVITE] = {.apply = group_invite_apply},
    [METHOD_NUMBER_GROUPS_REMOVE] = {.apply = group_remove_apply},
    [METHOD_NUMBER_GROUPS_LIST] = {.read = group_list_read},
    [METHOD_NUMBER_RESERVE_CREATE] = {.apply = reserve_create_apply, .prepare = reserve_create_prepare},
    [METHOD_NUMBER_RESERVE_CONFIRM] = {.apply = reserve_confirm_apply, .prepare = reserve_confirm_prepare},
    [METHOD_NUMBER_RESERVE_RELEASE] = {.apply = reserve_release_apply},
    [METHOD_NUMBER_RESERVE_CANCEL] = {.apply = reserve_cancel_apply},
    [METHOD_NUMBER_RESERVE_MOVE] = {.apply = reserve_move_apply, .prepare = reserve_move_prepare},
    [METHOD_NUMBER_RESERVE_QUOTE] = {.read = quote_create_read, .anonymous = true},
    [METHOD_NUMBER_RESERVE_QUOTE_MOVE] = {.read = quote_move_read},
    [METHOD_NUMBER_RESERVE_QUOTE_CANCEL] = {.read = quote_cancel_read},
    [METHOD_NUMBER_RESERVE_PROLONG] = {.apply = reserve_prolong_apply},
    [METHOD_NUMBER_RESERVE_UPDATE] = {.apply = person_update_reservation_apply},
    [METHOD_NUMBER_CATALOG_CHANGE_TAX] = {.apply = charge_tax_change_apply},
    [METHOD_NUMBER_RESERVE_POST_CHARGE] = {.apply = charge_post_apply},
    [METHOD_NUMBER_RESERVE_VOID_CHARGE] = {.apply = charge_void_apply},
    [METHOD_NUMBER_RESERVE_WAIVE_FEE] = {.apply = charge_waive_fee_apply},
    [METHOD_NUMBER_RESERVE_DECIDE] = {.apply = reserve_decide_apply},
    [METHOD_NUMBER_RESERVE_CHECK_IN] = {.apply = reserve_check_in_apply},
    [METHOD_NUMBER_RESERVE_CHECK_OUT] = {.apply = reserve_check_out_apply},
    [METHOD_NUMBER_RESERVE_NO_SHOW] = {.apply = reserve_no_show_apply},
    [METHOD_NUMBER_RESERVE_UNDO] = {.apply = reserve_undo_apply},
    [METHOD_NUMBER_RESERVE_REINSTATE] = {.apply = units_reinstate_apply, .prepare = reserve_reinstate_prepare},
    [METHOD_NUMBER_RESERVE_GET] = {.read = reserve_get_read},
    [METHOD_NUMBER_RESERVE_GUEST_KEY] = {.read = reserve_guest_key_read},
    [METHOD_NUMBER_RESERVE_LIST] = {.read = reserve_list_read},
    [METHOD_NUMBER_RESERVE_LIST_DAY] = {.read = reserve_list_day_read},

    [METHOD_NUMBER_CALENDAR_ADD] = {.apply = portal_add_apply},
    [METHOD_NUMBER_CALENDAR_UPDATE] = {.apply = portal_update_apply},
    [METHOD_NUMBER_CALENDAR_REMOVE] = {.apply = portal_remove_apply},
    [METHOD_NUMBER_CALENDAR_GET] = {.read = portal_get_read},
    [METHOD_NUMBER_CALENDAR_LIST] = {.read = portal_list_read},
    [METHOD_NUMBER_CALENDAR_FETCH] = {.apply = portal_fetch_apply},
    [METHOD_NUMBER_CALENDAR_SYNC] = {.apply = portal_sync_apply},
    [METHOD_NUMBER_CALENDAR_CONFLICTS] = {.read = portal_conflicts_read},
    [METHOD_NUMBER_CALENDAR_DISMISS] = {.apply = portal_dismiss_apply},
    [METHOD_NUMBER_CALENDAR_EXPORT] = {.read = portal_export_read, .anonymous = true},
    [METHOD_NUMBER_UNITS_ADD] = {.apply = units_add_apply},
    [METHOD_NUMBER_UNITS_UPDATE] = {.apply = units_update_apply},
    [METHOD_NUMBER_UNITS_REMOVE] = {.apply = units_remove_apply},
    [METHOD_NUMBER_UNITS_LIST] = {.read = units_list_read},
    [METHOD_NUMBER_UNITS_ASSIGN] = {.apply = units_assign_apply},
    [METHOD_NUMBER_UNITS_LOCK] = {.apply = units_lock_apply},
    [METHOD_NUMBER_UNITS_BLOCK] = {.apply = units_block_apply},
    [METHOD_NUMBER_UNITS_UNBLOCK] = {.apply = portal_unblock_apply},
    [METHOD_NUMBER_UNITS_CLEAN] = {.apply = units_clean_apply},
    [METHOD_NUMBER_UNITS_PLAN] = {.read = units_plan_read},

    [METHOD_NUMBER_TABLES_COMBINE] = {.apply = tables_combine_apply},
    [METHOD_NUMBER_TABLES_SEPARATE] = {.apply = tables_separate_apply},
    [METHOD_NUMBER_TABLES_COMBINATIONS] = {.read = tables_combinations_read},
    [METHOD_NUMBER_TABLES_SEAT] = {.apply = tables_seat_apply},
    [METHOD_NUMBER_TABLES_COVERS] = {.read = tables_covers_read},

    [METHOD_NUMBER_ORDER_QUOTE] = {.read = order_quote_read, .anonymous = true},
    [METHOD_NUMBER_ORDER_PLACE] = {.apply = order_place_apply},
    [METHOD_NUMBER_ORDER_ADVANCE] = {.apply = order_advance_apply},
    [METHOD_NUMBER_ORDER_CHANGE] = {.apply = order_change_apply},
    [METHOD_NUMBER_ORDER_STRIKE] = {.apply = order_strike_apply},
    [METHOD_NUMBER_ORDER_UPDATE] = {.apply = person_update_order_apply},
    [METHOD_NUMBER_ORDER_GET] = {.read = order_get_read},
    [METHOD_NUMBER_ORDER_LIST] = {.read = order_list_read},
    [METHOD_NUMBER_ORDER_LIST_DUE] = {.read = order_list_due_read},
    [METHOD_NUMBER_ORDER_FIND] = {.read = order_find_read},
    [METHOD_NUMBER_MENU_GET] = {.read = menu_get_read, .anonymous = true},
    [METHOD_NUMBER_MENU_SET_SOLD_OUT] = {.apply = menu_set_sold_out_apply},
    [METHOD_NUMBER_MENU_SET_STOCK] = {.apply = menu_set_stock_apply},
    [METHOD_NUMBER_MENU_PAUSE] = {.apply = menu_pause_apply},

    [METHOD_NUMBER_PAY_CREATE] = {.apply = pay_create_apply},
    [METHOD_NUMBER_PAY_CANCEL] = {.apply = pay_cancel_apply},
    [METHOD_NUMBER_PAY_REFUND] = {.apply = pay_refund_apply},
    [METHOD_NUMBER_PAY_REVERSE] = {.apply = pay_reverse_apply},
    [METHOD_NUMBER_PAY_CORRECT] = {.apply = pay_correct_apply},
    [METHOD_NUMBER_PAY_TRANSFER] = {.apply = pay_transfer_apply},
    [METHOD_NUMBER_PAY_WRITE_OFF] = {.apply = pay_write_off_apply},
    [METHOD_NUMBER_PAY_FOLIO] = {.read = pay_folio_read},
    [METHOD_NUMBER_PAY_RESOLVE] = {.apply = pay_resolve_apply},
    [METHOD_NUMBER_PAY_REPORT] = {.apply = pay_report_apply, .between_shards = true},
    [METHOD_NUMBER_PAY_RECONCILE] = {.apply = pay_reconcile_apply},
    [METHOD_NUMBER_PAY_SET_CARD_ACCOUNT] = {.apply = pay_set_card_account_apply},
    [METHOD_NUMBER_PAY_GET_CARD_ACCOUNT] = {.read = pay_get_card_account_read},
    [METHOD_NUMBER_PAY_SAVE_MARK] = {.apply = pay_save_mark_apply},
    [METHOD_NUMBER_PAY_LIST_MARKS] = {.read = pay_list_marks_read},
    [METHOD_NUMBER_PAY_ENTER] = {.apply = pay_enter_apply},
    [METHOD_NUMBER_PAY_DRAW] = {.apply = pay_draw_apply, .between_shards = true},
    [METHOD_NUMBER_PAY_GET] = {.read = pay_get_read},
    [METHOD_NUMBER_PAY_BILL] = {.read = pay_bill_read},
    [METHOD_NUMBER_PAY_LIST] = {.read = pay_list_read},
    [METHOD_NUMBER_PAY_RECEIPTS] = {.read = pay_receipts_read},
    [METHOD_NUMBER_PAY_STATEMENT] = {.read = pay_statement_read},

    [METHOD_NUMBER_INVOICE_CREATE] = {.apply = invoice_create_apply},
    [METHOD_NUMBER_INVOICE_PREVIEW] = {.read = invoice_preview_read},
    [METHOD_NUMBER_INVOICE_CREDIT] = {.apply = invoice_credit_apply},
    [METHOD_NUMBER_INVOICE_GET] = {.read = invoice_get_read},
    [METHOD_NUMBER_INVOICE_LIST] = {.read = invoice_list_read},
    [METHOD_NUMBER_INVOICE_PAY] = {.apply = invoice_pay_apply},
    [METHOD_NUMBER_INVOICE_SEND] = {.apply = invoice_send_apply},
    [METHOD_NUMBER_INVOICE_SET_SETTINGS] = {.apply = invoice_set_settings_apply},
    [METHOD_NUMBER_INVOICE_GET_SETTINGS] = {.read = invoice_get_settings_read},
    [METHOD_NUMBER_REPORT_LINES] = {.read = report_lines_read},

    [METHOD_NUMBER_TILL_CLOSE] = {.apply = till_close_apply},
    [METHOD_NUMBER_TILL_LIST] = {.read = till_list_read},
    [METHOD_NUMBER_REPORT_OCCUPANCY] = {.read = report_occupancy_read},
    [METHOD_NUMBER_REPORT_GUESTS] = {.read = report_guests_read},
    [METHOD_NUMBER_REPORT_COVERS] = {.read = report_covers_read},
    [METHOD_NUMBER_REPORT_SALES] = {.read = report_sales_read},
    [METHOD_NUMBER_REPORT_TAKINGS] = {.read = report_takings_read},

    [METHOD_NUMBER_EVENTS_READ] = {.read = events_read_read},
    [METHOD_NUMBER_EVENTS_TELL] = {.apply = places_tell_apply, .prepare = places_tell_prepare, .between_shards = true},
    [METHOD_NUMBER_EVENTS_PLACES] = {.read = places_read},

    [METHOD_NUMBER_MESSAGE_FIND_PERSON] = {.read = message_find_person_read},
    [METHOD_NUMBER_MESSAGE_START] = {.apply = message_start_apply},
    [METHOD_NUMBER_MESSAGE_OPEN_BOOKING] = {.apply = message_open_booking_apply},
    [METHOD_NUMBER_MESSAGE_FIND_BOOKING] = {.read = message_find_booking_read},
    [METHOD_NUMBER_MESSAGE_INBOX] = {.read = inbox_read},
    [METHOD_NUMBER_MESSAGE_CONTACT_PROVIDER] = {.apply = message_contact_provider_apply},
    [METHOD_NUMBER_MESSAGE_ADD_PEOPLE] = {.apply = message_add_people_apply},
    [METHOD_NUMBER_MESSAGE_LEAVE] = {.apply = message_leave_apply},
    [METHOD_NUMBER_MESSAGE_SEND] = {.apply = message_send_apply},
    [METHOD_NUMBER_MESSAGE_ACK] = {.apply = message_ack_apply},
    [METHOD_NUMBER_MESSAGE_READ] = {.read = message_read_read},
    [METHOD_NUMBER_MESSAGE_GET] = {.read = message_get_read},
    [METHOD_NUMBER_MESSAGE_LIST] = {.read = message_list_read},

    [METHOD_NUMBER_WORK_LEAD] = {.apply = work_lead_apply, .between_shards = true},
    [METHOD_NUMBER_WORK_OPEN] = {.read = work_open_read},
    [METHOD_NUMBER_WORK_SAVE] = {.apply = work_save_apply},
    [METHOD_NUMBER_WORK_LIST] = {.read = work_list_read},
    [METHOD_NUMBER_WORK_FAILED_MAILS] = {.read = work_failed_mails_read},
    [METHOD_NUMBER_WORK_RETRY] = {.apply = work_retry_apply, .prepare = work_retry_prepare},
    [METHOD_NUMBER_WORK_REMINDERS] = {.read = sweep_reminders_read},
    [METHOD_NUMBER_WORK_MISSED] = {.read = sweep_missed_read},
    [METHOD_NUMBER_WORK_MAIL_INBOXES] = {.apply = inbox_mail_apply, .prepare = inbox_mail_prepare},
    [METHOD_NUMBER_HOOK_PUT] = {.apply = hook_put_apply},
    [METHOD_NUMBER_HOOK_REMOVE] = {.apply = hook_remove_apply},
    [METHOD_NUMBER_HOOK_DISABLE] = {.apply = hook_disable_apply},
    [METHOD_NUMBER_HOOK_LIST] = {.read = hook_list_read},
    [METHOD_NUMBER_ADDRESS_VALIDATE] = {.apply = address_validate_apply, .prepare = address_validate_prepare},
    [METHOD_NUMBER_ADDRESS_REPORT] = {.apply = address_report_apply},

    [METHOD_NUMBER_CLUSTER_REPLACE_NODE] = {.apply = cluster_replace_node_apply},
    [METHOD_NUMBER_CLUSTER_INVITE] = {.apply = cluster_invite_apply},
    [METHOD_NUMBER_CLUSTER_JOIN] = {.apply = cluster_join_apply, .prepare = cluster_join_prepare},
    [METHOD_NUMBER_CLUSTER_REMOVE_NODE] = {.apply = cluster_remove_node_apply},
    [METHOD_NUMBER_CLUSTER_KEEP_NODE] = {.apply = cluster_keep_node_apply},
    [METHOD_NUMBER_CLUSTER_PAUSE_MOVES] = {.apply = cluster_pause_moves_apply},
    [METHOD_NUMBER_CLUSTER_SET_REPLICATION] = {.apply = cluster_set_replication_apply},
    [METHOD_NUMBER_CLUSTER_NOTE_RECOVERY] = {.apply = cluster_note_recovery_apply},
    [METHOD_NUMBER_CLUSTER_OPEN_SHARDS] = {.apply = cluster_open_shards_apply},
    [METHOD_NUMBER_CLUSTER_BIND_FOLDER] = {.apply = cluster_bind_folder_apply},
    [METHOD_NUMBER_CLUSTER_NOTE_MOVES] = {.apply = cluster_note_moves_apply},
    [METHOD_NUMBER_CLUSTER_PLACEMENT] = {.read = cluster_placement_read, .anonymous = true},
    [METHOD_NUMBER_CLUSTER_CHANGE_KEYRING] = {.apply = cluster_change_keyring_apply},

    [METHOD_NUMBER_TXN_PREPARE] = {.apply = txn_prepare_apply, .between_shards = true},
    [METHOD_NUMBER_TXN_QUOTE] = {.read = quote_part_read},
    [METHOD_NUMBER_TXN_BILLS] = {.read = pay_part_bills_read},
    [METHOD_NUMBER_TXN_FOLLOW] = {.apply = txn_follow_apply, .between_shards = true},
    [METHOD_NUMBER_TXN_SETTLE] = {.apply = txn_settle_apply, .between_shards = true},
    [METHOD_NUMBER_TXN_LOOK] = {.read = txn_look_read},
    [METHOD_NUMBER_TXN_TRY] = {.apply = txn_try_apply, .prepare = txn_try_prepare, .between_shards = true},

    [METHOD_NUMBER_CALL_OUTCOME] = {.apply = outcomes_call_apply, .anonymous = true},
    [METHOD_NUMBER_CALL_TAKE_KEY] = {.apply = outcomes_take_key_apply, .anonymous = true},
};

const struct service_method *dispatch_find (uint64_t number)
{
    if (number > METHOD_NUMBER_MAX || (table[number].apply == NULL && table[number].read == NULL))
        return NULL;
    maitre_assert ((table[number].apply == NULL) != (table[number].read == NULL));
    maitre_assert (table[number].prepare == NULL || table[number].apply != NULL);
    maitre_assert (table[number].guard == NULL || table[number].prepare != NULL);
    return &table[number];
}
