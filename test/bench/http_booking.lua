-- The requests of test/bench/http-booking for wrk. As in `maitre bench reserve`, each books the next free slot of the
-- next offer for one of 1,000 customers, with a note of 100 bytes.
--
--   wrk --script http_booking.lua URL -- OFFERS-FILE FIRST-SLOT key|no-key|id full|minimal
local offers, customers, first_slot, head, keyed = {}, {}, 0, "", false
local note = string.rep("x", 100)
local number, id_time = 0, nil

function init(args)
  for offer in io.lines(args[1]) do
    offers[#offers + 1] = offer
    customers[#offers] = string.format("5f0c9a1e%08x%016x", #offers * 2654435761 % 2 ^ 32, #offers)
  end
  first_slot, keyed = tonumber(args[2]), args[3] == "key"
  id_time = args[3] == "id" and string.format("%012x", os.time() * 1000)
  head = "POST /v1/reservations HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n" ..
    "Authorization: Bearer " .. os.getenv("MAITRE_TOKEN") .. "\r\n" ..
    (args[4] == "minimal" and "Prefer: return=minimal\r\n" or "")
end

function request()
  local index, slot = number % #offers + 1, first_slot + math.floor(number / #offers)
  number = number + 1
  local body = string.format('{"mode":"book","customer":"%s","note":"%s","items":[{"offer":"%s","from":"%d"}]}',
    customers[index], note, offers[index], slot)
  if id_time then
    body = string.format('{"id":"%s%s%012x",%s', id_time, offers[index]:sub(13, 20), slot * #offers + index, body:sub(2))
  end
  local key = keyed and string.format("Idempotency-Key: %s-%d\r\n", offers[index], slot) or ""
  return string.format("%s%sContent-Length: %d\r\n\r\n%s", head, key, #body, body)
end
