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
  - ln.fjord.example.com
  issuerRef:
    kind: ClusterIssuer
    name: internal-ca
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
        - --configfile=/etc/lnd/lnd.conf
        - --cluster.id=$(POD_NAME)
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        readinessProbe:
          httpGet:
            scheme: HTTPS
            path: /v1/state
            port: rest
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
