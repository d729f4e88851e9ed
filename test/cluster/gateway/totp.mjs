// What an authenticator app shows (RFC 6238).
// @ts-check
import { createHmac } from "node:crypto";

/** @param {string} key in base32 @param {number} [steps] of 30 seconds from now */
export function totp (key, steps = 0) {
  const bits = [...key].map (letter => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf (letter).toString (2).padStart (5, "0")).join ("");
  const counter = Buffer.alloc (8);
  counter.writeBigUInt64BE (BigInt (Math.floor (Date.now () / 30000) + steps));
  const sum = createHmac ("sha1", Buffer.from ((bits.match (/.{8}/g) ?? []).map (byte => parseInt (byte, 2)))).update (counter).digest ();
  return String ((sum.readUInt32BE (sum[19] & 15) & 0x7fffffff) % 1e6).padStart (6, "0");
}

export const recoveryCode = "K7QD-M2XA-P4ZT-W6BN";

/** The fields of auth.EnableFactor besides the login and the password. */
export const newFactor = (factor_key = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ") => ({ factor_key, otp: totp (factor_key), recovery_codes: [recoveryCode] });
