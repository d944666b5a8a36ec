apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd-west
spec:
  replicas: 1
  serviceName: lnd-pods
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app: lnd
      site: west
  template:
    metadata:
      labels:
        app: lnd
        site: west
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
        image: registry.cedar.example.com/lnd:v0.21.2-beta
        args:
        - --configfile=/etc/lnd/lnd.conf
        - --cluster.id=west
        - --db.postgres.dsn=$(DSN)
        env:
        - name: WATCHDOG_ID
          value: west
        - name: ETCDCTL_ENDPOINTS
          value: http://etcd1.cedar.example.com:2379,http://etcd2.cedar.example.com:2379,http://etcd3.cedar.example.com:2379
        - name: DSN
          valueFrom:
            secretKeyRef:
              name: lnd-secrets
              key: west
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - test "$(curl -fsk --max-time 3 https://localhost:8080/v1/state | jq -r .state)" = SERVER_ACTIVE
          periodSeconds: 5
          timeoutSeconds: 4
          failureThreshold: 2
        livenessProbe:
          tcpSocket:
            port: grpc
          initialDelaySeconds: 60
          periodSeconds: 20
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
