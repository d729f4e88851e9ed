// A call to the gateway as the administrator. fetch would take more processor time than the cluster does.
import { Agent, request } from "node:http";

const { MAITRE_URL: url, MAITRE_TOKEN: token } = process.env;
const agent = new Agent ({ keepAlive: true });
const headers = { authorization: `Bearer ${token}`, "content-type": "application/json", prefer: "return=minimal" };

/** A POST, or without a body a GET. */
export const call = (path, body) => new Promise ((resolve, reject) => {
  request (url + path, { agent, headers, method: body ? "POST" : "GET" }, answer => {
    let text = "";
    answer.setEncoding ("utf8").on ("data", part => text += part).on ("end", () =>
      answer.statusCode < 300 ? resolve (JSON.parse (text)) : reject (new Error (`${path}: ${text}`)));
  }).on ("error", reject).end (JSON.stringify (body));
});
