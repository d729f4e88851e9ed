-- PostgreSQL's copy of the search benchmark's data. psql runs it in the folder with the files that search.mjs wrote.
CREATE TABLE hotel (hotel int PRIMARY KEY, id text NOT NULL, name text NOT NULL);
CREATE TABLE room_type (room_type int PRIMARY KEY, id text NOT NULL, hotel int NOT NULL, name text NOT NULL, people int NOT NULL);
-- The price and the free rooms are kept ready for each night, so a search reads no bookings and no price rules.
-- Days are counted from 1970.
CREATE TABLE night (room_type int NOT NULL, day int NOT NULL, price int NOT NULL, free int NOT NULL);

\copy hotel FROM hotel.csv CSV
\copy room_type FROM room_type.csv CSV
\copy night FROM night.csv CSV
CREATE UNIQUE INDEX ON night (room_type, day) INCLUDE (price, free);

-- The lowest price of a night for each party of up to four, in each week and the one after it. That covers every stay
-- of up to eight nights that begins in the week. A party takes as few rooms as hold it.
CREATE TABLE lowest_price AS
  SELECT party, week, room_type, quantity, price * quantity AS price
  FROM (SELECT day / 7 - back AS week, room_type, min(price) AS price FROM night, generate_series(0, 1) back GROUP BY 1, 2) weeks
    JOIN room_type USING (room_type), generate_series(1, 4) party, LATERAL (SELECT (party + people - 1) / people) rooms (quantity);
CREATE INDEX ON lowest_price (party, week, price) INCLUDE (room_type, quantity);

CREATE TYPE stay AS (total bigint, room_type int, quantity int, free int);

-- Walks the room types by their lowest price, and stops when no further one can be among the cheapest 20.
CREATE FUNCTION cheapest_stays(arrival int, nights int, guests int) RETURNS SETOF stay LANGUAGE plpgsql STABLE ROWS 20 AS $$
DECLARE
  walk NO SCROLL CURSOR FOR
    SELECT lowest.price, lowest.room_type, lowest.quantity, priced.*
    FROM lowest_price lowest, LATERAL (
      SELECT sum(price) * lowest.quantity AS total, min(free) AS free, count(*) AS on_sale FROM night
      WHERE room_type = lowest.room_type AND day >= arrival AND day < arrival + nights) priced
    WHERE lowest.party = guests AND lowest.week = arrival / 7
    ORDER BY lowest.price;
  candidate record;
  stays stay[] := '{}';
  totals bigint[] := '{}'; -- the lowest so far, ascending
  cheaper int;
BEGIN
  OPEN walk;
  LOOP
    FETCH walk INTO candidate;
    EXIT WHEN NOT FOUND OR candidate.price * nights > totals[20];
    CONTINUE WHEN candidate.free < candidate.quantity OR candidate.on_sale < nights OR candidate.total > totals[20];
    cheaper := width_bucket(candidate.total, totals);
    totals := totals[:cheaper] || candidate.total || totals[cheaper + 1:20];
    stays := stays || (candidate.total, candidate.room_type, candidate.quantity, candidate.free)::stay;
  END LOOP;
  CLOSE walk;
  RETURN QUERY SELECT * FROM unnest(stays) ORDER BY 1, 2 LIMIT 20;
END $$;

VACUUM (FREEZE, ANALYZE);
CHECKPOINT;

create table booking (id bigserial primary key, note text);
