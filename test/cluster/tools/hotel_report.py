#!/usr/bin/env python3
"""Computes the occupancy reports that `maitre replay hotels --rates` must lead to, from the files alone.

usage: hotel_report.py BOOKINGS.csv ROOMS.csv HOTEL [--by-offer]

Prints what `maitre report occupancy HOTEL FIRST LAST --csv` prints for all nights in the file, with its rows sorted.
"""
import csv
import sys
from collections import Counter
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal

bookings_path, rooms_path, hotel = sys.argv[1:4]
by_offer = "--by-offer" in sys.argv[4:]
with open(bookings_path, newline="") as file:
    rows = [row for row in csv.DictReader(file) if int(row["nights"]) > 0]
with open(rooms_path, newline="") as file:
    rooms = {row["room_type"]: int(row["rooms"]) for row in csv.DictReader(file) if row["hotel"] == hotel}


def nights(row):
    return [date.fromisoformat(row["arrival"]) + timedelta(n) for n in range(int(row["nights"]))]


# Within a day: cancellations of earlier bookings, new bookings, cancellations of that day's bookings.
events = []
for number, row in enumerate(rows):
    if row["hotel"] == hotel:
        rooms.setdefault(row["room_type"], 0)
        events.append((row["booked_on"], 1, number))
        if row["final_status"] == "Canceled":
            later = row["final_status_on"] > row["booked_on"]
            events.append((row["final_status_on"], 0, number) if later else (row["booked_on"], 2, number))

sold, revenue, booked = Counter(), Counter(), set()
for _, phase, number in sorted(events):
    row = rows[number]
    keys = [(night, row["room_type"]) for night in nights(row)]
    if phase == 1 and all(sold[key] < rooms[row["room_type"]] for key in keys):
        booked.add(number)
    sign = 0 if number not in booked else 1 if phase == 1 else -1
    for key in keys:
        sold[key] += sign
        revenue[key] += sign * Decimal(row["daily_rate"])

first, last = min(nights(row)[0] for row in rows), max(nights(row)[-1] for row in rows)
sums = {}
for night in (first + timedelta(n) for n in range((last - first).days + 1)):
    for kind, count in rooms.items():
        for period in (night.isoformat(), "total"):
            cell = sums.setdefault((period, kind) if by_offer else (period,), [0, 0, 0])
            cell[:] = cell[0] + count, cell[1] + sold[night, kind], cell[2] + revenue[night, kind]


def ratio(dividend, divisor):
    return (Decimal(dividend) / divisor).quantize(Decimal("0.01"), ROUND_HALF_UP) if divisor else ""


for line in sorted(",".join(map(str, (*key, available, nights_sold, 0, ratio(100 * nights_sold, available), ratio(money, 1),
                                      ratio(money, nights_sold), ratio(money, available), "EUR")))
                   for key, (available, nights_sold, money) in sums.items()):
    print(line)
