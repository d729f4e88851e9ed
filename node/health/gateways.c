#include "node/health/gateways.h"

#include <stdio.h>
#include <string.h>

static bool is_listed (const struct gateways_entry *entry, uint64_t now_ms)
{
    return entry->address[0] != '\0' && now_ms < entry->reported_ms + GATEWAYS_FORGET_MS;
}

static bool is_down (const struct gateways_entry *entry, uint64_t now_ms)
{
    return is_listed (entry, now_ms) && now_ms >= entry->reported_ms + GATEWAYS_DOWN_MS;
}

bool gateways_note (struct gateways *self, const struct note_gateway_request *request, uint64_t now_ms)
{
    struct gateways_entry report = {.reported_ms = now_ms}, *slot = NULL;
    snprintf (report.address, sizeof report.address, "%.*s", (int) request->address.len,
        (const char *) request->address.data);
    for (struct gateways_entry *entry = self->entries; entry < self->entries + GATEWAYS_MAX; entry++) {
        if (strcmp (entry->address, report.address) == 0 || (slot == NULL && !is_listed (entry, now_ms)))
            slot = entry;
    }
    if (slot != NULL)
        *slot = request->stopping ? (struct gateways_entry){0} : report;
    return slot != NULL;
}

size_t gateways_list (const struct gateways *self, uint64_t now_ms, struct cluster_gateway rows[GATEWAYS_MAX])
{
    size_t count = 0;
    for (const struct gateways_entry *entry = self->entries; entry < self->entries + GATEWAYS_MAX; entry++) {
        if (is_listed (entry, now_ms))
            rows[count++] = (struct cluster_gateway){.address = bytes_text (entry->address),
                .silent_ms = now_ms - entry->reported_ms,
                .down = is_down (entry, now_ms)};
    }
    return count;
}

void gateways_fill_facts (const struct gateways *self, uint64_t now_ms, struct health_facts *facts)
{
    facts->silent_gateways = 0;
    for (const struct gateways_entry *entry = self->entries; entry < self->entries + GATEWAYS_MAX; entry++) {
        if (is_down (entry, now_ms) && facts->silent_gateways++ == 0)
            memcpy (facts->silent_gateway, entry->address, sizeof entry->address);
    }
}
