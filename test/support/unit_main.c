/* The main function of a program that holds several files of unit tests. It runs the one that its argument names.
 *
 * test/units.cmake gives each file's own main function the name of the file, and lists those names in UNITS.
 */
#include <stdio.h>
#include <string.h>

#define UNIT(name) int name (void);
UNITS
#undef UNIT

int main (int argc, char **argv)
{
#define UNIT(name) {#name, name},
    static const struct {
        const char *name;
        int (*run) (void);
    } units[] = {UNITS};
    constexpr size_t count = sizeof units / sizeof *units;
    for (size_t i = 0; argc == 2 && i < count; i++)
        if (strcmp (argv[1], units[i].name) == 0)
            return units[i].run () != 0;
    fprintf (stderr, "usage: %s NAME, where NAME is one of:\n", argv[0]);
    for (size_t i = 0; i < count; i++)
        fprintf (stderr, "  %s\n", units[i].name);
    return 2;
}
