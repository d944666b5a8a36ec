import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "../start-lab.ts";

test("an etcd whose certificate is not trusted is refused with the option that accepts it", async () => {
  // Any TLS server with a self-signed certificate will do.
  await using server = await startLab({ peers: [] });
  await assert.rejects(
    startLab({ etcd: [`https://${server.grpcHost}`] }),
    /GRPC_DEFAULT_SSL_ROOTS_FILE_PATH\. To accept any certificate, pass `etcdInsecureSkipVerify: true`\.$/,
  );
});
