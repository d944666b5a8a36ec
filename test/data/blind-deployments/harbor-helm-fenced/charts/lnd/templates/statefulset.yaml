apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "lnd.fullname" . }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ include "lnd.fullname" . }}-pods
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ include "lnd.fullname" . }}
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: {{ include "lnd.fullname" . }}
    spec:
      terminationGracePeriodSeconds: 120
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app.kubernetes.io/instance: {{ include "lnd.fullname" . }}
      containers:
      - name: lnd
        image: "{{ .Values.image.repository }}:{{ .Chart.AppVersion }}"
        command:
        - bash
        - -ec
        args:
        - |
          DSN="$(cat /secrets/dsn-${POD_NAME##*-})"
          export WATCHDOG_ID="$POD_NAME"
          exec bash /etc/lnd/watchdog.sh lnd --configfile=/etc/lnd/lnd.conf --cluster.id="$POD_NAME" --db.postgres.dsn="$DSN"
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: ETCDCTL_ENDPOINTS
          value: {{ join "," .Values.etcd.members | quote }}
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - curl -fsk --max-time 3 https://localhost:8080/v1/state | jq -r .state | grep -qx SERVER_ACTIVE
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
          secretName: {{ include "lnd.fullname" . }}-tls
      - name: secrets
        secret:
          secretName: {{ include "lnd.fullname" . }}-secrets
      - name: config
        configMap:
          name: {{ include "lnd.fullname" . }}-config
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
