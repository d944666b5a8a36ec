# The readiness probe of lnd's guide, pasted as it is.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: lnd }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      volumes:
        - name: wallet
          secret: { secretName: lnd-wallet }
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.19.3-beta
          args:
            - --bitcoin.regtest
            - --db.backend=etcd
            - --db.etcd.host=etcd:2379
            - --db.etcd.disabletls
            - --cluster.enable-leader-election
            - --restlisten=0.0.0.0:8080
            - --rpclisten=0.0.0.0:10009
            - --wallet-unlock-password-file=/secrets/password
            - --cluster.id=$(POD_NAME)
            - --cluster.leader-elector=etcd
            - --cluster.etcd-election-prefix=cluster-leader
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
          ports:
            - { name: rest, containerPort: 8080 }
            - { name: grpc, containerPort: 10009 }
            - { name: p2p, containerPort: 9735 }
          volumeMounts:
            - { name: wallet, mountPath: /secrets }
          readinessProbe:
            exec:
              command: [
                "/bin/sh",
                "-c",
                "set -e; set -o pipefail; curl -s -k -o - https://localhost:8080/v1/state | jq .'State' | grep -E 'NON_EXISTING|LOCKED|UNLOCKED|RPC_ACTIVE|SERVER_ACTIVE'",
              ]
            periodSeconds: 5
            timeoutSeconds: 5
---
apiVersion: v1
kind: Secret
metadata:
  name: lnd-wallet
stringData: { password: example-password }
---
apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
  selector: { app: lnd }
  ports:
    - { name: rest, port: 8080, targetPort: rest }
    - { name: grpc, port: 10009, targetPort: grpc }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lnd
spec:
  minAvailable: 1
  selector:
    matchLabels: { app: lnd }
