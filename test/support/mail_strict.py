"""Reads mails from standard input, separated by NUL bytes, with Python's strict parser.

Prints each as one line of JSON, and fails if one has a defect or is not 7-bit text in short lines.
"""
import email
import email.policy
import html.parser
import json
import sys


class Page(html.parser.HTMLParser):
    """Checks that tags are balanced and are the worker's own, and collects the links."""

    EMPTY = {"meta", "br", "img"}
    PAIRED = {"html", "head", "title", "body", "div", "h1", "p", "strong", "a"}

    def __init__(self):
        super().__init__()
        self.open, self.links = [], []

    def handle_starttag(self, tag, attrs):
        assert tag in self.EMPTY | self.PAIRED, f"unexpected <{tag}>"
        assert tag != "img" or "/v1/photos/" in dict(attrs)["src"], "a picture that is not the logo"
        self.links += [value for name, value in attrs if name == "href"]
        if tag in self.PAIRED:
            self.open.append(tag)

    def handle_endtag(self, tag):
        assert self.open.pop() == tag, f"unexpected </{tag}>"


def check_lines(raw):
    assert raw.isascii(), "bytes outside ASCII"
    head = raw.index(b"\r\n\r\n")
    for limit, lines in ((998, raw[:head]), (78, raw[head:])):
        for line in lines.split(b"\r\n"):
            assert b"\r" not in line and b"\n" not in line, f"a bare line break: {line}"
            assert len(line) <= (76 if b"=?UTF-8?" in line else limit), f"too long: {line}"


def read(raw):
    check_lines(raw)
    mail = email.message_from_bytes(raw, policy=email.policy.strict)
    contents, files = {}, {}
    for part in mail.walk():
        if part.is_attachment():
            files[part.get_filename()] = part.get_payload(decode=True).decode()
        if not part.is_multipart():
            contents.setdefault(part.get_content_type(), part.get_content())
        assert not part.defects, part.defects
        for name, value in part.items():
            assert not value.defects, (name, value.defects)
    assert len(mail["From"].addresses) == len(mail["To"].addresses) == 1, raw[:400]
    page = Page()
    page.feed(contents["text/html"])
    assert not page.open, page.open
    sender = mail["From"].addresses[0]
    return {"name": sender.display_name, "from": sender.addr_spec, "to": mail["To"], "reply_to": mail["Reply-To"],
            "subject": mail["Subject"], "id": mail["Message-ID"], "headers": mail.keys(), "text": contents["text/plain"],
            "html": contents["text/html"], "links": page.links, "calendar": contents.get("text/calendar"), "files": files}


def messages():
    rest = b""
    while chunk := sys.stdin.buffer.read1():
        *whole, rest = (rest + chunk).split(b"\0")
        yield from whole
    yield rest


for message in messages():
    if message:
        print(json.dumps(read(message)), flush=True)
