"""The features that a recording uses. Each names the first release that has it, and the last if it has ended.

The answers must stay true as time passes, so bookings lie in 2046 or in the past, a cancellation fee applies from the
start or only just before the stay, and whatever expires is at a provider of its own.
"""
import datetime
import time

from calls import PASSWORD, RELEASES, Refused, get, maitre, patch, post, put, wait_until

FEATURES = []
YEAR = {"from": "2046-01-01", "to": "2047-01-01"}
HOURS = {"bucket_kind": "hour", "from": "2046-03-01T00:00:00Z", "to": "2046-06-01T00:00:00Z"}
POOL = {"bucket_kind": "pool", "from": None, "to": None}
MONTH_MS = 30 * 86400 * 1000
ALWAYS_LATE = 100000  # buckets of a cancellation window


def feature(first, last=RELEASES[-1]):
    def register(function):
        FEATURES.append((RELEASES[RELEASES.index(first) : RELEASES.index(last) + 1], function))

    return register


def today(days=0):
    return str(datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days))


def day_number(day):
    return (datetime.date.fromisoformat(day) - datetime.date(1970, 1, 1)).days


def item(offer, day, nights=1, **more):
    first = datetime.date.fromisoformat(day if len(day) > 5 else "2046-" + day)
    return {"offer": offer, "from": str(first), "to": str(first + datetime.timedelta(nights)), **more}


def hours(offer, day, first, last, **more):
    return {"offer": offer, "from": f"2046-{day}T{first}:00Z", "to": f"2046-{day}T{last}:00Z", **more}


class World:
    """Makes things, and notes them in the recording by their kind, so that questions.py can ask about them.

    `noted` names another kind: "expiring" for a hold or request, "unasked" for what changes after the recording.
    """

    def __init__(self, release, recording):
        self.release, self.recording = release, recording
        self.guest, self.owner = "mira-" + release, "olaf-" + release

    def has(self, release):
        return RELEASES.index(self.release) >= RELEASES.index(release)

    def note(self, kind, thing):
        self.recording.setdefault(kind, []).append(thing)
        return thing

    def read(self, path, by=""):
        self.note("questions", f"GET {path}" + (by and " by=" + by))

    def provider(self, kind, name, noted="providers", **more):
        made = post("/providers", self.owner, kind=kind, name=name, zone="Europe/Dublin", **more)["id"]
        return self.note(noted, made)

    def provider_apart(self, kind, name, others, **more):
        """A provider in another shard than the given ids."""
        taken = {shard_of(other) for other in others}
        groups = (f"{name}-{self.release}-{number}".replace(" ", "") for number in range(100))
        group = next(group for group in groups if get(f"/cluster/where?group={group}")["shard"] not in taken)
        return self.provider(kind, name, group=group, **more)

    def offer(self, provider, kind, name, price_minor, capacity, noted="offers", **more):
        fields = {"bucket_kind": "night", "currency": "EUR", **YEAR, **more}
        fields = {key: value for key, value in fields.items() if value is not None}
        fields.update(provider=provider, kind=kind, name=name, price_minor=price_minor, capacity=capacity)
        return self.note(noted, post("/offers", self.owner, **fields)["id"])

    def book(self, *items, mode="book", noted="reservations", **more):
        return self.note(noted, post("/reservations", self.guest, mode=mode, items=items, **more)["id"])

    def book_for(self, name, *items, **more):
        contact = {"name": name, "email": name.split()[0].lower() + "@example.org"}
        return self.note(
            "reservations", post("/reservations", self.owner, mode="book", items=items, contact=contact, **more)["id"]
        )

    def change(self, reservation, step, **more):
        return post(f"/reservations/{reservation}/{step}", self.owner, **more)

    def order(self, provider, *lines, by=None, steps=("accept",), **more):
        made = post("/orders", by or self.guest, provider=provider, lines=lines, **more)["id"]
        for step in steps:
            post(f"/orders/{made}/{step}", self.owner)
        return self.note("orders", made)

    def pay(self, about, way="desk", **more):
        made = post("/payments", self.owner if way == "desk" else self.guest, about=about, way=way, **more)["id"]
        if way == "card":
            report_step(made, reference="pi_" + made)
            report_step(made)
        wait_for_payment(made)
        return made

    def refund(self, payment, **more):
        post(f"/payments/{payment}/refund", self.owner, **more)
        wait_for_payment(payment)

    def invoice(self, about, buyer, **more):
        return post("/invoices", self.owner, about=about, buyer_name=buyer, buyer_address="7 Mill Race, Ennis", **more)

    def units(self, offer, *names, **more):
        post(f"/offers/{offer}/units", self.owner, units=[{"name": name, **more} for name in names])

    def portal(self, provider, name, **more):
        fields = {"provider": provider, "name": name, "url": f"https://portal.example/{name}.ics", **more}
        return self.note("calendars", post("/calendars", self.owner, **fields)["id"])


