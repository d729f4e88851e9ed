#!/usr/bin/python3
"""A client written from client/manual/developers/protocol.md alone: what it cannot do, the page does not say.

usage: protocol.py CLIENT-FILE TOKEN; ends with 1 and a traceback where a node does otherwise than the page tells.
"""
import os
import re
import sys
import time

import cbor2
import zmq

OK, INVALID_ARGUMENT, ALREADY_EXISTS, FAILED_PRECONDITION, ABORTED, UNIMPLEMENTED, UNAVAILABLE, UNAUTHENTICATED = 0, 3, 6, 9, 10, 12, 14, 16
PATIENCE_MS = 30000


# ---- ids

def siphash(data):
    """SipHash-2-4 with a key of zeros (Aumasson and Bernstein, 2012)."""
    mask = (1 << 64) - 1
    v = [0x736f6d6570736575, 0x646f72616e646f6d, 0x6c7967656e657261, 0x7465646279746573]

    def turn(word, bits):
        return (word << bits | word >> (64 - bits)) & mask

    def rounds(count):
        for _ in range(count):
            v[0] = v[0] + v[1] & mask; v[1] = turn(v[1], 13) ^ v[0]; v[0] = turn(v[0], 32)
            v[2] = v[2] + v[3] & mask; v[3] = turn(v[3], 16) ^ v[2]
            v[0] = v[0] + v[3] & mask; v[3] = turn(v[3], 21) ^ v[0]
            v[2] = v[2] + v[1] & mask; v[1] = turn(v[1], 17) ^ v[2]; v[2] = turn(v[2], 32)

    padded = data + bytes(7 - len(data) % 8) + bytes([len(data) & 255])
    for at in range(0, len(padded), 8):
        word = int.from_bytes(padded[at:at + 8], 'little')
        v[3] ^= word; rounds(2); v[0] ^= word
    v[2] ^= 255; rounds(4)
    return v[0] ^ v[1] ^ v[2] ^ v[3]


def placement(data):
    return (siphash(data) & 0xffffffff).to_bytes(4, 'big')


def new_id(placement_hash, ahead_ms=0):
    return (int(time.time() * 1000) + ahead_ms).to_bytes(6, 'big') + placement_hash + os.urandom(6)


def beside(parent):
    return new_id(parent[6:10])


def new_provider(group=None):
    if group:
        return new_id(placement(b'g:' + group.encode()))
    own = new_id(bytes(4))
    return own[:6] + placement(b'p:' + own[:6] + own[10:]) + own[10:]


# ---- messages by the names of the CDDL

class Schema:
    def __init__(self, text):
        text = re.sub(r';.*', '', text)
        self.maps = {name: {field: (int(key), kind) for field, key, kind in
                            re.findall(r'&\((\w+): (\d+)\) => ([^\n]*?),\s*(?=\n)', body)}
                     for name, body in re.findall(r'^([\w-]+) = \{\n(.*?)^\}', text, re.M | re.S)}
        self.methods = {row[0]: row[1:] for row in
                        re.findall(r'= \[ "([\w.]+)", \d+, ([\w-]+), ([\w-]+), "([\w-]+)", "([\w:.-]+)" \]', text)}

    def inner(self, kind):
        names = [word for word in re.findall(r'[\w-]+', kind) if word in self.maps]
        return names[0] if names else None

    def pack(self, rule, value):
        if isinstance(value, list):
            return [self.pack(rule, element) for element in value]
        if not isinstance(value, dict):
            return value
        fields = self.maps[rule]
        return {fields[name][0]: self.pack(self.inner(fields[name][1]), field) for name, field in value.items()}

    def unpack(self, rule, value):
        if isinstance(value, list):
            return [self.unpack(rule, element) for element in value]
        if not isinstance(value, dict):
            return value
        names = {key: (name, self.inner(kind)) for name, (key, kind) in self.maps[rule].items()}
        return {names[key][0]: self.unpack(names[key][1], field) for key, field in value.items() if key in names}


