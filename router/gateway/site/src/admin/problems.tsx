import { FailedTasks } from "./failed-tasks";
import { AdminPage } from "./frame";
import { StuckPayments } from "./stuck-payments";

export default function Problems() {
  return (
    <AdminPage title="Problems">
      <StuckPayments />
      <FailedTasks />
    </AdminPage>
  );
}
