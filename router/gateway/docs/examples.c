/* A call of each route as a person would write it, for openapi.json and /docs. Together they are one visit: Ann opens a
 * hotel and books there. test/cluster/gateway/examples.mjs makes it, with the ids that it gets in the place of these. */
#include <string.h>

#include "router/gateway/docs/openapi.h"
#include "router/gateway/exchange/gateway.h"

#define HOTEL "'0197f3c0a8005be1c0d2a4b6c8e0f213'"
#define ROOM "'0197f3c0b7a05be1c0d20f1e2d3c4b5a'"
#define SOUP "'0197f3c0c3585be1c0d2918273645546'"
#define COURT "'0197f3c0c9105be1c0d2564738291a0b'"
#define SERIES "'0197f3c4e2205be1c0d28899aabbccdd'"
#define PHOTO "'0197f3c0d2005be1c0d2000000000042'"
#define BOOKING "'0197f3c4d1105be1c0d2776655443322'"
#define ORDER "'0197f3c5e0b05be1c0d2a1b2c3d4e5f6'"
#define PAYMENT "'0197f3c5f1005be1c0d2b1c2d3e4f5a6'"
#define SESSION "'0197f3c1f4481d2c3b4a13579bdf0246'"
#define KEY "'0197f3c2086000000000deadbeefcafe'"
#define ANN "'6f2a1c9b3d4e5f60718293a4b5c6d7e8'"
#define BOB "'7a3b2d0c4e5f60718293a4b5c6d7e8f9'"
#define TALK "'c2a260320513a148d914e7639c91bc2f'"
#define GROUP "'0197f3c6f0a00a1b2c3d4e5f60718293'"
#define CALENDAR "'0197f3c7b2305be1c0d2c1d2e3f40517'"
#define CALENDAR_KEY "'6b1f0c1e-58a3-4c0b-9d57-2f7a8e3c41d9'"
#define HOOK "'0197f3c7a1205be1c0d2b1c2d3e4f506'"
#define REQUEST "'0197f3c4d1115be1c0d2102030405060'"
#define TUESDAY "{'offer': " COURT ", 'from': '2058-02-05T19:00Z', 'to': '2058-02-05T20:00Z'}"
#define THURSDAY "{'offer': " COURT ", 'from': '2058-02-14T18:00Z', 'to': '2058-02-14T19:00Z'}"
#define STORM "'starts_at': '2058-02-05T12:00Z', 'ends_at': '2058-02-06T00:00Z', 'offers': [" COURT "]"

