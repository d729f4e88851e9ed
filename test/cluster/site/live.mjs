// The operator's live view of the cluster.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { call } from "../gateway/door.mjs";
import { account, admin, api, checkPage, cluster, task, visit } from "./browser.mjs";
import { see } from "./owner_helpers.mjs";

const maitre = (...words) => execFileSync (`${process.env.BIN}/maitre`, [...words, "--timeout", "60000"]);
const open = async () => visit ("/admin/live", { user: await account ("operator") });

task ("only operators get the overview", async () => {
  const code = async (verb, token) => (await call (verb, "/v1/cluster/overview", { token })).code;
  assert.equal (await code ("GET"), 403);
  assert.equal (await code ("GET", (await account ()).token), 403);
  assert.equal (await code ("DELETE", admin), 405);
  assert.equal (await code ("GET", admin), 200);
});

task ("find a business's replicas, and watch its leader fail and then the majority", async () => {
  const { id } = await api ("POST", "/v1/providers", { kind: "hotel", name: "<b>Harbour</b> Inn" });
  const { shard, replicas: [{ node: leader }, { node: second }] } = await api ("GET", `/v1/cluster/where?id=${id}`);
  const page = await open (), replicas = page.getByRole ("list", { name: `Replicas of shard ${shard}` });
  await see (page, "3 of 3 nodes answer. All 33 shards have a leader.");
  await page.locator (".live-sector > :nth-child(2)").first ().click ();
  await page.getByRole ("list", { name: "Replicas of shard 0" }).waitFor ();
  await page.getByLabel ("Business").selectOption ({ label: "<b>Harbour</b> Inn" });
  await see (replicas, `Node ${leader} leads`);
  assert.equal (await replicas.getByRole ("listitem").count (), 3);
  await cluster ("kill", `${leader}`);
  await see (replicas, `Node ${leader} is silent`);
  await see (replicas, /leads/);
  await see (page, `node ${leader} dead`);
  await page.getByRole ("row", { name: new RegExp (`Node ${leader} lost the lead; .* m?s$`) }).first ().waitFor ();
  await page.locator (".live-lanes .silent").first ().waitFor ();
  await checkPage (page, "live-failover");
  await cluster ("kill", `${second}`);
  await see (page, /1 of 3 nodes answers.* 33 unknown/);
  await checkPage (page, "live-minority");
  await cluster ("kill", "gateway");
  await see (page, /This view is out of date/);
  await cluster ("up", "--gateway");
  await see (page, "3 of 3 nodes answer. All 33 shards have a leader.");
});

task ("watch replicas move to a new node", async () => {
  const page = await open (), moves = page.getByRole ("region", { name: "Moves" });
  maitre ("cluster", "pause-moves");
  const added = cluster ("add");
  try {
    await see (moves, /\d+ replicas? still to go from\s+Node \d to\s+Node 4/);
    await see (page, /4 of 4 nodes answer/);
    await page.locator (".live-joining").first ().click ();
    await see (page, "Node 4 is getting a replica");
    assert.match (`${maitre ("top")}`, /^node +4 .*\+/m);
    await checkPage (page, "live-moves");
  } finally {
    maitre ("cluster", "pause-moves", "--resume");
    await added;
  }
  await moves.waitFor ({ state: "detached" });
  await see (page, /Node 4 (leads|follows)/);
});
