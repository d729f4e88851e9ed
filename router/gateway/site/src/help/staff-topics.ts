import booking from "./pictures/booking.webp";
import kitchen from "./pictures/kitchen.webp";
import plan from "./pictures/plan.webp";
import tables from "./pictures/tables.webp";
import today from "./pictures/today.webp";
import type { Topic } from "./topic";

export const staffTopics: Topic[] = [
  {
    name: "desk",
    title: "A day at the desk",
    summary: "Arrivals, departures, telephone bookings and requests.",
    picture: { url: today, alt: "Today's arrivals, guests in the house and departures" },
    sections: [
      [
        "Checking in and out",
        "*Today* lists the arrivals, the guests in the house and the departures, each with the room and the balance. It updates by itself when a guest or a colleague changes something.",
        "*Check out* warns you if money is still due, or if the guest leaves early. If you pressed the wrong button, choose *Undo* in the notice at the bottom of the screen, or *Undo check-in* or *Undo check-out* on the booking's page. A check-out cannot be undone while the next guest is in the room.",
      ],
      [
        "Taking a booking",
        "Choose *New booking*, or press N. Enter the name, the dates and the room type. You can agree a price that differs from the usual one, or hold the room while the guest decides.",
      ],
      [
        "Finding a guest",
        "*Find a guest* is on every page. Type a part of the name, the telephone number or the reference.",
      ],
      [
        "Requests and no-shows",
        "A request keeps its room until you approve or decline it, or until it expires. If a guest does not come, choose *No-show*. You see what the guest owes before you confirm. *Free the room* puts the room on sale again, and the reports still count the no-show.",
      ],
      [
        "Your own calendar",
        "Under *Calendars*, choose *Create my link* and subscribe to it in your calendar program. A hotel's owner finds this under *Settings*.",
      ],
    ],
  },
  {
    name: "plan",
    title: "The room plan",
    summary: "Moving stays, blocking rooms and housekeeping.",
    picture: { url: plan, alt: "The room plan, with a row for each room and a bar for each stay" },
    sections: [
      [
        "Moving a stay",
        "Drag a stay to another room or date, or drag its right edge to change its length. By keyboard, choose a stay with the arrow keys, pick it up with Space, move it with the arrow keys, and drop it with Enter. You see a new price before it applies. A change of room appears in the booking's *History*.",
      ],
      [
        "Locked stays",
        "To make space for a new booking, future stays may move to another room of the same type. A guest who has checked in is never moved. If you have promised a particular room, open the booking and *Lock* the stay.",
      ],
      [
        "Repairs and cleaning",
        "*Block a room* takes it off sale for some nights. A room becomes dirty at check-out. *Housekeeping* lists the dirty rooms, and lets you mark them as clean.",
      ],
    ],
  },
  {
    name: "money",
    title: "Charges, payments and invoices",
    summary: "The minibar, cash, the card terminal, bank transfers, refunds and company invoices.",
    picture: { url: booking, alt: "A booking, with its charges and its folio" },
    sections: [
      ["Charges", "Open the booking and choose *Post a charge*. If you made a mistake, *Void* the charge."],
      [
        "Payments and refunds",
        "The *Folio* shows what is paid and what is due. *Take payment* records *Cash*, a payment at your *Card terminal* or a *Bank transfer*, and issues a receipt.",
        "*Refund* returns money the way it was paid. If it was paid at the desk, you have to return it yourself. A refund that is not finished appears as *Refund pending*, in the folio and on a new invoice.",
      ],
      [
        "Invoices",
        "*New invoice* lets you enter a company's name, address and VAT number. An invoice cannot be changed. To correct one, *Reverse* it with a credit note and issue a new one.",
      ],
    ],
  },
  {
    name: "tables",
    title: "Tables",
    summary: "Tonight's parties, walk-ins and joined tables.",
    picture: { url: tables, alt: "The evening's parties on a timeline, with a row for each table" },
    sections: [
      [
        "Seating guests",
        "*Tables* shows the day's parties in order of time, and as a timeline by table. *Seat* a party when it arrives; if it is early, its booking moves to now. *Finish* it when it leaves, so that its table is free again.",
        "For guests without a booking, tap *Walk-in* and then the number of guests. For a caller, choose *Book a table*.",
      ],
      [
        "Moving a party",
        "Open the party to change its time or its table. Choose several tables to join them. The owner sets the turn times, and the tables that guests may be given together, under *Settings*, *Tables* (in a hotel, *Restaurant tables*).",
      ],
    ],
  },
  {
    name: "kitchen",
    title: "The kitchen and deliveries",
    summary: "Tickets, sold-out dishes, handing over and couriers.",
    picture: { url: kitchen, alt: "The kitchen board, with a ticket for each order" },
    sections: [
      [
        "Working on an order",
        "A new order appears under *Kitchen* by itself. Choose *Turn sound on* to hear it. *Accept* it, *Start* it, and mark it *Ready*; the guest sees each step. If you *Decline* an order, the guest sees your reason.",
        "*Hand over* finishes an order (*Serve* for a table), and records its payment if it is not paid yet.",
      ],
      [
        "When it gets too busy",
        "*Pause orders* stops guests' orders for a while. Under *Dishes*, mark a dish as *Sold out today*. It is on sale again tomorrow.",
      ],
      [
        "Deliveries",
        "Under *Deliveries*, a courier can *Claim* an order, and then sees the address, the telephone number and what to collect. If you have no courier, choose *Send out* there, and then *Delivered*.",
      ],
    ],
  },
];
