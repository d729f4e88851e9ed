/* Made by maitred_codegen from all CDDL files. Do not edit: change those files, build codegen_run. */
#include "schemas/generated/methods.h"

const struct method methods[METHOD_COUNT] = {
    {.name = "auth.AllowReset", .number = 8, .class = METHOD_WRITE,
     .request = &allow_reset_request_type, .reply = &allow_reset_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.RedeemReset", .number = 9, .class = METHOD_WRITE,
     .request = &change_password_request_type, .reply = &change_password_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.GetProfile", .number = 10, .class = METHOD_READ,
     .request = &get_profile_request_type, .reply = &get_profile_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.SetProfile", .number = 11, .class = METHOD_WRITE,
     .request = &set_profile_request_type, .reply = &get_profile_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.Export", .number = 12, .class = METHOD_FANOUT,
     .request = &export_request_type, .reply = &export_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "auth.Erase", .number = 13, .class = METHOD_WRITE,
     .request = &erase_request_type, .reply = &erase_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.WebKeys", .number = 14, .class = METHOD_LOCAL,
     .request = &jwks_request_type, .reply = &jwks_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "auth.ListEndedTokens", .number = 15, .class = METHOD_SYSTEM_READ,
     .request = &list_ended_tokens_request_type, .reply = &list_ended_tokens_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "auth.Register", .number = 16, .class = METHOD_WRITE,
     .request = &register_request_type, .reply = &register_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}},
    {.name = "auth.Login", .number = 17, .class = METHOD_WRITE,
     .request = &login_request_type, .reply = &login_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}},
    {.name = "auth.SetRole", .number = 18, .class = METHOD_WRITE,
     .request = &set_role_request_type, .reply = &set_role_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}},
    {.name = "auth.WhoAmI", .number = 19, .class = METHOD_LOCAL,
     .request = &who_request_type, .reply = &who_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "auth.CreateApiKey", .number = 20, .class = METHOD_SYSTEM_WRITE,
     .request = &create_api_key_request_type, .reply = &create_api_key_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "auth.RevokeApiKey", .number = 21, .class = METHOD_SYSTEM_WRITE,
     .request = &revoke_api_key_request_type, .reply = &revoke_api_key_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "auth.ListApiKeys", .number = 22, .class = METHOD_SYSTEM_READ,
     .request = &list_api_keys_request_type, .reply = &list_api_keys_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "auth.Refresh", .number = 23, .class = METHOD_WRITE,
     .request = &refresh_request_type, .reply = &login_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}},
    {.name = "auth.Revoke", .number = 24, .class = METHOD_WRITE,
     .request = &revoke_sessions_request_type, .reply = &revoke_sessions_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}},
    {.name = "auth.ChangePassword", .number = 25, .class = METHOD_WRITE,
     .request = &change_password_request_type, .reply = &change_password_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}},
    {.name = "auth.GetUser", .number = 26, .class = METHOD_READ,
     .request = &get_user_request_type, .reply = &get_user_reply_type,
     .route = ROUTE_ID, .route_path = "user", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.FindUser", .number = 27, .class = METHOD_READ,
     .request = &find_user_request_type, .reply = &get_user_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.Lock", .number = 28, .class = METHOD_WRITE,
     .request = &lock_request_type, .reply = &set_role_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.ResetPassword", .number = 29, .class = METHOD_WRITE,
     .request = &reset_password_request_type, .reply = &change_password_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.DeleteUser", .number = 30, .class = METHOD_WRITE,
     .request = &delete_user_request_type, .reply = &set_role_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.EndTokens", .number = 31, .class = METHOD_SYSTEM_WRITE,
     .request = &end_tokens_request_type, .reply = &end_tokens_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "catalog.PutProvider", .number = 32, .class = METHOD_WRITE,
     .request = &put_provider_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}},
    {.name = "catalog.PutOffer", .number = 33, .class = METHOD_WRITE,
     .request = &put_offer_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}},
    {.name = "catalog.SetOfferState", .number = 34, .class = METHOD_WRITE,
     .request = &set_offer_state_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}},
    {.name = "catalog.AdjustCapacity", .number = 35, .class = METHOD_WRITE,
     .request = &adjust_capacity_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}},
    {.name = "catalog.Get", .number = 36, .class = METHOD_READ,
     .request = &catalog_get_request_type, .reply = &catalog_get_reply_type,
     .route = ROUTE_ID, .route_path = "id", .route_steps_count = 1, .route_steps = {0}},
    {.name = "catalog.List", .number = 37, .class = METHOD_FANOUT,
     .request = &catalog_list_request_type, .reply = &catalog_list_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "catalog.AddMembers", .number = 40, .class = METHOD_WRITE,
     .request = &add_members_request_type, .reply = &add_members_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "catalog.RemoveMember", .number = 41, .class = METHOD_WRITE,
     .request = &remove_member_request_type, .reply = &add_members_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "catalog.ListMembers", .number = 42, .class = METHOD_READ,
     .request = &list_members_request_type, .reply = &list_members_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "catalog.ListMissingMembers", .number = 43, .class = METHOD_READ,
     .request = &list_members_request_type, .reply = &list_missing_members_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "auth.ForgotPassword", .number = 44, .class = METHOD_WRITE,
     .request = &forgot_password_request_type, .reply = &forgot_password_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "auth.IssueReset", .number = 45, .class = METHOD_WRITE,
     .request = &issue_reset_request_type, .reply = &issue_reset_reply_type,
     .route = ROUTE_ID, .route_path = "user", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "avail.Check", .number = 48, .class = METHOD_READ,
     .request = &avail_check_request_type, .reply = &avail_check_reply_type,
     .route = ROUTE_ID, .route_path = "queries.offer", .route_steps_count = 2, .route_steps = {0, 0}},
    {.name = "avail.ListFree", .number = 49, .class = METHOD_READ,
     .request = &avail_list_free_request_type, .reply = &avail_list_free_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}},
    {.name = "avail.FindCommon", .number = 50, .class = METHOD_READ,
     .request = &avail_find_common_request_type, .reply = &avail_find_common_reply_type,
     .route = ROUTE_ID, .route_path = "offers", .route_steps_count = 1, .route_steps = {0}},
    {.name = "avail.Search", .number = 51, .class = METHOD_FANOUT,
     .request = &avail_search_request_type, .reply = &avail_search_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "avail.FindTable", .number = 52, .class = METHOD_READ,
     .request = &avail_find_table_request_type, .reply = &avail_find_table_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.SetHours", .number = 53, .class = METHOD_WRITE,
     .request = &set_hours_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "tables.Combine", .number = 54, .class = METHOD_WRITE,
     .request = &tables_combine_request_type, .reply = &tables_combinations_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "tables.Separate", .number = 55, .class = METHOD_WRITE,
     .request = &tables_separate_request_type, .reply = &tables_combinations_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "tables.Combinations", .number = 56, .class = METHOD_READ,
     .request = &tables_combinations_request_type, .reply = &tables_combinations_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "tables.Seat", .number = 57, .class = METHOD_WRITE,
     .request = &tables_seat_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {1}, .rules = 3},
    {.name = "tables.Covers", .number = 58, .class = METHOD_READ,
     .request = &tables_covers_request_type, .reply = &tables_covers_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.Create", .number = 64, .class = METHOD_WRITE,
     .request = &reserve_create_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "items.offer", .route_steps_count = 2, .route_steps = {2, 0}},
    {.name = "reserve.Confirm", .number = 65, .class = METHOD_WRITE,
     .request = &reserve_confirm_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}},
    {.name = "reserve.Release", .number = 66, .class = METHOD_WRITE,
     .request = &reserve_release_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}},
    {.name = "reserve.Cancel", .number = 67, .class = METHOD_WRITE,
     .request = &reserve_cancel_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}},
    {.name = "reserve.Move", .number = 68, .class = METHOD_WRITE,
     .request = &reserve_move_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}},
    {.name = "reserve.Get", .number = 69, .class = METHOD_READ,
     .request = &reserve_get_request_type, .reply = &reserve_get_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}},
    {.name = "reserve.List", .number = 70, .class = METHOD_FANOUT,
     .request = &reserve_list_request_type, .reply = &reserve_list_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "reserve.Prolong", .number = 71, .class = METHOD_WRITE,
     .request = &reserve_prolong_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "reserve.Decide", .number = 72, .class = METHOD_WRITE,
     .request = &reserve_decide_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "reserve.CheckIn", .number = 73, .class = METHOD_WRITE,
     .request = &reserve_attend_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "reserve.CheckOut", .number = 74, .class = METHOD_WRITE,
     .request = &reserve_attend_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "reserve.NoShow", .number = 75, .class = METHOD_WRITE,
     .request = &reserve_attend_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "reserve.GuestKey", .number = 76, .class = METHOD_READ,
     .request = &reserve_guest_key_request_type, .reply = &reserve_guest_key_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.ContactProvider", .number = 77, .class = METHOD_WRITE,
     .request = &contact_provider_request_type, .reply = &conversation_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "order.Quote", .number = 80, .class = METHOD_READ,
     .request = &order_quote_request_type, .reply = &order_quote_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}},
    {.name = "order.Place", .number = 81, .class = METHOD_WRITE,
     .request = &order_place_request_type, .reply = &order_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {1}},
    {.name = "order.Advance", .number = 82, .class = METHOD_WRITE,
     .request = &order_advance_request_type, .reply = &order_reply_type,
     .route = ROUTE_ID, .route_path = "order", .route_steps_count = 1, .route_steps = {0}},
    {.name = "order.Get", .number = 83, .class = METHOD_READ,
     .request = &order_get_request_type, .reply = &order_get_reply_type,
     .route = ROUTE_ID, .route_path = "order", .route_steps_count = 1, .route_steps = {0}},
    {.name = "order.List", .number = 84, .class = METHOD_FANOUT,
     .request = &order_list_request_type, .reply = &order_list_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "order.Change", .number = 85, .class = METHOD_WRITE,
     .request = &order_change_request_type, .reply = &order_reply_type,
     .route = ROUTE_ID, .route_path = "order", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "menu.Get", .number = 86, .class = METHOD_READ,
     .request = &menu_get_request_type, .reply = &menu_get_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "menu.SetSoldOut", .number = 87, .class = METHOD_WRITE,
     .request = &menu_set_sold_out_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "menu.SetStock", .number = 88, .class = METHOD_WRITE,
     .request = &menu_set_stock_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "menu.Pause", .number = 89, .class = METHOD_WRITE,
     .request = &menu_pause_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "order.ListDue", .number = 90, .class = METHOD_READ,
     .request = &order_list_due_request_type, .reply = &order_list_due_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "order.Find", .number = 91, .class = METHOD_READ,
     .request = &order_find_request_type, .reply = &order_get_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "events.Read", .number = 96, .class = METHOD_READ,
     .request = &events_read_request_type, .reply = &events_read_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "events.Tell", .number = 97, .class = METHOD_WRITE,
     .request = &events_tell_request_type, .reply = &events_tell_reply_type,
     .route = ROUTE_ID, .route_path = "to", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "events.Places", .number = 98, .class = METHOD_READ,
     .request = &events_places_request_type, .reply = &events_places_reply_type,
     .route = ROUTE_ID, .route_path = "principal", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "txn.Prepare", .number = 104, .class = METHOD_WRITE,
     .request = &txn_prepare_request_type, .reply = &txn_prepare_reply_type,
     .route = ROUTE_ID, .route_path = "part", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "txn.Follow", .number = 105, .class = METHOD_WRITE,
     .request = &txn_follow_request_type, .reply = &txn_follow_reply_type,
     .route = ROUTE_ID, .route_path = "news.to", .route_steps_count = 2, .route_steps = {0, 0}, .rules = 2},
    {.name = "txn.Settle", .number = 106, .class = METHOD_WRITE,
     .request = &txn_settle_request_type, .reply = &txn_settle_reply_type,
     .route = ROUTE_ID, .route_path = "whole", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "txn.Look", .number = 107, .class = METHOD_READ,
     .request = &txn_look_request_type, .reply = &txn_look_reply_type,
     .route = ROUTE_ID, .route_path = "items.offer", .route_steps_count = 2, .route_steps = {1, 0}, .rules = 2},
    {.name = "txn.Try", .number = 108, .class = METHOD_WRITE,
     .request = &txn_try_request_type, .reply = &txn_try_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "call.Outcome", .number = 112, .class = METHOD_WRITE,
     .request = &outcome_request_type, .reply = &outcome_reply_type,
     .route = ROUTE_ID, .route_path = "request_id", .route_steps_count = 1, .route_steps = {0}},
    {.name = "call.TakeKey", .number = 113, .class = METHOD_WRITE,
     .request = &take_key_request_type, .reply = &take_key_reply_type,
     .route = ROUTE_ID, .route_path = "key", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "units.Add", .number = 114, .class = METHOD_WRITE,
     .request = &units_add_request_type, .reply = &units_change_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Update", .number = 115, .class = METHOD_WRITE,
     .request = &units_update_request_type, .reply = &units_update_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Remove", .number = 116, .class = METHOD_WRITE,
     .request = &units_remove_request_type, .reply = &units_change_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.List", .number = 117, .class = METHOD_READ,
     .request = &units_list_request_type, .reply = &units_list_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Assign", .number = 118, .class = METHOD_WRITE,
     .request = &units_assign_request_type, .reply = &units_assign_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Lock", .number = 119, .class = METHOD_WRITE,
     .request = &units_lock_request_type, .reply = &units_assign_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Block", .number = 120, .class = METHOD_WRITE,
     .request = &units_block_request_type, .reply = &units_block_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Unblock", .number = 121, .class = METHOD_WRITE,
     .request = &units_unblock_request_type, .reply = &units_block_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Clean", .number = 122, .class = METHOD_WRITE,
     .request = &units_clean_request_type, .reply = &units_clean_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "units.Plan", .number = 123, .class = METHOD_READ,
     .request = &units_plan_request_type, .reply = &units_plan_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "cluster.Status", .number = 128, .class = METHOD_LOCAL,
     .request = &status_request_type, .reply = &status_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.Members", .number = 129, .class = METHOD_LOCAL,
     .request = &members_request_type, .reply = &members_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.Ring", .number = 130, .class = METHOD_LOCAL,
     .request = &ring_request_type, .reply = &ring_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.Where", .number = 131, .class = METHOD_LOCAL,
     .request = &where_request_type, .reply = &where_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.TransferLeader", .number = 132, .class = METHOD_LOCAL,
     .request = &transfer_leader_request_type, .reply = &transfer_leader_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.ReplaceNode", .number = 133, .class = METHOD_SYSTEM_WRITE,
     .request = &replace_node_request_type, .reply = &replace_node_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.Placement", .number = 134, .class = METHOD_SYSTEM_READ,
     .request = &placement_request_type, .reply = &placement_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.BindFolder", .number = 135, .class = METHOD_SYSTEM_WRITE,
     .request = &bind_folder_request_type, .reply = &bind_folder_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.NoteMoves", .number = 136, .class = METHOD_SYSTEM_WRITE,
     .request = &note_moves_request_type, .reply = &note_moves_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.SnapshotOpen", .number = 137, .class = METHOD_LOCAL,
     .request = &snapshot_open_request_type, .reply = &snapshot_open_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.SnapshotRead", .number = 138, .class = METHOD_LOCAL,
     .request = &snapshot_read_request_type, .reply = &snapshot_read_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.SnapshotClose", .number = 139, .class = METHOD_LOCAL,
     .request = &snapshot_close_request_type, .reply = &snapshot_close_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.InjectFault", .number = 140, .class = METHOD_LOCAL,
     .request = &inject_fault_request_type, .reply = &inject_fault_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.Upgrade", .number = 141, .class = METHOD_LOCAL,
     .request = &upgrade_request_type, .reply = &upgrade_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.SetDown", .number = 142, .class = METHOD_LOCAL,
     .request = &set_down_request_type, .reply = &set_down_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.Invite", .number = 143, .class = METHOD_SYSTEM_WRITE,
     .request = &invite_request_type, .reply = &invite_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "health.Check", .number = 144, .class = METHOD_LOCAL,
     .request = &health_request_type, .reply = &health_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "reflect.Schema", .number = 145, .class = METHOD_LOCAL,
     .request = &reflect_request_type, .reply = &reflect_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.SnapshotRecount", .number = 146, .class = METHOD_LOCAL,
     .request = &snapshot_recount_request_type, .reply = &snapshot_recount_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "cluster.RemoveNode", .number = 147, .class = METHOD_SYSTEM_WRITE,
     .request = &remove_node_request_type, .reply = &remove_node_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "cluster.Join", .number = 148, .class = METHOD_SYSTEM_WRITE,
     .request = &join_request_type, .reply = &join_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "cluster.ChangeKeys", .number = 149, .class = METHOD_LOCAL,
     .request = &change_keys_request_type, .reply = &change_keys_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "cluster.Keyring", .number = 150, .class = METHOD_LOCAL,
     .request = &keyring_request_type, .reply = &keyring_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "cluster.ChangeKeyring", .number = 151, .class = METHOD_SYSTEM_WRITE,
     .request = &change_keyring_request_type, .reply = &change_keyring_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "pay.Reconcile", .number = 152, .class = METHOD_WRITE,
     .request = &pay_reconcile_request_type, .reply = &pay_reply_type,
     .route = ROUTE_ID, .route_path = "payment", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "pay.SetCardAccount", .number = 153, .class = METHOD_WRITE,
     .request = &pay_set_card_account_request_type, .reply = &card_account_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "pay.GetCardAccount", .number = 154, .class = METHOD_READ,
     .request = &pay_get_card_account_request_type, .reply = &card_account_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "pay.SaveMark", .number = 155, .class = METHOD_SYSTEM_WRITE,
     .request = &pay_save_mark_request_type, .reply = &card_mark_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "cluster.KeepNode", .number = 156, .class = METHOD_SYSTEM_WRITE,
     .request = &keep_node_request_type, .reply = &keep_node_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "cluster.PauseMoves", .number = 157, .class = METHOD_SYSTEM_WRITE,
     .request = &pause_moves_request_type, .reply = &pause_moves_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "pay.ListMarks", .number = 158, .class = METHOD_SYSTEM_READ,
     .request = &pay_list_marks_request_type, .reply = &pay_list_marks_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "message.FindPerson", .number = 160, .class = METHOD_READ,
     .request = &find_person_request_type, .reply = &find_person_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.Start", .number = 161, .class = METHOD_WRITE,
     .request = &start_conversation_request_type, .reply = &conversation_reply_type,
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.AddPeople", .number = 162, .class = METHOD_WRITE,
     .request = &add_people_request_type, .reply = &conversation_reply_type,
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.Leave", .number = 163, .class = METHOD_WRITE,
     .request = &leave_conversation_request_type, .reply = &conversation_reply_type,
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.Send", .number = 164, .class = METHOD_WRITE,
     .request = &send_message_request_type, .reply = &send_message_reply_type,
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.Ack", .number = 165, .class = METHOD_WRITE,
     .request = &ack_messages_request_type, .reply = &ack_messages_reply_type,
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.Read", .number = 166, .class = METHOD_READ,
     .request = &read_messages_request_type, .reply = &read_messages_reply_type,
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.Get", .number = 167, .class = METHOD_READ,
     .request = &get_conversation_request_type, .reply = &get_conversation_reply_type,
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "message.List", .number = 168, .class = METHOD_FANOUT,
     .request = &list_conversations_request_type, .reply = &list_conversations_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "invoice.Create", .number = 169, .class = METHOD_WRITE,
     .request = &invoice_create_request_type, .reply = &invoice_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "invoice.Preview", .number = 170, .class = METHOD_READ,
     .request = &invoice_create_request_type, .reply = &invoice_get_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "invoice.Credit", .number = 171, .class = METHOD_WRITE,
     .request = &invoice_credit_request_type, .reply = &invoice_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "invoice.Get", .number = 172, .class = METHOD_READ,
     .request = &invoice_get_request_type, .reply = &invoice_get_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "invoice.List", .number = 173, .class = METHOD_FANOUT,
     .request = &invoice_list_request_type, .reply = &invoice_list_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "work.Lead", .number = 176, .class = METHOD_SYSTEM_WRITE,
     .request = &work_lead_request_type, .reply = &work_lead_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "work.Open", .number = 177, .class = METHOD_READ,
     .request = &work_open_request_type, .reply = &work_open_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "work.Save", .number = 178, .class = METHOD_WRITE,
     .request = &work_save_request_type, .reply = &work_save_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "work.List", .number = 179, .class = METHOD_FANOUT,
     .request = &work_list_request_type, .reply = &work_list_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "work.Retry", .number = 180, .class = METHOD_WRITE,
     .request = &work_retry_request_type, .reply = &work_retry_reply_type,
     .route = ROUTE_ID, .route_path = "task", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "hook.Disable", .number = 181, .class = METHOD_WRITE,
     .request = &disable_hook_request_type, .reply = &remove_hook_reply_type,
     .route = ROUTE_ID, .route_path = "hook", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "work.Reminders", .number = 182, .class = METHOD_READ,
     .request = &work_sweep_request_type, .reply = &work_sweep_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "work.Missed", .number = 183, .class = METHOD_READ,
     .request = &work_sweep_request_type, .reply = &work_sweep_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "hook.Put", .number = 184, .class = METHOD_WRITE,
     .request = &put_hook_request_type, .reply = &put_hook_reply_type,
     .route = ROUTE_ID, .route_path = "hook", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "hook.Remove", .number = 185, .class = METHOD_WRITE,
     .request = &remove_hook_request_type, .reply = &remove_hook_reply_type,
     .route = ROUTE_ID, .route_path = "hook", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "hook.List", .number = 186, .class = METHOD_FANOUT,
     .request = &list_hooks_request_type, .reply = &list_hooks_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "report.Occupancy", .number = 187, .class = METHOD_READ,
     .request = &report_bookings_request_type, .reply = &report_occupancy_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "report.Covers", .number = 188, .class = METHOD_READ,
     .request = &report_bookings_request_type, .reply = &report_covers_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "report.Sales", .number = 189, .class = METHOD_READ,
     .request = &report_sales_request_type, .reply = &report_sales_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "report.Takings", .number = 190, .class = METHOD_READ,
     .request = &report_takings_request_type, .reply = &report_takings_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "address.Validate", .number = 192, .class = METHOD_WRITE,
     .request = &address_validate_request_type, .reply = &address_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "address.Report", .number = 193, .class = METHOD_WRITE,
     .request = &address_report_request_type, .reply = &address_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "catalog.PutPromotion", .number = 194, .class = METHOD_WRITE,
     .request = &put_promotion_request_type, .reply = &put_promotion_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.DeletePromotion", .number = 195, .class = METHOD_WRITE,
     .request = &delete_promotion_request_type, .reply = &empty_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.ListPromotions", .number = 196, .class = METHOD_READ,
     .request = &list_promotions_request_type, .reply = &list_promotions_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.PostCharge", .number = 197, .class = METHOD_WRITE,
     .request = &reserve_post_charge_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.VoidCharge", .number = 198, .class = METHOD_WRITE,
     .request = &reserve_void_charge_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "calendar.Add", .number = 199, .class = METHOD_WRITE,
     .request = &calendar_add_request_type, .reply = &calendar_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {1}, .rules = 3},
    {.name = "calendar.Update", .number = 200, .class = METHOD_WRITE,
     .request = &calendar_update_request_type, .reply = &calendar_reply_type,
     .route = ROUTE_ID, .route_path = "calendar", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "calendar.Remove", .number = 201, .class = METHOD_WRITE,
     .request = &calendar_request_type, .reply = &calendar_remove_reply_type,
     .route = ROUTE_ID, .route_path = "calendar", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "calendar.Get", .number = 202, .class = METHOD_READ,
     .request = &calendar_request_type, .reply = &calendar_reply_type,
     .route = ROUTE_ID, .route_path = "calendar", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "calendar.List", .number = 203, .class = METHOD_FANOUT,
     .request = &calendar_list_request_type, .reply = &calendar_list_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "calendar.Fetch", .number = 204, .class = METHOD_WRITE,
     .request = &calendar_fetch_request_type, .reply = &calendar_reply_type,
     .route = ROUTE_ID, .route_path = "calendar", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "calendar.Sync", .number = 205, .class = METHOD_WRITE,
     .request = &calendar_sync_request_type, .reply = &calendar_sync_reply_type,
     .route = ROUTE_ID, .route_path = "calendar", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "calendar.Conflicts", .number = 206, .class = METHOD_READ,
     .request = &calendar_conflicts_request_type, .reply = &calendar_conflicts_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "calendar.Dismiss", .number = 207, .class = METHOD_WRITE,
     .request = &calendar_dismiss_request_type, .reply = &calendar_reply_type,
     .route = ROUTE_ID, .route_path = "calendar", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "pay.Create", .number = 208, .class = METHOD_WRITE,
     .request = &pay_create_request_type, .reply = &pay_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {1}, .rules = 2},
    {.name = "pay.Cancel", .number = 209, .class = METHOD_WRITE,
     .request = &pay_cancel_request_type, .reply = &pay_reply_type,
     .route = ROUTE_ID, .route_path = "payment", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Refund", .number = 210, .class = METHOD_WRITE,
     .request = &pay_refund_request_type, .reply = &pay_reply_type,
     .route = ROUTE_ID, .route_path = "payment", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Resolve", .number = 211, .class = METHOD_WRITE,
     .request = &pay_resolve_request_type, .reply = &pay_reply_type,
     .route = ROUTE_ID, .route_path = "payment", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Get", .number = 212, .class = METHOD_READ,
     .request = &pay_get_request_type, .reply = &pay_get_reply_type,
     .route = ROUTE_ID, .route_path = "payment", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Bill", .number = 213, .class = METHOD_READ,
     .request = &pay_bill_request_type, .reply = &pay_bill_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.List", .number = 214, .class = METHOD_FANOUT,
     .request = &pay_list_request_type, .reply = &pay_list_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "pay.Receipts", .number = 215, .class = METHOD_READ,
     .request = &pay_receipts_request_type, .reply = &pay_receipts_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Report", .number = 216, .class = METHOD_WRITE,
     .request = &pay_report_request_type, .reply = &pay_reply_type,
     .route = ROUTE_ID, .route_path = "payment", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Statement", .number = 217, .class = METHOD_READ,
     .request = &pay_statement_request_type, .reply = &pay_statement_reply_type,
     .route = ROUTE_ID, .route_path = "owner", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Enter", .number = 218, .class = METHOD_WRITE,
     .request = &pay_enter_request_type, .reply = &pay_enter_reply_type,
     .route = ROUTE_ID, .route_path = "owner", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "pay.Draw", .number = 219, .class = METHOD_WRITE,
     .request = &pay_draw_request_type, .reply = &pay_draw_reply_type,
     .route = ROUTE_ID, .route_path = "wallet", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "calendar.Export", .number = 220, .class = METHOD_READ,
     .request = &calendar_export_request_type, .reply = &calendar_export_reply_type,
     .route = ROUTE_ID, .route_path = "calendar", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "auth.GetContact", .number = 224, .class = METHOD_READ,
     .request = &get_contact_request_type, .reply = &get_contact_reply_type,
     .route = ROUTE_ID, .route_path = "user", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.Update", .number = 225, .class = METHOD_WRITE,
     .request = &reserve_update_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "order.Update", .number = 226, .class = METHOD_WRITE,
     .request = &order_update_request_type, .reply = &order_reply_type,
     .route = ROUTE_ID, .route_path = "order", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.Quote", .number = 228, .class = METHOD_READ,
     .request = &reserve_create_request_type, .reply = &reserve_quote_reply_type,
     .route = ROUTE_ID, .route_path = "items.offer", .route_steps_count = 2, .route_steps = {2, 0}, .rules = 3},
    {.name = "reserve.QuoteMove", .number = 229, .class = METHOD_READ,
     .request = &reserve_move_request_type, .reply = &reserve_quote_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.QuoteCancel", .number = 230, .class = METHOD_READ,
     .request = &reserve_cancel_request_type, .reply = &reserve_quote_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "txn.Quote", .number = 231, .class = METHOD_READ,
     .request = &txn_prepare_request_type, .reply = &txn_prepare_reply_type,
     .route = ROUTE_ID, .route_path = "part", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.Undo", .number = 232, .class = METHOD_WRITE,
     .request = &reserve_attend_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.Reinstate", .number = 233, .class = METHOD_WRITE,
     .request = &reserve_attend_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.SetDays", .number = 234, .class = METHOD_WRITE,
     .request = &set_days_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.GetDays", .number = 235, .class = METHOD_READ,
     .request = &get_days_request_type, .reply = &get_days_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.WaiveFee", .number = 236, .class = METHOD_WRITE,
     .request = &reserve_waive_fee_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.PatchProvider", .number = 240, .class = METHOD_WRITE,
     .request = &patch_provider_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.PatchOffer", .number = 241, .class = METHOD_WRITE,
     .request = &patch_offer_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "photo.Create", .number = 242, .class = METHOD_WRITE,
     .request = &photo_create_request_type, .reply = &photo_upload_reply_type,
     .route = ROUTE_ID, .route_path = "subject", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "photo.Write", .number = 243, .class = METHOD_WRITE,
     .request = &photo_write_request_type, .reply = &photo_upload_reply_type,
     .route = ROUTE_ID, .route_path = "photo", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "photo.Update", .number = 244, .class = METHOD_WRITE,
     .request = &photo_update_request_type, .reply = &photo_gallery_reply_type,
     .route = ROUTE_ID, .route_path = "photo", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "photo.Delete", .number = 245, .class = METHOD_WRITE,
     .request = &photo_delete_request_type, .reply = &photo_gallery_reply_type,
     .route = ROUTE_ID, .route_path = "photo", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "photo.Read", .number = 246, .class = METHOD_READ,
     .request = &photo_read_request_type, .reply = &photo_read_reply_type,
     .route = ROUTE_ID, .route_path = "photo", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.SetShortName", .number = 247, .class = METHOD_WRITE,
     .request = &set_short_name_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.ReleaseShortName", .number = 248, .class = METHOD_SYSTEM_WRITE,
     .request = &release_short_name_request_type, .reply = &short_names_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.FindShortName", .number = 249, .class = METHOD_SYSTEM_READ,
     .request = &find_short_name_request_type, .reply = &find_short_name_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.ListShortNames", .number = 250, .class = METHOD_SYSTEM_READ,
     .request = &list_short_names_request_type, .reply = &short_names_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.PrepareShortName", .number = 251, .class = METHOD_WRITE,
     .request = &prepare_short_name_request_type, .reply = &short_name_state_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.ClaimShortName", .number = 252, .class = METHOD_SYSTEM_WRITE,
     .request = &claim_short_name_request_type, .reply = &empty_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.ArchiveOffer", .number = 253, .class = METHOD_WRITE,
     .request = &archive_offer_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "catalog.RestoreOffer", .number = 254, .class = METHOD_WRITE,
     .request = &archive_offer_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
};

