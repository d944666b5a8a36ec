apiVersion: v1
kind: Secret
metadata:
  name: {{ include "lnd.fullname" . }}-secrets
stringData:
  wallet-password: {{ .Values.walletPassword | quote }}
  {{- range $i, $dsn := .Values.postgres.dsns }}
  dsn-{{ $i }}: {{ $dsn | quote }}
  {{- end }}
