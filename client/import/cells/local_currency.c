#include "client/import/cells/local_currency.h"

#include <string.h>

#include "client/import/cells/words.h"

/* Each place is a part of the name of a zone. */
static const struct {
    const char *currency, *places;
} countries[] = {{"AED", "Dubai"}, {"ALL", "Tirane"}, {"ARS", "Argentina Buenos_Aires"}, {"AUD", "Australia"},
    {"BAM", "Sarajevo"}, {"BDT", "Dhaka"}, {"BOB", "La_Paz"}, {"BRL", "Sao_Paulo Bahia Belem Fortaleza Manaus Recife"},
    {"CAD", "Toronto Vancouver Edmonton Winnipeg Halifax"}, {"CHF", "Zurich Vaduz"}, {"CLP", "Santiago"},
    {"CNY", "Shanghai"}, {"COP", "Bogota"}, {"CRC", "Costa_Rica"}, {"CZK", "Prague"}, {"DKK", "Copenhagen"},
    {"DOP", "Santo_Domingo"}, {"DZD", "Algiers"}, {"EGP", "Cairo"}, {"GBP", "London"}, {"GEL", "Tbilisi"},
    {"GHS", "Accra"}, {"GTQ", "Guatemala"}, {"HKD", "Hong_Kong"}, {"HUF", "Budapest"},
    {"IDR", "Jakarta Makassar Jayapura Pontianak"}, {"ILS", "Jerusalem"}, {"INR", "Kolkata Calcutta"},
    {"ISK", "Reykjavik"}, {"JOD", "Amman"}, {"JPY", "Tokyo"}, {"KES", "Nairobi"}, {"KRW", "Seoul"}, {"KWD", "Kuwait"},
    {"KZT", "Almaty Aqtobe"}, {"LKR", "Colombo"}, {"MAD", "Casablanca"}, {"MDL", "Chisinau"}, {"MKD", "Skopje"},
    {"MXN", "Mexico_City Cancun Monterrey Tijuana"}, {"MYR", "Kuala_Lumpur Kuching"}, {"NGN", "Lagos"}, {"NOK", "Oslo"},
    {"NPR", "Kathmandu Katmandu"}, {"NZD", "Auckland"}, {"PEN", "Lima"}, {"PHP", "Manila"}, {"PKR", "Karachi"},
    {"PLN", "Warsaw"}, {"QAR", "Qatar"}, {"RON", "Bucharest"}, {"RSD", "Belgrade"},
    {"RUB", "Moscow Yekaterinburg Novosibirsk"}, {"SAR", "Riyadh"}, {"SEK", "Stockholm"}, {"SGD", "Singapore"},
    {"THB", "Bangkok"}, {"TND", "Tunis"}, {"TRY", "Istanbul"}, {"TWD", "Taipei"}, {"UAH", "Kyiv Kiev"},
    {"USD", "New_York Chicago Denver Phoenix Los_Angeles Anchorage Honolulu"}, {"UYU", "Montevideo"},
    {"UZS", "Tashkent"}, {"VND", "Ho_Chi_Minh Saigon"}, {"ZAR", "Johannesburg"}};

const char *local_currency (const char *zone)
{
    for (const char *at = zone; *at != '\0'; at += strspn (at, "/")) {
        size_t len = strcspn (at, "/");
        for (size_t i = 0; i < sizeof countries / sizeof *countries; i++)
            if (words_have (countries[i].places, at, len))
                return countries[i].currency;
        at += len;
    }
    return "";
}