def shard_of(thing):
    return get(f"/cluster/where?id={thing}")["shard"]


def wait_for_payment(payment):
    """A refund at the desk stays open until the desk resolves it."""

    def is_done():
        found = get(f"/payments/{payment}")
        return "step" not in found or (found["way"], found["step"]["kind"]) == ("desk", "refund")

    wait_until(f"payment {payment} has no step left", is_done)


def report_step(payment, **more):
    """Does what the worker does once the card processor has answered."""
    step = get(f"/payments/{payment}")["step"]["number"]
    maitre("call", "pay.Report", {"payment": payment, "step": step, "result": "done", **more})


def import_feed(calendar, *events):
    """Does what the worker does with a feed. An event is a title, a day, a number of nights, and further fields."""
    events = [
        {"uid": f"{day}@portal", "summary": title, "arrival": first, "departure": first + nights, **dict(*more)}
        for title, day, nights, *more in events
        for first in [day_number("2046-" + day)]
    ]
    revision = get(f"/calendars/{calendar}")["revision"]
    maitre("call", "calendar.Sync", {"calendar": calendar, "revision": revision, "events": events})


# ---- The first release has only the command line. Its providers get no members.


def put_offer(w, provider, kind, name, price_minor, capacity, *options, noted="offers"):
    nights = ["night", "--first-bucket", "2046-01-01", "--last-bucket", "2046-12-31"]
    buckets = ["pool", "--first-bucket", 0, "--last-bucket", 0] if kind == "dish" else nights
    words = ["--price-minor", price_minor, "--currency", "EUR", "--capacity", capacity, "--bucket-kind", *buckets]
    return w.note(noted, maitre("catalog", "put-offer", provider, kind, name, *words, *options)["id"])


def put_provider(w, kind, name, *options, noted="providers"):
    return w.note(noted, maitre("catalog", "put-provider", kind, name, *options)["id"])


def reserve(w, *words, mode="book", noted="reservations"):
    return w.note(noted, maitre("reserve", "create", *words, "--mode", mode)["reservation"])


@feature("e5a54cf")
def users(w):
    for login, name in (w.guest, "Mira Šťastná"), (w.owner, "Olaf Þórsson"):
        maitre("auth", "register", login, "--display-name", name, "--password-stdin", typed=PASSWORD + "\n")
        w.note("logins", login)
    maitre("auth", "set-role", w.owner, "customer,staff")


@feature("e5a54cf")
def bookings(w):
    inn = put_provider(w, "hotel", "Heron Inn", "--group", "quay")
    pipers = put_provider(w, "band", "Pipers", "--group", "quay")
    floor = put_offer(w, inn, "quota", "First floor", 0, 5)
    twin = put_offer(w, inn, "room", "Twin", 8200, 4, "--quota", floor, "--customer-limit", 200, "--overbooking", 1)
    late = ["--cancel-window-buckets", ALWAYS_LATE, "--cancel-fee-minor", 2100]
    loft = put_offer(w, inn, "room", "Loft", 13300, 3, "--quota", floor, *late)
    tunes = put_offer(w, pipers, "band", "Tunes", 41000, 1)
    maitre("catalog", "adjust", twin, 3, "--first", "2046-03-20", "--count", 2)
    reserve(w, f"{twin}:2046-03-01:2", "--note", "Guest: Nuala Keane; ground floor, please")
    reserve(w, f"{twin}:2046-03-02:3:2", f"{loft}:2046-03-02:3")
    reserve(w, f"{loft}:2046-03-08:1", f"{tunes}:2046-03-08:1")
    maitre("reserve", "cancel", reserve(w, f"{twin}:2046-03-10:1"))
    maitre("reserve", "cancel", reserve(w, f"{loft}:2046-03-10:2"))
    maitre("reserve", "move", reserve(w, f"{loft}:2046-03-12:3"), f"{loft}:2046-03-13:1")
    maitre("reserve", "confirm", reserve(w, f"{twin}:2046-03-15:2", mode="hold"))
    maitre("reserve", "release", reserve(w, f"{twin}:2046-03-15:2", mode="hold"))
    expired = reserve(w, f"{twin}:2046-03-18:1", "--hold-ttl-ms", 1000, mode="hold")
    wait_until("a hold expires", lambda: "'expired'" in str(maitre("reserve", "get", expired)))
    w.note("to_change", [reserve(w, f"{loft}:2046-03-24:3", "--note", "Guest: Piet Smal"), loft])


