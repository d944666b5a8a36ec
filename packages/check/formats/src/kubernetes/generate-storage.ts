import type { FenceFiles } from "@leaderlab/check-proxies";
import {
  listProfileOptions,
  type Profile,
  profiles,
  recommendedReleases,
  safeguardCaveat,
} from "@leaderlab/lnd-timing";
import { containerSecurity, podSecurity } from "./generate-security.ts";

/** The pieces of a generated manifest that depend on where lnd keeps its data. Each is whole lines of YAML. */
export interface StorageYaml {
  readonly header: string;
  readonly flags: string;
  readonly replacementComment: string;
  readonly timing: string;
  readonly initContainers?: string;
  readonly command?: string;
  readonly env?: string;
  readonly mounts?: string;
  readonly volumes?: string;
  readonly objects?: string;
}

/** The election's key prefix, on which lnd and its watchdog must agree. */
export const electionPrefix = "/lnd/leader/";

const toFlagLines = (profile: Profile) =>
  listProfileOptions(profile)
    .map((option) => `        - --${option}\n`)
    .join("");

/** Keeps the data in etcd, without safeguards. */
export const etcdStorage: StorageYaml = {
  header: `# This cluster keeps its data in etcd, so it is unfenced: an old leader that comes back can corrupt a channel. For a
# new cluster, use \`leaderlab generate kubernetes --fence\` instead.
# Note that ${safeguardCaveat}.
`,
  flags: `        # etcd needs --max-txn-ops=16384, --max-request-bytes=104857600 and --auto-compaction-retention=1h. By default
        # it keeps every old value, and once it holds 2 GiB, it refuses lnd's writes and any new node's lease.
        # Remove disabletls if etcd uses TLS. lnd has no option for etcd's CA, so mount a private one, and name its
        # file in the variable SSL_CERT_FILE.
        - --db.backend=etcd
`,
  replacementComment: `# After a change, delete the standbys' pods, and 3 minutes later the leader's: until then the old standbys' keys in
# the election queue would delay the next leader. For the same reason, leave 3 minutes between drains of machines.
`,
  timing: `        # With lnd's defaults, a leader that loses etcd can serve next to its successor for over a minute. With these
        # values it is shutting down by then, but with channels that can hang: kill it before you repair the network.
        # The cost: failover after a crash takes up to 3 minutes instead of 1.5, and a short etcd outage is a third more
        # likely to restart the leader. \`leaderlab timing\` compares other values.
${toFlagLines(profiles.withoutHandover)}`,
};

const postgresTls = "sslmode=verify-full&sslrootcert=/postgres/ca.crt";
const postgresAddress = `        - name: POSTGRES_ADDRESS
          valueFrom: { configMapKeyRef: { name: lnd-settings, key: postgres-address } }
`;
const smallContainer = `        ${containerSecurity}
        resources: { requests: { cpu: 10m, memory: 32Mi } }
`;
const busyboxImage = "docker.io/library/busybox:1.37.0-musl";
const caMount = "{ name: postgres-ca, mountPath: /postgres, readOnly: true }";
const scriptsMount = "{ name: scripts, mountPath: /scripts, readOnly: true }";
const sharedVolumes = `      - name: postgres-ca
        secret: { secretName: lnd-postgres, items: [{ key: ca.crt, path: ca.crt }] }
      - name: scripts
        configMap: { name: lnd-scripts }
`;