/* Ascending names. */
static const uint16_t by_name[METHOD_COUNT] = {
    154, /* address.Report */
    153, /* address.Validate */
    0, /* auth.AllowReset */
    17, /* auth.ChangePassword */
    12, /* auth.CreateApiKey */
    22, /* auth.DeleteUser */
    23, /* auth.EndTokens */
    5, /* auth.Erase */
    4, /* auth.Export */
    19, /* auth.FindUser */
    34, /* auth.ForgotPassword */
    182, /* auth.GetContact */
    2, /* auth.GetProfile */
    18, /* auth.GetUser */
    35, /* auth.IssueReset */
    14, /* auth.ListApiKeys */
    7, /* auth.ListEndedTokens */
    20, /* auth.Lock */
    9, /* auth.Login */
    1, /* auth.RedeemReset */
    15, /* auth.Refresh */
    8, /* auth.Register */
    21, /* auth.ResetPassword */
    16, /* auth.Revoke */
    13, /* auth.RevokeApiKey */
    3, /* auth.SetProfile */
    10, /* auth.SetRole */
    6, /* auth.WebKeys */
    11, /* auth.WhoAmI */
    36, /* avail.Check */
    38, /* avail.FindCommon */
    40, /* avail.FindTable */
    37, /* avail.ListFree */
    39, /* avail.Search */
    160, /* calendar.Add */
    167, /* calendar.Conflicts */
    168, /* calendar.Dismiss */
    181, /* calendar.Export */
    165, /* calendar.Fetch */
    163, /* calendar.Get */
    164, /* calendar.List */
    162, /* calendar.Remove */
    166, /* calendar.Sync */
    161, /* calendar.Update */
    81, /* call.Outcome */
    82, /* call.TakeKey */
    30, /* catalog.AddMembers */
    27, /* catalog.AdjustCapacity */
    207, /* catalog.ArchiveOffer */
    206, /* catalog.ClaimShortName */
    156, /* catalog.DeletePromotion */
    203, /* catalog.FindShortName */
    28, /* catalog.Get */
    192, /* catalog.GetDays */
    29, /* catalog.List */
    32, /* catalog.ListMembers */
    33, /* catalog.ListMissingMembers */
    157, /* catalog.ListPromotions */
    204, /* catalog.ListShortNames */
    195, /* catalog.PatchOffer */
    194, /* catalog.PatchProvider */
    205, /* catalog.PrepareShortName */
    25, /* catalog.PutOffer */
    155, /* catalog.PutPromotion */
    24, /* catalog.PutProvider */
    202, /* catalog.ReleaseShortName */
    31, /* catalog.RemoveMember */
    208, /* catalog.RestoreOffer */
    191, /* catalog.SetDays */
    41, /* catalog.SetHours */
    26, /* catalog.SetOfferState */
    201, /* catalog.SetShortName */
    100, /* cluster.BindFolder */
    116, /* cluster.ChangeKeyring */
    114, /* cluster.ChangeKeys */
    105, /* cluster.InjectFault */
    108, /* cluster.Invite */
    113, /* cluster.Join */
    121, /* cluster.KeepNode */
    115, /* cluster.Keyring */
    94, /* cluster.Members */
    101, /* cluster.NoteMoves */
    122, /* cluster.PauseMoves */
    99, /* cluster.Placement */
    112, /* cluster.RemoveNode */
    98, /* cluster.ReplaceNode */
    95, /* cluster.Ring */
    107, /* cluster.SetDown */
    104, /* cluster.SnapshotClose */
    102, /* cluster.SnapshotOpen */
    103, /* cluster.SnapshotRead */
    111, /* cluster.SnapshotRecount */
    93, /* cluster.Status */
    97, /* cluster.TransferLeader */
    106, /* cluster.Upgrade */
    96, /* cluster.Where */
    75, /* events.Places */
    73, /* events.Read */
    74, /* events.Tell */
    109, /* health.Check */
    143, /* hook.Disable */
    148, /* hook.List */
    146, /* hook.Put */
    147, /* hook.Remove */
    133, /* invoice.Create */
    135, /* invoice.Credit */
    136, /* invoice.Get */
    137, /* invoice.List */
    134, /* invoice.Preview */
    67, /* menu.Get */
    70, /* menu.Pause */
    68, /* menu.SetSoldOut */
    69, /* menu.SetStock */
    129, /* message.Ack */
    126, /* message.AddPeople */
    60, /* message.ContactProvider */
    124, /* message.FindPerson */
    131, /* message.Get */
    127, /* message.Leave */
    132, /* message.List */
    130, /* message.Read */
    128, /* message.Send */
    125, /* message.Start */
    63, /* order.Advance */
    66, /* order.Change */
    72, /* order.Find */
    64, /* order.Get */
    65, /* order.List */
    71, /* order.ListDue */
    62, /* order.Place */
    61, /* order.Quote */
    184, /* order.Update */
    174, /* pay.Bill */
    170, /* pay.Cancel */
    169, /* pay.Create */
    180, /* pay.Draw */
    179, /* pay.Enter */
    173, /* pay.Get */
    119, /* pay.GetCardAccount */
    175, /* pay.List */
    123, /* pay.ListMarks */
    176, /* pay.Receipts */
    117, /* pay.Reconcile */
    171, /* pay.Refund */
    177, /* pay.Report */
    172, /* pay.Resolve */
    120, /* pay.SaveMark */
    118, /* pay.SetCardAccount */
    178, /* pay.Statement */
    196, /* photo.Create */
    199, /* photo.Delete */
    200, /* photo.Read */
    198, /* photo.Update */
    197, /* photo.Write */
    110, /* reflect.Schema */
    150, /* report.Covers */
    149, /* report.Occupancy */
    151, /* report.Sales */
    152, /* report.Takings */
    50, /* reserve.Cancel */
    56, /* reserve.CheckIn */
    57, /* reserve.CheckOut */
    48, /* reserve.Confirm */
    47, /* reserve.Create */
    55, /* reserve.Decide */
    52, /* reserve.Get */
    59, /* reserve.GuestKey */
    53, /* reserve.List */
    51, /* reserve.Move */
    58, /* reserve.NoShow */
    158, /* reserve.PostCharge */
    54, /* reserve.Prolong */
    185, /* reserve.Quote */
    187, /* reserve.QuoteCancel */
    186, /* reserve.QuoteMove */
    190, /* reserve.Reinstate */
    49, /* reserve.Release */
    189, /* reserve.Undo */
    183, /* reserve.Update */
    159, /* reserve.VoidCharge */
    193, /* reserve.WaiveFee */
    44, /* tables.Combinations */
    42, /* tables.Combine */
    46, /* tables.Covers */
    45, /* tables.Seat */
    43, /* tables.Separate */
    77, /* txn.Follow */
    79, /* txn.Look */
    76, /* txn.Prepare */
    188, /* txn.Quote */
    78, /* txn.Settle */
    80, /* txn.Try */
    83, /* units.Add */
    87, /* units.Assign */
    89, /* units.Block */
    91, /* units.Clean */
    86, /* units.List */
    88, /* units.Lock */
    92, /* units.Plan */
    85, /* units.Remove */
    90, /* units.Unblock */
    84, /* units.Update */
    138, /* work.Lead */
    141, /* work.List */
    145, /* work.Missed */
    139, /* work.Open */
    144, /* work.Reminders */
    142, /* work.Retry */
    140, /* work.Save */
};

