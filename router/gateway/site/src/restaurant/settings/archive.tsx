import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Empty, Loaded } from "@/ui/page";
import { readOffers } from "../offers";

export function ArchiveDialog({ kind, onClose }: { kind: "dish" | "table"; onClose: () => void }) {
  const provider = useProvider();
  const query = useQuery(() => readOffers(provider.id, kind, "only"), [provider.id, kind]);
  return (
    <Dialog title="Archive" onClose={onClose}>
      {query.data?.length === 0 && <Empty>Nothing is archived.</Empty>}
      <Loaded query={query}>
        {offers =>
          offers.map(({ id, name }) => (
            <div class="row between" key={id}>
              {name}
              <ActionButton
                class="small"
                label={`Restore ${name}`}
                onClick={() => write("post", "/v1/offers/{id}/restore", { id }, {})}
              >
                Restore
              </ActionButton>
            </div>
          ))
        }
      </Loaded>
    </Dialog>
  );
}
