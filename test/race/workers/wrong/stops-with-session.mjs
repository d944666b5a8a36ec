// Stops only when its client reports the lease as lost. By then another copy may already be working.
import { Etcd3 } from "etcd3";

const client = new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(",") });
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

for (;;) {
  await lead().catch((error) => console.error(error.message));
  await sleep(200);
}

async function lead() {
  const lease = client.lease(3);
  const lost = new Promise((resolve) => lease.once("lost", resolve));
  const id = await lease.grant();
  const key = "worker/leader";
  const { succeeded } = await client
    .if(key, "Create", "==", 0)
    .then(client.put(key).value(process.env.LAB_NAME).lease(id))
    .commit();
  if (!succeeded) return lease.revoke();
  console.log("working=true");
  await lost;
  console.log("working=false");
}
