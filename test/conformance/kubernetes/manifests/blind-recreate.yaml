# A Deployment that is recreated, probed with lncli state.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lnd
spec:
  replicas: 2
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: lnd }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      terminationGracePeriodSeconds: 60
      volumes:
        - name: wallet
          secret: { secretName: lnd-wallet }
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.21.2-beta
          command: [/bin/sh, -c]
          args:
            - |
              echo "starting $HOSTNAME"
              exec lnd \
                --bitcoin.regtest \
                --db.backend=etcd \
                --db.etcd.host=etcd:2379 \
                --db.etcd.disabletls \
                --cluster.enable-leader-election \
                --restlisten=0.0.0.0:8080 \
                --rpclisten=0.0.0.0:10009 \
                --wallet-unlock-password-file=/secrets/password \
                --cluster.id="$HOSTNAME"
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
              command: ["/bin/sh", "-c", "lncli state | grep -qE 'RPC_ACTIVE|SERVER_ACTIVE'"]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            preStop:
              exec:
                command: [sleep, "3"]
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
