// Stops before its lease can have expired, by its own clock, without having to be told.
import { Etcd3 } from "etcd3";

const ttlSeconds = 3;
/** Allows for clock drift and for work that has only just started. */
const marginMs = 700;
const key = "worker/leader";
const client = new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(","), faultHandling: {} });
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

let isShuttingDown = false;
/** Ends the current term. */
let stopWork = () => {};
process.on("SIGTERM", () => {
  isShuttingDown = true;
  stopWork();
});

while (!isShuttingDown) await lead().catch((error) => console.error(error.message));
process.exit(0);

async function lead() {
  let sentMs = performance.now();
  const lease = client.lease(ttlSeconds, { autoKeepAlive: false });
  const id = await withTimeout(lease.grant());
  let untilMs = sentMs + ttlSeconds * 1000 - marginMs;
  try {
    while (!(await tryLock(id))) {
      await sleep(200);
      sentMs = performance.now();
      await withTimeout(lease.keepaliveOnce());
      untilMs = sentMs + ttlSeconds * 1000 - marginMs;
      if (isShuttingDown) return;
    }
    if (performance.now() >= untilMs) return;
    console.log("working=true");
    await new Promise((resolve) => {
      let timer = setTimeout(resolve, untilMs - performance.now());
      stopWork = resolve;
      const renew = setInterval(async () => {
        const askedMs = performance.now();
        if (askedMs >= untilMs) return resolve();
        try {
          await withTimeout(lease.keepaliveOnce());
        } catch {
          return;
        }
        if (performance.now() >= untilMs) return;
        untilMs = askedMs + ttlSeconds * 1000 - marginMs;
        clearTimeout(timer);
        timer = setTimeout(resolve, untilMs - performance.now());
      }, 500);
      stopWork = () => {
        clearInterval(renew);
        clearTimeout(timer);
        resolve();
      };
    });
    stopWork();
    console.log("working=false");
  } finally {
    await withTimeout(lease.revoke()).catch(() => {});
  }
}

/** Takes the key if nobody has it. */
async function tryLock(id) {
  const { succeeded } = await withTimeout(
    client
      .if(key, "Create", "==", 0)
      .then(client.put(key).value(process.env.LAB_NAME).lease(id))
      .commit(),
  );
  return succeeded;
}

/** Adds a timeout, because a partitioned connection neither responds nor fails. */
function withTimeout(promise) {
  return Promise.race([
    promise,
    sleep(1000).then(() => Promise.reject(new Error("etcd does not answer"))),
  ]);
}
