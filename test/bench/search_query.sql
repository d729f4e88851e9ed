SELECT room_type.id, room_type.name, hotel.id, hotel.name, quantity, total, free
FROM cheapest_stays(:arrival::int, :nights::int, :party::int) JOIN room_type USING (room_type) JOIN hotel USING (hotel)
ORDER BY total, room_type;
