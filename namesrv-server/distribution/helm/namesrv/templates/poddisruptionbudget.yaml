{{- include "namesrv.completeValues" . -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "namesrv.metadata" (list $ "" dict) | nindent 2 }}
spec:
  maxUnavailable: {{ .Values.maxUnavailable }}
  selector:
    matchLabels:
      {{- include "namesrv.selector" . | nindent 6 }}
