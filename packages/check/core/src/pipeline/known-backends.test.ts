import assert from "node:assert/strict";
import { test } from "node:test";
import { checkFolder } from "../testing/check-folder.ts";

const site = (address: string) => ({
  "site.conf": `server { listen 80; location / { proxy_pass http://${address}; } }`,
});
const wallet = {
  "compose.yml": `services:
  wallet:
    image: lightninglabs/lnd:v0.21.2-beta
    command: [--bitcoin.regtest, --bitcoin.node=nochainbackend, --restlisten=0.0.0.0:7070]
    ports: ["7171:7070"]
    networks: {inner: {ipv4_address: 192.0.2.6}}
`,
};
const pod = {
  "pod.yaml": `apiVersion: apps/v1
kind: Deployment
metadata: {name: wallet}
spec:
  selector: {matchLabels: {app: wallet}}
  template:
    metadata: {labels: {app: wallet}}
    spec:
      containers:
      - name: wallet
        image: lightninglabs/lnd:v0.21.2-beta
        args: [--bitcoin.regtest, --bitcoin.node=nochainbackend, --restlisten=0.0.0.0:7070]
`,
  "service.yaml": `apiVersion: v1
kind: Service
metadata: {name: pay}
spec: {selector: {app: wallet}, ports: [{port: 443, targetPort: 7070}]}
`,
};
const conf = { "lnd.conf": "[Application Options]\nrestlisten=127.0.0.1:7070\n" };

for (const [address, files, isLnd] of [
  ["wallet:7070", wallet, true],
  ["192.0.2.6:7070", wallet, true],
  ["localhost:7171", wallet, true],
  ["wallet:9090", wallet, false],
  ["localhost:7070", wallet, false],
  ["pay.default.svc.cluster.local:443", pod, true],
  ["127.0.0.1:7070", conf, true],
  ["127.0.0.1:3000", conf, false],
] as const)
  test(`${Object.keys(files)[0]} shows that ${address} is ${isLnd ? "" : "not "}lnd`, async () => {
    const { mistakes } = await checkFolder({ ...files, ...site(address) });
    assert.equal(mistakes.includes("error PROXY007 site.conf"), isLnd, mistakes.join());
  });
