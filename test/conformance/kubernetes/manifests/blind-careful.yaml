# A StatefulSet that is updated by hand, with a bounded curl probe.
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
      terminationGracePeriodSeconds: 120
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
          startupProbe:
            tcpSocket: { port: grpc }
            periodSeconds: 3
            failureThreshold: 60
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - curl -fsk --max-time 4 https://localhost:8080/v1/state | jq -e '.state == "SERVER_ACTIVE"'
            periodSeconds: 5
            timeoutSeconds: 6
            failureThreshold: 2
          livenessProbe:
            httpGet: { path: /v1/state, port: rest, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
            terminationGracePeriodSeconds: 5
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
  maxUnavailable: 2
  selector:
    matchLabels: { app: lnd }
