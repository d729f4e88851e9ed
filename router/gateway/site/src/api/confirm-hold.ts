import { isRefusal, pause, read, write } from "./client";

const IN_DOUBT_ATTEMPTS = 10;

/** The server itself confirms a hold whose deposits are paid, so it may be doing that, or have done it. */
export async function confirmHold(id: string, version: number): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await write("post", "/v1/reservations/{id}/confirm", { id }, { version });
      return;
    } catch (error) {
      if (!isRefusal(error, "ALREADY_CONFIRMED", "STALE_VERSION", "IN_DOUBT")) throw error;
      if ((await read("/v1/reservations/{id}", { id })).state === "confirmed") return;
      if (error.problem.reason !== "IN_DOUBT" || attempt === IN_DOUBT_ATTEMPTS) throw error;
    }
    await pause(500);
  }
}
