# A Deployment with the probes of an ordinary web application.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lnd
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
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
          image: lightninglabs/lnd:v0.21.2-beta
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
            httpGet: { path: /v1/state, port: 8080, scheme: HTTPS }
            initialDelaySeconds: 5
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            tcpSocket: { port: 10009 }
            initialDelaySeconds: 30
            periodSeconds: 10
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
