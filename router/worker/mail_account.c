/* Mails about accounts: links that register, reset a password, confirm an address or invite a member, and notices.
 * Every attempt makes a new code, so that no code is ever stored where it can be read. */
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"
#include "schemas/formats/task_error.h"

#define LINK_SIZE 4096
#define PROOF_SIZE 257
#define CODE_BYTES 16

static enum task_end fail (struct run *run, enum mail_news news)
{
    const struct maitre_error *error = maitre_error (run->client);
    run_say (run, "%s", error->message);
    if (error->status != MAITRE_NOT_FOUND && error->status != MAITRE_FAILED_PRECONDITION)
        return TASK_AGAIN;
    return news == MAIL_RESET ? TASK_DEAD : TASK_DONE; /* the others were withdrawn or replaced */
}

/* One of the texts that auth_mail.c has put into the task; empty if it is missing. */
static const char *task_text (const struct maitred_task *task, unsigned position)
{
    const char *data = (const char *) task->data.data;
    if (task->data.len <= MAIL_TASK_BYTES || data[task->data.len - 1] != '\0')
        return "";
    for (size_t at = MAIL_TASK_BYTES; at < task->data.len; at += strlen (data + at) + 1)
        if (position-- == 0)
            return data + at;
    return "";
}

/* Appends `before` and the escaped text. False without memory. */
static bool append (struct run *run, char link[LINK_SIZE], const char *before, const char *text)
{
    char *escaped = curl_easy_escape (run->curl, text, 0);
    size_t len = strlen (link);
    if (escaped == NULL)
        return false;
    snprintf (link + len, LINK_SIZE - len, "%s%s", before, escaped);
    curl_free (escaped);
    return true;
}

/* Before cluster version 5, the proof stays empty. False: try again. */
static bool prove (struct run *run, const char *email, char proof[PROOF_SIZE], bool *registered)
{
    struct maitred_prove_email_reply *reply = NULL;
    enum maitre_status status =
        maitred_auth_prove_email (run->client, &(struct maitred_prove_email_request){email}, NULL, &reply);
    if (status == MAITRE_UNIMPLEMENTED)
        return true;
    if (status != MAITRE_OK) {
        run_say (run, "%s", maitre_error (run->client)->message);
        return false;
    }
    snprintf (proof, PROOF_SIZE, "%s", reply->proof);
    *registered = reply->registered;
    free (reply);
    return true;
}

static enum task_end send_registration (struct run *run, const struct maitred_task *task)
{
    char link[LINK_SIZE], proof[PROOF_SIZE] = "";
    const char *email = task_text (task, 0);
    struct mail_about about = {.news = MAIL_REGISTER, .link = link, .language = task_text (task, 1)};
    if (!prove (run, email, proof, &about.registered))
        return TASK_AGAIN;
    snprintf (link, sizeof link, "%s/%s", run->worker->options.site, about.registered ? "login" : "register");
    bool made = append (run, link, "?back=", task_text (task, 2)) &&
                (about.registered ? append (run, link, "&login=", email)
                                  : append (run, link, "#", email) && append (run, link, "/", proof));
    return made ? mail_deliver (run, task, email, false, &about) : TASK_AGAIN;
}

/* The site makes up the login of somebody who logs in by address, so it means nothing to them. */
static const char *account_name (const struct maitred_get_profile_reply *account)
{
    return account->login_email[0] == '\0'    ? account->login
           : account->profile.name[0] != '\0' ? account->profile.name
                                              : account->login_email;
}

