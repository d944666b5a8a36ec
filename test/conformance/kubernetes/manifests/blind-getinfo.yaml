# A single node's getinfo probes, kept after a second replica was added.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lnd
spec:
  replicas: 2
  selector:
    matchLabels: { app: lnd }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      terminationGracePeriodSeconds: 20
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
              command: [lncli, --network=regtest, getinfo]
            periodSeconds: 10
            timeoutSeconds: 8
          livenessProbe:
            exec:
              command: [lncli, --network=regtest, getinfo]
            initialDelaySeconds: 40
            periodSeconds: 10
            timeoutSeconds: 8
            failureThreshold: 3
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
  minAvailable: 50%
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: lnd }
