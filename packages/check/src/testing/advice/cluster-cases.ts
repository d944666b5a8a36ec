import { type AdviceCase, type AdviceCases, sampleFile } from "./advice-case.ts";
import {
  budget,
  composeCluster,
  composeNode,
  exec,
  healthcheck,
  kubernetesCluster,
  probe,
  readinessCheck,
  service,
} from "./deployments.ts";

const ready = probe(exec(readinessCheck));
const healthy = healthcheck(readinessCheck);
const election = "--cluster.enable-leader-election";
const withFlag = (source: Omit<AdviceCase, "follow">, flag: string) => ({
  ...source,
  text: source.text.replaceAll(`"${election}"`, `"${election}","${flag}"`),
});
const conf = (...lines: readonly string[]) => ({
  variant: "lnd.conf",
  file: "lnd.conf",
  text: ["cluster.enable-leader-election=true", "cluster.id=a", ...lines, ""].join("\n"),
});

/** The cases of the rules about the election's timings. */
export const timeCases: AdviceCases = {
  TIME001: [
    { ...conf("cluster.leader-session-ttl=30"), follow: "fix" },
    { ...withFlag(composeCluster(healthy), "--cluster.leader-session-ttl=30"), follow: "fix" },
    {
      variant: "an old image",
      file: "compose.yaml",
      text: composeCluster(healthy).text.replaceAll("v0.21.0", "v0.17.0"),
      follow: { says: ["0.18.3"], edit: [["v0.17.0", "v0.18.3"]] },
    },
  ],
  TIME002: [
    {
      ...sampleFile("lnd-no-id.conf"),
      follow: { says: ["its own cluster.id"], edit: [["=1", "=1\ncluster.id=lnd-1"]] },
    },
    {
      ...withFlag(kubernetesCluster(ready), "--cluster.id=lnd"),
      follow: { says: ["leave it out"], edit: kubernetesCluster(ready).text },
    },
  ],
  TIME003: [
    {
      ...conf("db.backend=postgres", "cluster.leader-session-ttl=90"),
      follow: { says: ["cluster.leader-session-ttl=180"], edit: [["=90", "=180"]] },
    },
  ],
  TIME004: [
    {
      ...conf("cluster.leader-session-ttl=180"),
      follow: { says: ["cluster.leader-session-ttl=192"], edit: [["=180", "=192"]] },
    },
  ],
};

const cluster = (spec: string, kind = "StatefulSet") => kubernetesCluster(ready, { kind, spec });
const withObject = (object: string) => kubernetesCluster(ready, { objects: [object] });
const toStatefulSet = {
  says: ["a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}"],
  edit: kubernetesCluster(ready).text,
};
const leavesLeader = cluster(
  "replicas: 3, strategy: {rollingUpdate: {maxUnavailable: 2}}",
  "Deployment",
);
const readyStandbys = sampleFile("k8s-leader-proxy-in-each-pod.yaml");
const withBudget = (field: string): AdviceCase => ({
  ...withObject(budget(field)),
  variant: `a budget with ${field}`,
  follow: "fix",
});

/** The cases of the rules about rollouts. */
export const rolloutCases: AdviceCases = {
  ROLLOUT001: [{ ...cluster("replicas: 3"), follow: "fix" }],
  ROLLOUT002: [
    { ...cluster("replicas: 3"), follow: "fix" },
    { ...cluster("replicas: 1", "Deployment"), follow: "fix" },
    { ...cluster("replicas: 3", "Deployment"), follow: toStatefulSet },
  ],
  ROLLOUT003: [{ ...leavesLeader, follow: toStatefulSet }],
  ROLLOUT004: [
    { ...cluster("replicas: 3, strategy: {type: Recreate}", "Deployment"), follow: toStatefulSet },
    {
      ...readyStandbys,
      text: readyStandbys.text.replace(election, `${election}, --cluster.leader-session-ttl=300`),
      variant: "ready standbys with a long session TTL",
      follow: {
        says: ["the session TTL plus 10"],
        edit: [["minReadySeconds: 100", "minReadySeconds: 310"]],
      },
    },
  ],
  ROLLOUT005: [withBudget("maxUnavailable: 1"), withBudget("minAvailable: 1")],
  ROLLOUT006: [{ ...withObject(service("publishNotReadyAddresses: true, ")), follow: "fix" }],
  ROLLOUT007: [{ ...sampleFile("k8s-standbys-without-names.yaml"), follow: "fix" }],
  ROLLOUT008: [{ ...leavesLeader, follow: toStatefulSet }],
};

const waitLoop = JSON.stringify(`until ${readinessCheck}; do sleep 1; done`);
const waiter = `{name: wait, image: lightninglabs/lnd, command: [sh, -c, ${waitLoop}]}`;
const startPost = sampleFile("lnd-start-post.service");

/** The cases of the rules about how nodes start. */
export const startCases: AdviceCases = {
  START001: [{ ...sampleFile("compose-lost-variable.yml"), follow: "fix" }],
  START002: [
    {
      ...composeNode("tty: false"),
      follow: { says: [readinessCheck], edit: [["tty: false", healthy]] },
    },
    {
      ...composeCluster("tty: false", "service_healthy"),
      follow: { says: ["service_started"], edit: [["service_healthy", "service_started"]] },
    },
  ],
  START003: [
    {
      ...composeCluster(healthy, "service_healthy"),
      follow: { says: ["service_started"], edit: [["service_healthy", "service_started"]] },
    },
  ],
  START004: [
    {
      ...sampleFile("lnd-notify.service"),
      follow: { says: ["TimeoutStartSec=infinity"], edit: [["10min", "infinity"]] },
    },
    {
      ...sampleFile("lnd-watchdog.service"),
      follow: { says: ["Remove WatchdogSec"], edit: [["WatchdogSec=2min\n", ""]] },
    },
    {
      ...startPost,
      follow: {
        says: ["Remove the ExecStartPost"],
        edit: startPost.text.replace(/ExecStartPost.*\n/, ""),
      },
    },
  ],
  START005: [
    { ...startPost, follow: { says: ["Restart=always"], edit: [["on-failure", "always"]] } },
    {
      variant: "Compose",
      file: "compose.yaml",
      text: composeCluster(healthy).text.replaceAll("always", "on-failure"),
      follow: { says: ["restart: unless-stopped"], edit: [["on-failure", "unless-stopped"]] },
    },
  ],
  START006: [
    {
      ...sampleFile("lnd-misspelt.conf"),
      follow: { says: ["sample-lnd.conf"], edit: [["certfile", "cert_file"]] },
    },
  ],
  START007: [
    {
      ...kubernetesCluster(ready, { pod: `initContainers: [${waiter}], ` }),
      follow: {
        says: ["an ordinary container of the pod"],
        edit: [
          [`initContainers: [${waiter}], `, ""],
          ["containers: [", `containers: [${waiter},`],
        ],
      },
    },
  ],
  START008: [
    {
      ...kubernetesCluster(`${ready}, command: [sh, -c, 'lnd "$@" | tee lnd.log', sh]`),
      follow: { says: ["exec"], edit: [['lnd "$@" | tee lnd.log', 'exec lnd "$@"']] },
    },
  ],
};
