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
        image: registry.birch.example.com/lnd:v0.21.2-beta
        command:
        - bash
        - -ec
        - |
          dsn=$(cat "/secrets/dsn-$HOSTNAME")
          exec /usr/local/bin/watchdog.sh lnd --configfile=/etc/lnd/lnd.conf \
            --cluster.id="$HOSTNAME" --db.postgres.dsn="$dsn"
        env:
        - name: ETCDCTL_ENDPOINTS
          value: http://etcd-0.etcd-peers:2379,http://etcd-1.etcd-peers:2379,http://etcd-2.etcd-peers:2379
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - curl -fsk --max-time 3 https://localhost:8080/v1/state | grep -Eq 'RPC_ACTIVE|SERVER_ACTIVE'
          periodSeconds: 5
          timeoutSeconds: 4
          failureThreshold: 2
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
        - name: config
          mountPath: /etc/lnd
          readOnly: true
      volumes:
      - name: tls
        secret:
          secretName: lnd-tls
      - name: secrets
        secret:
          secretName: lnd-secrets
      - name: config
        configMap:
          name: lnd-config
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
