apiVersion: v1
kind: Secret
metadata:
  name: lnd-secrets
stringData:
  wallet-password: fake-wallet-password
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd
spec:
  secretName: lnd-tls
  dnsNames:
  - lnd
  - localhost
  - ln.alder.example.com
  issuerRef:
    kind: ClusterIssuer
    name: internal-ca
---
apiVersion: v1
kind: Service
metadata:
  name: etcd-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: etcd
  ports:
  - name: client
    port: 2379
    targetPort: client
  - name: peer
    port: 2380
    targetPort: peer
---
apiVersion: v1
kind: Service
metadata:
  name: etcd
spec:
  selector:
    app: etcd
  ports:
  - name: client
    port: 2379
    targetPort: client
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: etcd-peers
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: etcd
  template:
    metadata:
      labels:
        app: etcd
    spec:
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app: etcd
      containers:
      - name: etcd
        image: quay.io/coreos/etcd:v3.6.4
        command:
        - etcd
        args:
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-client-urls=http://0.0.0.0:2379
        - --advertise-client-urls=http://$(POD_NAME).etcd-peers:2379
        - --listen-peer-urls=http://0.0.0.0:2380
        - --initial-advertise-peer-urls=http://$(POD_NAME).etcd-peers:2380
        - --initial-cluster=etcd-0=http://etcd-0.etcd-peers:2380,etcd-1=http://etcd-1.etcd-peers:2380,etcd-2=http://etcd-2.etcd-peers:2380
        - --max-txn-ops=16384
        - --max-request-bytes=104857600
        - --quota-backend-bytes=8589934592
        - --auto-compaction-retention=1h
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        ports:
        - name: client
          containerPort: 2379
        - name: peer
          containerPort: 2380
        readinessProbe:
          httpGet:
            path: /readyz
            port: client
        volumeMounts:
        - name: data
          mountPath: /var/lib/etcd
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: etcd
---
apiVersion: v1
kind: Service
metadata:
  name: lnd-pods
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: lnd
  ports:
  - name: grpc
    port: 10009
    targetPort: grpc
  - name: rest
    port: 8080
    targetPort: rest
  - name: p2p
    port: 9735
    targetPort: p2p
---
apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
  selector:
    app: lnd
  ports:
  - name: grpc
    port: 10009
    targetPort: grpc
  - name: rest
    port: 8080
    targetPort: rest
  - name: p2p
    port: 9735
    targetPort: p2p
---
apiVersion: v1
kind: Service
metadata:
  name: lnd-p2p
spec:
  type: LoadBalancer
  selector:
    app: lnd
  ports:
  - name: p2p
    port: 9735
    targetPort: p2p
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  replicas: 3
  serviceName: lnd-pods
  podManagementPolicy: Parallel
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
        image: lightninglabs/lnd:v0.21.2-beta
        args:
        - --alias=alder
        - --externalhosts=ln.alder.example.com
        - --listen=0.0.0.0:9735
        - --rpclisten=0.0.0.0:10009
        - --restlisten=0.0.0.0:8080
        - --tlscertpath=/tls/tls.crt
        - --tlskeypath=/tls/tls.key
        - --wallet-unlock-password-file=/secrets/wallet-password
        - --bitcoin.mainnet
        - --bitcoin.node=bitcoind
        - --bitcoind.rpchost=bitcoind.alder.example.com:8332
        - --bitcoind.rpcuser=lnd
        - --bitcoind.rpcpass=fake-rpc-password
        - --bitcoind.zmqpubrawblock=tcp://bitcoind.alder.example.com:28332
        - --bitcoind.zmqpubrawtx=tcp://bitcoind.alder.example.com:28333
        - --db.backend=etcd
        - --db.etcd.host=etcd:2379
        - --db.etcd.disabletls
        - --cluster.enable-leader-election
        - --cluster.leader-elector=etcd
        - --cluster.leader-session-ttl=120
        - --healthcheck.leader.interval=30s
        - --healthcheck.leader.attempts=1
        - --cluster.id=$(POD_NAME)
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - curl -fsk --max-time 3 https://localhost:8080/v1/state | grep -q SERVER_ACTIVE
          periodSeconds: 5
          timeoutSeconds: 4
          failureThreshold: 2
        startupProbe:
          exec:
            command:
            - sh
            - -c
            - curl -fsk --max-time 3 https://localhost:8080/v1/state | grep -qE 'WAITING_TO_START|LOCKED|ACTIVE'
          periodSeconds: 5
          timeoutSeconds: 4
          failureThreshold: 24
        ports:
        - name: grpc
          containerPort: 10009
        - name: rest
          containerPort: 8080
        - name: p2p
          containerPort: 9735
        resources:
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /root/.lnd
        - name: tls
          mountPath: /tls
          readOnly: true
        - name: secrets
          mountPath: /secrets
          readOnly: true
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
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
