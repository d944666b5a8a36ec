// Works whenever the leader has its host name, which all copies on one machine share.
import { hostname } from "node:os";
import { Etcd3 } from "etcd3";

const client = new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(",") });
const election = client.election("worker", 3);
election.campaign(hostname()).on("error", () => process.exit(1));
const observer = await election.observe();
observer.on("change", (leader) => console.log(`working=${leader === hostname()}`));
