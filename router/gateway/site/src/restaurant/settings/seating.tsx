// Turn times and pacing.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { Form } from "@/ui/action";
import { NumberField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { replaced, without } from "./rows";

export function Seating() {
  const { id, seating } = useProvider();
  const { draft, change, bind } = useDraft<{ rows: Partial<Schemas["TurnTime"]>[]; pacing?: number }>({
    rows: seating?.turn_times ?? [],
    pacing: seating?.pacing,
  });
  const { rows } = draft;
  const save = async () => {
    const turn_times = rows
      .map(({ people = 0, minutes = 0 }) => ({ people, minutes }))
      .sort((a, b) => a.people - b.people);
    await write("patch", "/v1/providers/{id}", { id }, { seating: { turn_times, pacing: draft.pacing ?? null } });
    change({ rows: turn_times });
    toast("Turn times and pacing are saved.");
  };
  const add = () => {
    const { people = 0, minutes = 60 } = rows.at(-1) ?? {};
    change({ rows: [...rows, { people: people + 2, minutes: minutes + 30 }] });
  };
  return (
    <section class="card stack editor-card">
      <h2>Turn times and pacing</h2>
      <p class="muted">
        A turn time says how long a party keeps its table. The last one also applies to larger parties. Without any, it
        is 90 minutes.
      </p>
      <Form onSubmit={save} submit="Save turn times and pacing">
        {rows.map((row, index) => (
          <div class="editor-row" key={index} role="group" aria-label={`Turn time ${index + 1}`}>
            <NumberField
              label="Up to guests"
              min={1}
              max={10000}
              required
              value={row.people}
              onChange={people => change({ rows: replaced(rows, index, { people }) })}
            />
            <NumberField
              label="Minutes"
              min={5}
              max={720}
              required
              value={row.minutes}
              onChange={minutes => change({ rows: replaced(rows, index, { minutes }) })}
            />
            <button type="button" class="quiet" onClick={() => change({ rows: without(rows, index) })}>
              Remove
            </button>
          </div>
        ))}
        <div>
          <button type="button" disabled={rows.length >= 16} onClick={add}>
            Add turn time
          </button>
        </div>
        <NumberField
          label="Most guests who arrive in a quarter hour"
          hint="It limits online bookings, not your host. Empty: no limit."
          min={1}
          max={10000}
          {...bind("pacing")}
        />
      </Form>
    </section>
  );
}
