# A StatefulSet with a case statement as its probe and lncli stop as its hook.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd-headless
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels: { app: lnd }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      terminationGracePeriodSeconds: 90
      volumes:
        - name: wallet
          secret: { secretName: lnd-wallet }
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.21.0-beta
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
            - --cluster.leader-session-ttl=30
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
                - -ec
                - |
                  state=$(timeout 5 lncli state | jq -r '.state')
                  case "$state" in
                    RPC_ACTIVE|SERVER_ACTIVE) exit 0 ;;
                    *) echo "lnd is $state"; exit 1 ;;
                  esac
            periodSeconds: 6
            timeoutSeconds: 8
            failureThreshold: 2
          livenessProbe:
            tcpSocket: { port: rest }
            initialDelaySeconds: 45
            periodSeconds: 20
          lifecycle:
            preStop:
              exec:
                command: [/bin/sh, -c, "lncli --network=regtest stop || true"]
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
apiVersion: v1
kind: Service
metadata:
  name: lnd-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: lnd }
  ports:
    - { name: p2p, port: 9735 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lnd
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: lnd }