@feature("e5a54cf")
def open_hold(w):
    hostel = put_provider(w, "hotel", "Hostel", noted="unasked")
    bunk = put_offer(w, hostel, "room", "Bunk", 2500, 2, noted="unasked")
    reserve(w, f"{bunk}:2046-03-01:2", "--hold-ttl-ms", MONTH_MS, mode="hold", noted="expiring")


@feature("e5a54cf")
def orders(w):
    """Before 54544b7 they get no number."""
    van = put_provider(w, "restaurant", "Chip Van")
    chips, cod = put_offer(w, van, "dish", "Chips", 380, 90), put_offer(w, van, "dish", "Cod", 940, 30)
    for steps in ["accept"], ["accept", "prepare", "ready", "collect"], ["decline"], ["cancel"]:
        order = w.note("orders", maitre("order", "place", van, f"{chips}:2", f"{cod}:1", "--note", "no salt")["order"])
        for step in steps:
            maitre("order", "advance", order, step)


@feature("e5a54cf", last="54544b7")
def quota_of_a_quota(w):
    camp = put_provider(w, "hotel", "Camp")
    field = put_offer(w, camp, "quota", "Field", 0, 6)
    corner = put_offer(w, camp, "quota", "Corner", 0, 4)
    pitch = put_offer(w, camp, "room", "Pitch", 1900, 4, "--quota", corner)
    span = {"bucket_kind": "night", "first_bucket": day_number("2046-01-01"), "last_bucket": day_number("2046-12-31")}
    fields = {"provider": camp, "kind": "quota", "name": "Corner", "price_minor": 0, "currency": "EUR", "capacity": 4}
    maitre("call", "catalog.PutOffer", {"offer": corner, "version": 1, "quota": field, **fields, **span})
    reserve(w, f"{pitch}:2046-03-05:2:2")


@feature("e5a54cf", last="1543444")
def shared_id(w):
    pub = put_provider(w, "restaurant", "Anchor")
    snug, stew = put_offer(w, pub, "room", "Snug", 7000, 2), put_offer(w, pub, "dish", "Stew", 1250, 40)
    for day in "2046-03-03", "2046-03-06":
        shared = w.note("shared_ids", reserve(w, f"{snug}:{day}:1"))
        if w.has("1543444") and day == "2046-03-06":
            wait_for_payment(post("/payments", about=shared, way="desk")["id"])
        maitre("call", "order.Place", {"order": shared, "provider": pub, "lines": [{"offer": stew, "quantity": 2}]})
        maitre("order", "advance", w.note("orders", shared), "accept")


# ---- 1543444


@feature("1543444")
def wallet(w):
    person = get(f"/people/{w.guest}")["person"]
    post(f"/accounts/{person}/entries", amount_minor=900000, currency="EUR", note="Voucher")
    profile = {"name": "Mira Šťastná", "telephone": "020 7946 0018", "addresses": ["3 Weir View"], "language": "cs"}
    put(f"/users/{w.guest}/profile", w.guest, version=0, profile=profile)
    w.read(f"/users/{w.guest}/profile", w.guest)
    w.read(f"/accounts/{person}")


@feature("1543444")
def payments(w):
    w.hotel = w.provider("hotel", "Lough View", address="1 Shore Road, Killaloe", tax_number="IE1234567T")
    weekend = [{"price_minor": 14100, "days": ["saturday"]}]
    w.room = w.offer(w.hotel, "room", "Double", 11900, 6, tax_rate=900, people=2, prices=weekend)
    late = {"cancel_window_buckets": ALWAYS_LATE, "cancel_fee_minor": 3300}
    w.strict = w.offer(w.hotel, "room", "Saver", 9700, 4, tax_rate=900, policy=late)
    for way in "wallet", "desk", "card":
        w.pay(w.book(item(w.room, "03-02", 2)), way)
    w.refund(w.pay(w.book(item(w.room, "03-06", 2)), "wallet"), amount_minor=1700)
    twice = w.book(item(w.room, "03-09", 3))
    w.pay(twice, "wallet", amount_minor=10000)
    w.pay(twice, amount_minor=5000)
    for step, more in ("cancel", {}), ("move", {"items": [item(w.strict, "03-14")]}):
        booking = w.book(item(w.strict, "03-13", 3))
        payment = w.pay(booking, "wallet")
        post(f"/reservations/{booking}/{step}", w.guest, **more)
        wait_for_payment(payment)
    part_paid = w.book(item(w.strict, "03-24", 3))
    w.pay(part_paid, amount_minor=9000)
    w.note("to_change", [part_paid, w.strict])


