import { listProfileOptions, profiles, recommendedReleases } from "@leaderlab/lnd-timing";
import {
  caMount,
  postgresAddress,
  postgresImage,
  postgresTls,
  scriptsMount,
  scriptsVolume,
} from "./fence-objects.ts";
import { type Manifest, onlyIf } from "./manifest.ts";
import { buildProbes } from "./probes.ts";
import { buildPodSecurity, containerSecurity, smallContainer } from "./security.ts";

const bitcoindRpcPorts = {
  mainnet: 8332,
  testnet: 18_332,
  testnet4: 48_332,
  signet: 38_332,
  regtest: 18_443,
};

/** The election's key prefix, on which lnd and its watchdog must agree. */
const electionPrefix = "/lnd/leader/";

const toolsMount = "{ name: tools, mountPath: /tools }";

/** Generates the `spec` of the StatefulSet's pods. */
export function buildPod(manifest: Manifest): string {
  const { grpcPort, restPort, peerPort, contract } = manifest;
  return `      # Time for lnd to shut down, and for its key to leave the election.
      terminationGracePeriodSeconds: 60
${buildPodSecurity("        fsGroup: 65532\n")}      # When a machine fails or is drained, the others must have a standby.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: { matchLabels: { app: lnd } }
      containers:
      - name: lnd
        # lnd maintains only its newest release line. An upgrade cannot be rolled back, so follow docs/guides/upgrade-a-cluster.md.
        image: &image docker.io/lightninglabs/lnd:v${recommendedReleases.lnd}-beta
        ${containerSecurity}
        # A standby needs as much as the leader, because it can take over at any time. A node without channels
        # peaks at about 430 MiB. Raise these to your leader's peak. Reaching a memory limit kills lnd, so none is set.
        resources:
          requests: { cpu: 500m, memory: 1Gi }
        # The watchdog kills lnd when it loses its election key, or is about to.
        command: [bash, /scripts/watchdog.sh, lnd]
        args: &args
${buildFlags(manifest)}        env: &env
${buildVariables(manifest)}        ports:
        - { name: grpc, containerPort: ${grpcPort} }
        - { name: rest, containerPort: ${restPort} }
        - { name: peer, containerPort: ${peerPort} }
        volumeMounts:
        - { name: wallet-password, mountPath: /secrets, readOnly: true }
        - { name: tools, mountPath: /usr/local/bin/etcdctl, subPath: etcdctl, readOnly: true }
${buildSharedMounts(manifest)}${buildProbes(grpcPort, contract)}${buildInitContainers(manifest)}${buildVolumes(manifest)}`;
}

const plainEtcdComment =
  "        # leaderlab-ignore ROUTE015: --no-etcd-tls is for a network that authenticates and encrypts\n";

function buildFlags(manifest: Manifest): string {
  const { network, grpcPort, restPort, peerPort, isFenced, hasEtcdTls } = manifest;
  const database = isFenced
    ? `        # The fence tells the pods apart by their logins. The password is in PGPASSWORD.
        - --db.backend=postgres
        - --db.postgres.dsn=postgres://$(POD_NAME)@$(POSTGRES_ADDRESS)/lnd?${postgresTls}
`
    : "        - --db.backend=etcd\n";
  const etcdTls = hasEtcdTls
    ? ["db.etcd.cert_file=/etcd/tls.crt", "db.etcd.key_file=/etcd/tls.key"]
    : ["db.etcd.disabletls"];
  const timing = listProfileOptions(isFenced ? profiles.withHandover : profiles.withoutHandover);
  const toLines = (flags: readonly string[]) =>
    flags.map((flag) => `        - --${flag}\n`).join("");
  return `        - --bitcoin.${network}
        - --bitcoin.node=bitcoind
        - --bitcoind.rpchost=bitcoind:${bitcoindRpcPorts[network]}
        # Without parentheses, it is lnd that reads these variables, so the process list does not show their values.
        - --bitcoind.rpcuser=$BITCOIND_USER
        - --bitcoind.rpcpass=$BITCOIND_PASSWORD
        - --bitcoind.zmqpubrawblock=tcp://bitcoind:28332
        - --bitcoind.zmqpubrawtx=tcp://bitcoind:28333
        - --rpclisten=0.0.0.0:${grpcPort}
        - --restlisten=0.0.0.0:${restPort}
        - --listen=:${peerPort}
        # Announce the Service lnd-peer in --externalip. Otherwise a channel to a peer that accepts no connections can
        # stay inactive after a failover. With only --externalhosts, lnd would keep announcing its old address too.
        # - --externalip=<external address of lnd-peer>:${peerPort}
        - --tlsextradomain=lnd
        - --wallet-unlock-password-file=/secrets/wallet-password
        - --backupfilepath=/backup/channel.backup
${database}        - --db.etcd.host=etcd:2379
${onlyIf(!hasEtcdTls && network === "mainnet", plainEtcdComment)}${toLines(etcdTls)}        - --cluster.enable-leader-election
        - --cluster.leader-elector=etcd
        - --cluster.etcd-election-prefix=${electionPrefix}
        # Two nodes with the same id would both believe that they lead; a pod's name is unique.
        - --cluster.id=$(POD_NAME)
        # The TTL is the longest wait for a successor after ${isFenced ? "a machine is lost" : "a crash"}. With a shorter one, a briefer
        # outage of etcd gets lnd killed. \`leaderlab timing\` compares other values.
${toLines(timing)}`;
}

