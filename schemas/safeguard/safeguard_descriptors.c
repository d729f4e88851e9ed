#include <sys/resource.h>

#include "schemas/safeguard/safeguard.h"

uint64_t safeguard_raise_descriptors (void)
{
    struct rlimit limit;
    if (getrlimit (RLIMIT_NOFILE, &limit) != 0)
        return UINT64_MAX;
    struct rlimit raised = {limit.rlim_max, limit.rlim_max};
    return limit.rlim_cur < limit.rlim_max && setrlimit (RLIMIT_NOFILE, &raised) == 0 ? limit.rlim_max : limit.rlim_cur;
}
