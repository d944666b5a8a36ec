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
        - /usr/local/bin/watchdog.sh
        - lnd
        args:
        {{- range .Values.lndFlags }}
        - {{ printf "--%s" . | quote }}
        {{- end }}
        env:
        {{- range $k, $v := .Values.watchdog }}
        - name: {{ $k }}
          value: {{ $v | quote }}
        {{- end }}
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - curl -fsk --max-time 3 https://localhost:8080/v1/state | grep -qw SERVER_ACTIVE
          periodSeconds: 5
          timeoutSeconds: 4
          failureThreshold: 2
        livenessProbe:
          httpGet:
            scheme: HTTPS
            path: /v1/state
            port: rest
          initialDelaySeconds: 60
          timeoutSeconds: 5
          failureThreshold: 12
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
          secretName: {{ include "lnd.fullname" . }}-tls
      - name: secrets
        secret:
          secretName: {{ include "lnd.fullname" . }}-secrets
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
