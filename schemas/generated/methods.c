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
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0,
     .new_id = "key", .new_id_beside = ""},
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
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0},
     .new_id = "provider", .new_id_beside = "group"},
    {.name = "catalog.PutOffer", .number = 33, .class = METHOD_WRITE,
     .request = &put_offer_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0},
     .new_id = "offer", .new_id_beside = "provider"},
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
    {.name = "catalog.OpenProvider", .number = 38, .class = METHOD_WRITE,
     .request = &open_provider_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3,
     .new_id = "provider", .new_id_beside = "group"},
    {.name = "auth.ListUsers", .number = 39, .class = METHOD_FANOUT,
     .request = &list_users_request_type, .reply = &list_users_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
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
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {1}, .rules = 3,
     .new_id = "reservation", .new_id_beside = "provider"},
    {.name = "tables.Covers", .number = 58, .class = METHOD_READ,
     .request = &tables_covers_request_type, .reply = &tables_covers_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 3},
    {.name = "reserve.Create", .number = 64, .class = METHOD_WRITE,
     .request = &reserve_create_request_type, .reply = &reserve_reply_type,
     .route = ROUTE_ID, .route_path = "items.offer", .route_steps_count = 2, .route_steps = {2, 0},
     .new_id = "reservation", .new_id_beside = "items.offer"},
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
    {.name = "cluster.Diagnostics", .number = 78, .class = METHOD_LOCAL,
     .request = &empty_type, .reply = &diagnostics_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "order.Quote", .number = 80, .class = METHOD_READ,
     .request = &order_quote_request_type, .reply = &order_quote_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}},
    {.name = "order.Place", .number = 81, .class = METHOD_WRITE,
     .request = &order_place_request_type, .reply = &order_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {1},
     .new_id = "order", .new_id_beside = "provider"},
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
    {.name = "catalog.GetSignup", .number = 99, .class = METHOD_SYSTEM_READ,
     .request = &empty_type, .reply = &signup_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.SetSignup", .number = 100, .class = METHOD_SYSTEM_WRITE,
     .request = &set_signup_request_type, .reply = &signup_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.Apply", .number = 101, .class = METHOD_SYSTEM_WRITE,
     .request = &apply_request_type, .reply = &application_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.DecideApplication", .number = 102, .class = METHOD_SYSTEM_WRITE,
     .request = &decide_application_request_type, .reply = &decide_application_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "catalog.ListApplications", .number = 103, .class = METHOD_SYSTEM_READ,
     .request = &list_applications_request_type, .reply = &list_applications_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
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
    {.name = "catalog.ClaimOpening", .number = 109, .class = METHOD_SYSTEM_WRITE,
     .request = &claim_opening_request_type, .reply = &empty_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "cluster.Activity", .number = 110, .class = METHOD_SYSTEM_READ,
     .request = &empty_type, .reply = &activity_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
    {.name = "cluster.NoteBackup", .number = 111, .class = METHOD_SYSTEM_WRITE,
     .request = &note_backup_request_type, .reply = &backup_note_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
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
    {.name = "reserve.ListDay", .number = 124, .class = METHOD_READ,
     .request = &reserve_list_day_request_type, .reply = &reserve_list_day_reply_type,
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
     .route = ROUTE_ID, .route_path = "conversation", .route_steps_count = 1, .route_steps = {0}, .rules = 2,
     .new_id = "conversation", .new_id_beside = ""},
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
     .route = ROUTE_ID, .route_path = "hook", .route_steps_count = 1, .route_steps = {0}, .rules = 2,
     .new_id = "hook", .new_id_beside = "provider"},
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
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {1}, .rules = 3,
     .new_id = "calendar", .new_id_beside = "provider"},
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
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {1}, .rules = 2,
     .new_id = "payment", .new_id_beside = "about"},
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
     .route = ROUTE_ID, .route_path = "items.offer", .route_steps_count = 2, .route_steps = {2, 0}, .rules = 3,
     .new_id = "reservation", .new_id_beside = "items.offer"},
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
    {.name = "cluster.ReadLog", .number = 237, .class = METHOD_LOCAL,
     .request = &read_log_request_type, .reply = &read_log_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 3},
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
    {.name = "cluster.Compare", .number = 280, .class = METHOD_LOCAL,
     .request = &compare_request_type, .reply = &compare_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 4},
    {.name = "cluster.ReplicaHash", .number = 281, .class = METHOD_LOCAL,
     .request = &replica_hash_request_type, .reply = &replica_hash_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 4},
    {.name = "cluster.ReplicaVerdict", .number = 282, .class = METHOD_LOCAL,
     .request = &replica_verdict_request_type, .reply = &replica_verdict_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 4},
    {.name = "catalog.CheckLink", .number = 283, .class = METHOD_READ,
     .request = &check_link_request_type, .reply = &check_link_reply_type,
     .route = ROUTE_ID, .route_path = "link", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "pay.Reverse", .number = 284, .class = METHOD_WRITE,
     .request = &pay_cancel_request_type, .reply = &pay_reply_type,
     .route = ROUTE_ID, .route_path = "payment", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "pay.Folio", .number = 285, .class = METHOD_READ,
     .request = &pay_folio_request_type, .reply = &pay_folio_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "txn.Bills", .number = 286, .class = METHOD_READ,
     .request = &txn_follow_request_type, .reply = &txn_bills_reply_type,
     .route = ROUTE_ID, .route_path = "news.to", .route_steps_count = 2, .route_steps = {0, 0}, .rules = 4},
    {.name = "cluster.SetReplication", .number = 298, .class = METHOD_SYSTEM_WRITE,
     .request = &set_replication_request_type, .reply = &set_replication_reply_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 4},
    {.name = "cluster.NoteGateway", .number = 299, .class = METHOD_LOCAL,
     .request = &note_gateway_request_type, .reply = &empty_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0, .rules = 4},
    {.name = "avail.Grid", .number = 320, .class = METHOD_READ,
     .request = &avail_grid_request_type, .reply = &avail_grid_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.Close", .number = 321, .class = METHOD_WRITE,
     .request = &closure_request_type, .reply = &closure_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.PreviewClose", .number = 322, .class = METHOD_READ,
     .request = &closure_request_type, .reply = &closure_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "series.Create", .number = 323, .class = METHOD_WRITE,
     .request = &series_create_request_type, .reply = &series_reply_type,
     .route = ROUTE_ID, .route_path = "item.offer", .route_steps_count = 2, .route_steps = {1, 0}, .rules = 4,
     .new_id = "series", .new_id_beside = "item.offer"},
    {.name = "series.Quote", .number = 324, .class = METHOD_READ,
     .request = &series_create_request_type, .reply = &series_reply_type,
     .route = ROUTE_ID, .route_path = "item.offer", .route_steps_count = 2, .route_steps = {1, 0}, .rules = 4,
     .new_id = "series", .new_id_beside = "item.offer"},
    {.name = "series.Change", .number = 325, .class = METHOD_WRITE,
     .request = &series_change_request_type, .reply = &series_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "series.QuoteChange", .number = 326, .class = METHOD_READ,
     .request = &series_change_request_type, .reply = &series_reply_type,
     .route = ROUTE_ID, .route_path = "reservation", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "series.Get", .number = 327, .class = METHOD_READ,
     .request = &series_get_request_type, .reply = &series_reply_type,
     .route = ROUTE_ID, .route_path = "series", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "groups.Add", .number = 328, .class = METHOD_WRITE,
     .request = &groups_add_request_type, .reply = &groups_add_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "groups.Remove", .number = 329, .class = METHOD_WRITE,
     .request = &groups_remove_request_type, .reply = &empty_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "groups.List", .number = 330, .class = METHOD_READ,
     .request = &groups_list_request_type, .reply = &groups_list_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "avail.Sessions", .number = 331, .class = METHOD_READ,
     .request = &avail_sessions_request_type, .reply = &avail_sessions_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.ListChanges", .number = 340, .class = METHOD_READ,
     .request = &list_changes_request_type, .reply = &changes_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.UndoChanges", .number = 341, .class = METHOD_WRITE,
     .request = &undo_changes_request_type, .reply = &changes_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.Suspend", .number = 342, .class = METHOD_WRITE,
     .request = &suspend_request_type, .reply = &put_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.ExportProvider", .number = 343, .class = METHOD_READ,
     .request = &export_provider_request_type, .reply = &export_provider_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.DeleteProvider", .number = 344, .class = METHOD_WRITE,
     .request = &delete_provider_request_type, .reply = &delete_provider_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "invoice.Pay", .number = 360, .class = METHOD_WRITE,
     .request = &invoice_pay_request_type, .reply = &invoice_pay_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "invoice.Send", .number = 361, .class = METHOD_WRITE,
     .request = &invoice_send_request_type, .reply = &invoice_send_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "invoice.SetSettings", .number = 362, .class = METHOD_WRITE,
     .request = &invoice_settings_type, .reply = &invoice_seller_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "invoice.GetSettings", .number = 363, .class = METHOD_READ,
     .request = &invoice_seller_type, .reply = &invoice_settings_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "report.Lines", .number = 364, .class = METHOD_READ,
     .request = &report_lines_request_type, .reply = &report_lines_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "auth.CheckPassword", .number = 370, .class = METHOD_LOCAL,
     .request = &check_password_request_type, .reply = &empty_type,
     .route = ROUTE_NONE, .route_path = "", .route_steps_count = 0},
    {.name = "auth.EnableFactor", .number = 371, .class = METHOD_WRITE,
     .request = &enable_factor_request_type, .reply = &change_password_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "auth.DisableFactor", .number = 372, .class = METHOD_WRITE,
     .request = &login_request_type, .reply = &change_password_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "auth.ResetFactor", .number = 373, .class = METHOD_WRITE,
     .request = &find_user_request_type, .reply = &change_password_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "auth.RequestConfirmation", .number = 374, .class = METHOD_WRITE,
     .request = &get_profile_request_type, .reply = &empty_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "auth.IssueConfirmation", .number = 375, .class = METHOD_WRITE,
     .request = &issue_reset_request_type, .reply = &issue_reset_reply_type,
     .route = ROUTE_ID, .route_path = "user", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "auth.ConfirmEmail", .number = 376, .class = METHOD_WRITE,
     .request = &confirm_email_request_type, .reply = &empty_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "auth.CloseAccount", .number = 377, .class = METHOD_WRITE,
     .request = &close_account_request_type, .reply = &set_role_reply_type,
     .route = ROUTE_LOGIN, .route_path = "login", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.RequireFactor", .number = 378, .class = METHOD_WRITE,
     .request = &require_factor_request_type, .reply = &empty_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.InviteMember", .number = 379, .class = METHOD_WRITE,
     .request = &invite_member_request_type, .reply = &staff_invitation_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.WithdrawInvitation", .number = 380, .class = METHOD_WRITE,
     .request = &withdraw_invitation_request_type, .reply = &empty_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.IssueInvitation", .number = 381, .class = METHOD_WRITE,
     .request = &issue_invitation_request_type, .reply = &staff_invitation_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.AcceptInvitation", .number = 382, .class = METHOD_WRITE,
     .request = &accept_invitation_request_type, .reply = &add_members_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.SetLegal", .number = 383, .class = METHOD_WRITE,
     .request = &set_legal_request_type, .reply = &set_legal_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.GetLegal", .number = 384, .class = METHOD_READ,
     .request = &get_legal_request_type, .reply = &legal_texts_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "privacy.Export", .number = 385, .class = METHOD_READ,
     .request = &privacy_request_type, .reply = &privacy_export_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "privacy.Erase", .number = 386, .class = METHOD_WRITE,
     .request = &privacy_request_type, .reply = &privacy_erase_reply_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "privacy.Record", .number = 387, .class = METHOD_WRITE,
     .request = &privacy_record_request_type, .reply = &empty_type,
     .route = ROUTE_ID, .route_path = "about", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "privacy.Log", .number = 388, .class = METHOD_READ,
     .request = &privacy_log_request_type, .reply = &privacy_log_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "till.Close", .number = 390, .class = METHOD_WRITE,
     .request = &till_close_request_type, .reply = &till_close_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "till.List", .number = 391, .class = METHOD_READ,
     .request = &till_list_request_type, .reply = &till_list_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.CopyToAll", .number = 392, .class = METHOD_WRITE,
     .request = &copy_to_all_request_type, .reply = &copy_to_all_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "catalog.ChangeTax", .number = 400, .class = METHOD_WRITE,
     .request = &change_tax_request_type, .reply = &change_tax_reply_type,
     .route = ROUTE_ID, .route_path = "offer", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
    {.name = "report.Guests", .number = 401, .class = METHOD_READ,
     .request = &report_guests_request_type, .reply = &report_guests_reply_type,
     .route = ROUTE_ID, .route_path = "provider", .route_steps_count = 1, .route_steps = {0}, .rules = 4},
};

