"""Compares a release's answers with today's, and reports the differences that are not intended.

intended.txt lists those that are: a regular expression a line, under a comment with its reason. As a program, this
takes differences on its input, one a line, and as its argument the text to print if all are intended.
"""
import pathlib
import re
import sys

INTENDED = pathlib.Path(__file__).with_name("intended.txt")


def differences(then, now, at):
    """Every field of `then` must be in `now`, with the same value. New fields may be there."""
    if isinstance(then, dict) and isinstance(now, dict):
        return [
            line
            for key in then
            if key not in ("cursor", "page_token")
            for line in (differences(then[key], now[key], f"{at}.{key}") if key in now else [f"{at}.{key} is gone"])
        ]
    if isinstance(then, list) and isinstance(now, list):
        if len(then) == len(now):
            return [line for i, pair in enumerate(zip(then, now)) for line in differences(*pair, f"{at}[{i}]")]
        lost = [i for i, old in enumerate(then) if all(differences(old, new, at) for new in now)]
        return [f"{at}: {len(then)} are now {len(now)}", *(f"{at}[{i}] is gone" for i in lost)]
    return [] if then == now else [f"{at}: {then!r:.100} is now {now!r:.100}"]


def unintended(found):
    lines = INTENDED.read_text().splitlines() if INTENDED.exists() else []
    patterns = [re.compile(line) for line in lines if line.strip() and not line.startswith("#")]
    return [line for line in found if not any(pattern.search(line) for pattern in patterns)]


def report(found, success):
    """Prints the unintended differences, or else `success`. Returns the exit code."""
    bad = unintended(found)
    if bad:
        print(*bad[:40], f"{len(bad)} differences in all", sep="\n")
    else:
        print(success + (f", apart from {len(found)} intended differences" if found else ""))
    return int(bool(bad))


if __name__ == "__main__":
    sys.exit(report([line for line in sys.stdin.read().splitlines() if line], sys.argv[1]))
