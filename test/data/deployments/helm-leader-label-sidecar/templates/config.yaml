---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
stringData:
  password: {{ .Values.walletPassword | quote }}
  lnd.conf: |
    rpclisten=0.0.0.0:10009
    restlisten=0.0.0.0:8080
    tlscertpath=/tls/tls.crt
    tlskeypath=/tls/tls.key
    wallet-unlock-password-file=/config/password
    wallet-unlock-allow-create=true
    {{- range $key, $value := .Values.lnd }}
    {{ $key }}={{ $value }}
    {{- end }}