/* Every field of the call, wherever the route has it: path, query or body. ' stands for ". */
static const struct {
    const char *route, *fields;
} examples[] = {
    {"register", "{'login': 'ann', 'password': 'correct horse', 'display_name': 'Ann Daly'}"},
    {"login", "{'login': 'ann', 'password': 'correct horse'}"},
    {"refresh", "{'login': 'ann', 'session': " SESSION ", 'sequence': 1, 'refresh_token': 'the one of the login'}"},
    {"logout", "{'login': 'ann', 'session': " SESSION "}"},
    {"change_password", "{'login': 'ann', 'old_password': 'correct horse', 'new_password': 'battery staple'}"},
    {"set_roles", "{'login': 'ann', 'roles': ['customer', 'staff']}"},
    {"who_am_i", "{}"},
    {"find_user", "{'login': 'ann'}"},
    {"list_users", "{'text': 'ann', 'role': 'customer'}"},
    {"get_user", "{'id': " ANN "}"},
    {"lock_user", "{'login': 'ann'}"},
    {"reset_password", "{'login': 'ann', 'password': 'another horse'}"},
    {"delete_user", "{'login': 'ann'}"},
    {"set_profile", "{'login': 'ann', 'profile': {'name': 'Ann Daly', 'telephone': '01632 960001', 'addresses': ['12 "
                    "Harbour Lane'],"
                    " 'language': 'en-GB'}, 'version': 0}"},
    {"list_sessions", "{'login': 'ann'}"},
    {"get_profile", "{'login': 'ann'}"},
    {"check_password", "{'login': 'eve', 'password': 'walnut ferry lantern'}"},
    {"enable_factor",
        "{'login': 'eve', 'password': 'walnut ferry lantern', 'factor_key': 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ', 'otp': "
        "'287082', 'recovery_codes': ['K7QD-M2XA-P4ZT-W6BN']}"},
    {"disable_factor", "{'login': 'eve', 'password': 'walnut ferry lantern', 'otp': 'K7QD-M2XA-P4ZT-W6BN'}"},
    {"reset_factor", "{'login': 'eve'}"},
    {"request_confirmation", "{'login': 'eve'}"},
    {"confirm_email", "{'login': 'eve', 'code': 'the code from the link in the mail'}"},
    {"login_by_email", "{'email': 'eve@example.com', 'password': 'walnut ferry lantern'}"},
    {"start_registration", "{'email': 'eve@example.com', 'language': 'en'}"},
    {"change_email", "{'login': 'eve', 'password': 'walnut ferry lantern', "
                     "'address': {'email': 'eve@example.org', 'proof': 'the end of the link in the mail'}}"},
    {"forgot_by_email", "{'email': 'eve@example.com'}"},
    {"get_login_options", "{}"},
    {"unlink_identity", "{'login': 'eve', 'password': 'walnut ferry lantern'}"},
    {"claim_aliases", "{'id': " ANN "}"},
    {"save_booking", "{'id': " ANN ", 'booking': " BOOKING "}"},
    {"list_saved_bookings", "{'id': " ANN "}"},
    {"close_account", "{'login': 'eve', 'password': 'walnut ferry lantern'}"},
    {"erase_person", "{'about': '00000000000000000000000000000000', 'person': '8b4c3e1d5f60718293a4b5c6d7e8f90a'}"},
    {"require_factor", "{'id': " HOTEL ", 'required': false}"},
    {"invite_member", "{'id': " HOTEL ", 'email': 'eve@example.com', 'role': 'staff', 'job': 'housekeeper'}"},
    {"withdraw_invitation", "{'id': " HOTEL ", 'email': 'eve@example.com'}"},
    {"accept_invitation", "{'id': " HOTEL ", 'login': 'eve', 'code': 'the code from the link in the mail'}"},
    {"set_legal", "{'id': " HOTEL ", 'imprint': 'Seaview Ltd, 1 Quay', 'conditions': 'Check-in is from 15:00.'}"},
    {"get_legal", "{'id': " HOTEL "}"},
    {"export_booking", "{'about': " BOOKING "}"},
    {"erase_booking", "{'about': " BOOKING "}"},
    {"record_export", "{'about': " HOTEL ", 'rows': 120}"},
    {"list_privacy_log", "{'id': " HOTEL "}"},
    {"allow_reset", "{'login': 'ann', 'code': '5f2b8c1d9e7a40638d2f'}"},
    {"forgot_password", "{'login': 'ann'}"},
    {"redeem_reset", "{'login': 'ann', 'old_password': '5f2b8c1d9e7a40638d2f', 'new_password': 'a third horse'}"},
    {"export_person", "{'page_size': 50}"},
    {"create_api_key", "{'name': 'the till', 'roles': ['staff']}"},
    {"list_api_keys", "{'page_size': 20}"},
    {"revoke_api_key", "{'id': " KEY "}"},

    {"set_signup", "{'policy': 'approval'}"},
    {"get_signup", "{}"},
    {"apply", "{'kind': 'band', 'name': 'The Gulls', 'note': 'Four musicians from Whitby.'}"},
    {"list_applications", "{'state': 'pending'}"},
    {"decide_application", "{'user': " ANN ", 'decision': 'approve'}"},
    {"open_provider", "{'kind': 'band', 'name': 'The Gulls', 'zone': 'Europe/London'}"},
    {"list_providers", "{'kind': 'hotel'}"},
    {"create_provider",
        "{'kind': 'hotel', 'name': 'Seaview', 'description': 'Above the harbour.', 'zone': 'Europe/London'}"},
    {"get_provider", "{'id': " HOTEL "}"},
    {"put_provider", "{'id': " HOTEL ", 'kind': 'hotel', 'name': 'Seaview House', 'version': 1}"},
    {"patch_provider", "{'id': " HOTEL ", 'address': '1 Harbour Road', 'description': null}"},
    {"set_hours", "{'id': " HOTEL ", 'first_day': '2058-12-25', 'last_day': '2058-12-26', 'closed': true}"},
    {"add_members", "{'id': " HOTEL ", 'members': [{'login': 'bob', 'role': 'kitchen'}]}"},
    {"put_promotion", "{'provider': " HOTEL ", 'code': 'SPRING', 'discount': {'percent': 10}, 'max_uses': 100}"},
    {"list_promotions", "{'provider': " HOTEL "}"},
    {"delete_promotion", "{'provider': " HOTEL ", 'code': 'SPRING'}"},
    {"list_members", "{'id': " HOTEL "}"},
    {"remove_member", "{'id': " HOTEL ", 'member': " BOB "}"},
    {"list_missing_members", "{'id': " HOTEL "}"},
    {"set_short_name", "{'id': " HOTEL ", 'short_name': 'seaview'}"},
    {"list_short_names", "{'id': " HOTEL "}"},
    {"find_short_name", "{'short_name': 'seaview'}"},
    {"release_short_name", "{'id': " HOTEL ", 'short_name': 'seaview'}"},
    {"add_provider_photo", "{'id': " HOTEL "}"},
    {"add_offer_photo", "{'id': " ROOM "}"},
    {"get_photo", "{'id': " PHOTO "}"},
    {"update_photo", "{'id': " PHOTO ", 'caption': 'The view of the bay', 'position': 1}"},
    {"delete_photo", "{'id': " PHOTO "}"},
    {"change_tax", "{'id': " ROOM ", 'first_day': '2060-01-01', 'tax_rate': 700}"},
    {"archive_offer", "{'id': " ROOM "}"},
    {"restore_offer", "{'id': " ROOM "}"},
    {"copy_to_all", "{'id': " ROOM ", 'extras': true, 'terms': true}"},
    {"list_offers", "{'provider': " HOTEL ", 'kind': 'room', 'state': 'open'}"},
    {"create_offer",
        "{'provider': " HOTEL ", 'kind': 'room', 'name': 'Double room', 'price_minor': 9000, 'currency': 'GBP',"
        " 'bucket_kind': 'night', 'from': '2058-01-01', 'to': '2059-01-01', 'capacity': 12}"},
    {"get_offer", "{'id': " ROOM "}"},
    {"put_offer",
        "{'id': " ROOM ", 'provider': " HOTEL ", 'kind': 'room', 'name': 'Double room', 'price_minor': 9500,"
        " 'currency': 'GBP', 'bucket_kind': 'night', 'from': '2058-01-01', 'to': '2059-01-01', 'capacity': 12,"
        " 'prices': [{'price_minor': 11000, 'days': ['friday', 'saturday']},"
        " {'price_minor': 15000, 'from': '2058-07-01', 'to': '2058-09-01'}], 'version': 1}"},
    {"patch_offer", "{'id': " ROOM ", 'tax_rate': 2000, 'policy': {'cancel_window_buckets': 2}}"},
    {"set_offer_state", "{'id': " ROOM ", 'state': 'paused'}"},
    {"adjust_capacity", "{'id': " ROOM ", 'from': '2058-12-24', 'to': '2058-12-27', 'capacity': 10}"},
    {"add_units",
        "{'offer': " ROOM ", 'units': [{'name': '11'}, {'name': '12'}, {'name': '14', 'area': 'Garden wing'}]}"},
    {"list_units", "{'provider': " HOTEL ", 'dirty': false}"},
    {"update_unit", "{'provider': " HOTEL ", 'unit': '14', 'most_people': 3}"},
    {"remove_unit", "{'provider': " HOTEL ", 'unit': '14'}"},
    {"clean_units", "{'provider': " HOTEL ", 'units': ['11', '12']}"},
    {"block_unit", "{'offer': " ROOM ", 'unit': '11', 'from': '2058-02-02', 'to': '2058-02-05', 'reason': 'Painting'}"},
    {"unblock_unit", "{'offer': " ROOM ", 'unit': '11', 'at': '2058-02-02'}"},
    {"add_calendar",
        "{'provider': " HOTEL
        ", 'name': 'Airbnb', 'unit': '11', 'url': 'https://portal.example/11.ics', 'key': " CALENDAR_KEY "}"},
    {"list_calendars", "{'provider': " HOTEL "}"},
    {"get_calendar", "{'id': " CALENDAR "}"},
    {"update_calendar", "{'id': " CALENDAR ", 'ignore_blocks': true}"},
    {"fetch_calendar", "{'id': " CALENDAR "}"},
    {"export_calendar", "{'id': " CALENDAR ", 'key': " CALENDAR_KEY "}"},
    {"list_calendar_conflicts", "{'provider': " HOTEL "}"},
    {"dismiss_calendar_conflict", "{'id': " CALENDAR ", 'number': 1}"},
    {"remove_calendar", "{'id': " CALENDAR "}"},
    {"assign_unit", "{'id': " BOOKING ", 'units': ['12']}"},
    {"lock_unit", "{'id': " BOOKING ", 'unlock': true}"},
    {"get_plan", "{'provider': " HOTEL ", 'day': '2058-02-01', 'days': 7}"},
    {"set_days",
        "{'id': " ROOM ", 'first_day': '2058-07-01', 'last_day': '2058-08-31', 'weekdays': ['friday', 'saturday'],"
        " 'price_minor': 12000, 'min_stay': 2}"},
    {"get_days", "{'id': " ROOM ", 'first_day': '2058-07-01', 'last_day': '2058-07-07'}"},
    {"search", "{'from': '2058-02-01', 'to': '2058-02-04', 'people': 2, 'kind': 'room'}"},
    {"find_table", "{'id': " HOTEL ", 'people': 2, 'at': '2058-02-01T19:30:00Z'}"},
    {"combine_tables", "{'provider': " HOTEL ", 'tables': ['T1', 'T2'], 'least_people': 3, 'most_people': 4}"},
    {"separate_tables", "{'provider': " HOTEL ", 'tables': ['T1', 'T2']}"},
    {"get_combinations", "{'provider': " HOTEL "}"},
    {"seat_walk_in", "{'provider': " HOTEL ", 'people': 3}"},
    {"get_covers", "{'provider': " HOTEL ", 'day': '2058-02-01'}"},
    {"check_availability", "{'offer': " ROOM ", 'from': '2058-02-01', 'to': '2058-02-04'}"},
    {"list_free", "{'id': " ROOM ", 'from': '2058-02-01', 'limit': 14}"},
    {"find_common", "{'offers': [" ROOM "], 'from': '2058-02-01', 'to': '2058-02-04'}"},

    {"get_grid", "{'id': " COURT ", 'day': '2058-02-04', 'days': 7, 'minutes': 60}"},
    {"quote_series", "{'item': " TUESDAY ", 'last_day': '2058-02-26'}"},
    {"create_series", "{'item': " TUESDAY ", 'last_day': '2058-02-26', 'skip': ['2058-02-19']}"},
    {"get_series", "{'id': " SERIES "}"},
    {"quote_change_series", "{'id': " BOOKING ", 'cancel': true}"},
    {"change_series", "{'id': " BOOKING ", 'item': " THURSDAY "}"},
    {"preview_close", "{'provider': " HOTEL ", " STORM "}"},
    {"close", "{'provider': " HOTEL ", " STORM ", 'reason': 'Storm'}"},
    {"list_double_bookings", "{'provider': " HOTEL "}"},
    {"list_changes", "{'provider': " HOTEL "}"},
    {"undo_changes", "{'provider': " HOTEL ", 'actor': '0190a1b2c3d400000007a1b2c3d4e5f6', "
                     "'starts_at': '2027-06-05T14:00:00Z', 'ends_at': '2027-06-05T16:00:00Z'}"},
    {"suspend_provider", "{'id': " HOTEL ", 'resume': true}"},
    {"add_to_group", "{'provider': " HOTEL ", 'group': 'Members', 'logins': ['bob'], 'last_day': '2058-12-31'}"},
    {"invite_to_group", "{'provider': " HOTEL ", 'group': 'Members', 'email': 'eve@example.com'}"},
    {"list_groups", "{'provider': " HOTEL ", 'group': 'Members'}"},
    {"remove_from_group", "{'provider': " HOTEL ", 'group': 'Members', 'customer': " BOB "}"},

    {"create_reservation",
        "{'mode': 'hold', 'items': [{'offer': " ROOM ", 'from': '2058-02-01', 'to': '2058-02-04'}]}"},
    {"quote_reservation", "{'mode': 'book', 'items': [{'offer': " ROOM ", 'from': '2058-02-01', 'to': '2058-02-04'}]}"},
    {"get_reservation", "{'id': " BOOKING "}"},
    {"list_reservations", "{'state': 'confirmed', 'page_size': 20}"},
    {"list_day", "{'provider': " HOTEL ", 'day': '2030-02-01', 'list': 'arrivals', 'page_size': 20}"},
    {"update_reservation",
        "{'id': " BOOKING ", 'contact': {'telephone': '01632 960001'}, 'metadata': {'crm': '4711'}}"},
    {"prolong_reservation", "{'id': " BOOKING ", 'hold_ttl_ms': 900000}"},
    {"confirm_reservation", "{'id': " BOOKING "}"},
    {"move_reservation",
        "{'id': " BOOKING ", 'items': [{'offer': " ROOM ", 'from': '2058-03-01', 'to': '2058-03-04'}]}"},
    {"quote_move_reservation",
        "{'id': " BOOKING ", 'items': [{'offer': " ROOM ", 'from': '2058-03-01', 'to': '2058-03-04'}]}"},
    {"quote_cancel_reservation", "{'id': " BOOKING "}"},
    {"cancel_reservation", "{'id': " BOOKING "}"},
    {"decide_reservation", "{'id': " BOOKING ", 'decision': 'approve'}"},
    {"check_in_reservation", "{'id': " BOOKING "}"},
    {"check_out_reservation", "{'id': " BOOKING "}"},
    {"no_show_reservation", "{'id': " BOOKING "}"},
    {"undo_reservation", "{'id': " BOOKING "}"},
    {"reinstate_reservation", "{'id': " BOOKING "}"},
    {"post_charge", "{'id': " BOOKING ", 'name': 'Minibar', 'price_minor': 450, 'quantity': 2, 'tax_rate': 2000}"},
    {"waive_fee", "{'id': " BOOKING ", 'amount_minor': 500}"},
    {"void_charge", "{'id': " BOOKING ", 'number': 1}"},
    {"release_reservation", "{'id': " BOOKING "}"},
    {"read_events", "{'about': " HOTEL ", 'kinds': ['reservation'], 'oldest': true, 'limit': 20}"},
    {"ask_outcome", "{'request_id': " REQUEST "}"},

    {"quote_order", "{'provider': " HOTEL ", 'lines': [{'offer': " SOUP ", 'quantity': 2}]}"},
    {"place_order", "{'provider': " HOTEL ", 'lines': [{'offer': " SOUP ", 'quantity': 2}], 'note': 'to room 7'}"},
    {"strike_dish", "{'id': " ORDER ", 'line': 1, 'quantity': 1}"},
    {"update_order", "{'id': " ORDER ", 'contact': {'telephone': '01632 960001'}, 'metadata': {'till': '7'}}"},
    {"change_order",
        "{'id': " ORDER ", 'version': 1, 'lines': [{'offer': " SOUP ", 'quantity': 3}], 'total_minor': 1350}"},
    {"get_order", "{'id': " ORDER "}"},
    {"list_orders", "{'provider': " HOTEL "}"},
    {"list_due_orders", "{'id': " HOTEL "}"},
    {"find_order", "{'provider': " HOTEL ", 'number': 1}"},
    {"get_menu", "{'id': " HOTEL "}"},
    {"set_stock", "{'id': " SOUP ", 'stock': 'daily', 'portions': 40}"},
    {"set_sold_out", "{'id': " SOUP "}"},
    {"pause_orders", "{'id': " HOTEL ", 'minutes': 20}"},
    {"advance_order", "{'id': " ORDER ", 'event': 'accept'}"},

    {"create_payment", "{'about': " ORDER ", 'way': 'desk'}"},
    {"get_payment", "{'id': " PAYMENT "}"},
    {"close_shift", "{'provider': " HOTEL ", 'currency': 'GBP', 'float_minor': 15000, 'counted_minor': 15900}"},
    {"list_shifts", "{'provider': " HOTEL ", 'closed': true}"},
    {"get_bill", "{'about': " ORDER "}"},
    {"list_payments", "{'provider': " HOTEL "}"},
    {"refund_payment", "{'id': " PAYMENT ", 'amount_minor': 450}"},
    {"reverse_payment", "{'id': " PAYMENT "}"},
    {"list_folio", "{'about': " ORDER "}"},
    {"resolve_payment", "{'id': " PAYMENT ", 'step': 3, 'by_hand': true}"},
    {"cancel_payment", "{'id': " PAYMENT "}"},
    {"set_card_account", "{'id': " HOTEL ", 'account': 'acct_1Nv0FGQ9RKHgCVdK'}"},
    {"get_card_account", "{'id': " HOTEL "}"},
    {"list_receipts", "{'about': " HOTEL "}"},
    {"preview_invoice", "{'about': " ORDER ", 'buyer_name': 'Daly Tools Ltd'}"},
    {"create_invoice", "{'about': " ORDER ", 'buyer_name': 'Daly Tools Ltd', 'buyer_address': '4 Mill Road, Leeds',"
                       " 'buyer_tax_number': 'GB123456789'}"},
    {"list_invoices", "{'provider': " HOTEL "}"},
    {"get_invoice", "{'provider': " HOTEL ", 'number': 1}"},
    {"set_invoice_settings", "{'id': " HOTEL ", 'country': 'GB', 'number_prefix': 'INV-{year}-', 'payment_days': 14}"},
    {"get_invoice_settings", "{'id': " HOTEL "}"},
    {"send_invoice", "{'provider': " HOTEL ", 'number': 1, 'email': 'accounts@example.com'}"},
    {"pay_invoice", "{'provider': " HOTEL ", 'number': 3, 'tender': 'transfer'}"},
    {"report_lines", "{'provider': " HOTEL ", 'first_day': '2058-02-01', 'last_day': '2058-02-28'}"},
    {"credit_invoice", "{'provider': " HOTEL ", 'number': 1, 'note': 'Wrong address'}"},
    {"report_occupancy",
        "{'provider': " HOTEL ", 'first_day': '2058-02-01', 'last_day': '2058-02-28', 'by_offer': true}"},
    {"report_guests", "{'provider': " HOTEL ", 'first_day': '2058-02-01', 'last_day': '2058-02-28'}"},
    {"report_covers", "{'provider': " HOTEL ", 'first_day': '2058-02-01', 'last_day': '2058-02-28'}"},
    {"report_sales", "{'provider': " HOTEL ", 'first_day': '2058-02-01', 'last_day': '2058-02-28', 'by_offer': true}"},
    {"report_takings", "{'provider': " HOTEL ", 'first_day': '2058-02-01', 'last_day': '2058-02-28', 'by_way': true}"},
    {"get_statement", "{'owner': " HOTEL "}"},
    {"enter_money", "{'owner': " ANN ", 'amount_minor': 5000, 'currency': 'GBP'}"},

    {"find_person", "{'login': 'bob'}"},
    {"contact_provider", "{'id': " HOTEL ", 'login': 'ann'}"},
    {"open_booking_conversation", "{'id': " BOOKING ", 'login': 'ann'}"},
    {"find_booking_conversation", "{'id': " BOOKING "}"},
    {"get_inbox", "{'id': " HOTEL "}"},
    {"start_conversation", "{'id': " TALK ", 'people': [{'login': 'bob', 'person': " BOB "}], 'login': 'ann'}"},
    {"send_message", "{'id': " TALK ", 'text': 'Is the hall open at six?'}"},
    {"read_messages", "{'id': " TALK ", 'limit': 20}"},
    {"mark_read", "{'id': " TALK ", 'read': 1}"},
    {"get_conversation", "{'id': " TALK "}"},
    {"start_group", "{'title': 'The wedding', 'people': [{'login': 'bob', 'person': " BOB "}], 'login': 'ann'}"},
    {"add_people", "{'id': " GROUP ", 'people': [{'login': 'carol'}]}"},
    {"leave_conversation", "{'id': " GROUP ", 'person': " ANN "}"},
    {"list_conversations", "{'page_size': 20}"},

    {"create_hook", "{'provider': " HOTEL ", 'url': 'https://pms.example.com/maitre', 'kinds': ['reservation']}"},
    {"list_hooks", "{'provider': " HOTEL "}"},
    {"check_link", "{'id': " HOOK "}"},
    {"remove_hook", "{'id': " HOOK "}"},
    {"list_tasks", "{'provider': " HOTEL ", 'dead': true}"},
    {"validate_address", "{'provider': " HOTEL ", 'postcode': 'sw1a1aa'}"},

    {"cluster_status", "{}"},
    {"cluster_activity", "{}"},
    {"cluster_members", "{}"},
    {"cluster_where", "{'id': " ROOM "}"},
    {"transfer_leader", "{'shard': 1}"},
    {"set_down", "{'node': 2, 'for_ms': 1000}"},
    {"list_faults", "{'node': 2}"},
    {"inject_fault", "{'node': 2, 'point': 'send.gossip.before', 'action': 'delay:1000,once'}"},
};

static json_t *fields_of (const char *route)
{
    char text[600];
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        if (strcmp (examples[i].route, route) != 0)
            continue;
        snprintf (text, sizeof text, "%s", examples[i].fields);
        for (char *c = text; (c = strchr (c, '\'')) != NULL;)
            *c = '"';
        return json_loads (text, 0, NULL);
    }
    return NULL;
}

void examples_add (const char *route, json_t *operation)
{
    json_t *fields = fields_of (route), *parameter;
    json_t *content = json_object_get (json_object_get (operation, "requestBody"), "content");
    json_t *body = json_object_get (content, "application/json");
    size_t index;
    if (fields == NULL)
        return;
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
    {
        const char *name = json_string_value (json_object_get (parameter, "name"));
        json_t *value = name != NULL ? json_object_get (fields, name) : NULL;
        if (value == NULL)
            continue;
        json_object_set (parameter, "example", value);
        json_object_del (fields, name);
    }
    if (json_object_size (fields) > 0)
        json_object_set (body, "example", fields);
    json_decref (fields);
}
