// Whether a webhook or a calendar's export has ended with its maker's rights.
import { isRefusal, read } from "@/api/client";
import { useQuery } from "@/api/query";

/** Asks nothing about a link whose maker is unknown, because such a link cannot end. */
export function useLinkEnded(id: string, hasMaker: boolean): boolean {
  const { error } = useQuery(async () => hasMaker && (await read("/v1/links/{id}", { id })), [id, hasMaker]);
  return isRefusal(error, "NO_LINK");
}
