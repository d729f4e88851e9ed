import { withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";

/** A postal address. The map's host learns nothing until the link is followed. */
export const MapLink = ({ address }: { address: string }) => (
  <a
    class="user-text"
    href={withQuery("https://www.openstreetmap.org/search", { query: address.replaceAll("\n", ", ") })}
    title={t("Show on a map")}
    target="_blank"
    rel="noreferrer"
  >
    {address}
  </a>
);
