// Once elected, it works forever.
import { Etcd3 } from "etcd3";

const client = new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(",") });
const election = client.election("worker", 3);
const campaign = election.campaign(process.env.LAB_NAME);
campaign.on("elected", () => console.log("working=true"));
campaign.on("error", (error) => console.error(error.message));
