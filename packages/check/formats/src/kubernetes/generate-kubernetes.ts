import { type GenerateOptions, getPeerPort } from "@leaderlab/check-proxies";
import { recommendedProbe, recommendedReleases, statesWithTraffic } from "@leaderlab/lnd-timing";
import { containerSecurity, podSecurity } from "./generate-security.ts";
import {
  buildFencedStorage,
  electionPrefix,
  etcdStorage,
  type StorageYaml,
} from "./generate-storage.ts";

const bitcoindRpcPorts = {
  mainnet: 8332,
  testnet: 18_332,
  testnet4: 48_332,
  signet: 38_332,
  regtest: 18_443,
};

const sharedProcesses = `      # Makes the pod's pause process PID 1. BusyBox's \`timeout\` leaves an orphan after every probe, and lnd reaps none.
      shareProcessNamespace: true
`;

interface Ports {
  readonly grpcPort: number;
  readonly restPort: number;
  readonly peerPort: number;
}

/** Generates a StatefulSet of lnd nodes with standby-safe probes, and its Services. */
export function generateKubernetes({
  nodes,
  contract,
  network = "mainnet",
  fence,
}: GenerateOptions): string {
  const [first] = nodes;
  const { grpcPort = 10_009, restPort = 8080 } = first ?? {};
  const ports = { grpcPort, restPort, peerPort: getPeerPort(first ?? {}) };
  const storage = fence === undefined ? etcdStorage : buildFencedStorage(fence, nodes.length);
  return `# A leader-elected lnd cluster on ${network}. It needs an etcd and a bitcoind, at the addresses below, and two Secrets:
#   kubectl create secret generic lnd --from-literal=wallet-password=… --from-literal=bitcoind-user=… \\
#     --from-literal=bitcoind-password=…
# All pods share one TLS certificate, so that clients keep trusting lnd after a failover or a restart:
#   openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=lnd \\
#     -addext subjectAltName=DNS:lnd,DNS:localhost,IP:127.0.0.1 -keyout tls.key -out tls.cert
#   kubectl create secret generic lnd-tls --from-file=tls.cert --from-file=tls.key
# At the first start there is no wallet. Create it once, in the pod that says NON_EXISTING, with the same password:
#   kubectl exec -it lnd-0 -- lncli --network=${network} --rpcserver=localhost:${grpcPort} create
# Then remove --wallet-unlock-allow-create below, apply this file again, and replace the pods as follows.
${storage.replacementComment}# The pods have no persistent disk, so their channel.backup is lost with them. After each new channel, export a backup
# through the Service lnd, and store it outside the cluster: lncli exportchanbackup --all --output_file FILE
${storage.header}# \`leaderlab drill\` refuses mainnet, so rehearse with \`leaderlab generate kubernetes${fence === undefined ? "" : " --fence"} --bitcoin-network signet\`.
#
${buildServices(ports)}---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd-nodes
  replicas: ${nodes.length}
  selector:
    matchLabels: { app: lnd }
  # A standby is never ready, so pods must not wait for each other.
  podManagementPolicy: Parallel
  # A rolling update would wait forever for a standby to be ready.
  updateStrategy: { type: OnDelete }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      # Time for lnd to shut down, and for its key to leave the election.
      terminationGracePeriodSeconds: 60
${podSecurity}${fence === undefined ? sharedProcesses : ""}      # When a machine fails or is drained, the others must have a standby.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: { matchLabels: { app: lnd } }
${buildContainer(ports, network, storage)}${buildProbes(grpcPort, contract, fence !== undefined)}      volumes:
      - name: lnd-dir
        emptyDir: {}
      - name: wallet-password
        secret: { secretName: lnd, items: [{ key: wallet-password, path: wallet-password }] }
      - name: tls
        secret: { secretName: lnd-tls }
${storage.volumes ?? ""}${storage.objects ?? ""}`;
}

function buildServices({ grpcPort, restPort, peerPort }: Ports): string {
  const apiPorts = `  - { name: grpc, port: ${grpcPort}, targetPort: grpc }
  - { name: rest, port: ${restPort}, targetPort: rest }`;
  const service = (name: string, extra: string, ports: string) => `apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
${extra}  selector: { app: lnd }
  ports:
${ports}
`;
  return `# The Service \`lnd\` points to the pod that is ready, which is the leader.
# A Service does not close connections to a pod that is no longer ready, and two pods may be ready after a partition.
# \`leaderlab proxy\` as a sidecar of clients closes them, and uses only one pod.
${service("lnd", "", apiPorts)}---
# Gives each pod a DNS name, standbys included.
${service("lnd-nodes", "  clusterIP: None\n  publishNotReadyAddresses: true\n", apiPorts)}---
# The leader's public address for peers. It is a separate Service, so that gRPC and REST stay private.
# Connections to a former leader close when it exits, or when the liveness probe kills it. If its whole machine
# hangs, peers notice only when their pings time out.
${service("lnd-peer", "  type: LoadBalancer\n", `  - { name: peer, port: ${peerPort}, targetPort: peer }`)}`;
}

