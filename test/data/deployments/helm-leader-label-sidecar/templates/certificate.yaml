---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ .Release.Name }}
spec:
  secretName: {{ .Release.Name }}-tls
  duration: 17520h
  issuerRef:
    kind: ClusterIssuer
    name: {{ .Values.issuer }}
  dnsNames: [localhost, "{{ .Release.Name }}", "{{ .Release.Name }}.{{ .Release.Namespace }}.svc"]
  ipAddresses: [127.0.0.1]
