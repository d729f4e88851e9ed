// Run by loss.bats, while the shard of the id LOST has no majority.
import { test } from "node:test";
import { ask, beside, service, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

const { OFFER: offer, LOST: lost, DAY: day } = process.env;

test ("a new worker sends the mails and webhooks of the other shards, and fetches their calendars", async () => {
  const { url, mails } = await mailServer ();
  const paths = [], { provider } = (await ask ("catalog.Get", { id: offer })).offer;
  const partner = await service ((request, response) => {
    paths.push (request.url);
    response.end ();
  });
  await ask ("hook.Put", { hook: beside (offer), provider, url: `${partner}/hook`, kinds: ["reservation"] });
  await ask ("calendar.Add", { calendar: beside (offer), provider, offer, name: "Portal", url: `${partner}/feed` });
  const running = await worker ("--mail", url, "--mail-from", "town@example.com", "--hooks", partner, "--calendars", partner);
  await until (async () => (await ask ("work.Open", { about: offer })).cursor, "a worker that reads the feed");
  await ask ("reserve.Create", { reservation: beside (offer), mode: "book", customer: beside (lost), email: "ann@example.com",
    items: [{ offer, first: Date.parse (day) / 86400000 }] });
  await until (() => mails.some (one => one.to === "ann@example.com"), "the confirmation");
  await until (() => paths.includes ("/hook") && paths.includes ("/feed"), "the webhook and the fetch");
  await running.end ("SIGKILL");
});
