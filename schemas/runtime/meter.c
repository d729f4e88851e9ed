#include "schemas/runtime/meter.h"

#include <stddef.h>

thread_local struct meter meter METER_TLS_MODEL = {.limit = METER_UNLIMITED};

static const char used_up[] = "the work budget is used up";

void meter_reached (void)
{
    if (meter.pause != NULL)
        meter.pause (meter.context);
    else
        guard_fail ((struct guard_failure){.check = used_up});
}

uint64_t meter_begin (uint64_t budget, void (*pause) (void *context), void *context)
{
    meter.limit = budget < METER_UNLIMITED - meter.used ? meter.used + budget : METER_UNLIMITED;
    meter.pause = pause;
    meter.context = context;
    return meter.used;
}

uint64_t meter_end (uint64_t mark)
{
    meter = (struct meter){.used = meter.used, .limit = METER_UNLIMITED};
    return meter.used - mark;
}

bool meter_is_cause (const struct guard_failure *failure)
{
    return failure->check == used_up;
}
