/* Where receipts, their index and their balances are stored. */
#include "node/services/billing/receipt/receipt.h"

struct key receipt_key (const struct id *provider, uint64_t number)
{
    struct key key = key_entity (TABLE_RECEIPT, provider);
    key_u64 (&key, number);
    return key;
}

uint64_t receipt_last_number (struct service_call *call, const struct id *provider)
{
    return service_last_number (call, key_entity (TABLE_RECEIPT, provider));
}

struct key receipt_index_prefix (const struct id *subject, uint64_t kind, const struct id *provider)
{
    struct key key = key_entity (TABLE_RECEIPT_OF, subject);
    key_bytes (&key, bytes_of (&(uint8_t){(uint8_t) kind}, 1));
    key_id (&key, provider);
    return key;
}

size_t receipt_index_keys (const struct receipt *receipt, struct key keys[2])
{
    keys[0] = receipt_index_prefix (&receipt->about, receipt->kind, &receipt->provider);
    keys[1] = receipt_index_prefix (&receipt->payment, RECEIPT_OF_PAYMENT, &receipt->provider);
    key_u64 (&keys[0], receipt->number);
    key_u64 (&keys[1], receipt->number);
    return !receipt->has_reference ? 0 : receipt->correction || (receipt->debt && receipt->moved) ? 1 : 2;
}

struct key receipt_balance_key (const struct bill *bill)
{
    struct key key = key_entity (TABLE_RECEIPT_BALANCE, &bill->about);
    key_bytes (&key, bytes_of (&(uint8_t){(uint8_t) bill->kind}, 1));
    key_id (&key, &bill->provider);
    key_bytes (&key, bill->currency);
    return key;
}
