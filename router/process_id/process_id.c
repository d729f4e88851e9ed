/* getpid for the whole program, remembered. ZeroMQ asks at every look into a socket and at every wake-up, to notice a fork, and the
 * C library asks the kernel each time: a third of a busy node's system calls. */
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

static pid_t known; /* written while the process has one thread; 0: ask */

static void ask (void)
{
    known = (pid_t) syscall (SYS_getpid);
}

__attribute__ ((constructor)) static void remember (void)
{
    if (pthread_atfork (NULL, NULL, ask) == 0)
        ask ();
}

__attribute__ ((visibility ("default"))) pid_t getpid (void)
{
    return known != 0 ? known : (pid_t) syscall (SYS_getpid);
}
