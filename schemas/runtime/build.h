/* How this program was compiled. */
#ifndef MAITRED_SCHEMAS_RUNTIME_BUILD_H
#define MAITRED_SCHEMAS_RUNTIME_BUILD_H

/* True in the quickstart's build and in a debug build, whose speed says little about that of a release. */
#if defined(MAITRED_QUICK) || !defined(__OPTIMIZE__)
#define BUILD_UNOPTIMISED true
#else
#define BUILD_UNOPTIMISED false
#endif

#endif
