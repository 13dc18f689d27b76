{{- $name := .Release.Name }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "replicas" 0 -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-scale-down
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400
  template:
    {{- with .Values.podLabels }}
    metadata:
      labels:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    spec:
      restartPolicy: Never
      {{- include "mini-kafka.pod" . | nindent 6 }}
      containers:
        - name: scale-down
          {{- include "mini-kafka.container" . | nindent 10 }}
          args:
            - sh
            - -c
            - |
              {{- .Files.Get "scale-down.sh" | nindent 14 }}
          env:
            - name: NAME
              value: {{ $name }}
            - name: DOMAIN
              value: {{ $name }}-brokers.{{ .Release.Namespace }}.svc
            - name: REPLICAS
              value: {{ quote .Values.replicas }}
            - name: FORMER_REPLICAS
              value: {{ quote $running }}
            - name: PROTOCOL
              value: {{ include "mini-kafka.protocol" . }}
            {{- if .Values.tls.clusterKeySecret }}
            - name: TRUSTED
              valueFrom:
                secretKeyRef:
                  {{- include "mini-kafka.trusted" . | nindent 18 }}
            {{- end }}
            {{- with .Values.logins.secret }}
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ quote . }}
                  key: admin
            {{- end }}
          resources:
            requests:
              cpu: 100m
              memory: 384Mi
            limits:
              memory: 384Mi
          volumeMounts:
            - name: temporary
              mountPath: /var/tmp
      volumes:
        - name: temporary
          emptyDir: {}
