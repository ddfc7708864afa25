{{- include "namesrv.completeValues" . -}}
{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "namesrv.metadata" (list $ "" .Values.serviceMonitor.labels) | nindent 2 }}
spec:
  # The alert NamesrvAbsent requires the job name namesrv.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "namesrv.selector" . | nindent 6 }}
  endpoints:
    - port: metrics
      interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
