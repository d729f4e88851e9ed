/* Which short names are possible. */
#include "node/services/catalog/short_name/short_name.h"

/* Paths of the gateway and its site, and words that would make a provider's page look like the operator's. */
static const char *const reserved[] = {"about", "account", "accounts", "admin", "administrator", "api", "app", "assets",
    "basket", "billing", "book", "booking", "bookings", "business", "checkout", "cluster", "contact", "courier", "desk",
    "docs", "embed", "events", "favicon", "health", "help", "home", "icon", "imprint", "index", "invoices", "kitchen",
    "legal", "lib", "livez", "login", "logout", "mail", "maitre", "maitred", "manage", "manifest", "messages",
    "metrics", "mine", "new", "null", "offer", "offers", "official", "openapi", "operator", "order", "orders", "owner",
    "pages", "password", "pay", "payment", "payments", "photos", "privacy", "profile", "provider", "providers",
    "readyz", "receipts", "register", "reports", "reservation", "reservations", "reset", "robots", "root", "search",
    "security", "session", "settings", "setup", "signin", "signup", "site", "sitemap", "staff", "static", "status",
    "support", "terms", "undefined", "user", "users", "wallet", "well-known", "widget", "www"};

struct bytes short_name_fold (struct service_call *call, struct bytes name)
{
    uint8_t *folded = service_alloc (call, name.len);
    for (size_t i = 0; i < name.len; i++)
        folded[i] = name.data[i] >= 'A' && name.data[i] <= 'Z' ? (uint8_t) (name.data[i] - 'A' + 'a') : name.data[i];
    return bytes_of (folded, name.len);
}

/* ASCII alone, so that no name looks like another. */
static bool is_well_formed (struct bytes name)
{
    for (size_t i = 0; i < name.len; i++) {
        uint8_t c = name.data[i];
        bool inner_hyphen = c == '-' && i > 0 && i + 1 < name.len && name.data[i - 1] != '-';
        if (!(c >= 'a' && c <= 'z') && !(c >= '0' && c <= '9') && !inner_hyphen)
            return false;
    }
    return name.len >= SHORT_NAME_LEN_MIN && name.len <= SHORT_NAME_LEN_MAX;
}

/* Ids are reserved too, so that an address may have either. */
static bool is_reserved (struct bytes name)
{
    struct id id;
    for (size_t i = 0; i < sizeof reserved / sizeof *reserved; i++)
        if (bytes_equal (name, bytes_text (reserved[i])))
            return true;
    return id_parse (name, &id) == STATUS_OK;
}

bool short_name_check (struct service_call *call, struct bytes name)
{
    if (!is_well_formed (name))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_SHORT_NAME",
            "a short name has 3 to 40 letters (a to z), digits and single inner hyphens; write it like seaview-house",
            "short_name");
    else if (is_reserved (name))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "SHORT_NAME_RESERVED",
            "this name is reserved for the web site itself; choose another", "short_name");
    return !call->answered;
}