/* Index plus one; 0 is no method. */
static const uint16_t by_number[METHOD_NUMBER_MAX + 1] = {
    [8] = 1,
    [9] = 2,
    [10] = 3,
    [11] = 4,
    [12] = 5,
    [13] = 6,
    [14] = 7,
    [15] = 8,
    [16] = 9,
    [17] = 10,
    [18] = 11,
    [19] = 12,
    [20] = 13,
    [21] = 14,
    [22] = 15,
    [23] = 16,
    [24] = 17,
    [25] = 18,
    [26] = 19,
    [27] = 20,
    [28] = 21,
    [29] = 22,
    [30] = 23,
    [31] = 24,
    [32] = 25,
    [33] = 26,
    [34] = 27,
    [35] = 28,
    [36] = 29,
    [37] = 30,
    [40] = 31,
    [41] = 32,
    [42] = 33,
    [43] = 34,
    [44] = 35,
    [45] = 36,
    [48] = 37,
    [49] = 38,
    [50] = 39,
    [51] = 40,
    [52] = 41,
    [53] = 42,
    [54] = 43,
    [55] = 44,
    [56] = 45,
    [57] = 46,
    [58] = 47,
    [64] = 48,
    [65] = 49,
    [66] = 50,
    [67] = 51,
    [68] = 52,
    [69] = 53,
    [70] = 54,
    [71] = 55,
    [72] = 56,
    [73] = 57,
    [74] = 58,
    [75] = 59,
    [76] = 60,
    [77] = 61,
    [80] = 62,
    [81] = 63,
    [82] = 64,
    [83] = 65,
    [84] = 66,
    [85] = 67,
    [86] = 68,
    [87] = 69,
    [88] = 70,
    [89] = 71,
    [90] = 72,
    [91] = 73,
    [96] = 74,
    [97] = 75,
    [98] = 76,
    [104] = 77,
    [105] = 78,
    [106] = 79,
    [107] = 80,
    [108] = 81,
    [112] = 82,
    [113] = 83,
    [114] = 84,
    [115] = 85,
    [116] = 86,
    [117] = 87,
    [118] = 88,
    [119] = 89,
    [120] = 90,
    [121] = 91,
    [122] = 92,
    [123] = 93,
    [128] = 94,
    [129] = 95,
    [130] = 96,
    [131] = 97,
    [132] = 98,
    [133] = 99,
    [134] = 100,
    [135] = 101,
    [136] = 102,
    [137] = 103,
    [138] = 104,
    [139] = 105,
    [140] = 106,
    [141] = 107,
    [142] = 108,
    [143] = 109,
    [144] = 110,
    [145] = 111,
    [146] = 112,
    [147] = 113,
    [148] = 114,
    [149] = 115,
    [150] = 116,
    [151] = 117,
    [152] = 118,
    [153] = 119,
    [154] = 120,
    [155] = 121,
    [156] = 122,
    [157] = 123,
    [158] = 124,
    [160] = 125,
    [161] = 126,
    [162] = 127,
    [163] = 128,
    [164] = 129,
    [165] = 130,
    [166] = 131,
    [167] = 132,
    [168] = 133,
    [169] = 134,
    [170] = 135,
    [171] = 136,
    [172] = 137,
    [173] = 138,
    [176] = 139,
    [177] = 140,
    [178] = 141,
    [179] = 142,
    [180] = 143,
    [181] = 144,
    [182] = 145,
    [183] = 146,
    [184] = 147,
    [185] = 148,
    [186] = 149,
    [187] = 150,
    [188] = 151,
    [189] = 152,
    [190] = 153,
    [192] = 154,
    [193] = 155,
    [194] = 156,
    [195] = 157,
    [196] = 158,
    [197] = 159,
    [198] = 160,
    [199] = 161,
    [200] = 162,
    [201] = 163,
    [202] = 164,
    [203] = 165,
    [204] = 166,
    [205] = 167,
    [206] = 168,
    [207] = 169,
    [208] = 170,
    [209] = 171,
    [210] = 172,
    [211] = 173,
    [212] = 174,
    [213] = 175,
    [214] = 176,
    [215] = 177,
    [216] = 178,
    [217] = 179,
    [218] = 180,
    [219] = 181,
    [220] = 182,
    [224] = 183,
    [225] = 184,
    [226] = 185,
    [228] = 186,
    [229] = 187,
    [230] = 188,
    [231] = 189,
    [232] = 190,
    [233] = 191,
    [234] = 192,
    [235] = 193,
    [236] = 194,
    [240] = 195,
    [241] = 196,
    [242] = 197,
    [243] = 198,
    [244] = 199,
    [245] = 200,
    [246] = 201,
    [247] = 202,
    [248] = 203,
    [249] = 204,
    [250] = 205,
    [251] = 206,
    [252] = 207,
    [253] = 208,
    [254] = 209,
};

const struct method *method_by_name (struct bytes name)
{
    return method_find (methods, by_name, METHOD_COUNT, name);
}

const struct method *method_by_number (uint64_t number)
{
    if (number > METHOD_NUMBER_MAX || by_number[number] == 0)
        return NULL;
    return &methods[by_number[number] - 1];
}
