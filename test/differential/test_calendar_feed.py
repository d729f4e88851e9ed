#!/usr/bin/python3
"""Compares the worker's reader of iCalendar feeds with python-dateutil and zoneinfo, on random series.

Usage: test_calendar_feed.py CALENDAR_PRINT [FIRST_SEED COUNT]

Each feed must agree or be refused as unsupported, and no everyday rule may be refused. A seed gives one feed.
"""
import collections
import itertools
import random
import subprocess
import sys
from datetime import date, datetime, timedelta, timezone
from zoneinfo import ZoneInfo

from dateutil import rrule

UTC = timezone.utc
EPOCH = datetime(1970, 1, 1)
FIRST_DAY = datetime(2047, 1, 1)
HORIZON = timedelta(days=1100)
WEEKDAYS = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"]
# For a day that never comes, dateutil searches up to the year 9999. So it gets the last years with the same calendar.
YEARS_LATER = next(shift for shift in range(9998 - 2055, 0, -1)
                   if all(date(year, 1, 1).weekday() == date(year + shift, 1, 1).weekday()
                          for year in range(2044, 2055)))
EDGE_WEEKS = {52, 53, -52, -53}
UNSUPPORTED = "repeats in a way that is not supported"

TZDATA = ["Europe/Berlin", "America/New_York", "Asia/Tokyo", "Australia/Lord_Howe", "America/Havana", "Asia/Kathmandu",
          "Pacific/Auckland", "Pacific/Kiritimati", "Pacific/Pago_Pago"]


def outlook_zone(name, *observances):
    lines = ["BEGIN:VTIMEZONE", "TZID:" + name.replace(",", "\\,")]
    for kind, (hour, before, after, rule) in zip(["STANDARD", "DAYLIGHT"], observances):
        lines += [f"BEGIN:{kind}", f"DTSTART:16010101T{hour:02}0000", f"TZOFFSETFROM:{before}", f"TZOFFSETTO:{after}"]
        lines += [f"RRULE:FREQ=YEARLY;INTERVAL=1;{rule}"] if rule else []
        lines += [f"END:{kind}"]
    return lines + ["END:VTIMEZONE"]


# Zones that only the feed defines: the name, the zone of tzdata that has the same rules, and the observances.
OUTLOOK = [
    ("(UTC+01:00) Amsterdam, Berlin", "Europe/Berlin",
     (3, "+0200", "+0100", "BYDAY=-1SU;BYMONTH=10"), (2, "+0100", "+0200", "BYDAY=-1SU;BYMONTH=3")),
    ("Eastern Standard Time", "America/New_York",
     (2, "-0400", "-0500", "BYDAY=1SU;BYMONTH=11"), (2, "-0500", "-0400", "BYDAY=2SU;BYMONTH=3")),
    ("AUS Eastern Standard Time", "Australia/Sydney",
     (3, "+1100", "+1000", "BYDAY=SU;BYMONTHDAY=1,2,3,4,5,6,7;BYMONTH=4"),
     (2, "+1000", "+1100", "BYDAY=1SU;BYMONTH=10")),
    ("India Standard Time", "Asia/Kolkata", (0, "+0530", "+0530", None)),
]


class Clock:
    """How a series writes its times. A time is a datetime, which has a tzinfo if the clock has instants."""

    def __init__(self, draw):
        self.kind = draw.choice(["date", "floating", "utc", "tzdata", "tzdata", "vtimezone", "vtimezone"])
        self.zone, self.name, self.definition = UTC if self.kind == "utc" else None, None, []
        if self.kind == "tzdata":
            self.name = draw.choice(TZDATA)
            self.zone = ZoneInfo(self.name)
        if self.kind == "vtimezone":
            name, same, *observances = draw.choice(OUTLOOK)
            self.name, self.zone, self.definition = f'"{name}"', ZoneInfo(same), outlook_zone(name, *observances)

    def key(self, time):
        return time.timestamp() if self.zone else time

    def write(self, time):
        if self.kind == "date":
            return f";VALUE=DATE:{time:%Y%m%d}"
        return (f";TZID={self.name}" if self.name else "") + f":{time:%Y%m%dT%H%M%S}" + "Z" * (self.kind == "utc")

    def write_somehow(self, draw, time):
        """The same instant on any clock, and the time that it shows on this one."""
        if not self.zone or draw.random() < 0.4:
            return self.write(time), time
        instant, name = time.astimezone(UTC), draw.choice(TZDATA)
        elsewhere = instant.astimezone(ZoneInfo(name))
        if draw.random() < 0.6 or elsewhere.fold or name == self.name:
            return f":{instant:%Y%m%dT%H%M%SZ}", instant.astimezone(self.zone)
        return f";TZID={name}:{elsewhere:%Y%m%dT%H%M%S}", instant.astimezone(self.zone)

    def add_exactly(self, time, length):
        return (time.astimezone(UTC) + length).astimezone(self.zone) if self.zone and length else time + length

    def fields(self, start, end):
        """What calendar_feed.h promises for a period: the day, minute and instant of its start and end."""
        minutes = [time.hour * 60 + time.minute for time in (start, end)]
        fields = []
        for time, minute in zip((start, end), minutes):
            has_minute = {"date": False, "floating": minute > 0, "utc": minutes == [0, 0]}.get(self.kind, True)
            fields += [day_of(time), minute if has_minute else "-", int(time.timestamp()) * 1000 if self.zone else "-"]
        return " ".join(map(str, fields))


