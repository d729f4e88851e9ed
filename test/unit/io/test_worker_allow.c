/* Where webhooks may go. Nothing is called here: addresses are only judged. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <string.h>

#include "router/worker/allow.h"
#include "router/worker/breaker.h"

static struct sockaddr_storage address (const char *text)
{
    struct sockaddr_storage out = {0};
    struct sockaddr_in *v4 = (struct sockaddr_in *) &out;
    struct sockaddr_in6 *v6 = (struct sockaddr_in6 *) &out;
    if (inet_pton (AF_INET, text, &v4->sin_addr) == 1) {
        out.ss_family = AF_INET;
    } else {
        assert_int_equal (inet_pton (AF_INET6, text, &v6->sin6_addr), 1);
        out.ss_family = AF_INET6;
    }
    return out;
}

static void test_worker_allow__only_what_is_named (void **state)
{
    (void) state;
    struct allow allow = {0};
    static const char *const entries[] = {
        "https://pms.example.com", "https://*.hooks.example", "http://10.1.2.3:8080", "https://[2001:4860::1]"};
    for (size_t i = 0; i < 4; i++)
        assert_null (allow_add (&allow, entries[i]));
    static const char *const good[] = {"https://pms.example.com/x?y=1", "https://PMS.Example.com:443/",
        "https://pms.example.com./", "https://a.hooks.example/", "https://a.b.hooks.example/", "http://10.1.2.3:8080/x",
        "https://[2001:4860::1]/"};
    static const char *const bad[] = {"http://pms.example.com/", "https://pms.example.com:8443/",
        "https://example.com/", "https://xpms.example.com/", "https://pms.example.com.evil.example/",
        "https://hooks.example/", "https://xhooks.example/", "http://10.1.2.3/",
        "https://pms.example.com@evil.example/", "https://evil.example/#pms.example.com",
        "https://evil.example\\@pms.example.com/", "ftp://pms.example.com/", "pms.example.com", "", "https://"};
    for (size_t i = 0; i < sizeof good / sizeof *good; i++)
        if (!allow_url (&allow, good[i]))
            fail_msg ("not allowed: %s", good[i]);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        if (allow_url (&allow, bad[i]))
            fail_msg ("allowed: %s", bad[i]);
    struct allow none = {0};
    assert_false (allow_url (&none, "https://pms.example.com/"));
}

static void test_worker_allow__entries_that_say_too_much (void **state)
{
    (void) state;
    struct allow allow = {0};
    static const char *const bad[] = {"example.com", "https://example.com/path", "https://*", "https://*.com",
        "https://a*.example.com", "https://*.*.example", "https://me@example.com", "file:///etc", ""};
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        if (allow_add (&allow, bad[i]) == NULL)
            fail_msg ("taken: %s", bad[i]);
    assert_int_equal (allow.count, 0);
}

static void test_worker_allow__a_name_leads_to_public_addresses_alone (void **state)
{
    (void) state;
    static const char *const inside[] = {"0.0.0.0", "10.0.0.1", "100.64.0.1", "127.0.0.1", "127.255.0.1", "169.254.1.1",
        "172.16.0.1", "172.31.255.255", "192.168.1.1", "192.0.2.1", "198.18.0.1", "203.0.113.9", "224.0.0.1",
        "255.255.255.255", "::", "::1", "fe80::1", "fc00::1", "fd12::1", "ff02::1", "::ffff:10.0.0.1",
        "::ffff:127.0.0.1", "64:ff9b::a00:1", "2001:db8::1", "2001::1", "2002:a00:1::1"};
    static const char *const outside[] = {"1.1.1.1", "9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0",
        "172.15.255.255", "172.32.0.0", "192.167.255.255", "223.255.255.255", "2606:4700::1111", "2a00:1450::1",
        "::ffff:1.1.1.1"};
    struct allow allow = {0};
    assert_null (allow_add (&allow, "https://pms.example.com"));
    for (size_t i = 0; i < sizeof inside / sizeof *inside; i++) {
        struct sockaddr_storage one = address (inside[i]);
        if (allow_address (&allow, (struct sockaddr *) &one))
            fail_msg ("allowed: %s", inside[i]);
    }
    for (size_t i = 0; i < sizeof outside / sizeof *outside; i++) {
        struct sockaddr_storage one = address (outside[i]);
        if (!allow_address (&allow, (struct sockaddr *) &one))
            fail_msg ("not allowed: %s", outside[i]);
    }
    assert_null (allow_add (&allow, "http://10.1.2.3:8080"));
    struct sockaddr_storage named = address ("10.1.2.3"), beside = address ("10.1.2.4");
    ((struct sockaddr_in *) &named)->sin_port = ((struct sockaddr_in *) &beside)->sin_port = htons (8080);
    assert_true (allow_address (&allow, (struct sockaddr *) &named));
    ((struct sockaddr_in *) &named)->sin_port = htons (443); /* where the name above could lead */
    assert_false (allow_address (&allow, (struct sockaddr *) &named));
    assert_false (allow_address (&allow, (struct sockaddr *) &beside));
}

static void test_worker_allow__a_service_that_fails_is_left_alone (void **state)
{
    (void) state;
    struct breaker breaker = {0};
    for (int i = 0; i < BREAKER_FAILURES; i++) {
        assert_true (breaker_allows (&breaker, 1000));
        breaker_note (&breaker, 1000, false);
    }
    assert_false (breaker_allows (&breaker, 1000 + BREAKER_PAUSE_MS - 1));
    assert_true (breaker_allows (&breaker, 1000 + BREAKER_PAUSE_MS)); /* one */
    assert_false (breaker_allows (&breaker, 1000 + BREAKER_PAUSE_MS));
    breaker_note (&breaker, 5000, false);
    assert_false (breaker_allows (&breaker, 5000 + 2 * BREAKER_PAUSE_MS - 1));
    assert_true (breaker_allows (&breaker, 5000 + 2 * BREAKER_PAUSE_MS));
    breaker_note (&breaker, 20000, true);
    assert_true (breaker_allows (&breaker, 20000));
    for (int i = 0; i < 20; i++)
        breaker_note (&breaker, 20000, false);
    assert_true (breaker_allows (&breaker, 20000 + BREAKER_PAUSE_MS_MAX));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_worker_allow__only_what_is_named),
        cmocka_unit_test (test_worker_allow__entries_that_say_too_much),
        cmocka_unit_test (test_worker_allow__a_name_leads_to_public_addresses_alone),
        cmocka_unit_test (test_worker_allow__a_service_that_fails_is_left_alone),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
