# An etcd and three simulated lnd nodes that compete for leadership, from the image of ../Dockerfile. The Service `lnd` leads to
# the pod that is ready, which is the leader. All pods share one TLS certificate, so that clients keep trusting lnd
# after a failover:
#   openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=lnd \
#     -addext subjectAltName=DNS:lnd,DNS:localhost,IP:127.0.0.1 -keyout tls.key -out tls.cert
#   kubectl create secret generic lnd-tls --from-file=tls.cert --from-file=tls.key
#   kubectl apply -f examples/kubernetes.yaml && kubectl get pods --watch
# Simulated nodes have no peer port. For a real lnd, whose peers must reach the leader too: leaderlab generate kubernetes --fence
apiVersion: v1
kind: Service
metadata:
  name: etcd
spec:
  selector: { app: etcd }
  ports:
  - { name: client, port: 2379 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd
spec:
  selector:
    matchLabels: { app: etcd }
  template:
    metadata:
      labels: { app: etcd }
    spec:
      containers:
      - name: etcd
        image: leaderlab:latest
        imagePullPolicy: IfNotPresent
        # lnd's transactions are larger than etcd's defaults allow.
        args:
        - etcd
        - --listen-client-urls=http://0.0.0.0:2379
        - --advertise-client-urls=http://etcd:2379
        - --max-txn-ops=16384
        - --max-request-bytes=104857600
        ports:
        - { name: client, containerPort: 2379 }
        readinessProbe:
          httpGet: { path: /health, port: client }
          periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
  selector: { app: lnd }
  ports:
  - { name: grpc, port: 10009, targetPort: grpc }
  - { name: rest, port: 8080, targetPort: rest }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd
  replicas: 3
  selector:
    matchLabels: { app: lnd }
  # A standby is never ready, so pods must not wait for each other, neither at the start nor for an update.
  podManagementPolicy: Parallel
  updateStrategy: { type: OnDelete }
  template:
    metadata:
      labels: { app: lnd }
    spec:
      containers:
      - name: lnd
        image: leaderlab:latest
        imagePullPolicy: IfNotPresent
        args:
        - lnd
        - --bitcoin.regtest
        - --noseedbackup
        - --rpclisten=0.0.0.0:10009
        - --restlisten=0.0.0.0:8080
        - --tlscertpath=/tls/tls.cert
        - --tlskeypath=/tls/tls.key
        - --db.backend=etcd
        - --db.etcd.host=etcd:2379
        - --db.etcd.disabletls
        - --cluster.enable-leader-election
        - --cluster.leader-elector=etcd
        - --cluster.etcd-election-prefix=/lnd/leader/
        # Short timings, for quick failovers in a demo. A leader that loses etcd serves next to its successor for up
        # to a minute, and an etcd outage of 2 s can restart it. `leaderlab timing examples/kubernetes.yaml` shows more.
        - --cluster.leader-session-ttl=10
        - --healthcheck.leader.interval=4s
        - --healthcheck.leader.timeout=2s
        # Each node needs an id of its own; a pod's name is one.
        - --cluster.id=$(POD_NAME)
        env:
        - name: POD_NAME
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        ports:
        - { name: grpc, containerPort: 10009 }
        - { name: rest, containerPort: 8080 }
        volumeMounts:
        - { name: tls, mountPath: /tls, readOnly: true }
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              timeout 4 lncli --network=regtest --tlscertpath=/tls/tls.cert state | grep -qE '"state": *"SERVER_ACTIVE"'
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 2
        # Whether lnd responds at all: a standby does, and a restart would not make it lead.
        livenessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              timeout 4 lncli --network=regtest --tlscertpath=/tls/tls.cert state | grep -q '"state"'
          initialDelaySeconds: 30
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 6
      volumes:
      - name: tls
        secret: { secretName: lnd-tls }
