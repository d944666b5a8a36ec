apiVersion: v1
kind: Secret
metadata:
  name: {{ include "lnd.fullname" . }}-secrets
stringData:
  wallet-password: {{ .Values.walletPassword | quote }}
