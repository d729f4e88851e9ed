#include "client/import/cells/allergens.h"

#include <string.h>

#include "client/import/cells/words.h"
#include "schemas/generated/catalog.h"

static const struct {
    uint64_t allergen;
    const char *words;
} names[] = {
    {ALLERGEN_CELERY, "celery celeriac sellerie celeri apio sedano aipo selderij seler selleri"
                      " celer zeler zeller telina kereviz σελινο сельдереи целина селера"},
    {ALLERGEN_GLUTEN, "gluten glutine wheat barley rye oats weizen gerste roggen ble trigo grano tarwe glutenhaltiges"
                      " lepek lepok psenice psenica zito jecmen oves pszenica buza gluteeni vehna vete hvede"
                      " hvete grau bugday cereals getreide obiloviny γλουτενη глютен пшеница"},
    {ALLERGEN_CRUSTACEANS, "crustaceans crustacean shrimp prawns krebstiere crustaces crustaceos crostacei "
                           "schaaldieren skorupiaki"
                           " korysi korovce rakfelek kraftdjur krebsdyr ayriaiset crustacee rakovi raki kabuklular"
                           " καρκινοειδη ракообразные"},
    {ALLERGEN_CRUSTACEANS | ALLERGEN_MOLLUSCS, "shellfish marisco mariscos meeresfruchte mer mare"},
    {ALLERGEN_CRUSTACEANS | ALLERGEN_MOLLUSCS | ALLERGEN_FISH, "seafood"},
    {ALLERGEN_EGGS, "eggs egg ei eier oeuf oeufs œuf œufs huevo huevos uova uovo ovo ovos eieren jaja jajka agg ag"
                    " vejce vajicka vajcia vajce tojas muna kananmuna oua jaje jajca yumurta αυγα αυγο яица"
                    " яицо яиця"},
    {ALLERGEN_FISH, "fish fisch fische poisson poissons pescado pesce peixe vis ryby fisk"
                    " ryba hal kala peste riba ribe balik ψαρι ψαρια рыба риба"},
    {ALLERGEN_LUPIN, "lupin lupine lupinen altramuces lupini tremoco lubin"
                     " vlci lupina csillagfurt lupiini λουπινο люпин"},
    {ALLERGEN_MILK, "milk dairy lactose milch laktose lait leche lacteos lactosa latte lattosio leite melk mleko "
                    "laktoza mjolk malk"
                    " mlieko tej laktoz maito laktoosi laktos lapte mlijeko sut γαλα молоко мляко"},
    {ALLERGEN_MOLLUSCS, "molluscs mollusc mollusks weichtiere mollusques moluscos molluschi weekdieren mieczaki"
                        " mekkysi makkyse puhatestuek blotdjur bloddyr blotdyr nilviaiset moluste mekusci"
                        " mehkuzci yumusakcalar μαλακια моллюски"},
    {ALLERGEN_MUSTARD, "mustard senf moutarde mostaza senape mostarda mosterd gorczyca senap sennep"
                       " horcice horcica mustar sinappi gorusica gorcica hardal μουσταρδα горчица"},
    {ALLERGEN_NUTS, "nuts nut treenuts almonds almond walnuts hazelnuts cashews pistachios nusse schalenfruchte coque "
                    "noix cascara secos nueces guscio noci nozes noten orzechy notter nodder"
                    " orechy skorapkove mandle diofelek dio pahkinat pahkina nuci orasasti orasi oreski"
                    " findik ceviz καρποι орехи горіхи"},
    {ALLERGEN_PEANUTS, "peanuts peanut groundnuts erdnuss erdnusse arachide arachides cacahuete cacahuetes arachidi "
                       "amendoim pinda pindas jordnotter"
                       " arasidy podzemnice foldimogyoro maapahkina maapahkinat jordnodder arahide kikiriki"
                       " arasidi arachidowe ziemne orzeszki αραχιδεσ арахис"},
    {ALLERGEN_SESAME, "sesame sesam sesamo sesamsamen sezam"
                      " sezamova szezam szezammag seesami susan susam sesamzaad σουσαμι кунжут"},
    {ALLERGEN_SOYA, "soya soy soybeans soja soia sojabohnen"
                    " sojove szoja soija σογια соя"},
    {ALLERGEN_SULPHITES, "sulphites sulfites sulphite sulfite sulphur sulfur schwefeldioxid sulfitos solfiti sulfiet "
                         "siarczyny"
                         " siricitany siricity szulfitok sulfiitit sulfiter sulfitter sulfiti sulfit sulfieten"
                         " θειωδη сульфиты"},
};

static const char fillers[] = "and und et y e en i contains containing enthalt contient contiene tree "
                              "seeds dioxide fruits frutos frutta frutti a de di "
                              "bob boby plody plodovi semena oxid olejna och og ja es si ve ξηροι και и";

static const char nothing[] =
    "none noallergens keine aucun ninguno nessuno nenhum geen brak ingen inga "
    "zadne zadny bezalergenu ziadne bezalergenov nincs eiallergeeneja niciunul nema yok κανενα нет немає няма";

bool allergens_read (const char *text, uint64_t *set)
{
    char words[WORDS_SIZE];
    *set = 0;
    if (words_match (nothing, text))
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
    /* "Seeds" only completes a name. Alone it may stand for an allergen. */
    return *set != 0 && (!words_mention ("seeds semena", text) ||
                            (*set & (ALLERGEN_SESAME | ALLERGEN_MUSTARD | ALLERGEN_CELERY | ALLERGEN_LUPIN)) != 0);
}
