// A mail server that keeps what it gets (RFC 5321, 3207, 4954). Every mail must pass Python's strict parser.
// @ts-check
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { createSecureContext, TLSSocket } from "node:tls";
import { fileURLToPath } from "node:url";
import { coprocess } from "../tools/coprocess.mjs";
import { listen, random } from "./rig.mjs";

/** @typedef {{name: string, from: string, to: string, reply_to: string | null, subject: string, id: string, text: string,
 *   html: string, links: string[], calendar: string | null, files: Record<string, string>, secure: boolean}} Mail */

const parse = coprocess ("python3", fileURLToPath (new URL ("../../support/mail_strict.py", import.meta.url)));

/** A self-signed certificate for 127.0.0.1. */
export function certificate () {
  const cert = `${process.env.BATS_TEST_TMPDIR}/${random (4)}.pem`, key = `${cert}.key`;
  execFileSync ("openssl", ["req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=sink",
    "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", cert], { stdio: "ignore" });
  return { cert, key };
}

/** `refuse` may give the reply to a command, and `accept` gives the one to a text. `login` is USER:PASSWORD.
 * @param {{tls?: {cert: string, key: string}, login?: string, refuse?: (line: string) => string | undefined,
 *   accept?: (to: string) => Promise<string>}} [options] */
export async function mailServer ({ tls, login, refuse, accept } = {}) {
  /** @type {Mail[]} */
  const mails = [];
  const secureContext = tls && createSecureContext ({ cert: readFileSync (tls.cert), key: readFileSync (tls.key) });

  /** @param {import("node:net").Socket} socket @param {boolean} secure */
  function serve (socket, secure) {
    let to = "", read = "", state = "idle", known = !login;
    const say = (/** @type {string} */ line) => socket.write (`${line}\r\n`);
    /** @param {string} line */
    async function answer (line) {
      const verb = line.split (" ")[0].toUpperCase ();
      if (state === "data") {
        state = "idle";
        mails.push ({ ...await parse (`${line.replace (/^\./gm, "")}\r\n\0`), to, secure });
        return accept?.(to) ?? "250 2.0.0 kept";
      }
      if (state === "auth") {
        state = "idle";
        known = Buffer.from (line, "base64").toString ().split ("\0").slice (1).join (":") === login;
        return known ? "235 2.7.0 welcome" : "535 5.7.8 bad credentials";
      }
      if (verb === "EHLO")
        return `250-sink\r\n${tls && !secure ? "250-STARTTLS\r\n" : ""}${login && secure ? "250-AUTH PLAIN\r\n" : ""}250 ENHANCEDSTATUSCODES`;
      if (verb === "MAIL" && !known)
        return "530 5.7.0 Authentication required";
      const [from, next, reply] = { AUTH: ["idle", "auth", "334 "], MAIL: ["idle", "mail", "250 2.1.0 ok"], RCPT: ["mail", "rcpt", "250 2.1.5 ok"],
        DATA: ["rcpt", "data", "354 go on"], RSET: [state, "idle", "250 2.0.0 ok"], QUIT: [state, "idle", "221 2.0.0 bye"] }[verb] ?? [];
      const refusal = from === state ? refuse?.(line) : "503 5.5.1 bad sequence of commands";
      if (refusal)
        return refusal;
      state = next;
      if (verb === "RCPT")
        to = /<(.*)>/.exec (line)?.[1] ?? "";
      return reply;
    }
    socket.on ("error", () => {});
    socket.on ("data", bytes => {
      read += bytes;
      for (let end; (end = read.indexOf (state === "data" ? "\r\n.\r\n" : "\r\n")) >= 0;) {
        const line = read.slice (0, end);
        read = read.slice (end + (state === "data" ? 5 : 2));
        if (line === "STARTTLS" && tls) {
          say ("220 2.0.0 ready");
          socket.removeAllListeners ("data");
          serve (new TLSSocket (socket, { isServer: true, secureContext }), true);
          return;
        }
        answer (line).then (say);
      }
    });
  }
  const port = await listen (createServer (socket => {
    socket.write ("220 sink\r\n");
    serve (socket, false);
  }));
  return { url: `smtp://127.0.0.1:${port}`, mails };
}
