import rates from "./pictures/rates.webp";
import reports from "./pictures/reports.webp";
import search from "./pictures/search.webp";
import settings from "./pictures/settings.webp";
import type { Topic } from "./topic";

export const ownerTopics: Topic[] = [
  {
    name: "setup",
    title: "Setting up your business",
    summary: "From a new account to the first booking, and adding your staff.",
    picture: { url: settings, alt: "The settings of a hotel, with its room types" },
    sections: [
      [
        "Opening a business",
        "Choose *List your business* at the bottom of the home page. The guided setup asks for your address and for what you sell. On some sites, the operator has to approve a new business first.",
        "You can skip a step and change everything later under *Settings*. Its *Overview* lists what is still to do.",
      ],
      [
        "Rooms, tables and dishes",
        "Guests book a type, such as a double room, and not a particular room. If you name your rooms or tables, each booking gets one for its whole stay.",
        "A room type has its own price, photos, extras, rate plans, deposit and cancellation terms. A change applies to new bookings only: existing ones keep the price and terms that they were sold with.",
      ],
      [
        "Bringing in what you have",
        "*Settings*, *Import* reads a room list, a menu or your existing bookings from a spreadsheet. You see a preview before anything is saved.",
      ],
      [
        "Adding staff",
        "Each person registers an account of their own. Add their login under *Settings*, *Staff*, and give them a role. Owners change the settings, staff work at the desk, the kitchen handles orders, and couriers deliver them. Somebody whom you remove loses access at once.",
      ],
    ],
  },
  {
    name: "guests",
    title: "How guests find and pay you",
    summary: "Your page, the booking form on your own site, cards and booking portals.",
    picture: { url: search, alt: "A guest's search, with rooms and their total prices" },
    sections: [
      [
        "Your page",
        "Your business has its own page, with your photos, address and hours. Choose its *Web address* under *Settings*, *Details*. If you change the address, the old one still leads to you until you give it up.",
      ],
      [
        "The booking form on your own site",
        "Under *Settings*, *Your web site*, name your site and paste the code into your page. The form appears only on the sites that you name. Guests use it without an account, so turn on *Guests can book without an account* in the offer's *Booking rules*.",
      ],
      [
        "Card payments",
        "If the operator has set up card payments, guests can pay a deposit or the whole price online. *Settings*, *Card payments* shows who receives the money.",
      ],
      [
        "Booking portals",
        "*Settings*, *Calendars* exchanges iCalendar feeds with a portal. Portals read a feed only every few hours, so a room can be sold in both places in between. Such a stay appears as a conflict, which you have to settle with the guest.",
      ],
    ],
  },
  {
    name: "rates",
    title: "Prices and restrictions by date",
    summary: "Seasons, weekends, minimum stays and closed days.",
    picture: { url: rates, alt: "The grid of prices, with a row for each room type and a column for each day" },
    sections: [
      [
        "Changing some days",
        "Under *Rates*, click a day or drag across several. For a longer period, choose *Set a range of dates* and tick the weekdays. Fields that you leave empty stay as they are.",
        "A price in bold was set for that day. Rate plans follow these prices.",
      ],
      [
        "Restrictions",
        "You can close a day, close it for arrivals only, or set a minimum stay. The minimum of the day of arrival applies. Restrictions bind guests, but the desk can still book.",
      ],
    ],
  },
  {
    name: "reports",
    title: "Reports",
    summary: "Occupancy, revenue, covers and takings.",
    picture: { url: reports, alt: "The occupancy report, with its charts" },
    sections: [
      [
        "What the figures mean",
        "Occupancy is the nights sold divided by the nights available. Blocked rooms are not available.",
        "ADR (average daily rate) is the room revenue divided by the nights sold. RevPAR is the room revenue divided by the nights available. Revenue counts on the night that is slept, without VAT and extras.",
        "Takings are the money that you received or refunded on each day, by payment method and VAT rate. What guests had paid before you imported their bookings is not included.",
      ],
      [
        "Exporting",
        "*Export CSV* saves a table of a report for a spreadsheet. The tab *Export lists* has your bookings, receipts, invoices, orders and prices.",
      ],
    ],
  },
];
