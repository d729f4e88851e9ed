import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Photo } from "@/ui/page";

/** Photos side by side. The edge of the next one shows that there are more. */
export function Gallery({ photos, name, ...rest }: { photos: Schemas["Photo"][]; name: string; class?: string }) {
  return (
    <div
      class={`business-gallery ${rest.class ?? ""}`}
      role="group"
      aria-label={t("Photos of {name}", { name })}
      tabIndex={photos.length > 1 ? 0 : undefined}
    >
      {photos.map(photo => (
        <Photo key={photo.id} photo={photo} />
      ))}
    </div>
  );
}
