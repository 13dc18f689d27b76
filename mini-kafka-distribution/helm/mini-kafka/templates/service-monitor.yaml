{{- if .Values.serviceMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.serviceMonitor.labels }}
spec:
  selector:
    matchLabels:
      app: {{ .Release.Name }}-brokers
  endpoints:
    - port: clients
      path: /metrics
      relabelings:
        - action: replace
          targetLabel: job # the alerts expect this prefix, and one job for each cluster
          replacement: mini-kafka-{{ .Release.Namespace }}-{{ .Release.Name }}
      {{- if .Values.tls.clusterKeySecret }}
      scheme: https
      tlsConfig:
        serverName: {{ .Release.Name }}.{{ .Release.Namespace }}.svc
        ca:
          secret:
            {{- include "mini-kafka.trusted" . | nindent 12 }}
      {{- end }}
      {{- with .Values.serviceMonitor.tokenSecret }}
      authorization:
        credentials:
          name: {{ quote . }}
          key: token
      {{- end }}
{{- end }}
