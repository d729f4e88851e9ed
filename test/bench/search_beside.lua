-- For wrk: three bookings of http_booking.lua for every ten searches of search.lua, however fast the machine is.
--
--   wrk --script search_beside.lua URL -- OFFERS-FILE FIRST-ARRIVAL LAST-ARRIVAL
local folder = debug.getinfo(1, "S").source:sub(2):match("^.*/") or ""

local function part(name)
  dofile(folder .. name)
  return { init = init, request = request }
end

local booking, search = part("http_booking.lua"), part("search.lua")
local round = { search, search, search, booking, search, search, search, booking, search, search, search, search, booking }
local number = 0

function init(arguments)
  booking.init({ arguments[1], "0", "key", "full" })
  search.init({ arguments[2], arguments[3], "dates" })
end

function request()
  number = number % #round + 1
  return round[number].request()
end
