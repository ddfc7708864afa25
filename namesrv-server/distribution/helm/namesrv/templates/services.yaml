{{- include "namesrv.completeValues" . -}}
# Gives each pod a DNS name, because a broker must register with every name server.
apiVersion: v1
kind: Service
metadata:
  {{- include "namesrv.metadata" (list $ "" dict) | nindent 2 }}
spec:
  clusterIP: None
  # Brokers must find a pod that is not ready, because the pod may be waiting for their registrations.
  publishNotReadyAddresses: true
  selector:
    {{- include "namesrv.selector" . | nindent 4 }}
  ports:
    - {name: main, port: 9876}
    - {name: metrics, port: 9557}
---
# Leads producers and consumers to one of the ready pods.
apiVersion: v1
kind: Service
metadata:
  {{- include "namesrv.metadata" (list $ "-clients" dict) | nindent 2 }}
spec:
  selector:
    {{- include "namesrv.selector" . | nindent 4 }}
  ports:
    - {name: main, port: 9876}
{{- with include "namesrv.viewPorts" . | fromYamlArray }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "namesrv.metadata" (list $ "-views" dict) | nindent 2 }}
  annotations: {{ toJson $.Values.addressViews.serviceAnnotations }}
spec:
  type: {{ $.Values.addressViews.serviceType }}
  selector:
    {{- include "namesrv.selector" $ | nindent 4 }}
  ports:
    {{- range . }}
    - name: view-{{ . }}
      port: {{ . }}
    {{- end }}
{{- end }}
