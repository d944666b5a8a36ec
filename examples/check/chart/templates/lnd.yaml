apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
  selector: { app: lnd }
  ports:
    - { name: grpc, port: 10009 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  replicas: {{ .Values.replicas }}
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ .Values.updateStrategy }}
  selector:
    matchLabels: { app: lnd }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      containers:
        - name: lnd
          image: {{ .Values.image }}
          args:
            - --bitcoin.mainnet
            - --bitcoin.node=neutrino
            - --fee.url=https://fees.example.com/estimates.json
            - --rpclisten=0.0.0.0:10009
            - --tlscertpath=/secrets/tls.cert
            - --tlskeypath=/secrets/tls.key
            - --wallet-unlock-password-file=/secrets/wallet-password
            - --db.backend=etcd
            - --db.etcd.host=etcd:2379
            - --db.etcd.disabletls
            - --cluster.enable-leader-election
            - --cluster.leader-session-ttl=180
            - --healthcheck.leader.interval=45s
          volumeMounts:
            - { name: secrets, mountPath: /secrets, readOnly: true }
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - timeout 4 lncli --tlscertpath=/secrets/tls.cert state | grep -q SERVER_ACTIVE
            periodSeconds: 5
            timeoutSeconds: 5
      volumes:
        - name: secrets
          secret: { secretName: lnd }
