---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    app: {{ .Release.Name }}
    role: leader
  ports:
    - {name: grpc, port: 10009}
    - {name: rest, port: 8080}
    - {name: p2p, port: 9735}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-pods
spec:
  clusterIP: None
  selector:
    app: {{ .Release.Name }}
