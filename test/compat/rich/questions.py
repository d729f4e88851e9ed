"""What a release is asked about the things that populate.py has made."""
from calls import RELEASES, ask, get
from populate import day_number

MARCH = "first_day=2046-03-01&last_day=2046-03-31"
LASTING = ("customer", "items", "total_minor", "currency")  # what stays when a hold or a request expires


def without_gateway(recording):
    groups = {"providers": "catalog", "offers": "catalog", "reservations": "reserve", "orders": "order"}
    for kind, group in groups.items():
        yield from (f"maitre {group} get {thing}" for thing in recording[kind])
    for provider in recording["providers"]:
        yield from (f"maitre {group} list --provider {provider} --all" for group in ("reserve", "order"))
    for offer in recording["offers"]:
        is_pool = "'pool'" in str(ask(f"maitre catalog get {offer}"))
        buckets = '"first":0' if is_pool else f'"first":{day_number("2046-03-01")},"count":31'
        yield f'maitre call avail.Check {{"queries":[{{"offer":"{offer}",{buckets}}}]}}'


def about_offer(offer):
    yield f"/offers/{offer}"
    found = get(f"/offers/{offer}")
    if found["bucket_kind"] == "pool":
        yield f"/offers/{offer}/availability?from=0"
    elif found["bucket_kind"] == "night":
        yield f"/offers/{offer}/availability?from=2046-03-01&to=2046-04-01"
    else:
        yield f"/offers/{offer}/availability?from=2046-03-02T12:00:00Z&to=2046-03-04T02:00:00Z"


def about_provider(provider, has, days):
    yield from (f"/providers/{provider}", f"/providers/{provider}/members", f"/accounts/{provider}")
    yield from (f"/{things}?provider={provider}&page_size=200" for things in ("reservations", "orders", "payments"))
    yield f"/receipts/{provider}?page_size=200"
    if has("54544b7"):
        yield from (f"/providers/{provider}/units", f"/invoices?provider={provider}")
        for invoice in get(f"/invoices?provider={provider}")["invoices"]:
            yield f"/invoices/{provider}/{invoice['number']}"
        yield from (f"/reports/{provider}/{report}?{MARCH}" for report in ("occupancy", "covers"))
        yield from (f"/reports/{provider}/{report}" for report in (f"sales?{days}", f"takings?{days}&by_tax_rate=true"))
    if has("fe26677"):
        yield from (f"/reports/{provider}/lines?{days}", f"/reports/{provider}/guests?{MARCH}")


def about_money(booking, has):
    yield f"/bills/{booking}" + ("?with_lines=true" if has("81f065a7") else "")
    yield f"/receipts/{booking}"
    if has("fe26677"):
        yield f"/folios/{booking}"


def with_gateway(recording, has):
    days = "first_day={}&last_day={}".format(*recording["days"])
    paths = [f"/calendars/{calendar}" for calendar in recording.get("calendars", [])]
    paths += [path for offer in recording["offers"] for path in about_offer(offer)]
    reservations = set(recording["reservations"])
    for provider in recording["providers"]:
        paths += about_provider(provider, has, days)
        listed = get(f"/reservations?provider={provider}&page_size=200")["reservations"]
        reservations |= {reservation["id"] for reservation in listed}  # with those of portals, series and other shards
    for kind, bookings in ("reservations", sorted(reservations)), ("orders", recording["orders"]):
        for booking in bookings:
            paths += [f"/{kind}/{booking}", *about_money(booking, has)]
    yield from ("GET " + path for path in paths)
    for booking in sorted(reservations) if has("54544b7") else []:
        found = get(f"/reservations/{booking}")
        if found["state"] == "confirmed" and found["items"][0]["from"] > "2046" and "whole" not in found:
            yield f"POST /reservations/{booking}/cancel/quote"
            if has("fe26677"):
                yield f"POST /reservations/{booking}/cancel/quote guests_wish"


def answers(recording, release):
    def has(other):
        return RELEASES.index(release) >= RELEASES.index(other)

    asked = with_gateway(recording, has) if has("1543444") else without_gateway(recording)
    found = {question: ask(question) for question in [*asked, *recording.get("questions", [])]}
    if not has("54544b7"):  # its backups lack the key of webhooks
        for hook in (hook for answer in found.values() for hook in answer.get("hooks", [])):
            del hook["secret"]
    for booking in recording["expiring"]:
        question = f"maitre reserve get {booking}"
        booked = ask(question)["reservation"]
        found[question] = {"reservation": {field: booked[field] for field in LASTING}}
    return found