class Client:
    def __init__(self, path, token=None):
        self.rows = [line.split() for line in open(path, encoding='ascii')]
        self.nodes = [row for row in self.rows if row[0] == 'node']
        self.token, self.calls, self.schema = token, 0, None
        self.context = zmq.Context()
        self.socket = self.connect(self.nodes[0])
        bare = {1: 1, 2: 0, 3: 'reflect.Schema'}
        self.socket.send_multipart([cbor2.dumps(bare), cbor2.dumps({})])
        _, body = self.socket.recv_multipart()
        self.schema = Schema(cbor2.loads(body)[1])
        self.reflected = cbor2.loads(body)[2] + cbor2.loads(body)[3]

    def connect(self, node, kind=zmq.DEALER):
        socket = self.context.socket(kind)
        socket.linger, socket.rcvtimeo = 0, PATIENCE_MS
        keys = [row for row in self.rows if row[0] == 'client-key']
        if keys:
            socket.curve_serverkey = node[3].encode()
            socket.curve_publickey, socket.curve_secretkey = (key.encode() for key in keys[0][1:3])
        socket.connect(node[2])
        return socket

    def frames(self, method, request, request_id=None, **more):
        self.calls += 1
        header = {'protocol': 1, 'call': self.calls, 'method': method, 'remaining_ms': PATIENCE_MS, **more}
        if request_id:
            header['request_id'] = request_id
        if self.token and 'token' not in header:
            header['token'] = self.token
        rule = self.schema.methods[method][0] if method in self.schema.methods else 'empty'
        return [cbor2.dumps(self.schema.pack('request-header', header)), cbor2.dumps(self.schema.pack(rule, request))]

    def read(self, method, header, body):
        header = self.schema.unpack('reply-header', cbor2.loads(header))
        rule = self.schema.methods[method][1] if header['status'] == OK else 'refusal'
        return header, self.schema.unpack(rule, cbor2.loads(body)) if body else None

    def once(self, method, request, request_id=None, **more):
        self.socket.send_multipart(self.frames(method, request, request_id, **more))
        return self.read(method, *self.socket.recv_multipart())

    def call(self, method, request, request_id=None, **more):
        """As the page says: the same request again while a node cannot decide it."""
        while True:
            header, body = self.once(method, request, request_id, **more)
            if header['status'] not in (4, 8, UNAVAILABLE):
                return header, body
            time.sleep(header.get('retry_after_ms', 10) / 1000)

    def done(self, method, request, request_id=None):
        header, body = self.call(method, request, request_id)
        assert header['status'] == OK, (method, header, body)
        return body


def refused(answer, status, reason):
    header, _ = answer
    assert (header['status'], header.get('reason')) == (status, reason), (status, reason, answer)
    return answer


