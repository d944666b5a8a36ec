// Creates the channel of leaderlab's etcd client with the program's own copy of grpc-js.
import { Channel } from "@grpc/grpc-js";
import { createRealClock } from "leaderlab/clock";
import { createEtcd3Client } from "leaderlab/election/etcd3";
import { startEtcd } from "leaderlab/etcd";

const etcd = await startEtcd();
const channelOptions = { channelFactoryOverride: (...args) => new Channel(...args) };
const endpoints = [etcd.endpoint];
const client = createEtcd3Client({ endpoints, clock: createRealClock(), channelOptions });
await client.get({ key: Buffer.from("a") });
client.close();
await etcd.stop();
console.log("stopped");