@feature("1543444")
def email_and_name_in_note(w):
    for more in {"note": "Guest: Tadhg Ó Ruairc; cot"}, {"note": "Guest: Una Roche"}, {}:
        fields = {"mode": "book", "items": [item(w.room, "03-17")], "email": "desk-guest@example.org", **more}
        w.note("reservations", post("/reservations", w.owner, **fields)["id"])
    w.read(f"/reservations?provider={w.hotel}&find=roche")


@feature("1543444")
def attendance(w):
    past = w.offer(w.hotel, "room", "Annexe", 6400, 3, tax_rate=900, **{"from": today(-20)})
    stayed, absent = (
        w.note("reservations", post("/reservations", w.owner, mode="book", items=[item(past, today(-6), 2)])["id"])
        for _ in range(2)
    )
    w.change(stayed, "check-in")
    w.pay(stayed)
    w.change(stayed, "check-out")
    w.change(absent, "no-show")


@feature("1543444")
def requests_and_waiting_lists(w):
    tower = w.offer(w.hotel, "room", "Tower", 26000, 1, policy={"approval": True})
    for day, decision in ("03-02", "approve"), ("03-04", "decline"):
        w.change(w.book(item(tower, day), mode="request"), "decide", decision=decision)
    hut = w.offer(w.hotel, "room", "Hut", 4100, 1)
    w.book(item(hut, "03-02", 2))
    w.book(item(hut, "03-03"), mode="waitlist")
    lodge = w.provider("hotel", "Lodge", noted="unasked")
    asked = w.offer(lodge, "room", "Wing", 30000, 1, "unasked", policy={"approval": True, "answer_ttl_ms": MONTH_MS})
    w.book(item(asked, "03-02"), mode="request", noted="expiring")


@feature("1543444")
def joint_bookings(w):
    w.band = w.provider_apart("band", "Ceili Five", [w.hotel])
    w.gig = w.offer(w.band, "band", "Dance", 65000, 1, tax_rate=2300)
    paid = w.book(item(w.room, "03-20"), item(w.gig, "03-20"))
    w.pay(paid, "wallet", provider=w.hotel)
    post(f"/reservations/{w.book(item(w.strict, '03-21'), item(w.gig, '03-21'))}/cancel", w.guest)
    w.book(item(w.gig, "03-23"), item(w.strict, "03-23"))
    w.book(item(w.room, "03-20"), item(w.gig, "03-20"), mode="waitlist")
    left = w.book(item(w.room, "03-22"), item(w.gig, "03-22"))
    post(f"/reservations/{left}/move", w.guest, items=[item(w.room, "03-22", 2)])


@feature("1543444")
def tables_and_dishes(w):
    w.bistro = w.provider("restaurant", "Sorrel", address="9 Abbey Street, Ennis", tax_number="IE7654321W")
    w.table = w.offer(w.bistro, "table", "Table", 0, 4, people=4, slot_minutes=30, **{**HOURS, "bucket_kind": "slot"})
    w.book(hours(w.table, "03-03", "19:00", "21:00", people=3))
    sides = [{"name": "Side", "choices": [{"name": "Leaves"}, {"name": "Champ", "price_minor": 250}]}]
    w.pie = w.offer(w.bistro, "dish", "Pie", 1650, 80, tax_rate=1350, options=sides, **POOL)
    w.cider = w.offer(w.bistro, "dish", "Cider", 590, 80, tax_rate=2300, **POOL)
    w.meal = {"offer": w.pie, "quantity": 2, "options": ["Champ"]}, {"offer": w.cider, "quantity": 3}
    w.pay(w.order(w.bistro, *w.meal, steps=("accept", "prepare", "ready", "collect")))
    w.refund(w.pay(w.order(w.bistro, *w.meal), "wallet"), amount_minor=590)


@feature("1543444")
def messages_members_and_hooks(w):
    talk = post("/conversations", w.guest, title="Arrival", login=w.guest, people=[{"login": w.owner}])["id"]
    post(f"/conversations/{talk}/messages", w.guest, text="May we come at noon? 🙂")
    post(f"/conversations/{talk}/messages", w.owner, text="Of course.")
    w.read(f"/conversations/{talk}", w.guest)
    w.read(f"/conversations/{talk}/messages", w.guest)
    post(f"/providers/{w.band}/members", w.owner, members=[{"login": w.guest, "role": "kitchen"}])
    post("/hooks", w.owner, provider=w.hotel, url="https://pms.example/events", kinds=["reservation"])
    w.read(f"/hooks?provider={w.hotel}")


