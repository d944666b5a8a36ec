apiVersion: v1
kind: ServiceAccount
metadata: {name: drill}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: drill}
rules:
  - apiGroups: [""]
    resources: [pods]
    resourceNames: [lnd-0, lnd-1, lnd-2]
    verbs: [get, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: drill}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: drill}
subjects: [{kind: ServiceAccount, name: drill}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: drill}
spec:
  backoffLimit: 0 # Never repeat a drill that has failed.
  template:
    spec:
      serviceAccountName: drill
      restartPolicy: Never
      containers:
        - name: drill
          image: your-image-with-leaderlab-and-kubectl
          command: [leaderlab, drill]
          args:
            - --url=https://lnd:8080
            - --grpc=lnd:10009
            # Name every pod, here and in the Role: any of them may lead.
            # lnd-nodes is a headless Service with publishNotReadyAddresses, so standbys have names too.
            - --node=lnd-0=lnd-0.lnd-nodes:10009:8080
            - --node=lnd-1=lnd-1.lnd-nodes:10009:8080
            - --node=lnd-2=lnd-2.lnd-nodes:10009:8080
            - --cert=/lnd/tls.cert
            - --macaroon=/lnd/readonly.macaroon
            - --stop=kubectl delete pod "$LEADER" --wait=false
            - --yes
          volumeMounts: [{name: lnd, mountPath: /lnd, readOnly: true}]
      volumes: [{name: lnd, secret: {secretName: lnd-readonly}}]