def main(path, token):
    client = Client(path, token)

    # ---- the example, byte by byte
    client.socket.send_multipart([bytes.fromhex('a3 01 01 02 07 03 6c 68 65 61 6c 74 68 2e 43 68 65 63 6b'), b'\xa0'])
    header, body = map(cbor2.loads, client.socket.recv_multipart())
    assert (header[1], header[2], header[3], body[1]) == (1, 7, OK, 1), (header, body)

    # ---- ids: a group shares a shard, a provider without one has a hash of its own
    offers = []
    for group in ('protocol', 'protocol', None):
        provider = new_provider(group)
        request = {'provider': provider, 'kind': 1, 'name': 'Seaview'}
        if group:
            request['group'] = group
        client.done('catalog.PutProvider', request, beside(provider))
        offers.append(beside(provider))
        client.done('catalog.PutOffer', {'offer': offers[-1], 'provider': provider, 'kind': 1, 'name': 'Double',
                                         'price_minor': 9000, 'currency': 'GBP', 'first_bucket': 0, 'last_bucket': 9,
                                         'capacity': 1}, beside(provider))
    room = offers[0]
    wrong = new_id(bytes(byte ^ 255 for byte in room[6:10]))
    refused(client.call('catalog.SetOfferState', {'offer': room, 'state': 1}, wrong), INVALID_ARGUMENT, 'WRONG_SHARD')

    # ---- request ids
    booking = {'reservation': beside(room), 'mode': 2, 'items': [{'offer': offer, 'first': 3} for offer in offers[:2]]}
    request_id = beside(room)
    first = client.done('reserve.Create', booking, request_id)
    header, again = client.call('reserve.Create', booking, request_id)
    assert again == first and header['replayed'], (header, again)
    written_out = {**booking, 'items': [{**item, 'count': 1} for item in booking['items']]}
    refused(client.call('reserve.Create', written_out, request_id), ALREADY_EXISTS, 'KEY_REUSED')
    late = {'reservation': beside(room), 'mode': 2, 'items': [{'offer': room, 'first': 3}]}
    late_id = beside(room)
    _, refusal = refused(client.call('reserve.Create', late, late_id), FAILED_PRECONDITION, 'SOLD_OUT')
    assert (refusal['offer'], refusal['bucket'], refusal['earliest_free']) == (room, 3, 0), refusal
    client.done('reserve.Cancel', {'reservation': booking['reservation']}, beside(room))
    assert refused(client.call('reserve.Create', late, late_id), FAILED_PRECONDITION, 'SOLD_OUT')[0]['replayed']
    client.done('reserve.Create', late, beside(room))
    future = new_id(room[6:10], ahead_ms=700000)
    refused(client.call('reserve.Create', late, future), INVALID_ARGUMENT, 'REQUEST_FROM_FUTURE')

    # ---- what became of a request
    outcome = client.done('call.Outcome', {'request_id': request_id}, beside(room))
    assert outcome['state'] == 1 and client.schema.unpack('reserve-reply', cbor2.loads(outcome['body'])) == first, outcome
    never = beside(room)
    assert client.done('call.Outcome', {'request_id': never}, beside(room))['state'] == 3
    refused(client.call('reserve.Create', late, never), ABORTED, 'FENCED')

    # ---- users: another caller, another request
    login = ' Ann-' + os.urandom(4).hex() + ' '
    ann = new_id(placement(b'u:' + login.strip().lower().encode()))
    client.done('auth.Register', {'login': login, 'password': 'correct horse'}, ann)
    tokens = client.done('auth.Login', {'login': login, 'password': 'correct horse'}, new_id(ann[6:10]))
    header, _ = client.call('reserve.Create', late, request_id, token=tokens['access_token'])
    assert 'replayed' not in header and header['reason'] == 'EXISTS', header

    # ---- refused at the door: the second frame is empty
    assert refused(client.call('no.Such', {}), UNIMPLEMENTED, 'NO_SUCH_METHOD')[1] is None
    assert refused(client.call('reserve.Get', {'reservation': room}, token='x'), UNAUTHENTICATED, 'BAD_TOKEN')[1] is None

    # ---- straight to the leader
    named = set()
    for node in client.nodes:
        client.socket = client.connect(node)
        header, _ = client.once('reserve.Get', {'reservation': late['reservation']}, hops=1)
        if header['status'] == UNAVAILABLE and header['reason'] == 'NOT_LEADER':
            named.add(header['leader'])
        else:
            assert header['status'] == OK, header
            led_by = node[2]
    assert named == {led_by}, (named, led_by)

    # ---- several calls in one message, once the node has said so; 40 replies come in messages of at most 32
    header, _ = client.once('health.Check', {}, many=True)
    assert header['many'], header
    waiting = set()
    for count in (32, 8):
        frames = []
        for _ in range(count):
            frames += client.frames('catalog.Get', {'id': room}, many=True)
            waiting.add(client.calls)
        client.socket.send_multipart(frames)
    while waiting:
        frames = client.socket.recv_multipart()
        assert len(frames) % 2 == 0 and len(frames) <= 64, len(frames)
        for at in range(0, len(frames), 2):
            header, body = client.read('catalog.Get', frames[at], frames[at + 1])
            assert body['offer']['name'] == 'Double', (header, body)
            waiting.remove(header['call'])

    # ---- a REQ socket; names as reflect spells them
    client.socket = client.connect(client.nodes[-1], zmq.REQ)
    assert client.done('health.Check', {})['status'] == 1
    spelled = {row[1]: row[3] for row in client.reflected}
    assert spelled['reserve.Create'] == 'reserve_create_request', spelled
    print('a node does all that the page says')


main(*sys.argv[1:])