static enum task_end send_link (struct run *run, const struct maitred_task *task, enum mail_news news, const char *code)
{
    char link[LINK_SIZE], proof[PROOF_SIZE] = "";
    struct maitred_issue_reset_request request = {.user = task->about, .code = code};
    struct maitred_issue_reset_reply *issued = NULL;
    if ((news == MAIL_RESET ? maitred_auth_issue_reset (run->client, &request, NULL, &issued)
                            : maitred_auth_issue_confirmation (run->client, &request, NULL, &issued)) != MAITRE_OK)
        return fail (run, news);
    struct maitred_get_profile_reply *account = NULL;
    if (maitred_auth_get_profile (
            run->client, &(struct maitred_get_profile_request){.login = issued->login}, NULL, &account) != MAITRE_OK) {
        free (issued);
        return fail (run, news);
    }
    struct mail_about about = {.news = news,
        .link = link,
        .login = account_name (account),
        .language = issued->language,
        .link_ttl_ms = issued->link_ttl_ms};
    snprintf (link, sizeof link, "%s/%s", run->worker->options.site, news == MAIL_RESET ? "reset" : "account/confirm");
    bool made = append (run, link, "#", issued->login) && append (run, link, "/", code);
    if (made && news == MAIL_CONFIRM)
        made = prove (run, issued->email, proof, &about.registered) && append (run, link, "//", issued->email) &&
               append (run, link, "/", proof);
    enum task_end end = made ? mail_deliver (run, task, issued->email, false, &about) : TASK_AGAIN;
    free (account);
    free (issued);
    return end;
}

static enum task_end send_invitation (struct run *run, const struct maitred_task *task, const char *code)
{
    char link[LINK_SIZE], proof[PROOF_SIZE] = "", id[MAITRE_ID_TEXT_SIZE], invitation[MAITRE_ID_TEXT_SIZE] = "";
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
    snprintf (link, sizeof link, "%s/account/join#%s/%s/%s", run->worker->options.site, id, code, invitation);
    enum task_end end = found ? TASK_AGAIN : fail (run, about.news);
    if (found && prove (run, issued->email, proof, &about.registered) && append (run, link, "/", issued->email) &&
        (about.registered || append (run, link, "/", proof)))
        end = mail_deliver (run, task, issued->email, false, &about);
    free (about.provider);
    free (issued);
    return end;
}

static enum task_end send_notice (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    struct maitred_get_user_reply *user = NULL;
    struct maitred_get_profile_reply *found = NULL;
    if (news == MAIL_DELETED)
        return mail_deliver (
            run, task, task_text (task, 0), true, &(struct mail_about){.news = news, .language = task_text (task, 1)});
    if (maitred_auth_get_user (run->client, &(struct maitred_get_user_request){task->about}, NULL, &user) != MAITRE_OK)
        return fail (run, news);
    struct maitred_get_profile_request request = {.login = user->login};
    enum maitre_status status = maitred_auth_get_profile (run->client, &request, NULL, &found);
    free (user);
    if (status != MAITRE_OK)
        return fail (run, news);
    bool is_confirmed = found->confirmed_email[0] != '\0' || found->login_email[0] != '\0';
    struct mail_about about = {.news = news, .login = account_name (found), .language = found->profile.language};
    if ((news == MAIL_PASSWORD || news == MAIL_IDENTITY) && found->identity != NULL)
        about.issuer = found->identity->issuer;
    char link[LINK_SIZE];
    if (news == MAIL_LISTED || news == MAIL_NOT_LISTED) {
        const char *site = run->worker->options.site;
        snprintf (link, sizeof link, "%s/setup", site != NULL ? site : "");
        about.link = site != NULL ? link : NULL;
        about.login = NULL;
        about.applied_for = task_text (task, 0);
        about.operator_answer = task_text (task, 1);
    }
    const char *to = news == MAIL_ADDRESS            ? task_text (task, 0)
                     : found->login_email[0] != '\0' ? found->login_email
                     : is_confirmed                  ? found->confirmed_email
                                                     : found->profile.email;
    enum task_end end = mail_deliver (run, task, to, is_confirmed, &about);
    free (found);
    return end;
}

enum task_end mail_account_run (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    const struct worker_options *options = &run->worker->options;
    uint8_t random[CODE_BYTES];
    char code[2 * CODE_BYTES + 1];
    if (!mail_is_account_link (news))
        return options->mail != NULL ? send_notice (run, task, news) : TASK_DONE;
    if (options->mail == NULL || options->site == NULL) {
        run_say (run, TASK_ERROR_MAIL_OFF);
        return TASK_DEAD;
    }
    if (news == MAIL_REGISTER)
        return send_registration (run, task);
    randombytes_buf (random, sizeof random);
    sodium_bin2hex (code, sizeof code, random, sizeof random);
    return news == MAIL_INVITATION ? send_invitation (run, task, code) : send_link (run, task, news, code);
}
