/* A story of one account, with the law that a credential works exactly while the account says so. After every change, each
 * session, identity and link that the story has ever had is tried, and compared with a model. */
#ifndef MAITRED_TEST_CALLS_CREDENTIALS_H
#define MAITRED_TEST_CALLS_CREDENTIALS_H

#include "test/calls/calls.h"

void credentials_story (struct calls_world *world);

#endif