# ---- 54544b7


@feature("54544b7")
def rates_and_terms(w):
    def share(percent):
        return {"kind": "percent", "value": percent}

    w.suite = w.offer(
        w.hotel, "room", "Suite", 18000, 5,
        tax_rate=900,
        people=4,
        occupancy={"base_adults": 2, "extra_adult_minor": 3100, "children": [{"max_age": 12, "price_minor": 1100}]},
        extras=[
            {"code": "fry", "name": "Breakfast", "price_minor": 1450, "per": "person_night", "tax_rate": 1350},
            {"code": "linen", "name": "Linen", "price_minor": 800, "per": "stay", "mandatory": True},
        ],
        terms={"cancellation": [share(20), {"hours_before": 72, **share(70)}], "no_show": share(90)},
        rate_plans=[{"code": "firm", "name": "Firm", "percent": -15, "terms": {"cancellation": [share(100)]}}],
    )
    patch(f"/offers/{w.suite}/days", w.owner, first_day="2046-03-10", last_day="2046-03-12", price_minor=20500)
    put(f"/providers/{w.hotel}/promotions/THAW", w.owner, discount={"percent": 10}, max_uses=9)
    w.book_for("Aoife Lenihan", item(w.suite, "03-09", 3, adults=3, children=[6], extras=[{"code": "fry"}]))
    w.book(item(w.suite, "03-02", 2, rate_plan="firm"), promotion_code="THAW", metadata={"source": "flyer"})
    w.book_for("Bram Visser", item(w.suite, "03-05", 2, agreed_price_minor=15000))
    shortened = w.book(item(w.suite, "03-14", 4))
    w.pay(shortened, "wallet", amount_minor=30000)
    post(f"/reservations/{shortened}/move", w.guest, items=[item(w.suite, "03-14", 2)])
    waived = w.book(item(w.suite, "03-19", 2))
    post(f"/reservations/{waived}/cancel", w.guest)
    w.change(waived, "waive-fee", amount_minor=1000)
    back = w.book(item(w.suite, "03-22"))
    w.change(back, "cancel")
    w.change(back, "reinstate")
    w.read(f"/offers/{w.suite}/days?first_day=2046-03-08&last_day=2046-03-14")
    w.read(f"/providers/{w.hotel}/promotions")


@feature("54544b7")
def invoices_and_credit_notes(w):
    stay = w.book_for("Cleo Marsh", item(w.room, "03-26", 2))
    for name in "Laundry", "Laundry", "Wine":
        w.change(stay, "charges", name=name, price_minor=1200, tax_rate=2300)
    w.change(stay, "charges/3/void")
    w.pay(stay, amount_minor=10000, tender="terminal")
    w.pay(stay, tender="cash")
    wrong = w.invoice(stay, "Marsh Survey")["number"]
    post(f"/invoices/{w.hotel}/{wrong}/credit", w.owner, note="Wrong name")
    w.invoice(stay, "Marsh Surveys Ltd", buyer_tax_number="IE9876543A")
    outdated = w.book_for("Dara Quill", item(w.room, "03-28", 2))
    w.invoice(outdated, "Dara Quill")
    w.change(outdated, "move", items=[item(w.room, "03-28")])
    unpaid = w.book_for("Emer Tighe", item(w.strict, "03-27", 3))
    w.pay(unpaid, amount_minor=4000)
    w.invoice(unpaid, "Tighe & Co")
    w.note("to_change", [unpaid, w.strict])
    meal = w.order(w.bistro, *w.meal, contact={"name": "Mira"})
    w.pay(meal)
    w.invoice(meal, "Mira Šťastná")


