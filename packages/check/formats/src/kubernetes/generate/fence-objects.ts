import { buildPodSecurity, smallContainer } from "./security.ts";

// The StatefulSet and the Job share these pieces of YAML.
export const postgresImage = "docker.io/library/postgres:17-alpine";
export const postgresTls = "sslmode=verify-full&sslrootcert=/postgres/ca.crt";
export const postgresAddress = `        - name: POSTGRES_ADDRESS
          valueFrom: { configMapKeyRef: { name: lnd-settings, key: postgres-address } }
`;
export const caMount = "{ name: postgres-ca, mountPath: /postgres, readOnly: true }";
export const scriptsMount = "{ name: scripts, mountPath: /scripts, readOnly: true }";
export const scriptsVolume = `      - name: scripts
        configMap: { name: lnd-scripts }
`;

/** The script with which the Job creates the pods' logins. */
export const loginsSql = `\\getenv password POD_PASSWORD
-- This is one transaction, so no pod can log in before it is fenced. An existing login keeps its password.
BEGIN;
CREATE TEMP TABLE pods AS SELECT quote_ident('lnd-' || n) AS login FROM generate_series(0, :replicas - 1) AS n;
SELECT format('CREATE USER %s PASSWORD %L', login, :'password') FROM pods WHERE to_regrole(login) IS NULL \\gexec
SELECT lnd_fence.add_node(login::regrole) FROM pods;
COMMIT;
TABLE lnd_fence.status;
`;

/** Returns the ConfigMap with Postgres's address and the number of logins to create. */
export function buildSettings(replicas: number): string {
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

/** Returns the Job that installs the fence and creates the logins. */
export function buildFenceJob(): string {
  return `# Installs the fence, and creates a login for each pod. The pods wait for that.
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
${buildPodSecurity()}      containers:
      - name: psql
        image: ${postgresImage}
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
      - name: postgres-ca
        secret: { secretName: lnd-postgres, items: [{ key: ca.crt, path: ca.crt }] }
${scriptsVolume}`;
}
