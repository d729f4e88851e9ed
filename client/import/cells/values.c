#include "client/import/cells/values.h"

#include <stdlib.h>
#include <string.h>

#include "client/import/cells/heading_words.h"
#include "client/import/cells/words.h"

#define DIGITS "0123456789"
#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define LETTERS CAPITALS "abcdefghijklmnopqrstuvwxyz"
#define ROOM_TYPE_BYTES_MAX 32
#define SIZE_BYTES_MAX 24
#define ROOMS_ON_A_FLOOR_MAX 40

bool values_is_link (const char *text)
{
    const char *dot = strrchr (text, '.');
    return strstr (text, "://") != NULL || text[0] == '/' ||
           (dot != NULL && words_match ("jpg jpeg png webp gif svg avif jfif bmp", dot));
}

bool values_is_measure (const char *text)
{
    const char *digits = text + strcspn (text, DIGITS), *unit = digits + strspn (digits, DIGITS ".,");
    return *digits != '\0' && (*unit == '"' || words_match ("cm l cl ml dl oz in inch g gr kg pcs", unit));
}

bool values_is_size (const char *text)
{
    return strlen (text) <= SIZE_BYTES_MAX && !words_match ("hot iced", text) &&
           (values_is_measure (text) || words_match (heading_size_words, text) || words_match ("s m l xl xxl", text));
}

bool values_is_code (const char *text)
{
    return strpbrk (text, DIGITS) != NULL && text[strspn (text, LETTERS DIGITS "-_#")] == '\0' &&
           !values_is_measure (text);
}

bool values_may_be_room_number (const char *text)
{
    size_t letters = strspn (text, LETTERS);
    const char *digits = text + letters + (letters > 0 && text[letters] == '-');
    size_t count = strspn (digits, DIGITS);
    const char *rest = digits + count;
    return letters <= 4 && count >= 1 && count <= 4 && rest[strspn (rest, CAPITALS)] == '\0' && strlen (rest) <= 1;
}

bool values_is_typical_room_number (const char *text)
{
    if (!values_may_be_room_number (text))
        return false;
    const char *digits = text + strcspn (text, DIGITS);
    unsigned long number = strtoul (digits, NULL, 10);
    return digits > text || text[0] == '0' ||
           (number > 100 && number % 100 <= ROOMS_ON_A_FLOOR_MAX && number % 10 != 0);
}

bool values_is_room_type (const char *text)
{
    static const char words[] =
        "single double twin triple quad quadruple family suite deluxe delux standard superior executive premium luxury "
        "economy basic king queen studio dorm dormitory penthouse presidential vip apartment villa bungalow "
        "einzelzimmer doppelzimmer einzel doppel simple sencilla individual doble matrimonial familiar estandar basica "
        "singola doppia matrimoniale tripla solteiro casal duplo luxo familiale jednoosobowy dwuosobowy стандарт люкс";
    return strlen (text) <= ROOM_TYPE_BYTES_MAX && words_mention (words, text);
}

unsigned values_people_in_name (const char *text)
{
    static const char *const types[] = {"single einzelzimmer sencilla individual singola solteiro jednoosobowy",
        "double twin doppelzimmer zweibettzimmer doble matrimonial doppia matrimoniale casal duplo dwuosobowy",
        "triple dreibettzimmer tripla triplo trzyosobowy",
        "quad quadruple vierbettzimmer cuadruple quadrupla quadruplo czteroosobowy"};
    char key[WORDS_SIZE];
    unsigned people = 0;
    for (unsigned i = 0; i < sizeof types / sizeof *types; i++) {
        if (!words_mention (types[i], text))
            continue;
        if (people != 0)
            return 0; /* "Double for single use" */
        people = i + 1;
    }
    return people + (people != 0 && strstr (words_key (text, key), "extrabed") != NULL);
}

unsigned long values_room_in_name (const char *text)
{
    char before[WORDS_SIZE], words[WORDS_SIZE];
    size_t len = strcspn (text, DIGITS);
    const char *rest = text + len + strspn (text + len, DIGITS);
    if (len >= sizeof before || rest[strspn (rest, ")")] != '\0')
        return 0;
    memcpy (before, text, len);
    before[len] = '\0';
    const char *space = strrchr (words_split (before, words), ' ');
    return words_match ("room no nr zimmer chambre habitacion camera quarto kamer pokoj", space != NULL ? space : words)
               ? strtoul (text + len, NULL, 10)
               : 0;
}

bool values_is_out_of_order (const char *text)
{
    return words_match ("maintenance undermaintenance inmaintenance ismaintenance isundermaintenance outoforder "
                        "outofservice repair underrepair renovation underrenovation closed blocked wartung gesperrt "
                        "ausserbetrieb horsservice enmaintenance mantenimiento enmantenimiento fueradeservicio "
                        "manutencao emmanutencao manutenzione perbaikan baotri ремонт",
        text);
}

bool values_is_room_status (const char *text)
{
    return values_is_out_of_order (text) ||
           words_match ("available unavailable notavailable occupied unoccupied vacant booked unbooked notbooked "
                        "reserved free empty "
                        "busy clean cleaned cleaning dirty frei belegt besetzt libre ocupado "
                        "ocupada disponible reservado reservada limpeza limpieza occupe occupee libera "
                        "occupata livre disponivel wolny "
                        "zajety tersedia terisi kosong bos dolu trong",
               text);
}

bool values_is_section (const char *text)
{
    return words_match (
        "starter starters appetizer appetizers main mains maincourse maindish entree entrees side sides dessert "
        "desserts drink drinks beverage beverages snack snacks food breakfast lunch dinner vorspeise vorspeisen "
        "hauptgericht hauptgerichte getrank getranke plat plats boisson boissons entrada entradas bebida bebidas "
        "postre postres sobremesa sobremesas antipasti primi secondi dolci bevande makanan minuman",
        text);
}
