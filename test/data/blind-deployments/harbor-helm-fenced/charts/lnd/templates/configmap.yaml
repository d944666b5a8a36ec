apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "lnd.fullname" . }}-config
data:
  lnd.conf: |
    {{- tpl (.Files.Get "files/lnd.conf") . | nindent 4 }}
  watchdog.sh: |
    {{- .Files.Get "files/watchdog.sh" | nindent 4 }}
