{{- include "namesrv.completeValues" . -}}
{{- if .Values.grafanaDashboard.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "namesrv.metadata" (list $ "-dashboard" .Values.grafanaDashboard.labels) | nindent 2 }}
data:
  namesrv.json: |
    {{- include "namesrv.sharedFile" (list $ "files/grafana/namesrv.json") | nindent 4 }}
{{- end }}
