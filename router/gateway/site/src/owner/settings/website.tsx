// The booking form on a business's own site: which sites may frame it, and the code that does.
import { useState } from "preact/hooks";
import { businessUrl, useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { SelectField, TextField } from "@/ui/fields";
import { Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { saveProvider } from "../parts/patch";
import { CopyField, Section } from "../parts/section";
import { SettingsPage } from "./frame";

const ORIGINS_MAX = 10;

/** People paste the address of any page, often without its scheme. */
function originOf(typed: string): string {
  try {
    return new URL(typed.includes("://") ? typed.trim() : `https://${typed.trim()}`).origin;
  } catch {
    throw new InputError(t("Write the address like www.example.com."));
  }
}

const attribute = (text: string) => text.replace(/[&<>"]/g, character => `&#${character.charCodeAt(0)};`);

function AllowedSites() {
  const { id, version, embed_origins: origins = [] } = useProvider();
  const [typed, setTyped] = useState("");
  const save = (embed_origins: string[]) => saveProvider(id, { embed_origins, version });
  const add = async () => {
    if (origins.length >= ORIGINS_MAX)
      throw new InputError(t("You can name {limit} sites. Remove one first.", { limit: ORIGINS_MAX }));
    await save([...new Set([...origins, originOf(typed)])]);
    setTyped("");
  };
  return (
    <Section
      title={t("1. Name your site")}
      help={t(
        "Browsers show the form only on the sites that you name here. If yours works with and without “www.”, add both.",
      )}
    >
      {origins.length > 0 && (
        <Table label={t("Allowed sites")}>
          <tbody>
            {origins.map(origin => (
              <tr key={origin}>
                <th scope="row">{origin}</th>
                <td class="owner-actions">
                  <ActionButton
                    class="small"
                    label={t("Remove {origin}", { origin })}
                    onClick={() => save(origins.filter(other => other !== origin))}
                  >
                    {t("Remove")}
                  </ActionButton>
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      <Form onSubmit={add} submit={t("Allow this site")}>
        <TextField
          label={t("Address of your site")}
          placeholder="www.example.com"
          required
          value={typed}
          onChange={setTyped}
        />
      </Form>
    </Section>
  );
}

const restaurantForms = () =>
  [
    ["/table", t("Book a table")],
    ["/menu", t("Order food")],
  ] as const;

export default function WebsitePage() {
  const provider = useProvider();
  const restaurant = provider.kind === "restaurant";
  const [form, setForm] = useState(restaurant ? "/table" : "");
  const source = `${location.origin}/embed/${provider.id}${form}`; // the id outlasts any short name
  const title = attribute(t("Book at {name}", { name: provider.name }));
  const code = `<iframe src="${source}" title="${title}" width="100%" height="800" frameborder="0"></iframe>`;
  return (
    <SettingsPage title={t("Your web site")}>
      <AllowedSites />
      <Section
        title={t("2. Paste the booking form into your page")}
        help={t(
          "Most site builders call this an HTML or embed block. Guests book there without an account, so allow that in your booking rules.",
        )}
        action={
          <a class="button" href={source} target="_blank">
            {t("Preview")}
          </a>
        }
      >
        {restaurant && (
          <div class="owner-fields">
            <SelectField<string> label={t("Form")} options={restaurantForms()} value={form} onChange={setForm} />
          </div>
        )}
        <CopyField label={t("Code for your page")} rows={3} value={code} />
      </Section>
      <Section title={t("Or use a link")} help={t("A link needs no setup, and also works in social media and mails.")}>
        <CopyField label={t("Link to your page")} value={location.origin + businessUrl(provider, form)} />
      </Section>
    </SettingsPage>
  );
}
