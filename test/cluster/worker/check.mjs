// maitre-worker --check, and with it the TLS modes and logins of the mail server.
// @ts-check
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { Simulator } from "../../../router/worker/simulator/simulator.mjs";
import { admin, ask, beside, provider, service } from "./rig.mjs";
import { certificate, mailServer } from "./smtp.mjs";

/** @param {number} status @param {RegExp} says @param {...string} options */
async function check (status, says, ...options) {
  const [code, out, errors] = await new Promise (resolve => execFile (`${process.env.BIN}/maitre-worker`, ["--check", ...options],
    (error, stdout, stderr) => resolve ([error?.code ?? 0, stdout, stderr])));
  assert.match ((out + errors).replace (/\s+/g, " "), says);
  assert.equal (code, status);
  assert.ok (out.split ("\n").every ((/** @type {string} */ line) => line.length <= 80), out);
}

const tls = certificate (), mail = (/** @type {{url: string}} */ { url }) => ["--mail", url, "--mail-from", "Süd <desk@bücher.example>"];

test ("a server on this machine may have a self-signed certificate, unless the operator asks for more", async () => {
  const server = await mailServer ({ tls }), plain = await mailServer ();
  await check (0, /^ok mail server .* Without --site/, ...mail (server));
  await check (1, /FAILED .* certificate is not trusted/, ...mail (server), "--mail-tls", "verify");
  await check (1, /certificate is not trusted/, ...mail (server), "--mail-ca", certificate ().cert);
  await check (0, /^ok/, ...mail (server), "--mail-ca", tls.cert);
  await check (1, /offers no TLS/, ...mail (plain), "--mail-tls", "encrypt");
  await check (0, /^ok/, ...mail (plain), "--mail-tls", "none");
  assert.deepEqual ([server.mails, plain.mails], [[], []]);
});

test ("a login is sent only over TLS, and a missing or wrong one is named", async () => {
  const server = await mailServer ({ tls, login: "desk:secret" }), file = `${process.env.BATS_TEST_TMPDIR}/login`;
  await check (1, /wants a valid login .* 530 5\.7\.0/, ...mail (server));
  writeFileSync (file, "desk:wrong\n");
  await check (1, /wants a valid login .* 535 5\.7\.8/, ...mail (server), "--mail-login", file, "--mail-ca", tls.cert);
  writeFileSync (file, "desk:secret\n");
  await check (0, /^ok/, ...mail (server), "--mail-login", file, "--mail-ca", tls.cert);
  await check (1, /certificate is not trusted/, ...mail (server), "--mail-login", file);
  await check (2, /only over TLS/, ...mail (server), "--mail-login", file, "--mail-tls", "none");
});

test ("a server that refuses the sender fails; a sender without a mailbox does not", async () => {
  const refusing = (/** @type {string} */ reply) => mailServer ({ refuse: line => line === "RCPT TO:<desk@xn--bcher-kva.example>" ? reply : undefined });
  await check (1, /554 5\.7\.1 Relay access denied/, ...mail (await refusing ("554 5.7.1 Relay access denied")));
  await check (0, /^ok/, ...mail (await refusing ("550 5.1.1 User unknown")));
});

test ("each postcode service is asked", async () => {
  const url = await service ((_, response) => response.end (JSON.stringify ({ status: 200, result: { postcode: "SW1A 1AA", latitude: 51.5, longitude: -0.1 } })));
  await check (0, /off mail .* ok postcode service/, "--postcodes", url);
  await check (1, /ok postcode .* FAILED postcode .* --postcodes-match expects/, "--postcodes", url, "--postcodes-match", url);
});

test ("the card processor is tried with the key", async context => {
  const stripe = await new Simulator ("sk_test_right").listen (), file = `${process.env.BATS_TEST_TMPDIR}/stripe.key`;
  const options = ["--payments", stripe.url ?? "", "--payments-key", file, "--site", "https://book.example.com"];
  context.after (() => stripe.close ());
  writeFileSync (file, "sk_test_right");
  await check (0, /ok card processor .* the key works/, ...options);
  writeFileSync (file, "sk_test_wrong");
  await check (1, /FAILED card processor/, ...options);
});

test ("the key is tried at the cluster, and addresses that are not allowed are named", async () => {
  const file = `${process.env.BATS_TEST_TMPDIR}/worker.token`, id = await provider (), url = await service ((_, response) => response.end ());
  const { hook } = await ask ("hook.Put", { hook: beside (id), provider: id, url: `${url}/secret`, kinds: ["order"] });
  writeFileSync (file, "nonsense\n");
  await check (1, /FAILED cluster/, "--key-file", file);
  writeFileSync (file, admin);
  // Earlier tests may have left calendars on other ports, which turn "ok" into "note".
  await check (0, /ok cluster .* off webhooks .* --hooks does not allow .* (ok|note) calendars \(allowed hosts: 1\)/,
    "--key-file", file, "--calendars", url);
  await ask ("hook.Remove", { hook: hook.hook });
});
