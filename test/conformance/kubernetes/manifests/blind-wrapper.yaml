# A start script without exec, and a probe that only excludes standbys.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  selector:
    matchLabels: { app: lnd }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      terminationGracePeriodSeconds: 15
      volumes:
        - name: wallet
          secret: { secretName: lnd-wallet }
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.19.3-beta
          command: [/bin/bash, -c]
          args:
            - |
              set -euo pipefail
              lnd \
                --bitcoin.regtest \
                --db.backend=etcd \
                --db.etcd.host=etcd:2379 \
                --db.etcd.disabletls \
                --cluster.enable-leader-election \
                --restlisten=0.0.0.0:8080 \
                --rpclisten=0.0.0.0:10009 \
                --wallet-unlock-password-file=/secrets/password \
                --cluster.id="$POD_NAME" \
                --cluster.leader-session-ttl=40 2>&1 | tee /tmp/lnd.log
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
              command:
                - /bin/bash
                - -c
                - |
                  STATE=$(curl -sk -m 3 https://localhost:8080/v1/state | jq -r .state)
                  [ "$STATE" != "WAITING_TO_START" ]
            initialDelaySeconds: 10
            periodSeconds: 5
            timeoutSeconds: 8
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
  maxUnavailable: 1
  selector:
    matchLabels: { app: lnd }
