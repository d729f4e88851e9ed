"""Calls to the cluster that MAITRE_CLUSTER, MAITRE_URL and an administrator's MAITRE_TOKEN name."""
import functools
import http.client
import json
import os
import subprocess
import sys
import time

# The first has cluster version 1, and no gateway.
RELEASES = ["e5a54cf", "1543444", "54544b7", "fe26677", "81f065a7", "a9cf95d6"]
PASSWORD = "a recorded pass phrase"
PATIENCE_S = 30 * int(os.environ.get("MAITRED_PATIENCE", "2"))


class Refused(Exception):
    pass


def maitre(*words, typed=""):
    words = [json.dumps(word) if isinstance(word, dict) else str(word) for word in words]
    limit = [] if "--timeout" in words else ["--timeout", str(PATIENCE_S * 1000)]
    done = subprocess.run(["maitre", *words, *limit, "--json"], input=typed, capture_output=True, text=True)
    if done.returncode:
        raise Refused(f"maitre {' '.join(words)}: {done.stderr}{done.stdout}")
    return json.loads(done.stdout or "{}")


@functools.cache
def token_of(login):
    if not login:
        return os.environ["MAITRE_TOKEN"]
    return maitre("auth", "login", login, "--password-stdin", typed=PASSWORD + "\n")["access_token"]


def request(method, path, by=None, **body):
    """Sends the request as the user with the login `by`, or else as the administrator."""
    headers = {"Content-Type": "application/json", "Authorization": "Bearer " + token_of(by)}
    connection = http.client.HTTPConnection(os.environ["MAITRE_URL"].removeprefix("http://"), timeout=PATIENCE_S)
    connection.request(method, "/v1" + path, None if method == "GET" else json.dumps(body), headers)
    answer = connection.getresponse()
    text = answer.read().decode()
    connection.close()
    if answer.status >= 300:
        raise Refused(f"{method} {path}: {answer.status} {text}")
    return json.loads(text or "{}")


get, post, put, patch = (functools.partial(request, method) for method in ("GET", "POST", "PUT", "PATCH"))


def ask(question):
    """A question is `maitre WORD...` or `METHOD PATH [by=LOGIN] [FIELD]...`, whose fields are sent as true."""
    first, *words = question.split()
    if first == "maitre":
        return maitre(*words)
    fields = {name: value or True for name, _, value in (word.partition("=") for word in words[1:])}
    try:
        answer = request(first, words[0], **fields)
    except Refused as refusal:
        if '"ID_SHARED"' not in str(refusal):
            raise
        return {"reason": "ID_SHARED"}  # the right answer to some questions about a booking with a shared id
    while words[0].startswith("/folios/") and answer.get("page_token"):  # releases end its pages at different entries
        page = get(f"{words[0]}?page_token={answer['page_token']}")
        answer = page | {"entries": answer["entries"] + page["entries"]}
    return answer


def wait_until(what, condition):
    end = time.monotonic() + PATIENCE_S
    while not condition():
        if time.monotonic() > end:
            sys.exit(f"waited in vain until {what}")
        time.sleep(0.1)
