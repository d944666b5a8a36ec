import type { AdviceCase, AdviceCases } from "./advice-case.ts";
import {
  budget,
  composeCluster,
  composeNode,
  exec,
  healthcheck,
  kubernetesCluster,
  kubernetesNode,
  livenessCheck,
  parallel,
  probe,
  readinessCheck,
  service,
} from "./deployments.ts";

const state = "timeout 4 lncli state";
const ready = probe(exec(readinessCheck));
const tcpSocket = "tcpSocket: {port: 10009}";
const httpGet = "httpGet: {scheme: HTTPS, port: 8080, path: /v1/state}";
const grpc = "grpc: {port: 10009}";

/** Replaces a readiness probe's handler on Kubernetes, also where the pods wait for each other. */
function inKubernetesClusters(handler: string, says = readinessCheck): AdviceCase[] {
  const replacement = [handler, exec(readinessCheck)] as const;
  return [
    { ...kubernetesCluster(probe(handler)), follow: { says: [says], edit: [replacement] } },
    {
      ...kubernetesCluster(probe(handler), { spec: "replicas: 3" }),
      follow: {
        says: [says, "podManagementPolicy: Parallel", "updateStrategy: {type: OnDelete}"],
        edit: [replacement, ["replicas: 3", `replicas: 3, ${parallel}`]],
      },
    },
  ];
}

/** Replaces a healthcheck in Compose, where health routes no traffic, also if an app waits for every node to be healthy. */
function inComposeClusters(script: string): AdviceCase[] {
  const edit = [[healthcheck(script), healthcheck(livenessCheck)]] as const;
  return ["service_started", "service_healthy"].map((condition) => ({
    ...composeCluster(healthcheck(script), condition),
    follow: { says: [livenessCheck], edit },
  }));
}

/** Replaces the script of a single node's readiness probe or healthcheck. */
function onSingleNodes(script: string, says = readinessCheck): AdviceCase[] {
  const edit = [[JSON.stringify(script), JSON.stringify(readinessCheck)]] as const;
  return [kubernetesNode(probe(exec(script))), composeNode(healthcheck(script))].map((source) => ({
    ...source,
    follow: { says: [says], edit },
  }));
}

const inClusters = (script: string, says = readinessCheck) => [
  ...inKubernetesClusters(exec(script), says),
  ...inComposeClusters(script),
];

const everywhere = (script: string, says = readinessCheck) => [
  ...inClusters(script, says),
  ...onSingleNodes(script, says),
];

/** Lets `leaderlab fix` correct a readiness script wherever it can run. */
const fixedEverywhere = (script: string): AdviceCase[] =>
  [
    kubernetesCluster(probe(exec(script))),
    kubernetesNode(probe(exec(script))),
    composeCluster(healthcheck(script)),
    composeNode(healthcheck(script)),
  ].map((source) => ({ ...source, follow: "fix" }));

/** Replaces the handler of a liveness or startup probe. */
function asLiveness(handler: string, role = "liveness", render = kubernetesCluster): AdviceCase {
  const source = render(`${ready}, ${probe(handler, role)}`);
  const edit = [[probe(handler, role), probe(exec(livenessCheck), role)]] as const;
  const variant = `the ${role} probe of ${source.variant}`;
  return { ...source, variant, follow: { says: [livenessCheck], edit } };
}

const script = (text: string) => ({ variant: "a script", file: "wait-for-lnd.sh", text });
const until = (condition: string) => script(`until ${condition}; do sleep 1; done\n`);
const hook = `lifecycle: {postStart: {${exec("until lncli state | grep -qw LOCKED; do sleep 1; done")}}}`;
const earlyCheck = `${state} | grep -qE 'RPC_ACTIVE|SERVER_ACTIVE'`;
const syncedCheck = `timeout 4 lncli getinfo | grep -q '"synced_to_chain": *true'`;