def day_of(time):
    return (time.date() - EPOCH.date()).days


# ---- rules

def some(draw, values, most=3):
    return draw.sample(list(values), draw.randint(1, most))


def either_end(most):
    return [*range(-most, 0), *range(1, most + 1)]


def everyday_rule(draw):
    """What the dialogues of calendar programs offer."""
    weekday, month, ordinal = draw.choice(WEEKDAYS), draw.randint(1, 12), draw.choice([1, 2, 3, 4, -1])
    return draw.choice([
        {"FREQ": "DAILY"}, {"FREQ": "WEEKLY"}, {"FREQ": "MONTHLY"}, {"FREQ": "YEARLY"},
        {"FREQ": "DAILY", "BYDAY": WEEKDAYS[:5]},
        {"FREQ": "WEEKLY", "BYDAY": some(draw, WEEKDAYS, 5)},
        {"FREQ": "WEEKLY", "BYDAY": some(draw, WEEKDAYS), "BYMONTH": some(draw, range(1, 13), 6)},
        {"FREQ": "MONTHLY", "BYMONTHDAY": some(draw, [-1, *range(1, 32)])},
        {"FREQ": "MONTHLY", "BYDAY": [f"{ordinal}{weekday}"]},
        {"FREQ": "MONTHLY", "BYDAY": draw.choice([[weekday], WEEKDAYS[:5]]), "BYSETPOS": [ordinal]},
        {"FREQ": "YEARLY", "BYMONTH": [month], "BYMONTHDAY": [draw.randint(1, 28)]},
        {"FREQ": "YEARLY", "BYMONTH": [month], "BYDAY": [f"{ordinal}{weekday}"]},
        {"FREQ": "YEARLY", "BYMONTH": [month], "BYDAY": [weekday], "BYSETPOS": [ordinal]}])


def any_rule(draw):
    rule = {"FREQ": draw.choice(["DAILY", "WEEKLY", "MONTHLY", "MONTHLY", "YEARLY", "YEARLY", "YEARLY"])}
    rarely = 0.3 if rule["FREQ"] == "YEARLY" else 0.04
    ordinals = draw.choice([[""], [""], [""], [1, 2, 5, -1, -2, -5], ["", 1, -1]])
    for part, chance, values in [
            ("BYDAY", 0.6, [f"{draw.choice(ordinals)}{day}" for day in some(draw, WEEKDAYS, 5)]),
            ("BYMONTH", 0.3, some(draw, range(1, 13), 6)),
            ("BYMONTHDAY", 0.3, some(draw, either_end(31), 10)),
            ("BYYEARDAY", rarely, some(draw, either_end(366), 30) + some(draw, [1, 60, 366, -1, -366])),
            ("BYWEEKNO", rarely, some(draw, either_end(51), 6) + some(draw, [1, -1, *sorted(EDGE_WEEKS)])),
            ("BYSETPOS", 0.2, some(draw, [1, 2, 3, 9, -1, -2])),
            ("BYHOUR", 0.05, some(draw, range(24), 2))]:
        if draw.random() < chance:
            rule[part] = values
    if rule["FREQ"] == "YEARLY" and "BYMONTH" not in rule and draw.random() < 0.1:
        rule["BYDAY"] = [f"{draw.choice([20, 52, 53, -30, -53])}{day}" for day in some(draw, WEEKDAYS)]
    if "BYSETPOS" in rule and "BYWEEKNO" in rule:  # expand() corrects these weeks only after dateutil has chosen
        rule["BYWEEKNO"] = [week for week in rule["BYWEEKNO"] if week not in EDGE_WEEKS]
    return rule


def write_rule(rule):
    return ";".join(f"{part}={','.join(map(str, value)) if isinstance(value, list) else value}"
                    for part, value in rule.items())


