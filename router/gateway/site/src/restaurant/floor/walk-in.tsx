// Seats a party that has no booking. The tap on its size does it; everything else is optional.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { ErrorMessage, useAction } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import type { Service } from "./service";
import { TablePicker } from "./table-picker";

const SIZES = Array.from({ length: 10 }, (_, index) => index + 1);

interface Draft {
  tables: string[];
  name?: string;
  minutes?: number;
  people?: number;
}

export function WalkInDialog({
  service,
  tables,
  onClose,
}: {
  service: Service;
  tables: string[];
  onClose: () => void;
}) {
  const provider = useProvider();
  const { draft, bind } = useDraft<Draft>({ tables });
  const { busy, error, run } = useAction();
  const seat = (people: number) =>
    void run(async () => {
      const { assignments } = await write(
        "post",
        "/v1/reservations/walk-in",
        {},
        {
          provider: provider.id,
          people,
          tables: draft.tables.length > 0 ? draft.tables : undefined,
          minutes: draft.minutes,
          contact: { name: draft.name?.trim() || "Walk-in" },
        },
      );
      const units = assignments?.[0]?.units.join(" + ");
      toast(`Seated ${people}${units ? ` at table ${units}` : ""}`);
      onClose();
    });
  return (
    <Dialog title={tables.length > 0 ? `Walk-in at table ${tables.join(" + ")}` : "Walk-in"} onClose={onClose}>
      <fieldset aria-busy={busy}>
        <legend>Tap the number of guests to seat them now</legend>
        <div class="floor-choices floor-sizes">
          {SIZES.map(size => (
            <button
              key={size}
              type="button"
              autofocus={size === 2}
              aria-label={`Seat ${size}`}
              onClick={() => seat(size)}
            >
              {size}
            </button>
          ))}
        </div>
      </fieldset>
      <ErrorMessage error={error} />
      {service.units.length > 0 && (
        <TablePicker
          service={service}
          label="Tables (if you choose none, the smallest free one)"
          during={{ from: Date.now(), to: Date.now() + 1 }}
          value={draft.tables}
          onChange={bind("tables").onChange}
        />
      )}
      <div class="columns">
        <TextField label="Name" maxLength={120} {...bind("name")} />
        <NumberField label="Minutes" hint="Default: the turn time" min={1} max={720} {...bind("minutes")} />
      </div>
      <div class="row end">
        <NumberField label="Larger party" min={1} max={10000} {...bind("people")} />
        <button type="button" disabled={!draft.people} onClick={() => draft.people && seat(draft.people)}>
          Seat them
        </button>
      </div>
    </Dialog>
  );
}
