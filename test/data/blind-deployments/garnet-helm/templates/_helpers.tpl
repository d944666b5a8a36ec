{{- define "lnd.fullname" -}}
{{ printf "%s-lnd" .Release.Name | trunc 50 | trimSuffix "-" }}
{{- end -}}