/** The cases of the rules about probes. */
export const probeCases: AdviceCases = {
  PROBE001: fixedEverywhere(`${state} | jq -r .State | grep -qx SERVER_ACTIVE`),
  PROBE002: inKubernetesClusters(httpGet),
  PROBE003: [
    { ...script(`#!/bin/sh\nset -o pipefail\n${until(readinessCheck).text}`), follow: "fix" },
  ],
  PROBE004: [
    ...everywhere("curl -m 4 -sk https://localhost:8080/v1/state | grep -q SERVER_ACTIVE"),
    asLiveness(exec("curl -m 4 -sk https://localhost:8080/v1/state"), "liveness", kubernetesNode),
  ],
  PROBE005: [
    {
      ...script(
        `${until("lncli state | grep -q LOCKED").text}lncli unlock --stdin </run/password\n`,
      ),
      follow: { says: ["grep -w LOCKED"], edit: [["grep -q", "grep -qw"]] },
    },
  ],
  PROBE006: [asLiveness(exec(readinessCheck))],
  PROBE007: [asLiveness(exec(readinessCheck), "startup")],
  PROBE008: fixedEverywhere(`${state} | grep -q '"state": "SERVER_ACTIVE"'`),
  PROBE009: [
    {
      ...kubernetesCluster(probe(exec(`sleep 6; ${readinessCheck}`))),
      follow: { says: ["do not sleep"], edit: [["sleep 6; ", ""]] },
    },
  ],
  PROBE010: [...inClusters("timeout 4 lncli getinfo"), asLiveness(exec("timeout 4 lncli getinfo"))],
  PROBE011: [
    ...inKubernetesClusters(grpc),
    asLiveness(grpc),
    asLiveness(exec("grpc_health_probe -addr=localhost:10009")),
  ],
  PROBE012: [
    ...inKubernetesClusters(exec(earlyCheck), "only SERVER_ACTIVE"),
    ...onSingleNodes(earlyCheck, "only SERVER_ACTIVE"),
  ],
  PROBE013: [
    ...inKubernetesClusters(tcpSocket),
    {
      ...until("nc -z localhost 10009"),
      follow: { says: [readinessCheck], edit: until(readinessCheck).text },
    },
    {
      ...kubernetesCluster(probe(tcpSocket), {
        spec: `serviceName: lnd, replicas: 3, ${parallel}`,
        objects: [service("clusterIP: None, "), budget("maxUnavailable: 1")],
      }),
      follow: {
        says: [readinessCheck, "remove PodDisruptionBudget lnd", "publishNotReadyAddresses: true"],
        edit: [
          [tcpSocket, exec(readinessCheck)],
          [budget("maxUnavailable: 1"), ""],
          ["clusterIP: None", "clusterIP: None, publishNotReadyAddresses: true"],
        ],
      },
    },
    {
      ...kubernetesCluster(probe(tcpSocket), { kind: "Deployment", spec: "replicas: 3" }),
      follow: {
        says: [readinessCheck, `a StatefulSet with podManagementPolicy: Parallel`],
        edit: kubernetesCluster(ready).text,
      },
    },
    {
      ...kubernetesCluster(probe(tcpSocket), { kind: "Deployment", spec: "replicas: 1" }),
      follow: {
        says: [readinessCheck, "strategy: {type: Recreate}"],
        edit: [
          [tcpSocket, exec(readinessCheck)],
          ["replicas: 1", "replicas: 1, strategy: {type: Recreate}"],
        ],
      },
    },
  ],
  PROBE014: [
    ...everywhere(`${state} | grep -q RPC_ACTIVE`, "SERVER_ACTIVE"),
    asLiveness(exec(`${state} | grep -q RPC_ACTIVE`)),
  ],
  PROBE015: [
    { ...kubernetesCluster("tty: false", { objects: [service()] }), follow: "fix" },
    {
      ...kubernetesCluster("tty: false", { spec: "replicas: 3", objects: [service()] }),
      follow: {
        says: [readinessCheck, "podManagementPolicy: Parallel"],
        edit: kubernetesCluster(ready, { objects: [service()] }).text,
      },
    },
  ],
  PROBE016: [
    {
      ...kubernetesCluster(`${ready}, ${hook}`),
      follow: { says: ["--wallet-unlock-password-file"], edit: [[`, ${hook}`, ""]] },
    },
  ],
  PROBE017: [kubernetesNode, kubernetesCluster].map((render) => ({
    ...render(probe(exec("lncli state | grep -q SERVER_ACTIVE"))),
    follow: { says: [state], edit: [["lncli state", state]] },
  })),
  PROBE018: [
    {
      ...kubernetesNode(probe(tcpSocket), { flags: ["--rpclisten=localhost:10009"] }),
      follow: { says: [readinessCheck], edit: [[tcpSocket, exec(readinessCheck)]] },
    },
    asLiveness(tcpSocket, "liveness", (container) =>
      kubernetesNode(container, { flags: ["--rpclisten=localhost:10009"] }),
    ),
    {
      ...kubernetesNode(probe(exec(readinessCheck)), { flags: ["--rpclisten=localhost:11009"] }),
      variant: "another gRPC port",
      follow: {
        says: ["--rpcserver=localhost:11009"],
        edit: [["lncli state", "lncli --rpcserver=localhost:11009 state"]],
      },
    },
  ],
  PROBE019: [kubernetesCluster(ready), composeNode(healthcheck(readinessCheck))].map((source) => ({
    ...source,
    contract: "synced",
    follow: {
      says: [syncedCheck],
      edit: [[JSON.stringify(readinessCheck), JSON.stringify(syncedCheck)]],
    },
  })),
  PROBE020: [
    ...everywhere(`${state} | grep -q SERVER_READY`),
    asLiveness(exec(`${state} | grep -q SERVER_READY`), "liveness", kubernetesNode),
  ],
  PROBE021: inClusters(`! ${state} | grep -qE 'WAITING|EXISTING|LOCKED|RPC_'`, "SERVER_ACTIVE"),
  PROBE022: onSingleNodes("nc -z -w 4 localhost 10009"),
  PROBE023: [asLiveness(exec(readinessCheck), "liveness", kubernetesNode)],
  PROBE024: [
    {
      ...kubernetesNode("tty: false"),
      follow: { says: [readinessCheck], edit: [["tty: false", ready]] },
    },
    {
      ...composeNode("tty: false", "service_started"),
      follow: { says: [readinessCheck], edit: [["tty: false", healthcheck(readinessCheck)]] },
    },
  ],
};
