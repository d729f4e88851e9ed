-- A booking in Redis with the basic records that maitred keeps: the stored answer, the counter, the booking, an index
-- by offer, an index by customer, and an event. It checks no rights and calculates no price.
local outcome, taken, booking, of_offer, of_customer, events = unpack(KEYS)
local record, order = unpack(ARGV)

local answer = redis.call("GET", outcome)
if answer then
  return redis.status_reply(answer)
end
if tonumber(redis.call("GET", taken) or "0") >= 1 then
  return redis.error_reply("SOLD_OUT")
end
redis.call("INCR", taken)
redis.call("SET", booking, record)
redis.call("ZADD", of_offer, order, booking)
redis.call("ZADD", of_customer, order, booking)
redis.call("XADD", events, "*", "booking", booking, "state", "confirmed")
redis.call("SET", outcome, "OK", "EX", 86400)
return redis.status_reply("OK")