@feature("54544b7")
def units_and_portals(w):
    w.cabins = w.provider("hotel", "Cabins")
    w.cabin = w.offer(w.cabins, "room", "Cabin", 8800, 3, tax_rate=900)
    w.book_for("Finn Early", item(w.cabin, "03-01", 2))  # from before there are units
    w.units(w.cabin, "Ash", "Birch", "Cedar")
    w.change(w.book_for("Gita Rao", item(w.cabin, "03-04", 2)), "assign", units=["Cedar"], lock=True)
    post(f"/offers/{w.cabin}/blocks", w.owner, unit="Ash", reason="Roof", **{"from": "2046-03-07", "to": "2046-03-09"})
    post(f"/providers/{w.cabins}/housekeeping", w.owner, units=["Birch"], dirty=True)
    by_unit = w.portal(w.cabins, "Roamly", offer=w.cabin, unit="Cedar", price_minor=9900)
    kept = ("Reserved", "03-10", 2), ("Not available", "03-14", 3), ("Reserved", "03-05", 2)  # the last is a conflict
    import_feed(by_unit, *kept, ("Reserved", "03-20", 1))
    import_feed(by_unit, *kept)
    by_offer = w.portal(w.cabins, "Nestaway", offer=w.cabin)
    import_feed(by_offer, ("Reserved", "03-15", 2), ("Not available", "03-24", 2))
    w.read(f"/providers/{w.cabins}/calendar-conflicts")
    w.read(f"/providers/{w.cabins}/plan?day=2046-03-01&days=28")


@feature("54544b7")
def seating_and_menu(w):
    w.units(w.table, "T1", "T2", "T3", "T4", most_people=4)
    post(f"/providers/{w.bistro}/combinations", w.owner, tables=["T1", "T2"], least_people=5, most_people=8)
    w.book_for("Hana Ito", hours(w.table, "03-03", "18:00", "20:00", people=7, quantity=2))
    patch(f"/providers/{w.bistro}", w.owner, menu={"sections": ["Mains"], "handovers": ["collection", "table"]})
    patch(f"/offers/{w.pie}", w.owner, dish={"section": "Mains", "allergens": ["gluten", "milk"]})
    w.order(w.bistro, *w.meal, by=w.owner, handover="table", table="T3")
    put(f"/providers/{w.bistro}/short-name", w.owner, short_name="sorrel-" + w.release)
    w.read(f"/short-names/sorrel-{w.release}")
    w.read(f"/providers/{w.bistro}/combinations")
    w.read(f"/providers/{w.bistro}/covers?day=2046-03-03")


# ---- fe26677


@feature("fe26677")
def resources_series_and_closures(w):
    club = w.provider("sports_club", "Racquets")
    squash = w.offer(club, "sport", "Squash", 1400, 2, **HOURS)
    w.units(squash, "Glass", "Back")
    party = w.offer(club, "hall", "Party", 5200, 1, use={"resources": ["Glass", "Back"], "after_minutes": 60}, **HOURS)
    w.book_for("Ivo Brandl", hours(party, "03-03", "14:00", "17:00"))
    post(f"/providers/{club}/groups", w.owner, group="League", logins=[w.guest])
    weekly = {"item": hours(squash, "03-02", "18:00", "19:00"), "last_day": "2046-03-30"}
    w.read("/series/" + post("/series", w.owner, unit="Glass", contact={"name": "Jo Pike"}, **weekly)["id"])
    shut = {"starts_at": "2046-03-16T12:00:00Z", "ends_at": "2046-03-16T22:00:00Z", "offers": [squash]}
    post(f"/providers/{club}/closures", w.owner, reason="New floor", **shut)
    w.read(f"/providers/{club}/groups")


@feature("fe26677")
def folios_and_split_invoices(w):
    settings = {"legal_name": "Lough View Ltd", "country": "IE", "number_prefix": "LV"}
    post(f"/providers/{w.hotel}/invoice-settings", w.owner, **settings)
    levy = {"code": "levy", "name": "Levy", "price_minor": 300, "per": "person_night"}
    levy |= {"mandatory": True, "city_tax": True}
    w.studio = w.offer(w.hotel, "room", "Studio", 10400, 6, tax_rate=900, people=2, extras=[levy])
    split = w.book_for("Kai Nolan", item(w.studio, "03-02", 2, adults=2))
    w.change(split, "charges", name="Dinner", price_minor=4600, tax_rate=1350)
    firm = w.invoice(split, "Nolan Freight", lines=[1], separate=True, buyer_country="IE")["number"]
    post(f"/invoices/{w.hotel}/{firm}/pay", w.owner, tender="transfer", amount_minor=8000)
    w.invoice(split, "Kai Nolan")
    first, second = (w.book_for("Lia Costa", item(w.studio, day, adults=1)) for day in ("03-06", "03-08"))
    w.invoice(first, "Costa Tiles", also=[second])
    post(f"/payments/{w.pay(w.book_for('Milo Fay', item(w.studio, '03-10', adults=1)))}/reverse", w.owner)
    tipped = w.pay(w.order(w.bistro, *w.meal, tip_minor=400))
    w.refund(tipped, line=2, quantity=1)
    post(f"/payments/{tipped}/resolve", w.owner, step=get(f"/payments/{tipped}")["step"]["number"], by_hand=True)
    post(f"/providers/{w.bistro}/shifts/close", w.owner, currency="EUR", counted_minor=15000, float_minor=5000)
    w.read(f"/providers/{w.bistro}/shifts?closed=true")
    w.read(f"/providers/{w.hotel}/invoice-settings")