def expand(rule, start, last):
    """The local times of the rule after `start` and up to `last`, by dateutil."""
    rule = dict(rule)
    if EDGE_WEEKS & set(rule.get("BYWEEKNO", [])):
        # dateutil misnumbers a week that crosses New Year: it has 1 January 2050 in week 53, but ISO 8601 in week 52.
        # So it is asked only for the number of each week's fourth day, which lies in the week's own year.
        first = WEEKDAYS.index(rule.get("WKST", "MO"))
        fourths = rrule.rrule(rrule.YEARLY, start - timedelta(days=7), wkst=first, until=last + timedelta(days=7),
                              byweekno=rule.pop("BYWEEKNO"), byweekday=(first + 3) % 7)
        days = {day_of(fourth) + shift for fourth in fourths for shift in range(-3, 4)}
        return [time for time in expand(rule, start, last) if day_of(time) in days]
    if any(len(day) > 2 for day in rule.get("BYDAY", [])):
        # dateutil intersects plain and numbered weekdays, where the RFC unites them. So all get numbers.
        numbers = range(1, 54 if rule["FREQ"] == "YEARLY" and "BYMONTH" not in rule else 6)
        rule["BYDAY"] = [each for day in rule["BYDAY"]
                         for each in ([day] if len(day) > 2 else [f"{n}{day}" for n in numbers])]
    times = rrule.rrulestr(write_rule(rule), dtstart=start.replace(year=start.year + YEARS_LATER))
    times = itertools.takewhile(lambda time: time.year <= last.year + YEARS_LATER, times)
    times = (time.replace(year=time.year - YEARS_LATER) for time in times)
    return [time for time in times if start < time <= last]


# ---- feeds

class Feed:
    """One series with its exceptions. `lines` is the feed, and `expected` has its current events."""

    def __init__(self, seed):
        self.seed, self.draw = seed, random.Random(seed)
        self.clock = Clock(self.draw)
        self.is_everyday = self.draw.random() < 0.45
        self.rule = everyday_rule(self.draw) if self.is_everyday else any_rule(self.draw)
        self.series, self.others = ["UID:a"], []
        self.draw_period()
        self.draw_rule()
        self.draw_exceptions()
        events = [self.series] + self.others
        self.draw.shuffle(events)
        parts = [["BEGIN:VEVENT", *event, "END:VEVENT"] for event in events]
        parts.insert(self.draw.randint(0, len(parts)), self.clock.definition)
        self.lines = ["BEGIN:VCALENDAR", *itertools.chain(*parts), "END:VCALENDAR"]
        self.expected = sorted(f"{self.clock.fields(start, end)} {day}"
                               for day, start, end in self.periods.values() if day_of(end) >= day_of(FIRST_DAY))

    def draw_time(self, day):
        """Half of the times lie at night, when the clocks change."""
        if self.clock.kind != "date":
            day = day.replace(hour=self.draw.choice([0, 1, 2, self.draw.randrange(24), self.draw.randrange(24), 23]),
                              minute=self.draw.choice([0, 0, 30]))
        return day.replace(tzinfo=self.clock.zone)

    def draw_period(self):
        draw, clock = self.draw, self.clock
        self.start = self.draw_time(FIRST_DAY + timedelta(days=draw.randint(-400, 700)))
        days = timedelta(days=draw.choice([0, 1, 3]) + (clock.kind == "date"))
        hours = timedelta(hours=0 if clock.kind == "date" else draw.choice([2, 11] if not days else [0, 2]))
        self.series.append("DTSTART" + clock.write(self.start))
        if draw.random() < 0.5:  # DTEND keeps its local time; the hours of a DURATION are exact.
            self.series.append("DTEND" + clock.write(self.start + days + hours))
            self.end_of = lambda start: start + days + hours
        else:
            self.series.append(f"DURATION:P{days.days}D" + (f"T{hours.seconds // 3600}H" if hours else ""))
            self.end_of = lambda start: clock.add_exactly(start + days if days else start, hours)

    def draw_rule(self):
        draw, clock, rule = self.draw, self.clock, self.rule
        if draw.random() < 0.5:
            rule["INTERVAL"] = draw.choice([1, 2, 2, 3, 5])
        if draw.random() < 0.5:
            rule["WKST"] = draw.choice(WEEKDAYS)
        local = self.start.replace(tzinfo=None)
        last = (max(local, FIRST_DAY) + HORIZON).replace(hour=23, minute=59)
        timeless = {part: value for part, value in rule.items() if part != "BYHOUR" or clock.kind != "date"}
        later = [time.replace(tzinfo=clock.zone) for time in expand(timeless, local, last)]
        ending = draw.choice(["COUNT", "UNTIL", "UNTIL"] + ["none"] * (len(later) < 300))
        if ending == "COUNT":  # The start counts as the first occurrence (RFC 5545, 3.3.10).
            rule["COUNT"] = draw.randint(1, 250)
            later = later[:rule["COUNT"] - 1]
        if ending == "UNTIL":
            later = self.draw_until(later)
        self.series.append("RRULE:" + write_rule(rule))
        self.periods = {}
        for start in [self.start] + later:
            self.add_repetition(start)

    def draw_until(self, later):
        """UNTIL lies at or beside a repetition."""
        draw, clock = self.draw, self.clock
        near = draw.choice([self.start] + later[:250])
        if clock.kind == "date" or draw.random() < 0.1:
            until = near.date() + timedelta(days=draw.choice([-1, 0, 1]))
            self.rule["UNTIL"] = f"{until:%Y%m%d}"
            return [time for time in later if time.date() <= until]
        until = near.astimezone(UTC) if clock.zone else near
        until += timedelta(seconds=draw.choice([0, 0, -1, 1, -3600, 7199, -50000]))
        self.rule["UNTIL"] = f"{until:%Y%m%dT%H%M%S}" + "Z" * bool(clock.zone)
        return [time for time in later if clock.key(time) <= clock.key(until)]

    def add_repetition(self, start):
        self.periods[self.clock.key(start)] = (day_of(start), start, self.end_of(start))

    def draw_repetition(self):
        return self.draw.choice(list(self.periods.values()))[1]

    def draw_exceptions(self):
        draw, clock = self.draw, self.clock
        for _ in range(draw.choice([0, 0, 1, 3])):
            day = self.draw_repetition() + timedelta(days=draw.choice([0, 1, 40]))
            text, start = clock.write_somehow(draw, self.draw_time(day))
            same = self.periods.get(clock.key(start))
            if not same or same[1].time() == start.time():  # a skipped hour gives one instant two spellings
                self.series.append("RDATE" + text)
                self.add_repetition(start)
        for _ in range(min(draw.choice([0, 0, 1, 3]), len(self.periods))):
            time = self.draw_repetition()
            time = self.draw_time(time) if draw.random() < 0.2 else time  # which mostly names no repetition
            self.series.append("EXDATE" + clock.write_somehow(draw, time)[0])
            self.periods.pop(clock.key(time), None)
        replacements = [self.draw_replacement() for _ in range(min(draw.choice([0, 0, 1, 3]), len(self.periods)))]
        self.periods.update({("replacement", i): period for i, period in enumerate(replacements) if period})

    def draw_replacement(self):
        """Moves or cancels a repetition, in up to three versions. Returns the period of the last one."""
        draw, clock = self.draw, self.clock
        replaced = self.draw_repetition()
        del self.periods[clock.key(replaced)]
        for sequence in range(draw.randint(1, 3)):
            text, named = clock.write_somehow(draw, replaced)
            start = self.draw_time(replaced.replace(fold=0) + timedelta(days=draw.randint(-3, 3)))
            end, is_cancelled = start + timedelta(days=2), draw.random() < 0.3
            self.others.append(["UID:a", "RECURRENCE-ID" + text, f"SEQUENCE:{sequence}", "DTSTART" + clock.write(start),
                                "DTEND" + clock.write(end)] + ["STATUS:CANCELLED"] * is_cancelled)
        return None if is_cancelled else (day_of(named), start, end)


