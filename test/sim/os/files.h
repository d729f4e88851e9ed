/* What files.c offers to directories.c. */
#ifndef MAITRED_TEST_SIM_OS_FILES_H
#define MAITRED_TEST_SIM_OS_FILES_H

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "test/sim/os/os.h"

struct inode *file_inode (int fd); /* NULL for AT_FDCWD */
int file_open_at (int at, const char *path, int flags, mode_t mode);

#endif
