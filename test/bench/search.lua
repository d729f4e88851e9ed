-- Random searches for wrk: 1 to 7 nights for 1 to 4 people. The arguments are the first and last day of arrival,
-- and the kind: dates, words (also one of the towns in that file), or hours (one or two, within 14 days).
local searches = {}

local function date(day)
  return os.date("!%Y-%m-%d", day * 86400)
end

function init(arguments)
  local towns = {}
  for town in io.lines("towns") do
    towns[#towns + 1] = town
  end
  for arrival = tonumber(arguments[1]), tonumber(arguments[2]) do
    for nights = 1, 7 do
      for party = 1, 4 do
        local query = ("from=%s&to=%s&people=%d"):format(date(arrival), date(arrival + nights), party)
        if arguments[3] == "words" then
          query = query .. "&text=" .. towns[math.random(#towns)]
        elseif arguments[3] == "hours" then
          query = ("from=%s&from_minute=%d&minutes=%d"):format(date(arguments[1] + arrival % 14),
            60 * math.random(8, 20), 60 * math.random(2))
        end
        searches[#searches + 1] = wrk.format("GET", "/v1/search?page_size=20&" .. query)
      end
    end
  end
end

function request()
  return searches[math.random(#searches)]
end
