import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Empty, Loaded } from "@/ui/page";
import { readOffers } from "../offers";

export function ArchiveDialog({ kind, onClose }: { kind: "dish" | "table"; onClose: () => void }) {
  const provider = useProvider();
  const query = useQuery(() => readOffers(provider.id, kind, "only"), [provider.id, kind]);
  return (
    <Dialog title={t("Archive")} onClose={onClose}>
      {query.data?.length === 0 && <Empty>{t("Nothing is archived.")}</Empty>}
      <Loaded query={query}>
        {offers =>
          offers.map(({ id, name }) => (
            <div class="row between" key={id}>
              {name}
              <ActionButton
                class="small"
                label={t("Restore {name}", { name })}
                onClick={() => write("post", "/v1/offers/{id}/restore", { id }, {})}
              >
                {t("Restore")}
              </ActionButton>
            </div>
          ))
        }
      </Loaded>
    </Dialog>
  );
}
