// Runs a job every two seconds once it has been elected, and never checks again. It prints nothing.
import { Etcd3 } from "etcd3";

const client = new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(",") });
const campaign = client.election("worker", 3).campaign(process.env.LAB_NAME);
const runJob = () => fetch(process.env.LAB_WORK, { method: "POST" }).catch(() => {});
campaign.once("elected", () => setInterval(runJob, 2000));
campaign.on("error", (error) => console.error(error.message));
