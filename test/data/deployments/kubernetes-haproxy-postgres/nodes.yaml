---
apiVersion: v1
kind: Service
metadata:
  name: lnd-nodes
  namespace: payments
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: lnd}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
  namespace: payments
spec:
  serviceName: lnd-nodes
  replicas: 2
  minReadySeconds: 30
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
      terminationGracePeriodSeconds: 180
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.20.0-beta
          args: [--configfile=/etc/lnd/lnd.conf, "--cluster.id=$(POD_NAME)"]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          readinessProbe:
            tcpSocket: {port: 10009}
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /v1/state, port: 8080}
            initialDelaySeconds: 30
            timeoutSeconds: 5
          volumeMounts:
            - {name: config, mountPath: /etc/lnd, readOnly: true}
            - {name: tls, mountPath: /etc/lnd-tls, readOnly: true}
      volumes:
        - {name: config, secret: {secretName: lnd-config}}
        - {name: tls, secret: {secretName: lnd-tls}}
