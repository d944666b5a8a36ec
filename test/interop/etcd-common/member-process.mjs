// The stub process that etcd's tests start, stop and kill for one cluster member. The member itself
// runs in the test process, which listens on SOCKET. See member-host.ts.
// Usage: node member-process.mjs SOCKET FLAG …
import { connect } from "node:net";

const [, , socketPath = "", ...flags] = process.argv;
const host = connect(socketPath);
host.write(`${JSON.stringify(flags)}\n`);
host.pipe(process.stdout);
process.once("SIGTERM", () => host.end("stop\n"));
host.once("close", () => process.exit());
