/* Mails about accounts: links that reset a password, confirm an address or invite a member, and security notices. Every attempt
 * makes a new code, so that no code is ever stored where it can be read. */
#include <sodium.h>
#include <stdlib.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"
#include "schemas/formats/task_error.h"

#define LINK_SIZE 1536
#define CODE_BYTES 16

static enum task_end fail (struct run *run, enum mail_news news)
{
    const struct maitre_error *error = maitre_error (run->client);
    run_say (run, "%s", error->message);
    if (error->status != MAITRE_NOT_FOUND && error->status != MAITRE_FAILED_PRECONDITION)
        return TASK_AGAIN;
    return news == MAIL_RESET ? TASK_DEAD : TASK_DONE; /* the others were withdrawn or replaced */
}

static enum task_end send_link (struct run *run, const struct maitred_task *task, enum mail_news news, const char *code)
{
    char link[LINK_SIZE];
    struct maitred_issue_reset_request request = {.user = task->about, .code = code};
    struct maitred_issue_reset_reply *issued = NULL;
    if ((news == MAIL_RESET ? maitred_auth_issue_reset (run->client, &request, NULL, &issued)
                            : maitred_auth_issue_confirmation (run->client, &request, NULL, &issued)) != MAITRE_OK)
        return fail (run, news);
    struct mail_about about = {.news = news,
        .link = link,
        .login = issued->login,
        .language = issued->language,
        .link_ttl_ms = issued->link_ttl_ms};
    char *login = curl_easy_escape (run->curl, issued->login, 0);
    snprintf (link, sizeof link, "%s/%s#%s/%s", run->worker->options.site,
        news == MAIL_RESET ? "reset" : "account/confirm", login != NULL ? login : "", code);
    enum task_end end = login != NULL ? mail_deliver (run, issued->email, false, &about) : TASK_AGAIN;
    curl_free (login);
    free (issued);
    return end;
}

static enum task_end send_invitation (struct run *run, const struct maitred_task *task, const char *code)
{
    char link[LINK_SIZE], id[MAITRE_ID_TEXT_SIZE], invitation[MAITRE_ID_TEXT_SIZE] = "";
    struct maitred_catalog_get_request provider = {.id = task->provider};
    struct maitred_issue_invitation_request request = {
        .provider = task->provider, .invitation = task->about, .code = code};
    struct maitred_staff_invitation *issued = NULL;
    struct mail_about about = {.news = MAIL_INVITATION, .link = link};
    maitre_id_format (&task->provider, id);
    bool found = maitred_catalog_get (run->client, &provider, NULL, &about.provider) == MAITRE_OK &&
                 maitred_catalog_issue_invitation (run->client, &request, NULL, &issued) == MAITRE_OK;
    about.to_group = found && issued->group[0] != '\0';
    if (about.to_group)
        maitre_id_format (&task->about, invitation);
    char *email = found ? curl_easy_escape (run->curl, issued->email, 0) : NULL;
    snprintf (link, sizeof link, "%s/account/join#%s/%s/%s/%s", run->worker->options.site, id, code, invitation,
        email != NULL ? email : "");
    curl_free (email);
    enum task_end end = found ? mail_deliver (run, issued->email, false, &about) : fail (run, about.news);
    free (about.provider);
    free (issued);
    return end;
}

static enum task_end send_notice (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    struct maitred_get_user_reply *user = NULL;
    struct maitred_get_profile_reply *found = NULL;
    if (maitred_auth_get_user (run->client, &(struct maitred_get_user_request){task->about}, NULL, &user) != MAITRE_OK)
        return fail (run, news);
    struct maitred_get_profile_request request = {.login = user->login};
    enum maitre_status status = maitred_auth_get_profile (run->client, &request, NULL, &found);
    free (user);
    if (status != MAITRE_OK)
        return fail (run, news);
    bool is_confirmed = found->confirmed_email[0] != '\0';
    struct mail_about about = {.news = news, .login = found->login, .language = found->profile.language};
    if (news == MAIL_PASSWORD && found->identity != NULL)
        about.issuer = found->identity->issuer;
    enum task_end end =
        mail_deliver (run, is_confirmed ? found->confirmed_email : found->profile.email, is_confirmed, &about);
    free (found);
    return end;
}

enum task_end mail_account_run (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    const struct worker_options *options = &run->worker->options;
    uint8_t random[CODE_BYTES];
    char code[2 * CODE_BYTES + 1];
    if (news == MAIL_PASSWORD || news == MAIL_FACTOR)
        return options->mail != NULL ? send_notice (run, task, news) : TASK_DONE;
    if (options->mail == NULL || options->site == NULL) {
        run_say (run, TASK_ERROR_MAIL_OFF);
        return TASK_DEAD;
    }
    randombytes_buf (random, sizeof random);
    sodium_bin2hex (code, sizeof code, random, sizeof random);
    return news == MAIL_INVITATION ? send_invitation (run, task, code) : send_link (run, task, news, code);
}
