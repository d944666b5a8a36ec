apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd-headless
  replicas: 3
  podManagementPolicy: Parallel
  # A standby is never Ready, so a rolling update would stall. Delete the
  # standbys first and the leader last.
  updateStrategy:
    type: OnDelete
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
            - --db.backend=etcd
            - --db.etcd.host=etcd-client:2379
            - --db.etcd.disabletls
            - --cluster.enable-leader-election
            - --cluster.id=$(POD_NAME)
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
          ports:
            - name: p2p
              containerPort: 9735
            - name: grpc
              containerPort: 10009
            - name: rest
              containerPort: 8080
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - >-
                  wget -qO- --no-check-certificate https://localhost:8080/v1/state | grep -Eq 'RPC_ACTIVE|SERVER_ACTIVE'
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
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
            - name: data
              mountPath: /root/.lnd
      volumes:
        - name: tls
          secret:
            secretName: lnd-tls
        - name: secrets
          secret:
            secretName: lnd-secrets
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