const fencedHeader = `# The data is in Postgres 15 or newer, which needs TLS, an empty database \`lnd\`, and two more Secrets:
#   kubectl create secret generic lnd-postgres --from-literal=password=… --from-file=ca.crt
#   kubectl create secret generic lnd-postgres-admin --from-literal=user=… --from-literal=password=…
# The first has a new password for the pods' logins, and Postgres's CA. The second is a superuser, for the Job lnd-fence.
# Before lnd first starts, set max_pred_locks_per_transaction to 1024 in Postgres, and restart it.
# lnd also reads your own lnd.conf from a Secret, which applying this file never changes. The flags below override it.
#   kubectl create secret generic lnd-conf --from-file=lnd.conf
# For an empty database, put db.use-native-sql=true into it, under [db]. Otherwise a failover on mainnet can take minutes.
# Never add that line for a database that has a wallet: it starts a one-way migration. See docs/guides/native-sql.md.
# A restart of Postgres during payments can close channels, so scale the StatefulSet to 0 for Postgres's maintenance.
# Any Postgres replica that can be promoted must be synchronous, which is not the default in CloudNativePG or Patroni.
# After a lost commit, lnd can publish an old channel state, and the peer can then take all of that channel's funds.
# Set Postgres's address in the ConfigMap lnd-settings, and list every etcd member in ETCDCTL_ENDPOINTS.
# Never force the deletion of a pod that may still run: its replacement has the same login, so the fence admits both.
# Note that ${safeguardCaveat}.
`;

/** Keeps the data in Postgres behind the fence, and runs lnd under the watchdog. */
export function buildFencedStorage(files: FenceFiles, replicas: number): StorageYaml {
  return {
    header: fencedHeader,
    flags: `        # The fence tells the pods apart by their logins. The password is in PGPASSWORD.
        - --db.backend=postgres
        - --db.postgres.dsn=postgres://$(POD_NAME)@$(POSTGRES_ADDRESS)/lnd?${postgresTls}
        # etcd holds only the election. For TLS, remove disabletls, use https in ETCDCTL_ENDPOINTS, and name a private
        # CA's file in the variables SSL_CERT_FILE and ETCDCTL_CACERT.
`,
    replacementComment: `# After a change, delete the standbys' pods. Once the new ones log \`watchdog: following\`, delete the leader's.
`,
    timing: `        # The TTL is the longest wait for a successor after a machine is lost. With a shorter one, a briefer outage of
        # etcd gets lnd killed. \`leaderlab timing\` compares other values.
${toFlagLines(profiles.withHandover)}`,
    initContainers: `      # The watchdog needs etcdctl, which lnd's image lacks. etcd's image has no cp, so it borrows a static one.
      initContainers:
      - name: copy-cp
        image: ${busyboxImage}
${smallContainer}        command: [cp, /bin/cp, /tools/cp]
        volumeMounts: [{ name: tools, mountPath: /tools }]
      - name: copy-etcdctl
        image: quay.io/coreos/etcd:v${recommendedReleases.etcd}
${smallContainer}        command: [/tools/cp, /usr/local/bin/etcdctl, /tools/etcdctl]
        volumeMounts: [{ name: tools, mountPath: /tools }]
      # Without the Secret lnd-conf, this link leads nowhere, which lnd accepts. It would refuse such a --configfile.
      - name: link-conf
        image: ${busyboxImage}
${smallContainer}        command: [ln, -sf, /conf/lnd.conf, /home/lnd/.lnd/lnd.conf]
        volumeMounts: [{ name: lnd-dir, mountPath: /home/lnd/.lnd }]
`,
    command: `        # The watchdog kills lnd when it loses its election key, or is about to.
        command: [bash, /scripts/watchdog.sh, lnd]
`,
    env: `${postgresAddress}        - name: PGPASSWORD
          valueFrom: { secretKeyRef: { name: lnd-postgres, key: password } }
        # These two must match lnd's flags.
        - { name: WATCHDOG_ID, value: $(POD_NAME) }
        - { name: WATCHDOG_PREFIX, value: ${electionPrefix} }
        # Turns on the handover: once lnd is dead, the watchdog revokes its lease. That is safe only with the fence.
        - { name: WATCHDOG_LEASE_FILE, value: /home/lnd/.lnd/watchdog.lease }
        # List every member of lnd's etcd by its own address, not one Service. The watchdog asks each address
        # separately, so only then can it do without a member that is down, cut off or hung.
        - name: ETCDCTL_ENDPOINTS
          value: http://etcd-0.etcd:2379,http://etcd-1.etcd:2379,http://etcd-2.etcd:2379
`,
    mounts: `        - ${caMount}
        - ${scriptsMount}
        - { name: conf, mountPath: /conf, readOnly: true }
        - { name: tools, mountPath: /usr/local/bin/etcdctl, subPath: etcdctl, readOnly: true }
`,
    volumes: `${sharedVolumes}      - name: conf
        secret: { secretName: lnd-conf, optional: true }
      - name: tools
        emptyDir: {}
`,
    objects: `---\n${buildSettings(replicas)}---\n${buildFenceJob()}---\n${buildScripts(files)}`,
  };
}

