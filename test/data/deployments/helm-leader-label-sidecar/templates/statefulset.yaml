---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  serviceName: {{ .Release.Name }}-pods
  replicas: {{ .Values.replicas }}
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector:
    matchLabels: {app: "{{ .Release.Name }}"}
  template:
    metadata:
      labels: {app: "{{ .Release.Name }}"}
      annotations:
        checksum/config: {{ include (print $.Template.BasePath "/config.yaml") . | sha256sum | quote }}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: "{{ .Release.Name }}"}
      serviceAccountName: {{ .Release.Name }}
      terminationGracePeriodSeconds: 120
      containers:
        - name: lnd
          image: {{ .Values.image }}:{{ .Chart.AppVersion }}
          args: [--configfile=/config/lnd.conf]
          readinessProbe:
            httpGet: {scheme: HTTPS, path: /v1/state, port: 8080}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /v1/state, port: 8080}
            initialDelaySeconds: 30
            timeoutSeconds: 5
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: tls, mountPath: /tls}
        - name: labeler
          image: {{ .Values.labelerImage }}
          command:
            - bash
            - -c
            - |
              trap 'exit 0' TERM
              while true; do
                case "$(curl -sk -m 2 https://127.0.0.1:8080/v1/state | jq -r .state)" in
                  RPC_ACTIVE|SERVER_ACTIVE) role=leader ;;
                  *) role=standby ;;
                esac
                timeout 10 kubectl label pod "$HOSTNAME" "role=$role" --overwrite
                sleep 2
              done
      volumes:
        - {name: config, secret: {secretName: "{{ .Release.Name }}"}}
        - {name: tls, secret: {secretName: "{{ .Release.Name }}-tls"}}
