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
    {.name = "cluster.KeepNode", .number = 156, .class = METHOD_SYSTEM_WRITE,
     .request = &keep_node_request_type, .reply = &keep_node_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
    {.name = "cluster.PauseMoves", .number = 157, .class = METHOD_SYSTEM_WRITE,
     .request = &pause_moves_request_type, .reply = &pause_moves_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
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
    {.name = "hook.Put", .number = 184, .class = METHOD_WRITE,
     .request = &put_hook_request_type, .reply = &put_hook_reply_type,
     .route = ROUTE_ID, .route_path = "hook", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "hook.Remove", .number = 185, .class = METHOD_WRITE,
     .request = &remove_hook_request_type, .reply = &remove_hook_reply_type,
     .route = ROUTE_ID, .route_path = "hook", .route_steps_count = 1, .route_steps = {0}, .rules = 2},
    {.name = "hook.List", .number = 186, .class = METHOD_FANOUT,
     .request = &list_hooks_request_type, .reply = &list_hooks_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 2},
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
    129, /* address.Report */
    128, /* address.Validate */
    0, /* auth.AllowReset */
    17, /* auth.ChangePassword */
    12, /* auth.CreateApiKey */
    22, /* auth.DeleteUser */
    23, /* auth.EndTokens */
    5, /* auth.Erase */
    4, /* auth.Export */
    19, /* auth.FindUser */
    147, /* auth.GetContact */
    2, /* auth.GetProfile */
    18, /* auth.GetUser */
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
    34, /* avail.Check */
    36, /* avail.FindCommon */
    38, /* avail.FindTable */
    35, /* avail.ListFree */
    37, /* avail.Search */
    73, /* call.Outcome */
    74, /* call.TakeKey */
    30, /* catalog.AddMembers */
    27, /* catalog.AdjustCapacity */
    169, /* catalog.ArchiveOffer */
    168, /* catalog.ClaimShortName */
    131, /* catalog.DeletePromotion */
    165, /* catalog.FindShortName */
    28, /* catalog.Get */
    29, /* catalog.List */
    32, /* catalog.ListMembers */
    33, /* catalog.ListMissingMembers */
    132, /* catalog.ListPromotions */
    166, /* catalog.ListShortNames */
    157, /* catalog.PatchOffer */
    156, /* catalog.PatchProvider */
    167, /* catalog.PrepareShortName */
    25, /* catalog.PutOffer */
    130, /* catalog.PutPromotion */
    24, /* catalog.PutProvider */
    164, /* catalog.ReleaseShortName */
    31, /* catalog.RemoveMember */
    170, /* catalog.RestoreOffer */
    39, /* catalog.SetHours */
    26, /* catalog.SetOfferState */
    163, /* catalog.SetShortName */
    92, /* cluster.BindFolder */
    108, /* cluster.ChangeKeyring */
    106, /* cluster.ChangeKeys */
    97, /* cluster.InjectFault */
    100, /* cluster.Invite */
    105, /* cluster.Join */
    109, /* cluster.KeepNode */
    107, /* cluster.Keyring */
    86, /* cluster.Members */
    93, /* cluster.NoteMoves */
    110, /* cluster.PauseMoves */
    91, /* cluster.Placement */
    104, /* cluster.RemoveNode */
    90, /* cluster.ReplaceNode */
    87, /* cluster.Ring */
    99, /* cluster.SetDown */
    96, /* cluster.SnapshotClose */
    94, /* cluster.SnapshotOpen */
    95, /* cluster.SnapshotRead */
    103, /* cluster.SnapshotRecount */
    85, /* cluster.Status */
    89, /* cluster.TransferLeader */
    98, /* cluster.Upgrade */
    88, /* cluster.Where */
    67, /* events.Places */
    65, /* events.Read */
    66, /* events.Tell */
    101, /* health.Check */
    127, /* hook.List */
    125, /* hook.Put */
    126, /* hook.Remove */
    59, /* menu.Get */
    62, /* menu.Pause */
    60, /* menu.SetSoldOut */
    61, /* menu.SetStock */
    116, /* message.Ack */
    113, /* message.AddPeople */
    111, /* message.FindPerson */
    118, /* message.Get */
    114, /* message.Leave */
    119, /* message.List */
    117, /* message.Read */
    115, /* message.Send */
    112, /* message.Start */
    55, /* order.Advance */
    58, /* order.Change */
    64, /* order.Find */
    56, /* order.Get */
    57, /* order.List */
    63, /* order.ListDue */
    54, /* order.Place */
    53, /* order.Quote */
    149, /* order.Update */
    140, /* pay.Bill */
    136, /* pay.Cancel */
    135, /* pay.Create */
    146, /* pay.Draw */
    145, /* pay.Enter */
    139, /* pay.Get */
    141, /* pay.List */
    142, /* pay.Receipts */
    137, /* pay.Refund */
    143, /* pay.Report */
    138, /* pay.Resolve */
    144, /* pay.Statement */
    158, /* photo.Create */
    161, /* photo.Delete */
    162, /* photo.Read */
    160, /* photo.Update */
    159, /* photo.Write */
    102, /* reflect.Schema */
    43, /* reserve.Cancel */
    49, /* reserve.CheckIn */
    50, /* reserve.CheckOut */
    41, /* reserve.Confirm */
    40, /* reserve.Create */
    48, /* reserve.Decide */
    45, /* reserve.Get */
    52, /* reserve.GuestKey */
    46, /* reserve.List */
    44, /* reserve.Move */
    51, /* reserve.NoShow */
    133, /* reserve.PostCharge */
    47, /* reserve.Prolong */
    150, /* reserve.Quote */
    152, /* reserve.QuoteCancel */
    151, /* reserve.QuoteMove */
    155, /* reserve.Reinstate */
    42, /* reserve.Release */
    154, /* reserve.Undo */
    148, /* reserve.Update */
    134, /* reserve.VoidCharge */
    69, /* txn.Follow */
    71, /* txn.Look */
    68, /* txn.Prepare */
    153, /* txn.Quote */
    70, /* txn.Settle */
    72, /* txn.Try */
    75, /* units.Add */
    79, /* units.Assign */
    81, /* units.Block */
    83, /* units.Clean */
    78, /* units.List */
    80, /* units.Lock */
    84, /* units.Plan */
    77, /* units.Remove */
    82, /* units.Unblock */
    76, /* units.Update */
    120, /* work.Lead */
    123, /* work.List */
    121, /* work.Open */
    124, /* work.Retry */
    122, /* work.Save */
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
    [48] = 35,
    [49] = 36,
    [50] = 37,
    [51] = 38,
    [52] = 39,
    [53] = 40,
    [64] = 41,
    [65] = 42,
    [66] = 43,
    [67] = 44,
    [68] = 45,
    [69] = 46,
    [70] = 47,
    [71] = 48,
    [72] = 49,
    [73] = 50,
    [74] = 51,
    [75] = 52,
    [76] = 53,
    [80] = 54,
    [81] = 55,
    [82] = 56,
    [83] = 57,
    [84] = 58,
    [85] = 59,
    [86] = 60,
    [87] = 61,
    [88] = 62,
    [89] = 63,
    [90] = 64,
    [91] = 65,
    [96] = 66,
    [97] = 67,
    [98] = 68,
    [104] = 69,
    [105] = 70,
    [106] = 71,
    [107] = 72,
    [108] = 73,
    [112] = 74,
    [113] = 75,
    [114] = 76,
    [115] = 77,
    [116] = 78,
    [117] = 79,
    [118] = 80,
    [119] = 81,
    [120] = 82,
    [121] = 83,
    [122] = 84,
    [123] = 85,
    [128] = 86,
    [129] = 87,
    [130] = 88,
    [131] = 89,
    [132] = 90,
    [133] = 91,
    [134] = 92,
    [135] = 93,
    [136] = 94,
    [137] = 95,
    [138] = 96,
    [139] = 97,
    [140] = 98,
    [141] = 99,
    [142] = 100,
    [143] = 101,
    [144] = 102,
    [145] = 103,
    [146] = 104,
    [147] = 105,
    [148] = 106,
    [149] = 107,
    [150] = 108,
    [151] = 109,
    [156] = 110,
    [157] = 111,
    [160] = 112,
    [161] = 113,
    [162] = 114,
    [163] = 115,
    [164] = 116,
    [165] = 117,
    [166] = 118,
    [167] = 119,
    [168] = 120,
    [176] = 121,
    [177] = 122,
    [178] = 123,
    [179] = 124,
    [180] = 125,
    [184] = 126,
    [185] = 127,
    [186] = 128,
    [192] = 129,
    [193] = 130,
    [194] = 131,
    [195] = 132,
    [196] = 133,
    [197] = 134,
    [198] = 135,
    [208] = 136,
    [209] = 137,
    [210] = 138,
    [211] = 139,
    [212] = 140,
    [213] = 141,
    [214] = 142,
    [215] = 143,
    [216] = 144,
    [217] = 145,
    [218] = 146,
    [219] = 147,
    [224] = 148,
    [225] = 149,
    [226] = 150,
    [228] = 151,
    [229] = 152,
    [230] = 153,
    [231] = 154,
    [232] = 155,
    [233] = 156,
    [240] = 157,
    [241] = 158,
    [242] = 159,
    [243] = 160,
    [244] = 161,
    [245] = 162,
    [246] = 163,
    [247] = 164,
    [248] = 165,
    [249] = 166,
    [250] = 167,
    [251] = 168,
    [252] = 169,
    [253] = 170,
    [254] = 171,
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
