"""Books, lists and gives back a slot with each way in which students' clients add a path to the url of api.ini.

usage: urls.py API_INI
"""
import configparser
import json
import sys
from urllib.parse import urljoin
from urllib.request import ProxyHandler, Request, build_opener

WAYS = {
    "appended with a slash": lambda url, path: url + "/" + path,
    "appended": lambda url, path: url + path,
    "joined": urljoin,
    "joined with a slash": lambda url, path: urljoin(url, "/" + path),
    "appended to an earlier api.ini": lambda url, path: url.rstrip("/") + "/" + path,
    "joined to an earlier api.ini": lambda url, path: urljoin(url.rstrip("/"), path),
}

config = configparser.ConfigParser()
config.read(sys.argv[1])
opener = build_opener(ProxyHandler({}))


def ask(service, join, verb, path):
    request = Request(join(config[service]["url"], path), method=verb,
                      headers={"Authorization": "Bearer " + config[service]["key"]})
    with opener.open(request) as answer:
        return json.load(answer)


for way, join in WAYS.items():
    for service, other in (("hotel", "band"), ("band", "hotel")):
        assert ask(service, join, "POST", "reservation/1") == {"id": "1"}, way
        assert ask(service, join, "GET", "reservation") == [{"id": "1"}], way
        assert ask(service, join, "GET", "reservation/available")[0] == {"id": "2"}, way
        assert ask(service, urljoin, "GET", "reservation/") == [{"id": "1"}], way
        assert ask(other, urljoin, "GET", "reservation") == [], way
        assert "message" in ask(service, join, "DELETE", "reservation/1"), way
