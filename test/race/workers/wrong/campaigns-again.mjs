// Follows etcd3's election example: on an error it stops working and campaigns again a second later.
import { Etcd3 } from "etcd3";

const client = new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(",") });
const election = client.election("worker", 3);

function campaign() {
  const running = election.campaign(process.env.LAB_NAME);
  running.on("elected", () => console.log("working=true"));
  running.on("error", (error) => {
    console.log("working=false");
    console.error(error.message);
    setTimeout(campaign, 1000);
  });
}

campaign();
