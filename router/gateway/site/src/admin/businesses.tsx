// Finding a business, and suspending it.
import { read, write } from "@/api/client";
import { businessUrl } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Provider } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { formatDay, localZone } from "@/lib/dates";
import { useDebounced } from "@/lib/timers";
import { Section } from "@/owner/parts/section";
import { kindNames } from "@/owner/parts/words";
import { matches } from "@/restaurant/menu/menu";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Checkbox, TextField } from "@/ui/fields";
import { Badge, PagedList } from "@/ui/page";
import { toast } from "@/ui/toast";

function Row({ provider }: { provider: Provider }) {
  const { id, name, kind, address, email, suspended_at } = provider;
  const verb = suspended_at ? "Resume" : "Suspend";
  const toggle = async () => {
    const question = {
      title: `Suspend ${name}?`,
      text:
        "It takes no new bookings or orders, and guests no longer find it. Existing bookings stay valid. " +
        "The owner gets no mail, and can still open other businesses, unless you decline their application or lock their account.",
      button: "Suspend it",
      danger: true,
    };
    if (!suspended_at && !(await confirm(question))) return;
    await write("post", "/v1/providers/{id}/suspension", { id }, { resume: Boolean(suspended_at) });
    toast(suspended_at ? `${name} takes bookings again.` : `${name} is suspended.`);
  };
  return (
    <li class="row between">
      <div class="stack tight user-text">
        <span>
          <a href={businessUrl(provider)}>{name}</a>{" "}
          {suspended_at && <Badge tone="danger">Suspended since {formatDay(suspended_at, localZone)}</Badge>}
        </span>
        <small>{[kindNames()[kind], address, email].filter(Boolean).join(" · ")}</small>
      </div>
      <ActionButton class={suspended_at ? "small" : "small danger"} label={`${verb} ${name}`} onClick={toggle}>
        {verb}
      </ActionButton>
    </li>
  );
}

function Found({ text, suspended }: { text: string; suspended: boolean }) {
  const pages = usePages(
    async page_token => {
      // The server's list of businesses has no filter for a text.
      const page = await read("/v1/providers", { page_size: 1000, page_token, partial: true });
      const isWanted = (one: Provider) =>
        (!suspended || one.suspended_at) && matches(text, one.name, one.short_name, one.address, one.email);
      return { ...page, rows: page.providers.filter(isWanted) };
    },
    [text, suspended],
    { keepPrevious: true },
  );
  return (
    <PagedList pages={pages} empty="No business matches.">
      {providers => (
        <ul class="plain-list stack" aria-label="List of businesses">
          {providers.map(provider => (
            <Row key={provider.id} provider={provider} />
          ))}
        </ul>
      )}
    </PagedList>
  );
}

export function FindBusiness() {
  const [query, change] = useQueryString();
  const text = useDebounced(query.text?.trim()) ?? "";
  const suspended = Boolean(query.suspended);
  return (
    <Section title="Find a business">
      <div class="row end">
        <TextField
          label="Name, address or e-mail"
          type="search"
          maxLength={120}
          value={query.text}
          onChange={next => change({ text: next })}
        />
        <Checkbox label="Only suspended" value={suspended} onChange={next => change({ suspended: next })} />
      </div>
      {(text || suspended) && <Found text={text} suspended={suspended} />}
    </Section>
  );
}
