// The contact of a booking or an order: who is coming, and how to reach them.
import { html } from "../ui.js";

/** @param {{ of: { contact?: { name?: string, telephone?: string, email?: string } } }} props */
export function Contact ({ of: { contact } }) {
  const { name, telephone, email } = contact ?? {};
  if (!name && !telephone && !email) return null;
  return html`<p class="contact">${name && html`<strong class="line">${name}</strong>`}
    ${telephone && html`<a class="line" href=${"tel:" + telephone.replace (/\(0\)|[^+\d]/g, "")}>${telephone}</a>`}
    ${email && html`<a class="line" href=${"mailto:" + encodeURIComponent (email).replace ("%40", "@")}>${email}</a>`}</p>`;
}
