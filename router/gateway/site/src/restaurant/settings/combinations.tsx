// Tables that can be pushed together for a larger party.
import { read, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { Section } from "@/owner/parts/section";
import { ActionButton, Form } from "@/ui/action";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { parseTableNames } from "./table-names";

export function Combinations() {
  const provider = useProvider().id;
  const query = useQuery(() => read("/v1/providers/{provider}/combinations", { provider }), [provider]);
  const { draft, change, bind } = useDraft<{ names: string; least_people?: number; most_people?: number }>({
    names: "",
  });
  const add = async () => {
    const { names, ...sizes } = draft;
    const tables = parseTableNames(names.replaceAll("+", ","));
    if (tables.length < 2 || tables.length > 8) throw new InputError(t("Name two to eight tables, such as 1 + 2."));
    await write("post", "/v1/providers/{provider}/combinations", { provider }, { tables, ...sizes });
    change({ names: "", least_people: undefined, most_people: undefined });
  };
  return (
    <Section
      title={t("Combinations")}
      help={t("Tables that you push together, so that larger parties can book online.")}
    >
      <Loaded query={query}>
        {({ combinations }) =>
          combinations.map(({ tables, least_people, most_people }) => (
            <div class="row between" key={tables.join()}>
              <span>
                <strong>{tables.join(" + ")}</strong>{" "}
                {t("for {least} to {most} guests", { least: least_people, most: most_people })}
              </span>
              <ActionButton
                class="small quiet"
                label={t("Remove {name}", { name: tables.join(" + ") })}
                onClick={() => write("post", "/v1/providers/{provider}/combinations/remove", { provider }, { tables })}
              >
                {t("Remove")}
              </ActionButton>
            </div>
          ))
        }
      </Loaded>
      <Form onSubmit={add} submit={t("Add combination")}>
        <div class="columns">
          <TextField label={t("Tables to join")} placeholder="1 + 2" {...bind("names")} />
          <NumberField
            label={t("From guests")}
            hint={t("Empty: too many for one")}
            min={1}
            max={10000}
            {...bind("least_people")}
          />
          <NumberField
            label={t("To guests")}
            hint={t("Empty: all their seats")}
            min={1}
            max={10000}
            {...bind("most_people")}
          />
        </div>
      </Form>
    </Section>
  );
}
