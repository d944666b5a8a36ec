---
apiVersion: v1
kind: Service
metadata:
  name: lnd
  namespace: lightning
spec:
  selector: {app: lnd}
  ports:
    - {name: grpc, port: 10009}
    - {name: rest, port: 8080}
    - {name: p2p, port: 9735}
---
apiVersion: v1
kind: Service
metadata:
  name: lnd-pods
  namespace: lightning
spec:
  clusterIP: None
  selector: {app: lnd}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
  namespace: lightning
spec:
  serviceName: lnd-pods
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels: {app: lnd}
  template:
    metadata:
      labels: {app: lnd}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: lnd}
      terminationGracePeriodSeconds: 120
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.19.3-beta
          args:
            - --rpclisten=0.0.0.0:10009
            - --restlisten=0.0.0.0:8080
            - --tlscertpath=/tls/tls.crt
            - --tlskeypath=/tls/tls.key
            - --wallet-unlock-password-file=/wallet/password
            - --wallet-unlock-allow-create
            - --bitcoin.mainnet
            - --bitcoin.node=bitcoind
            - --bitcoind.rpchost=bitcoind.bitcoin.svc:8332
            - --bitcoind.rpcuser=lnd
            - --bitcoind.rpcpass=fake-rpc-password
            - --bitcoind.zmqpubrawblock=tcp://bitcoind.bitcoin.svc:28332
            - --bitcoind.zmqpubrawtx=tcp://bitcoind.bitcoin.svc:28333
            - --db.backend=etcd
            - --db.etcd.host=etcd:2379
            - --db.etcd.disabletls
            - --db.etcd.max_msg_size=104857600
            - --cluster.enable-leader-election
            - --cluster.leader-session-ttl=100
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - lncli --tlscertpath=/tls/tls.crt state | grep -qE 'NON_EXISTING|LOCKED|_ACTIVE'
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /v1/state, port: 8080}
            initialDelaySeconds: 20
            timeoutSeconds: 5
          volumeMounts:
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: wallet, mountPath: /wallet, readOnly: true}
      volumes:
        - {name: tls, secret: {secretName: lnd-tls}}
        - {name: wallet, secret: {secretName: lnd-wallet}}
