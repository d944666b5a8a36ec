apiVersion: v1
kind: Service
metadata: {name: lnd}
spec:
  selector: {app: lnd}
  ports:
  - {name: grpc, port: 10009}
  - {name: rest, port: 8080}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec:
  replicas: 2
  selector:
    matchLabels: {app: lnd}
  serviceName: lnd-nodes
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  template:
    metadata:
      labels: {app: lnd}
    spec:
      automountServiceAccountToken: false
      containers:
      - name: lnd
        image: lightninglabs/lnd:v0.21.0-beta
        args: [--bitcoin.regtest, --bitcoin.node=neutrino, --noseedbackup, '--rpclisten=0.0.0.0:10009', '--restlisten=0.0.0.0:8080', --db.backend=etcd, '--db.etcd.host=etcd:2379', --db.etcd.disabletls,
          --cluster.enable-leader-election, --cluster.leader-session-ttl=40, --healthcheck.leader.interval=10s, --cluster.id=$(POD_NAME)]
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef: {fieldPath: metadata.name}
        volumeMounts:
        - {name: tls, mountPath: /root/.lnd/tls.cert, subPath: tls.cert}
        - {name: tls, mountPath: /root/.lnd/tls.key, subPath: tls.key}
        readinessProbe:
          exec:
            command: [/bin/sh, -c, lncli state | grep -q SERVER_ACTIVE]
          periodSeconds: 10
          timeoutSeconds: 8
        lifecycle:
          preStop:
            exec:
              command: [/bin/sh, -c, sleep 60]
      volumes:
      - name: tls
        secret: {secretName: lnd-tls}