def read_feeds(program, feeds):
    """The error and the events of each feed. An event is the list of the fields that calendar_print prints."""
    text = "".join("\r\n".join(feed.lines) + "\r\n\0" for feed in feeds)
    command = [program, str(day_of(FIRST_DAY))]
    output = subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout
    results = []
    for line in output.splitlines():
        kind, _, rest = line.partition(" ")
        if kind == "feed":
            results.append((rest, []))
        else:
            results[-1][1].append(rest.split())
    assert len(results) == len(feeds)
    return results


def find_difference(feed, error, events):
    if error:
        return None if UNSUPPORTED in error and not feed.is_everyday else error
    if len({event[7] for event in events}) < len(events) or any(event[6] != "0" for event in events):
        return "two events share a UID, or a zone is unknown"
    found = sorted(" ".join(event[:6] + [event[7].split("/")[1]]) for event in events)
    if found == feed.expected:
        return None
    found, expected = collections.Counter(found), collections.Counter(feed.expected)
    return f"missing {list(expected - found)[:3]}, surplus {list(found - expected)[:3]}"


def main(program, first_seed=0, count=1000):
    feeds = [Feed(seed) for seed in range(int(first_seed), int(first_seed) + int(count))]
    totals = collections.Counter()
    for feed, (error, events) in zip(feeds, read_feeds(program, feeds)):
        difference = find_difference(feed, error, events)
        totals["differ" if difference else "refused" if error else "agree"] += 1
        totals["events"] += 0 if difference or error else len(events)
        if difference and totals["differ"] <= 5:
            print(f"seed {feed.seed}: {difference}", *feed.lines, sep="\n    ")
    print(f"{len(feeds)} feeds, {sum(feed.is_everyday for feed in feeds)} of them everyday: {totals['agree']} agree in "
          f"{totals['events']} events, {totals['refused']} are refused, {totals['differ']} differ")
    return 1 if totals["differ"] or totals["agree"] < len(feeds) * 0.75 else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
