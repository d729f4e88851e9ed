// The routes of second factors, invitations, legal texts and personal data, for routes.mjs.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { ask } from "../worker/rig.mjs";
import { admin, good, hotel, password, person } from "./door.mjs";
import { newFactor, recoveryCode } from "./totp.mjs";

const nowhere = "0".repeat (31) + "1", code = "the code from the link in the mail", email = "routes@example.com";
const post = async (path, body) => (await good ("POST", path, { token: admin, body })).json;

/** Gives a user a new address, and returns what the mailed link would have. */
export async function provenAddress (login) {
  const address = { email: `${login}@example.org` };
  await good ("PUT", `/v1/users/${login}/profile`, { token: admin, body: { profile: address } });
  await post (`/v1/users/${login}/confirmation`);
  return { ...address, proof: (await ask ("auth.ProveEmail", address)).proof };
}

/** Registers a link's code, as the worker does. */
export const issue = (method, request) => execFileSync (`${process.env.BIN}/maitre`, ["call", method, JSON.stringify ({ ...request, code })]);

async function withFactor () {
  const { login } = await person ();
  await post ("/v1/factor", { login, password, ...newFactor () });
  return login;
}
async function withAddress () {
  const user = await person ();
  await good ("PUT", `/v1/users/${user.login}/profile`, { token: admin, body: { profile: { email } } });
  return user;
}
async function invited () {
  const { provider } = await hotel (), path = `/v1/providers/${provider}/invitations`;
  issue ("catalog.IssueInvitation", { provider, invitation: (await post (path, { email, role: "staff" })).id });
  return path;
}
const atProvider = (rest, more) => async () => ({ path: `/v1/providers/${(await hotel ()).provider}/${rest}`, token: admin,
  wrong: { path: `/v1/providers/${nowhere}/${rest}`, code: 404 }, ...more });
const atBooking = (rest, more) => async () => {
  const items = [{ offer: (await hotel ()).room, from: "2047-01-01", to: "2047-01-02" }];
  const { id } = await post ("/v1/reservations", { mode: "book", items, contact: { email } });
  await post (`/v1/reservations/${id}/cancel`);
  return { path: `/v1/personal-data/${id}${rest}`, token: admin, wrong: { path: `/v1/personal-data/${nowhere}${rest}`, code: 404 }, ...more };
};

const ofOwnAccount = (/** @type {string} */ rest, more = {}) => async () => {
  const { token, session } = await person ();
  return { path: `/v1/principals/${session.user}/${rest}`, token, wrong: { path: `/v1/principals/${nowhere}/${rest}`, code: 403 }, ...more };
};

export const privacyRoutes = {
  check_password: async () => ({ path: "/v1/password/check", body: { login: "eve", password: "walnut ferry lantern" }, repeats: false,
    wrong: { body: { login: "eve", password: "Password123!" } } }),
  enable_factor: async () => {
    const body = { login: (await person ()).login, password, ...newFactor () };
    return { path: "/v1/factor", body, wrong: { body: { ...body, recovery_codes: ["short"] } } };
  },
  disable_factor: async () => {
    const login = await withFactor ();
    return { path: "/v1/factor/disable", body: { login, password, otp: recoveryCode }, wrong: { body: { login, password }, code: 401 } };
  },
  reset_factor: async () => ({ path: `/v1/users/${await withFactor ()}/factor`, token: admin, wrong: { path: "/v1/users/nobody/factor", code: 404 } }),
  request_confirmation: async () => {
    const { login, token } = await withAddress ();
    return { path: `/v1/users/${login}/confirmation`, token, wrong: { path: "/v1/users/nobody/confirmation", code: 403 } };
  },
  confirm_email: async () => {
    const { login, token, session } = await withAddress ();
    await post (`/v1/users/${login}/confirmation`);
    issue ("auth.IssueConfirmation", { user: session.user });
    return { path: `/v1/users/${login}/confirm`, token, body: { code }, wrong: { body: { code: "guess" }, field: "code" } };
  },
  login_by_email: async () => ({ path: "/v1/login/email", body: { email: (await person ()).login, password }, repeats: false,
    wrong: { body: { email, password: "guess" }, code: 401 } }),
  forgot_by_email: async () => ({ path: "/v1/forgot-password/email", body: { email }, repeats: false, wrong: { body: {}, field: "email" } }),
  start_registration: async () => ({ path: "/v1/register/email", body: { email }, repeats: false, wrong: { body: { email: "nobody" }, field: "email" } }),
  change_email: async () => {
    const { login } = await person (), body = { login, password, address: await provenAddress (login) };
    return { path: "/v1/email", body, wrong: { body: { ...body, password: "guess" }, code: 401 } };
  },
  get_login_options: async () => ({ path: "/v1/login/options", wrong: { path: "/v1/login/options?mail=1" } }),
  unlink_identity: async () => {
    const { login } = await person ();
    return { path: "/v1/login/unlink", body: { login, password }, wrong: { body: { login, password: "guess" }, code: 401 } };
  },
  list_sessions: async () => {
    const { login, token } = await person ();
    return { path: `/v1/users/${login}/sessions`, token, wrong: { path: "/v1/users/nobody/sessions", code: 403 } };
  },
  claim_aliases: ofOwnAccount ("aliases", { repeats: false, nobody: 403 }),
  save_booking: ofOwnAccount ("bookings", { body: { booking: nowhere } }),
  list_saved_bookings: ofOwnAccount ("bookings"),
  invite_to_group: async () => ({ path: `/v1/providers/${(await hotel ()).provider}/groups/invitations`, token: admin,
    body: { group: "Members", email }, wrong: { body: { group: "Members", email: "nobody" }, field: "email" } }),
  close_account: async () => {
    const { login, token } = await person ();
    return { path: `/v1/users/${login}/close`, token, body: { password, check_only: true }, wrong: { body: { password: "guess" }, code: 401 } };
  },
  erase_person: async () => {
    const { token, session } = await person (), about = "0".repeat (32);
    return { path: "/v1/erasures", token, body: { about, person: session.user }, wrong: { body: { about, person: nowhere }, code: 403 },
      check: json => assert.ok (json.next) };
  },
  require_factor: atProvider ("factor", { body: { required: false } }),
  invite_member: atProvider ("invitations", { body: { email, role: "staff" }, wrong: { body: { email, role: "owner", job: "waiter" }, field: "job" } }),
  withdraw_invitation: async () => ({ path: `${await invited ()}/withdraw`, token: admin, body: { email },
    wrong: { body: { email: "bob@example.com" }, code: 404 } }),
  accept_invitation: async () => {
    const { login, token } = await person ();
    return { path: `${await invited ()}/accept`, token, body: { login, code }, wrong: { body: { login, code: "guess" }, code: 404 } };
  },
  set_legal: atProvider ("legal", { body: { imprint: "Seaview Ltd" }, check: json => assert.equal (json.revision, 1) }),
  get_legal: atProvider ("legal", { token: undefined, check: json => assert.equal (json.conditions, "") }),
  export_booking: atBooking ("", { check: json => assert.equal (json.reservation.contact.email, email) }),
  erase_booking: atBooking (""),
  record_export: atBooking ("/exports", { body: {} }),
  list_privacy_log: atProvider ("privacy-log"),
};
