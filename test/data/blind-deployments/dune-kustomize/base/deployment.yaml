apiVersion: apps/v1
kind: Deployment
metadata:
  name: lnd
spec:
  replicas: 2
  strategy:
    type: Recreate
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
        readinessProbe:
          exec:
            command:
            - sh
            - /etc/lnd/ready.sh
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
      - name: data
        emptyDir: {}
