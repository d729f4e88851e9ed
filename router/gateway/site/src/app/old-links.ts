// Releases up to 0.1.0 kept the page in the fragment. Their links are still in mails and bookmarks.
import { read } from "@/api/client";

const guestToken = (key: string) => (key.startsWith("v4.") ? key : `guest.${key}`);

async function newAddress(old: string): Promise<string> {
  const [, page = "", id = "", key = ""] = (old.split("?")[0] ?? "").split("/");
  switch (page) {
    case "guests":
      return `/bookings/${id}#key=${guestToken(key)}`;
    case "bookings":
    case "orders":
    case "receipts":
    case "messages":
      return `/${page}/${id}${key && `#key=${guestToken(key)}`}`;
    case "reset":
      return `/reset#${id}/${key}`;
    case "offers":
      return read("/v1/offers/{id}", { id }).then(
        ({ provider }) => `/${provider}`,
        () => "/",
      );
    case "menus":
      return `/${encodeURIComponent(id)}/menu`;
    case "tables":
      return `/${encodeURIComponent(id)}/table`;
    case "desk":
      return id ? `/staff/${id}` : "/business";
    case "mine":
      return "/bookings";
    case "profile":
      return "/account";
    case "account":
      return "/login";
    case "people":
    case "cluster":
      return "/admin";
    default:
      return "/";
  }
}

export async function followOldLink() {
  if (location.pathname !== "/" || !location.hash.startsWith("#/")) return;
  history.replaceState(null, "", (await newAddress(location.hash.slice(1))).replace(/^\/+/, "/"));
}
