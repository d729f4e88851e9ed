/* Adds the business's logo, imprint and terms to its mails. */
#include <stdlib.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

#define LINK_SIZE 1536

/* The revision that the guest accepted, or 0. */
static unsigned accepted_revision (const struct mail_about *about)
{
    const struct maitred_reservation *booking = about->reservation;
    size_t count = booking != NULL        ? booking->accepted_terms_count
                   : about->order != NULL ? about->order->accepted_terms_count
                                          : 0;
    for (size_t i = 0; i < count; i++) {
        const struct maitred_accepted_terms *terms =
            booking != NULL ? &booking->accepted_terms[i] : &about->order->accepted_terms[i];
        if (maitre_id_equal (&terms->provider, &about->provider->provider->provider))
            return terms->revision;
    }
    return 0;
}

char *mail_branded_text (struct run *run, const struct mail_about *content)
{
    const char *site = run->worker->options.site;
    char legal_link[LINK_SIZE], logo_link[LINK_SIZE], id[MAITRE_ID_TEXT_SIZE];
    struct mail_about about = *content;
    struct maitred_legal_texts *texts = NULL;
    if (about.provider != NULL && !mail_is_notification (about.news)) {
        const struct maitred_provider *provider = about.provider->provider;
        struct maitred_get_legal_request request = {.provider = provider->provider};
        enum maitre_status status = maitred_catalog_get_legal (run->client, &request, NULL, &texts);
        if (status != MAITRE_OK && status != MAITRE_UNIMPLEMENTED) { /* cluster version 3 has no such texts */
            run_say (run, "%s", maitre_error (run->client)->message);
            return NULL;
        }
        about.imprint = texts != NULL ? texts->imprint : NULL;
        if (site != NULL && texts != NULL && (texts->conditions[0] != '\0' || texts->privacy_notice[0] != '\0')) {
            unsigned accepted = accepted_revision (&about);
            maitre_id_format (&provider->provider, id);
            snprintf (legal_link, sizeof legal_link, "%s/%s/legal?revision=%u", site, id,
                accepted != 0 ? accepted : texts->revision);
            about.legal_link = legal_link;
        }
        if (site != NULL && provider->logo != NULL) {
            maitre_id_format (&provider->logo->photo, id);
            snprintf (logo_link, sizeof logo_link, "%s/v1/photos/%s", site, id);
            about.logo_link = logo_link;
        }
    }
    char *text = mail_text (&about);
    run_say (run, "maitre-worker has no memory left");
    free (texts);
    return text;
}
