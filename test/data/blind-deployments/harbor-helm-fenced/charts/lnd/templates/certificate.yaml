apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "lnd.fullname" . }}
spec:
  secretName: {{ include "lnd.fullname" . }}-tls
  dnsNames:
  - {{ include "lnd.fullname" . }}
  - localhost
  - ln.harbor.example.com
  issuerRef:
    kind: ClusterIssuer
    name: internal-ca