function buildVariables({ isFenced, hasEtcdTls }: Manifest): string {
  const scheme = hasEtcdTls ? "https" : "http";
  const endpoints = [0, 1, 2].map((index) => `${scheme}://etcd-${index}.etcd:2379`);
  const handover = `        # Turns on the handover: once lnd is dead, the watchdog revokes its lease. That is safe only with the fence.
        - { name: WATCHDOG_LEASE_FILE, value: /home/lnd/.lnd/watchdog.lease }
`;
  const certificates = `        - { name: ETCDCTL_CACERT, value: /etcd/ca.crt }
        - { name: ETCDCTL_CERT, value: /etcd/tls.crt }
        - { name: ETCDCTL_KEY, value: /etcd/tls.key }
        # lnd has no option for etcd's CA.
        - { name: SSL_CERT_FILE, value: /etcd/ca.crt }
`;
  const passwordComment = `        # Only a fenced cluster has this Secret. If it exists, no second wallet is created in etcd.
`;
  return `        # lnd and lncli keep their files in $HOME/.lnd. The image's own home belongs to root.
        - { name: HOME, value: /home/lnd }
        - name: POD_NAME
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        - name: BITCOIND_USER
          valueFrom: { secretKeyRef: { name: lnd, key: bitcoind-user } }
        - name: BITCOIND_PASSWORD
          valueFrom: { secretKeyRef: { name: lnd, key: bitcoind-password } }
${isFenced ? postgresAddress : passwordComment}        - name: PGPASSWORD
          valueFrom: { secretKeyRef: { name: lnd-postgres, key: password, optional: true } }
        # These two must match lnd's flags.
        - { name: WATCHDOG_ID, value: $(POD_NAME) }
        - { name: WATCHDOG_PREFIX, value: ${electionPrefix} }
${onlyIf(isFenced, handover)}        # List every member of lnd's etcd by its own address, not one Service. The watchdog asks each address
        # separately, so only then can it do without a member that is down, cut off or hung.
        - name: ETCDCTL_ENDPOINTS
          value: ${endpoints.join(",")}
${onlyIf(hasEtcdTls, certificates)}`;
}

/** Generates the mounts that lnd needs both to serve and to create the wallet. */
function buildSharedMounts({ isFenced, hasEtcdTls }: Manifest): string {
  return `        - { name: lnd-dir, mountPath: /home/lnd/.lnd }
        - { name: tls, mountPath: /home/lnd/.lnd/tls.cert, subPath: tls.cert, readOnly: true }
        - { name: tls, mountPath: /home/lnd/.lnd/tls.key, subPath: tls.key, readOnly: true }
        - { name: backup, mountPath: /backup }
        - ${scriptsMount}
${onlyIf(hasEtcdTls, "        - { name: etcd-tls, mountPath: /etcd, readOnly: true }\n")}${onlyIf(isFenced, `        - ${caMount}\n`)}`;
}

function buildInitContainers(manifest: Manifest): string {
  const copy = (name: string, image: string, command: string) => `      - name: ${name}
        image: ${image}
${smallContainer}        command: [${command}]
        volumeMounts: [${toolsMount}]
`;
  const copyLnd = `      # The last init container needs both lnd and psql, and no image has both.
${copy("copy-lnd", "*image", "cp, /bin/lnd, /bin/lncli, /tools/")}`;
  return `      initContainers:
      # The watchdog needs etcdctl, which lnd's image lacks. etcd's image has no cp, so it borrows a static one.
${copy("copy-cp", "docker.io/library/busybox:1.37.0-musl", "cp, /bin/cp, /tools/cp")}${copy(
  "copy-etcdctl",
  `quay.io/coreos/etcd:v${recommendedReleases.etcd}`,
  "/tools/cp, /usr/local/bin/etcdctl, /tools/etcdctl",
)}${onlyIf(manifest.isFenced, copyLnd)}      # Holds lnd back until there is a wallet. \`kubectl logs lnd-0 -c wallet\` says what it is waiting for.
      - name: wallet
        image: ${manifest.isFenced ? postgresImage : "*image"}
${smallContainer}        command: [bash, /scripts/pod-wallet.sh, wait, lnd]
        args: *args
        env: *env
        volumeMounts:
        - ${toolsMount}
        - { name: conf, mountPath: /conf, readOnly: true }
${buildSharedMounts(manifest)}`;
}

function buildVolumes({ isFenced, hasEtcdTls }: Manifest): string {
  const etcdTls = `      - name: etcd-tls
        secret: { secretName: lnd-etcd, optional: true }
`;
  const postgresCa = `      - name: postgres-ca
        secret: { secretName: lnd-postgres, items: [{ key: ca.crt, path: ca.crt }], optional: true }
`;
  return `      volumes:
      - name: lnd-dir
        emptyDir: {}
      - name: tools
        emptyDir: {}
${scriptsVolume}      - name: wallet-password
        secret: { secretName: lnd, items: [{ key: wallet-password, path: wallet-password }] }
      - name: tls
        secret: { secretName: lnd-tls }
      # Your own lnd.conf, if you have one. The flags above override it.
      - name: conf
        secret: { secretName: lnd-conf, optional: true }
${onlyIf(isFenced || hasEtcdTls, "      # Optional only so that the init container `wallet` can start, and say what is missing.\n")}${onlyIf(hasEtcdTls, etcdTls)}${onlyIf(isFenced, postgresCa)}`;
}
