apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
  namespace: lightning
spec:
  serviceName: lnd-headless
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app: lnd
  template:
    metadata:
      labels:
        app: lnd
    spec:
      terminationGracePeriodSeconds: 120
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: lnd
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.19.3-beta
          args:
            - --bitcoin.mainnet
            - --bitcoin.node=bitcoind
            - --bitcoind.rpchost=bitcoind:8332
            - --bitcoind.rpcuser=lnd
            - --bitcoind.zmqpubrawblock=tcp://bitcoind:28332
            - --bitcoind.zmqpubrawtx=tcp://bitcoind:28333
            - --listen=0.0.0.0:9735
            - --rpclisten=0.0.0.0:10009
            - --restlisten=0.0.0.0:8080
            - --tlscertpath=/tls/tls.crt
            - --tlskeypath=/tls/tls.key
            - --bitcoind.rpcpass=$(BITCOIND_RPCPASS)
            - --wallet-unlock-password-file=/secrets/wallet-password
            - --wallet-unlock-allow-create
            - --db.backend=postgres
            - --db.postgres.dsn=postgresql://lnd@pg-primary:5432/lnd?sslmode=require
            - --db.etcd.host=etcd-client:2379
            - --db.etcd.cert_file=/etcd-tls/tls.crt
            - --db.etcd.key_file=/etcd-tls/tls.key
            - --cluster.enable-leader-election
            - --cluster.id=$(POD_NAME)
            - --cluster.leader-session-ttl=100
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: BITCOIND_RPCPASS
              valueFrom:
                secretKeyRef:
                  name: lnd-secrets
                  key: bitcoind-password
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: lnd-secrets
                  key: postgres-password
            - name: SSL_CERT_FILE
              value: /etcd-tls/ca.crt
          ports:
            - name: p2p
              containerPort: 9735
            - name: grpc
              containerPort: 10009
            - name: rest
              containerPort: 8080
          readinessProbe:
            httpGet:
              scheme: HTTPS
              path: /v1/state
              port: rest
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          livenessProbe:
            tcpSocket:
              port: grpc
            initialDelaySeconds: 20
            periodSeconds: 20
            failureThreshold: 6
          resources:
            requests:
              cpu: 500m
              memory: 2Gi
          volumeMounts:
            - name: tls
              mountPath: /tls
              readOnly: true
            - name: secrets
              mountPath: /secrets
              readOnly: true
            - name: etcd-tls
              mountPath: /etcd-tls
              readOnly: true
            - name: data
              mountPath: /root/.lnd
      volumes:
        - name: tls
          secret:
            secretName: lnd-tls
        - name: secrets
          secret:
            secretName: lnd-secrets
        - name: etcd-tls
          secret:
            secretName: lnd-etcd-client
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
---
apiVersion: v1
kind: Service
metadata:
  name: lnd-headless
  namespace: lightning
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: lnd
  ports:
    - name: p2p
      port: 9735
      targetPort: p2p
    - name: grpc
      port: 10009
      targetPort: grpc
    - name: rest
      port: 8080
      targetPort: rest
