-- Random searches for wrk: 1 to 7 nights for 1 to 4 people. The arguments are the first and last day of arrival.
local searches = {}

local function date(day)
  return os.date("!%Y-%m-%d", day * 86400)
end

function init(arguments)
  for arrival = tonumber(arguments[1]), tonumber(arguments[2]) do
    for nights = 1, 7 do
      for party = 1, 4 do
        local path = "/v1/search?from=%s&to=%s&people=%d&page_size=20"
        searches[#searches + 1] = wrk.format("GET", path:format(date(arrival), date(arrival + nights), party))
      end
    end
  end
end

function request()
  return searches[math.random(#searches)]
end
