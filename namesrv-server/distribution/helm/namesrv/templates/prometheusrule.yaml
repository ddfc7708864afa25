{{- include "namesrv.completeValues" . -}}
{{- if .Values.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "namesrv.metadata" (list $ "" .Values.prometheusRule.labels) | nindent 2 }}
spec:
  {{- include "namesrv.sharedFile" (list $ "files/prometheus/alerts.yml") | nindent 2 }}
{{- end }}
