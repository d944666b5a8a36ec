/** A replacement of the first occurrence of a string. */
export type TextEdit = readonly [from: string, to: string];

/** Applies replacements to a text. Throws if one of them finds nothing. */
export function applyTextEdits(text: string, edits: readonly TextEdit[]): string {
  return edits.reduce((edited, [from, to]) => {
    if (!edited.includes(from)) throw new Error(`the text has no ${from}`);
    return edited.replace(from, () => to);
  }, text);
}

/** A cluster on Kubernetes with a sound route, and the etcd and Postgres that it uses. */
export const soundManifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd, namespace: pay}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  template:
    metadata: {labels: {app: lnd}}
    spec:
      shareProcessNamespace: true
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.20.0-beta
          args:
            - --bitcoin.signet
            - --bitcoin.node=neutrino
            - --rpclisten=0.0.0.0:10009
            - --db.backend=postgres
            - --db.postgres.dsn=postgres://$(POD):hunter2hunter2@pg:5432/lnd?sslmode=disable
            - --db.etcd.host=etcd:2379
            - --db.etcd.disabletls
            - --cluster.enable-leader-election
            - --cluster.etcd-election-prefix=leader
            - --cluster.id=$(POD)
            - --wallet-unlock-password-file=/wallet/password
            - --tlscertpath=/tls/tls.crt
            - --tlskeypath=/tls/tls.key
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          readinessProbe:
            exec: {command: [sh, -c, "timeout 4 lncli --tlscertpath=/tls/tls.crt state | grep -q SERVER_ACTIVE"]}
            timeoutSeconds: 5
          volumeMounts:
            - {name: wallet, mountPath: /wallet}
            - {name: tls, mountPath: /tls}
      volumes:
        - {name: wallet, secret: {secretName: lnd-wallet}}
        - {name: tls, secret: {secretName: lnd-tls}}
---
{apiVersion: v1, kind: Service, metadata: {name: lnd, namespace: pay}, spec: {selector: {app: lnd}, ports: [{port: 10009}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: lnd-wallet, namespace: pay}, stringData: {password: correct-horse}}
---
{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: lnd}, spec: {secretName: lnd-tls, dnsNames: [lnd.pay.svc, localhost]}}
---
{apiVersion: v1, kind: Service, metadata: {name: etcd, namespace: pay}, spec: {selector: {app: etcd}, ports: [{port: 2379, targetPort: client}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: etcd, namespace: pay}
spec:
  replicas: 1
  template:
    metadata: {labels: {app: etcd}}
    spec:
      containers:
        - name: etcd
          image: quay.io/coreos/etcd:v3.5.17
          command: [etcd, --listen-client-urls=http://0.0.0.0:2379, --advertise-client-urls=http://etcd:2379]
          ports: [{name: client, containerPort: 2379}]
---
{apiVersion: v1, kind: Service, metadata: {name: pg, namespace: pay}, spec: {selector: {app: pg}, ports: [{port: 5432}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pg, namespace: pay}
spec:
  template:
    metadata: {labels: {app: pg}}
    spec: {containers: [{name: pg, image: "postgres:17", env: [{name: POSTGRES_DB, value: lnd}]}]}
`;

const composeNode = (number: number) => `  lnd${number}:
    image: lightninglabs/lnd:v0.20.0-beta
    restart: always
    volumes: ["./tls:/tls:ro", "data${number}:/root/.lnd"]
    secrets: [password]
    command: >
      --bitcoin.signet --bitcoin.node=neutrino --rpclisten=0.0.0.0:10009
      --db.backend=etcd --db.etcd.namespace=lnd --db.etcd.host=etcd${number}:2379 --db.etcd.disabletls
      --cluster.enable-leader-election --cluster.id=lnd${number}
      --wallet-unlock-password-file=/run/secrets/password --tlscertpath=/tls/tls.cert --tlskeypath=/tls/tls.key
`;

const etcdMember = (number: number) => `  etcd${number}:
    image: quay.io/coreos/etcd:v3.5.17
    environment:
      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
      ETCD_INITIAL_CLUSTER: a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380
`;

/** A cluster in Compose whose nodes each use their own member of one etcd cluster. */
export const soundCompose = `secrets: {password: {file: ./password.txt}}
services:
${[1, 2, 3].map(composeNode).join("")}${[1, 2, 3].map(etcdMember).join("")}`;
