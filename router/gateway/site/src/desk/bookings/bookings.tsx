// All bookings of a provider, filtered and paged by the server.
import { useProvider } from "@/api/provider";
import { usePages } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { useDebounced } from "@/lib/timers";
import { SelectField, TextField } from "@/ui/fields";
import { Page, PagedList } from "@/ui/page";
import { byText, readBookingPage, readBookings, stages, type Filter, type Stage } from "../shared/bookings";
import { isUsableDay } from "../shared/days";
import { ExportButton } from "../shared/export";
import { BookingTable, saveBookings } from "./table";

const PAGE_ROWS = 50;

const isStage = (text = ""): text is Stage => Object.hasOwn(stages(), text);

export default function Bookings() {
  const provider = useProvider();
  const seesMoney = useSeesMoney();
  const [query, setQuery] = useQueryString();
  const filter: Filter = {
    find: useDebounced(query.find?.trim()),
    stage: isStage(query.stage) ? query.stage : undefined,
    first_day: isUsableDay(query.from) ? query.from : undefined,
    last_day: isUsableDay(query.to) ? query.to : undefined,
  };
  const pages = usePages(
    page_token => readBookingPage(provider.id, { ...filter, page_size: PAGE_ROWS, page_token }),
    [provider.id, filter],
    { keepPrevious: true },
  );
  const bind = (name: string) => ({ value: query[name] ?? "", onChange: (text: string) => setQuery({ [name]: text }) });
  const save = async () => saveBookings("bookings", await readBookings(provider.id, filter), provider, seesMoney);
  const isFiltered = Object.values(filter).some(Boolean);
  // The newest come first, but a range of dates has no order that people would recognise.
  const sortsByArrival = (filter.first_day ?? filter.last_day) !== undefined && !pages.more;
  return (
    <Page title={t("Bookings")} actions={<ExportButton onClick={save} />}>
      <div class="row end no-print">
        <TextField label={t("Name, telephone or reference")} type="search" maxLength={60} {...bind("find")} />
        <SelectField
          label={t("Status")}
          options={[["", t("Any")], ...Object.entries(stages()).map(([stage, { name }]) => [stage, name] as const)]}
          {...bind("stage")}
        />
        <TextField label={provider.kind !== "hotel" ? t("From") : t("Staying from")} type="date" {...bind("from")} />
        <TextField label={provider.kind !== "hotel" ? t("Until") : t("Staying until")} type="date" {...bind("to")} />
      </div>
      <div class="stack" aria-busy={pages.loading}>
        <PagedList pages={pages} empty={isFiltered ? t("No booking matches.") : t("There are no bookings yet.")}>
          {rows => (
            <BookingTable
              label={t("Bookings")}
              bookings={sortsByArrival ? [...rows].sort((a, b) => byText(a.from ?? "", b.from ?? "")) : rows}
            />
          )}
        </PagedList>
      </div>
    </Page>
  );
}