@feature("fe26677")
def legal_texts_and_erasure(w):
    put(f"/providers/{w.band}/legal", w.owner, imprint="Ceili Five, Doolin")
    w.read(f"/providers/{w.band}/legal")
    erased = w.book_for("Nora Gone", item(w.room, "03-30"))
    w.change(erased, "cancel")
    maitre("privacy", "erase", erased)
    w.read(f"/providers/{w.hotel}/privacy-log")


# ---- 81f065a7


@feature("81f065a7")
def payers_tips_and_credit(w):
    stay = w.book_for("Orla Behan", item(w.studio, "03-12", 2, adults=1))
    w.change(stay, "charges", name="Spa", price_minor=5500, tax_rate=2300)
    w.invoice(stay, "Behan Legal", lines=[1], separate=True)
    w.pay(stay, guest_only=True, tip_minor=500)
    w.pay(w.book_for("Pia Lund", item(w.studio, "03-15", adults=1)), amount_minor=16000, tender="transfer")
    struck = w.order(w.bistro, *w.meal)
    post(f"/orders/{struck}/strike", w.owner, line=2, quantity=1)


@feature("81f065a7")
def conversation_of_a_booking(w):
    booking = w.book(item(w.studio, "03-17", adults=1))
    talk = post(f"/reservations/{booking}/conversation", w.guest, login=w.guest)["id"]
    post(f"/conversations/{talk}/messages", w.guest, text="Is there parking?")
    w.read(f"/conversations/{talk}/messages", w.guest)
    w.read(f"/providers/{w.hotel}/inbox", w.owner)


@feature("81f065a7")
def portals_on_shared_resources(w):
    """Cluster version 5 stores what these take as blocks, and version 6 as claims."""
    whole = w.offer(w.cabins, "room", "All cabins", 24000, 1, use={"resources": ["Ash", "Birch", "Cedar"]})
    feed = ("Reserved", "03-27", 1), ("Not available", "03-29", 1), ("Reserved", "03-04", 1)
    import_feed(w.portal(w.cabins, "Groupstay", offer=whole), *feed, ("Option", "03-31", 1, {"tentative": True}))
    mill = w.provider("conference_hall", "Mill")
    daily = w.offer(mill, "hall", "Whole day", 70000, 1, use={"resources": ["Loft"]})
    hourly = w.offer(mill, "hall", "One hour", 8000, 1, use={"resources": ["Loft"]}, **HOURS)
    w.book_for("Rhys Bevan", hours(hourly, "03-03", "08:00", "10:00"))
    timed = {"start_minute": 900, "end_minute": 60}
    import_feed(w.portal(mill, "Venuely", offer=daily), ("Gala", "03-03", 1, timed), ("Not available", "03-10", 2))


# ---- a9cf95d6


@feature("a9cf95d6")
def transfers_and_write_offs(w):
    rich, poor, host, invited = (
        w.book_for(name, item(w.studio, "03-20", adults=1)) for name in ("Sam Oke", "Tia Oke", "Uri Gal", "Val Gal")
    )
    w.pay(rich, amount_minor=13000, tender="transfer")
    post(f"/bills/{rich}/transfer", w.owner, target=poor, source="credit")
    post(f"/bills/{host}/transfer", w.owner, target=invited, source="bill")
    post(f"/payments/{w.pay(host, amount_minor=9000, tender='cash')}/correct", w.owner, tender="terminal")
    post(f"/bills/{host}/write-off", w.owner, amount_minor=700)
    w.order(w.bistro, *w.meal, by=w.owner, handover="table", table="T4")


@feature("a9cf95d6")
def closed_units_and_titles(w):
    w.book_for("Wyn Rees", item(w.cabin, "03-21", 2), unit="Ash")
    shut = {"starts_at": "2046-03-21T00:00:00Z", "ends_at": "2046-03-23T00:00:00Z", "units": ["Ash"], "move": True}
    post(f"/providers/{w.cabins}/closures", w.owner, reason="Leak", **shut)
    calendar = w.portal(w.cabins, "Family", offer=w.cabin, unit="Birch")
    patch(f"/calendars/{calendar}", w.owner, titles=[{"title": "Granny", "meaning": "block"}])
    import_feed(calendar, ("Granny", "03-18", 2))


