#include "client/import/cells/allergens.h"

#include <string.h>

#include "client/import/cells/words.h"
#include "schemas/generated/catalog.h"

static const struct {
    uint64_t allergen;
    const char *words;
} names[] = {
    {ALLERGEN_CELERY, "celery celeriac sellerie celeri apio sedano aipo selderij seler selleri"},
    {ALLERGEN_GLUTEN, "gluten glutine wheat barley rye oats weizen gerste roggen ble trigo grano tarwe glutenhaltiges"},
    {ALLERGEN_CRUSTACEANS, "crustaceans crustacean shrimp prawns krebstiere crustaces crustaceos crostacei "
                           "schaaldieren skorupiaki"},
    {ALLERGEN_CRUSTACEANS | ALLERGEN_MOLLUSCS, "shellfish marisco mariscos"},
    {ALLERGEN_EGGS, "eggs egg ei eier oeuf oeufs œuf œufs huevo huevos uova uovo ovo ovos eieren jaja jajka agg ag"},
    {ALLERGEN_FISH, "fish fisch fische poisson poissons pescado pesce peixe vis ryby fisk"},
    {ALLERGEN_LUPIN, "lupin lupine lupinen altramuces lupini tremoco lubin"},
    {ALLERGEN_MILK, "milk dairy lactose milch laktose lait leche lacteos lactosa latte lattosio leite melk mleko "
                    "laktoza mjolk malk"},
    {ALLERGEN_MOLLUSCS, "molluscs mollusc mollusks weichtiere mollusques moluscos molluschi weekdieren mieczaki"},
    {ALLERGEN_MUSTARD, "mustard senf moutarde mostaza senape mostarda mosterd gorczyca senap sennep"},
    {ALLERGEN_NUTS, "nuts nut treenuts almonds almond walnuts hazelnuts cashews pistachios nusse schalenfruchte coque "
                    "noix cascara secos nueces guscio noci nozes noten orzechy notter nodder"},
    {ALLERGEN_PEANUTS, "peanuts peanut groundnuts erdnuss erdnusse arachide arachides cacahuete cacahuetes arachidi "
                       "amendoim pinda pindas jordnotter"},
    {ALLERGEN_SESAME, "sesame sesam sesamo sesamsamen sezam"},
    {ALLERGEN_SOYA, "soya soy soybeans soja soia sojabohnen"},
    {ALLERGEN_SULPHITES, "sulphites sulfites sulphite sulfite sulphur sulfur schwefeldioxid sulfitos solfiti sulfiet "
                         "siarczyny"},
};

static const char fillers[] = "and und et y e en i contains containing enthalt contient contiene cereals getreide tree "
                              "seeds dioxide fruits frutos frutta a de";

bool allergens_read (const char *text, uint64_t *set)
{
    char words[WORDS_SIZE];
    *set = 0;
    if (words_match ("none noallergens keine aucun ninguno nessuno nenhum geen brak ingen inga", text))
        return true;
    for (const char *at = words_split (text, words); *at != '\0'; at += strspn (at, " ")) {
        size_t len = strcspn (at, " "), i = 0;
        while (i < sizeof names / sizeof *names && !words_have (names[i].words, at, len))
            i++;
        if (i < sizeof names / sizeof *names)
            *set |= names[i].allergen;
        else if (!words_have (fillers, at, len) || (len == 1 && (at == words || at[1] == '\0')))
            return false; /* a letter at either end is a code, not "and" */
        at += len;
    }
    return *set != 0;
}