/* Ascending names. */
static const uint16_t by_name[METHOD_COUNT] = {
    166, /* address.Report */
    165, /* address.Validate */
    0, /* auth.AllowReset */
    17, /* auth.ChangePassword */
    253, /* auth.CheckPassword */
    260, /* auth.CloseAccount */
    259, /* auth.ConfirmEmail */
    12, /* auth.CreateApiKey */
    22, /* auth.DeleteUser */
    255, /* auth.DisableFactor */
    254, /* auth.EnableFactor */
    23, /* auth.EndTokens */
    5, /* auth.Erase */
    4, /* auth.Export */
    19, /* auth.FindUser */
    36, /* auth.ForgotPassword */
    194, /* auth.GetContact */
    2, /* auth.GetProfile */
    18, /* auth.GetUser */
    258, /* auth.IssueConfirmation */
    37, /* auth.IssueReset */
    14, /* auth.ListApiKeys */
    7, /* auth.ListEndedTokens */
    31, /* auth.ListUsers */
    20, /* auth.Lock */
    9, /* auth.Login */
    1, /* auth.RedeemReset */
    15, /* auth.Refresh */
    8, /* auth.Register */
    257, /* auth.RequestConfirmation */
    256, /* auth.ResetFactor */
    21, /* auth.ResetPassword */
    16, /* auth.Revoke */
    13, /* auth.RevokeApiKey */
    3, /* auth.SetProfile */
    10, /* auth.SetRole */
    6, /* auth.WebKeys */
    11, /* auth.WhoAmI */
    38, /* avail.Check */
    40, /* avail.FindCommon */
    42, /* avail.FindTable */
    231, /* avail.Grid */
    39, /* avail.ListFree */
    41, /* avail.Search */
    242, /* avail.Sessions */
    172, /* calendar.Add */
    179, /* calendar.Conflicts */
    180, /* calendar.Dismiss */
    193, /* calendar.Export */
    177, /* calendar.Fetch */
    175, /* calendar.Get */
    176, /* calendar.List */
    174, /* calendar.Remove */
    178, /* calendar.Sync */
    173, /* calendar.Update */
    92, /* call.Outcome */
    93, /* call.TakeKey */
    265, /* catalog.AcceptInvitation */
    32, /* catalog.AddMembers */
    27, /* catalog.AdjustCapacity */
    81, /* catalog.Apply */
    220, /* catalog.ArchiveOffer */
    275, /* catalog.ChangeTax */
    225, /* catalog.CheckLink */
    89, /* catalog.ClaimOpening */
    219, /* catalog.ClaimShortName */
    232, /* catalog.Close */
    274, /* catalog.CopyToAll */
    82, /* catalog.DecideApplication */
    168, /* catalog.DeletePromotion */
    247, /* catalog.DeleteProvider */
    246, /* catalog.ExportProvider */
    216, /* catalog.FindShortName */
    28, /* catalog.Get */
    204, /* catalog.GetDays */
    267, /* catalog.GetLegal */
    79, /* catalog.GetSignup */
    262, /* catalog.InviteMember */
    264, /* catalog.IssueInvitation */
    29, /* catalog.List */
    83, /* catalog.ListApplications */
    243, /* catalog.ListChanges */
    34, /* catalog.ListMembers */
    35, /* catalog.ListMissingMembers */
    169, /* catalog.ListPromotions */
    217, /* catalog.ListShortNames */
    30, /* catalog.OpenProvider */
    208, /* catalog.PatchOffer */
    207, /* catalog.PatchProvider */
    218, /* catalog.PrepareShortName */
    233, /* catalog.PreviewClose */
    25, /* catalog.PutOffer */
    167, /* catalog.PutPromotion */
    24, /* catalog.PutProvider */
    215, /* catalog.ReleaseShortName */
    33, /* catalog.RemoveMember */
    261, /* catalog.RequireFactor */
    221, /* catalog.RestoreOffer */
    203, /* catalog.SetDays */
    43, /* catalog.SetHours */
    266, /* catalog.SetLegal */
    26, /* catalog.SetOfferState */
    214, /* catalog.SetShortName */
    80, /* catalog.SetSignup */
    245, /* catalog.Suspend */
    244, /* catalog.UndoChanges */
    263, /* catalog.WithdrawInvitation */
    90, /* cluster.Activity */
    112, /* cluster.BindFolder */
    128, /* cluster.ChangeKeyring */
    126, /* cluster.ChangeKeys */
    222, /* cluster.Compare */
    63, /* cluster.Diagnostics */
    117, /* cluster.InjectFault */
    120, /* cluster.Invite */
    125, /* cluster.Join */
    133, /* cluster.KeepNode */
    127, /* cluster.Keyring */
    106, /* cluster.Members */
    91, /* cluster.NoteBackup */
    230, /* cluster.NoteGateway */
    113, /* cluster.NoteMoves */
    134, /* cluster.PauseMoves */
    111, /* cluster.Placement */
    206, /* cluster.ReadLog */
    124, /* cluster.RemoveNode */
    110, /* cluster.ReplaceNode */
    223, /* cluster.ReplicaHash */
    224, /* cluster.ReplicaVerdict */
    107, /* cluster.Ring */
    119, /* cluster.SetDown */
    229, /* cluster.SetReplication */
    116, /* cluster.SnapshotClose */
    114, /* cluster.SnapshotOpen */
    115, /* cluster.SnapshotRead */
    123, /* cluster.SnapshotRecount */
    105, /* cluster.Status */
    109, /* cluster.TransferLeader */
    118, /* cluster.Upgrade */
    108, /* cluster.Where */
    78, /* events.Places */
    76, /* events.Read */
    77, /* events.Tell */
    239, /* groups.Add */
    241, /* groups.List */
    240, /* groups.Remove */
    121, /* health.Check */
    155, /* hook.Disable */
    160, /* hook.List */
    158, /* hook.Put */
    159, /* hook.Remove */
    145, /* invoice.Create */
    147, /* invoice.Credit */
    148, /* invoice.Get */
    251, /* invoice.GetSettings */
    149, /* invoice.List */
    248, /* invoice.Pay */
    146, /* invoice.Preview */
    249, /* invoice.Send */
    250, /* invoice.SetSettings */
    70, /* menu.Get */
    73, /* menu.Pause */
    71, /* menu.SetSoldOut */
    72, /* menu.SetStock */
    141, /* message.Ack */
    138, /* message.AddPeople */
    62, /* message.ContactProvider */
    136, /* message.FindPerson */
    143, /* message.Get */
    139, /* message.Leave */
    144, /* message.List */
    142, /* message.Read */
    140, /* message.Send */
    137, /* message.Start */
    66, /* order.Advance */
    69, /* order.Change */
    75, /* order.Find */
    67, /* order.Get */
    68, /* order.List */
    74, /* order.ListDue */
    65, /* order.Place */
    64, /* order.Quote */
    196, /* order.Update */
    186, /* pay.Bill */
    182, /* pay.Cancel */
    181, /* pay.Create */
    192, /* pay.Draw */
    191, /* pay.Enter */
    227, /* pay.Folio */
    185, /* pay.Get */
    131, /* pay.GetCardAccount */
    187, /* pay.List */
    135, /* pay.ListMarks */
    188, /* pay.Receipts */
    129, /* pay.Reconcile */
    183, /* pay.Refund */
    189, /* pay.Report */
    184, /* pay.Resolve */
    226, /* pay.Reverse */
    132, /* pay.SaveMark */
    130, /* pay.SetCardAccount */
    190, /* pay.Statement */
    209, /* photo.Create */
    212, /* photo.Delete */
    213, /* photo.Read */
    211, /* photo.Update */
    210, /* photo.Write */
    269, /* privacy.Erase */
    268, /* privacy.Export */
    271, /* privacy.Log */
    270, /* privacy.Record */
    122, /* reflect.Schema */
    162, /* report.Covers */
    276, /* report.Guests */
    252, /* report.Lines */
    161, /* report.Occupancy */
    163, /* report.Sales */
    164, /* report.Takings */
    52, /* reserve.Cancel */
    58, /* reserve.CheckIn */
    59, /* reserve.CheckOut */
    50, /* reserve.Confirm */
    49, /* reserve.Create */
    57, /* reserve.Decide */
    54, /* reserve.Get */
    61, /* reserve.GuestKey */
    55, /* reserve.List */
    104, /* reserve.ListDay */
    53, /* reserve.Move */
    60, /* reserve.NoShow */
    170, /* reserve.PostCharge */
    56, /* reserve.Prolong */
    197, /* reserve.Quote */
    199, /* reserve.QuoteCancel */
    198, /* reserve.QuoteMove */
    202, /* reserve.Reinstate */
    51, /* reserve.Release */
    201, /* reserve.Undo */
    195, /* reserve.Update */
    171, /* reserve.VoidCharge */
    205, /* reserve.WaiveFee */
    236, /* series.Change */
    234, /* series.Create */
    238, /* series.Get */
    235, /* series.Quote */
    237, /* series.QuoteChange */
    46, /* tables.Combinations */
    44, /* tables.Combine */
    48, /* tables.Covers */
    47, /* tables.Seat */
    45, /* tables.Separate */
    272, /* till.Close */
    273, /* till.List */
    228, /* txn.Bills */
    85, /* txn.Follow */
    87, /* txn.Look */
    84, /* txn.Prepare */
    200, /* txn.Quote */
    86, /* txn.Settle */
    88, /* txn.Try */
    94, /* units.Add */
    98, /* units.Assign */
    100, /* units.Block */
    102, /* units.Clean */
    97, /* units.List */
    99, /* units.Lock */
    103, /* units.Plan */
    96, /* units.Remove */
    101, /* units.Unblock */
    95, /* units.Update */
    150, /* work.Lead */
    153, /* work.List */
    157, /* work.Missed */
    151, /* work.Open */
    156, /* work.Reminders */
    154, /* work.Retry */
    152, /* work.Save */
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
    [38] = 31,
    [39] = 32,
    [40] = 33,
    [41] = 34,
    [42] = 35,
    [43] = 36,
    [44] = 37,
    [45] = 38,
    [48] = 39,
    [49] = 40,
    [50] = 41,
    [51] = 42,
    [52] = 43,
    [53] = 44,
    [54] = 45,
    [55] = 46,
    [56] = 47,
    [57] = 48,
    [58] = 49,
    [64] = 50,
    [65] = 51,
    [66] = 52,
    [67] = 53,
    [68] = 54,
    [69] = 55,
    [70] = 56,
    [71] = 57,
    [72] = 58,
    [73] = 59,
    [74] = 60,
    [75] = 61,
    [76] = 62,
    [77] = 63,
    [78] = 64,
    [80] = 65,
    [81] = 66,
    [82] = 67,
    [83] = 68,
    [84] = 69,
    [85] = 70,
    [86] = 71,
    [87] = 72,
    [88] = 73,
    [89] = 74,
    [90] = 75,
    [91] = 76,
    [96] = 77,
    [97] = 78,
    [98] = 79,
    [99] = 80,
    [100] = 81,
    [101] = 82,
    [102] = 83,
    [103] = 84,
    [104] = 85,
    [105] = 86,
    [106] = 87,
    [107] = 88,
    [108] = 89,
    [109] = 90,
    [110] = 91,
    [111] = 92,
    [112] = 93,
    [113] = 94,
    [114] = 95,
    [115] = 96,
    [116] = 97,
    [117] = 98,
    [118] = 99,
    [119] = 100,
    [120] = 101,
    [121] = 102,
    [122] = 103,
    [123] = 104,
    [124] = 105,
    [128] = 106,
    [129] = 107,
    [130] = 108,
    [131] = 109,
    [132] = 110,
    [133] = 111,
    [134] = 112,
    [135] = 113,
    [136] = 114,
    [137] = 115,
    [138] = 116,
    [139] = 117,
    [140] = 118,
    [141] = 119,
    [142] = 120,
    [143] = 121,
    [144] = 122,
    [145] = 123,
    [146] = 124,
    [147] = 125,
    [148] = 126,
    [149] = 127,
    [150] = 128,
    [151] = 129,
    [152] = 130,
    [153] = 131,
    [154] = 132,
    [155] = 133,
    [156] = 134,
    [157] = 135,
    [158] = 136,
    [160] = 137,
    [161] = 138,
    [162] = 139,
    [163] = 140,
    [164] = 141,
    [165] = 142,
    [166] = 143,
    [167] = 144,
    [168] = 145,
    [169] = 146,
    [170] = 147,
    [171] = 148,
    [172] = 149,
    [173] = 150,
    [176] = 151,
    [177] = 152,
    [178] = 153,
    [179] = 154,
    [180] = 155,
    [181] = 156,
    [182] = 157,
    [183] = 158,
    [184] = 159,
    [185] = 160,
    [186] = 161,
    [187] = 162,
    [188] = 163,
    [189] = 164,
    [190] = 165,
    [192] = 166,
    [193] = 167,
    [194] = 168,
    [195] = 169,
    [196] = 170,
    [197] = 171,
    [198] = 172,
    [199] = 173,
    [200] = 174,
    [201] = 175,
    [202] = 176,
    [203] = 177,
    [204] = 178,
    [205] = 179,
    [206] = 180,
    [207] = 181,
    [208] = 182,
    [209] = 183,
    [210] = 184,
    [211] = 185,
    [212] = 186,
    [213] = 187,
    [214] = 188,
    [215] = 189,
    [216] = 190,
    [217] = 191,
    [218] = 192,
    [219] = 193,
    [220] = 194,
    [224] = 195,
    [225] = 196,
    [226] = 197,
    [228] = 198,
    [229] = 199,
    [230] = 200,
    [231] = 201,
    [232] = 202,
    [233] = 203,
    [234] = 204,
    [235] = 205,
    [236] = 206,
    [237] = 207,
    [240] = 208,
    [241] = 209,
    [242] = 210,
    [243] = 211,
    [244] = 212,
    [245] = 213,
    [246] = 214,
    [247] = 215,
    [248] = 216,
    [249] = 217,
    [250] = 218,
    [251] = 219,
    [252] = 220,
    [253] = 221,
    [254] = 222,
    [280] = 223,
    [281] = 224,
    [282] = 225,
    [283] = 226,
    [284] = 227,
    [285] = 228,
    [286] = 229,
    [298] = 230,
    [299] = 231,
    [320] = 232,
    [321] = 233,
    [322] = 234,
    [323] = 235,
    [324] = 236,
    [325] = 237,
    [326] = 238,
    [327] = 239,
    [328] = 240,
    [329] = 241,
    [330] = 242,
    [331] = 243,
    [340] = 244,
    [341] = 245,
    [342] = 246,
    [343] = 247,
    [344] = 248,
    [360] = 249,
    [361] = 250,
    [362] = 251,
    [363] = 252,
    [364] = 253,
    [370] = 254,
    [371] = 255,
    [372] = 256,
    [373] = 257,
    [374] = 258,
    [375] = 259,
    [376] = 260,
    [377] = 261,
    [378] = 262,
    [379] = 263,
    [380] = 264,
    [381] = 265,
    [382] = 266,
    [383] = 267,
    [384] = 268,
    [385] = 269,
    [386] = 270,
    [387] = 271,
    [388] = 272,
    [390] = 273,
    [391] = 274,
    [392] = 275,
    [400] = 276,
    [401] = 277,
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
