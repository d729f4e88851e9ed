-- For wrk: the bookings of http_booking.lua, with a pause of 100 ms before each request of a connection.
dofile((debug.getinfo(1, "S").source:sub(2):gsub("_paced%.lua$", ".lua")))

function delay()
  return 100
end