function buildSettings(replicas: number): string {
  return `# A Job's template is immutable, so the values that you edit are here. A container reads them each time it starts.
apiVersion: v1
kind: ConfigMap
metadata:
  name: lnd-settings
data:
  # The primary's address. Postgres's certificate must include this host name.
  postgres-address: postgres:5432
  # The number of logins to create. Keep it equal to the StatefulSet's replicas.
  replicas: "${replicas}"
`;
}

function buildFenceJob(): string {
  return `# Installs the fence, and creates a login for each pod. Until then, a pod that is elected exits.
# To run it again, which is safe while lnd runs: kubectl delete job lnd-fence --ignore-not-found, then apply this file.
apiVersion: batch/v1
kind: Job
metadata:
  name: lnd-fence
spec:
  # It retries in one pod until it succeeds, so \`kubectl logs job/lnd-fence\` shows an error for as long as it lasts.
  backoffLimit: 2147483647
  ttlSecondsAfterFinished: 600
  template:
    spec:
      restartPolicy: OnFailure
${podSecurity}      containers:
      - name: psql
        image: docker.io/library/postgres:17-alpine
${smallContainer}        command:
        - psql
        - --dbname=postgres://$(POSTGRES_ADDRESS)/lnd?${postgresTls}
        - --set=ON_ERROR_STOP=1
        - --set=replicas=$(REPLICAS)
        - --file=/scripts/fence.sql
        - --file=/scripts/logins.sql
        env:
${postgresAddress}        - name: REPLICAS
          valueFrom: { configMapKeyRef: { name: lnd-settings, key: replicas } }
        - name: PGUSER
          valueFrom: { secretKeyRef: { name: lnd-postgres-admin, key: user } }
        - name: PGPASSWORD
          valueFrom: { secretKeyRef: { name: lnd-postgres-admin, key: password } }
        - name: POD_PASSWORD
          valueFrom: { secretKeyRef: { name: lnd-postgres, key: password } }
        volumeMounts:
        - ${caMount}
        - ${scriptsMount}
      volumes:
${sharedVolumes}`;
}

function buildScripts({ sql, watchdog }: FenceFiles): string {
  const indent = (text: string) => text.trimEnd().replace(/^(?=.)/gm, "    ");
  return `apiVersion: v1
kind: ConfigMap
metadata:
  name: lnd-scripts
data:
  logins.sql: |
    \\getenv password POD_PASSWORD
    -- This is one transaction, so no pod can log in before it is fenced. An existing login keeps its password.
    BEGIN;
    CREATE TEMP TABLE pods AS SELECT quote_ident('lnd-' || n) AS login FROM generate_series(0, :replicas - 1) AS n;
    SELECT format('CREATE USER %s PASSWORD %L', login, :'password') FROM pods WHERE to_regrole(login) IS NULL \\gexec
    SELECT lnd_fence.add_node(login::regrole) FROM pods;
    COMMIT;
    TABLE lnd_fence.status;
  watchdog.sh: |
${indent(watchdog)}
  fence.sql: |
${indent(sql)}
`;
}
