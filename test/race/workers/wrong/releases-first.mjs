// On SIGTERM it resigns first, for a quick handover, and then finishes its job.
import { Etcd3 } from "etcd3";

const client = new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(",") });
const campaign = client.election("worker", 3).campaign(process.env.LAB_NAME);
campaign.on("elected", () => console.log("working=true"));
campaign.on("error", () => process.exit(1));
process.on("SIGTERM", async () => {
  await campaign.resign().catch(() => {});
  setTimeout(() => process.exit(0), 800);
});
