# maitre sandbox --gateway -- pytest test_checkout.py
import datetime
import json
import os
import subprocess
import time
import uuid

import pytest
import requests

API = os.environ["MAITRE_URL"] + "/v1"
AUTH = {"Authorization": "Bearer " + os.environ["MAITRE_TOKEN"]}


# The code under test.
def is_definite(response):
    if response.status_code in (401, 429) or response.status_code >= 500:
        return False  # these say nothing about an earlier attempt
    undecided = ("STILL_RUNNING", "IN_DOUBT", "REQUEST_TOO_OLD", "REQUEST_FROM_FUTURE")
    return response.ok or response.json().get("reason") not in undecided


def post(path, body):
    """Sends a write, and retries it until the cluster gives a definite answer."""
    key = str(uuid.uuid4())
    for _ in range(3):
        try:
            response = requests.post(API + path, json=body, headers={**AUTH, "Idempotency-Key": key}, timeout=30)
            if is_definite(response):
                return response
        except requests.RequestException:
            pass
        time.sleep(1)
    raise TimeoutError(f"the write may have happened; send it again with the key {key}")


def hold_room(offer, night):
    item = {"offer": offer, "from": str(night), "to": str(night + datetime.timedelta(days=1))}
    return post("/reservations", {"mode": "hold", "items": [item]}).json()["id"]


def finish_checkout(reservation):
    response = post(f"/reservations/{reservation}/confirm", {})
    return "booked" if response.ok else "please choose again"


# The tests.
def sandbox(*words):
    return json.loads(subprocess.check_output(["maitre", "sandbox", *words, "--json"]))


@pytest.fixture
def hotel(request):
    hotel = sandbox("add-hotel", request.node.name)
    hotel["night"] = datetime.date.fromisoformat(hotel["tonight"]) + datetime.timedelta(days=7)
    yield hotel
    sandbox("heal")


def stages(hotel):
    response = requests.get(API + "/reservations", params={"provider": hotel["provider"]}, headers=AUTH)
    return [reservation["stage"] for reservation in response.json()["reservations"]]


def test_a_lost_answer_holds_one_room(hotel):
    sandbox("lose-answer")
    hold_room(hotel["offer"], hotel["night"])
    assert stages(hotel) == ["held"]


def test_a_slow_guest_is_not_promised_a_room(hotel):
    reservation = hold_room(hotel["offer"], hotel["night"])
    sandbox("advance", "11m")  # a hold lasts ten minutes
    assert finish_checkout(reservation) == "please choose again"
    assert stages(hotel) == ["expired"]