function buildContainer(
  { grpcPort, restPort, peerPort }: Ports,
  network: keyof typeof bitcoindRpcPorts,
  storage: StorageYaml,
): string {
  return `${storage.initContainers ?? ""}      containers:
      - name: lnd
        # In a running cluster, a new release cannot be rolled back. Follow docs/guides/upgrade-a-cluster.md.
        image: docker.io/lightninglabs/lnd:v${recommendedReleases.lnd}-beta
        ${containerSecurity}
        # A standby needs as much as the leader, because it can take over at any time. A node without channels
        # peaks at about 430 MiB. Raise these to your leader's peak. Reaching a memory limit kills lnd, so none is set.
        resources:
          requests: { cpu: 500m, memory: 1Gi }
${storage.command ?? ""}        args:
        - --bitcoin.${network}
        - --bitcoin.node=bitcoind
        - --bitcoind.rpchost=bitcoind:${bitcoindRpcPorts[network]}
        - --bitcoind.rpcuser=$(BITCOIND_USER)
        - --bitcoind.rpcpass=$(BITCOIND_PASSWORD)
        - --bitcoind.zmqpubrawblock=tcp://bitcoind:28332
        - --bitcoind.zmqpubrawtx=tcp://bitcoind:28333
        - --rpclisten=0.0.0.0:${grpcPort}
        - --restlisten=0.0.0.0:${restPort}
        - --listen=:${peerPort}
        # Announce the Service lnd-peer in --externalip. Otherwise a channel to a peer that accepts no connections can
        # stay inactive after a failover. With only --externalhosts, lnd would keep announcing its old address too.
        # - --externalip=<external address of lnd-peer>:${peerPort}
        - --tlsextradomain=lnd
${storage.flags}        - --db.etcd.host=etcd:2379
        - --db.etcd.disabletls
        - --cluster.enable-leader-election
        - --cluster.leader-elector=etcd
        - --cluster.etcd-election-prefix=${electionPrefix}
${storage.timing}        # Two nodes with the same id would both believe that they lead; a pod's name is unique.
        - --cluster.id=$(POD_NAME)
        - --wallet-unlock-password-file=/secrets/wallet-password
        # Remove this flag as soon as the wallet exists. Whenever lnd finds no wallet, it lets anyone who reaches gRPC
        # or REST create one from their own seed.
        - --wallet-unlock-allow-create
        env:
        # lnd and lncli keep their files in $HOME/.lnd. The image's own home belongs to root.
        - { name: HOME, value: /home/lnd }
        - name: POD_NAME
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        - name: BITCOIND_USER
          valueFrom: { secretKeyRef: { name: lnd, key: bitcoind-user } }
        - name: BITCOIND_PASSWORD
          valueFrom: { secretKeyRef: { name: lnd, key: bitcoind-password } }
${storage.env ?? ""}        ports:
        - { name: grpc, containerPort: ${grpcPort} }
        - { name: rest, containerPort: ${restPort} }
        - { name: peer, containerPort: ${peerPort} }
        volumeMounts:
        - { name: wallet-password, mountPath: /secrets, readOnly: true }
        - { name: lnd-dir, mountPath: /home/lnd/.lnd }
        # lnd and lncli look for the certificate here by default.
        - { name: tls, mountPath: /home/lnd/.lnd/tls.cert, subPath: tls.cert, readOnly: true }
        - { name: tls, mountPath: /home/lnd/.lnd/tls.key, subPath: tls.key, readOnly: true }
${storage.mounts ?? ""}`;
}

/** Generates the probes. Readiness checks lnd's state, and liveness only checks that it responds. */
function buildProbes(
  grpcPort: number,
  contract: GenerateOptions["contract"],
  hasWatchdog: boolean,
): string {
  const { limitSeconds, timings } = recommendedProbe;
  const pattern =
    contract === "serving" ? "SERVER_ACTIVE" : `(${statesWithTraffic(contract).join("|")})`;
  const checkResponds = `          exec:
            command:
            - /bin/sh
            - -c
            - |
              timeout ${limitSeconds} lncli --rpcserver=localhost:${grpcPort} state | grep -q '"state"'
`;
  const reaper = hasWatchdog
    ? ", as the watchdog does. If lnd is PID 1, set shareProcessNamespace: true."
    : ". lnd does not, so copy these probes only together with shareProcessNamespace.";
  const startupProbe = `        # While etcd is down, the watchdog waits without starting lnd. This probe holds off the liveness probe for an
        # hour. The kubelet resets its backoff after 10 minutes, so a restart after that hour is immediate.
        startupProbe:
${checkResponds}          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 720
`;
  return `        # \`timeout\` needs a PID 1 that reaps orphans${reaper}
        # The image has lncli, and no curl since 0.21; \`state\` needs neither macaroon nor wallet. Its JSON has one or two spaces
        # after the colon, and UNLOCKED contains LOCKED, hence the pattern.
        readinessProbe:
          exec:
            command:
            - /bin/sh
            - -c
            - |
              timeout ${limitSeconds} lncli --rpcserver=localhost:${grpcPort} state | grep -qE '"state": *"${pattern}"'
          periodSeconds: ${timings.periodMs / 1000}
          timeoutSeconds: ${timings.timeoutMs / 1000}
          failureThreshold: ${timings.failureThreshold}
${hasWatchdog ? startupProbe : ""}        # Checks only whether lnd responds. A standby does, and may wait for weeks; a restart would not make it lead.
        livenessProbe:
${checkResponds}          initialDelaySeconds: 30
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 6
          # A frozen leader ignores SIGTERM. Kill it soon, and with it its connections.
          terminationGracePeriodSeconds: 30
`;
}