def change_earlier_bookings(w):
    """Changes a few bookings of the release that began the folder. All its other rows keep their old form."""
    earlier = w.recording.pop("to_change")
    for booking, offer in earlier:
        first = get(f"/reservations/{booking}")["items"][0]["from"]
        post(f"/reservations/{booking}/move", items=[item(offer, first, 2)], guests_wish=True)
        post(f"/reservations/{booking}/charges", name="Parking", price_minor=900, tax_rate=2300)
        wait_for_payment(post("/payments", about=booking, way="desk", amount_minor=2500)["id"])
    for offer in {offer for _, offer in earlier}:  # bookings from before cluster version 3 follow their offer's terms
        patch(f"/offers/{offer}", policy={"cancel_window_buckets": ALWAYS_LATE, "cancel_fee_minor": 4400})


def leave_work_unfinished(w):
    """Stops the messages between shards, so that the following stays as it is while the backup is taken.

    - A joint booking is decided, and its part is only prepared.
    - A part is prepared, and the leader that should decide is killed. That is node 3.
    - Two refunds have begun: one to a card, and one to a wallet in another shard.
    """
    payer = "saver-" + w.release
    maitre("auth", "register", payer, "--password-stdin", typed=PASSWORD + "\n")
    w.guest, ids, offers = payer, [get(f"/people/{payer}")["person"]], []
    post(f"/accounts/{ids[0]}/entries", amount_minor=50000, currency="EUR")
    for name in "One", "Two", "Three":
        ids.append(w.provider_apart("hotel", name, ids, noted="unasked"))
        offers.append(w.offer(ids[-1], "room", name, 10000, 1, "unasked"))
    paid = {"card": item(offers[0], "03-01"), "wallet": item(offers[0], "03-02")}
    refunds = [w.pay(w.book(night, noted="unasked"), way) for way, night in paid.items()]
    w.book(item(offers[2], "03-01"), noted="unasked")
    wait_until("the bookings are listed", lambda: len(get("/reservations", payer)["reservations"]) == 3)

    for node, provider in enumerate(ids[1:], 1):
        lead(node, provider)
    maitre("node", "fail", 2, "send.ask.before", "error")
    maitre("node", "fail", 1, "send.ask.before", "error,after:1")
    decided = w.book(item(offers[0], "03-10"), item(offers[1], "03-10"), noted="unasked")
    for payment in refunds:
        post(f"/payments/{payment}/refund", w.owner, amount_minor=3000)
    maitre("node", "fail", 3, "receive.asked", "crash")
    try:
        maitre("reserve", "create", *(f"{offers[i]}:2046-03-11:1" for i in (2, 1)), "--mode", "book", "--timeout", 4000)
        raise AssertionError("the booking was decided, although its leader should have crashed")
    except Refused:
        pass

    def nights(offer):
        return f"/offers/{offer}/availability?from=2046-03-10&to=2046-03-12"

    time.sleep(2)  # a part waits 500 ms before it asks for the decision
    assert [row["held"] + row["confirmed"] for row in get(nights(offers[1]))["rows"]] == [1, 1], "both are prepared"
    assert not get(f"/reservations?provider={ids[2]}")["reservations"], "no part may be decided"
    assert all(get(f"/payments/{payment}")["step"]["kind"] == "refund" for payment in refunds)
    w.note("card_refunds", refunds[0])
    sold, free = {"held": 0, "confirmed": 1}, {"held": 0, "confirmed": 0}
    outcome = {
        nights(offers[0]): {"rows": [sold, free]},
        nights(offers[1]): {"rows": [sold, free]},
        nights(offers[2]): {"rows": [free, free]},
        f"/reservations/{decided}": {"state": "confirmed", "total_minor": 20000},
        f"/reservations?provider={ids[2]}": {"reservations": [{"state": "confirmed", "total_minor": 10000}]},
        f"/accounts/{ids[0]}": {"accounts": [{"kind": "wallet", "balance_minor": 43000}, {"balance_minor": 0}]},
    } | {f"/payments/{payment}": {"captured_minor": 10000, "refunded_minor": 3000} for payment in refunds}
    w.recording.setdefault("settled", {}).update({"GET " + path: answer for path, answer in outcome.items()})


def lead(node, provider):
    def leads():
        where = get(f"/cluster/where?id={provider}")
        if where["leader"] != node:
            put(f"/cluster/shards/{where['shard']}/leader", node=node)
        return where["leader"] == node

    wait_until(f"node {node} leads the shard of {provider}", leads)
