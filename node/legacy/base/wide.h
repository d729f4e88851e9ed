/* Integers of 128 bits, for the product of two amounts before it is divided.
 *
 * Module: node/services/base, pure; internal to the services.
 */
#ifndef MAITRED_LEGACY_BASE_WIDE_H
#define MAITRED_LEGACY_BASE_WIDE_H

__extension__ typedef unsigned __int128 wide;
__extension__ typedef __int128 signed_wide;

#endif
