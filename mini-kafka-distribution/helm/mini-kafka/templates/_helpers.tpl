{{/* Refuses values that would have no effect, or leave the brokers open by mistake. */}}
{{- define "mini-kafka.check" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,49}$" .Release.Name) }}
  {{- fail (printf "the release's name is %s; allowed: a letter and up to 49 letters, digits and hyphens" .Release.Name) }}
{{- end }}
{{- with .Values }}
  {{- if and (or .logins.secret .tls.certificateSecret) (not .tls.clusterKeySecret) }}
    {{- fail "logins.secret and tls.certificateSecret need tls.clusterKeySecret, by which the brokers know each other" }}
  {{- end }}
  {{- if and .logins.users (not .logins.secret) }}
    {{- fail "logins.users needs logins.secret, which has their passwords" }}
  {{- end }}
  {{- if has "admin" .logins.users }}
    {{- fail "logins.users has admin; leave it out, because that user always exists" }}
  {{- end }}
  {{- if and (or .bucket.region .bucket.endpoint .bucket.credentialsSecret .bucket.restore) (not .bucket.url) }}
    {{- fail "the other values of bucket need bucket.url; without it, there is no backup" }}
  {{- end }}
  {{- if and .external.host (not .logins.secret) (not .external.allowAnonymous) }}
    {{- fail "external.host would open the brokers to anyone; set logins.secret, or external.allowAnonymous=true" }}
  {{- end }}
  {{- if and (eq .external.type "LoadBalancer") (not (contains "{id}" .external.host)) }}
    {{- fail (printf "external.host is %q; with LoadBalancer it needs {id}, because each broker has its own address" .external.host) }}
  {{- end }}
  {{- if and .serviceMonitor.enabled .logins.secret (not .serviceMonitor.tokenSecret) }}
    {{- fail "with logins.secret, the ServiceMonitor needs serviceMonitor.tokenSecret" }}
  {{- end }}
  {{- if hasKey (.podLabels | default dict) "app" }}
    {{- fail "podLabels has app; leave it out, because the chart selects its pods by that label" }}
  {{- end }}
  {{- range .extraVolumeMounts }}
    {{- if hasPrefix "/var/lib/kafka/data/" (print (clean (toString .mountPath)) "/") }}
      {{- fail (printf "extraVolumeMounts has %s; allowed: paths outside the data directory" .mountPath) }}
    {{- end }}
  {{- end }}
  {{- $names := keys (.settings | default dict) }}
  {{- range .env }}
    {{- $names = append $names (toString .name) }}
  {{- end }}
  {{- range $names }}
    {{- if regexMatch "(?i)^((MINI_)?KAFKA_(CFG_)?)?(log[._]dirs?|data[._]dir)$" . }}
      {{- fail (printf "the values set %s; leave it out, because data outside the chart's volume is lost with its pod" .) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- include "mini-kafka.checkUpgrade" . }}
{{- end }}

{{/* An upgrade with --set and without -f resets all other values, which must not open the brokers. */}}
{{- define "mini-kafka.checkUpgrade" -}}
{{- $secrets := dict "cluster-key" .Values.tls.clusterKeySecret "logins" .Values.logins.secret }}
{{- range lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "spec" "template" "spec" "volumes" list }}
  {{- if and .secret (hasKey $secrets .name) (not (get $secrets .name)) (not $.Values.allowLessSecurity) }}
    {{- fail (printf "these values lack the Secret %s, so TLS or logins would be turned off; pass all your values with -f, or set allowLessSecurity=true" .secret.secretName) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The security protocol of all listeners. It is also the name of the listener for clients inside Kubernetes. */}}
{{- define "mini-kafka.protocol" -}}
{{ if .Values.logins.secret }}SASL_SSL{{ else if .Values.tls.clusterKeySecret }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{/* The Secret and the key of the certificate that clients trust. */}}
{{- define "mini-kafka.trusted" -}}
name: {{ .Values.tls.certificateSecret | default .Values.tls.clusterKeySecret | quote }}
key: {{ if .Values.tls.certificateSecret }}ca.crt{{ else }}cluster.pem{{ end }}
{{- end }}

{{/* What the pods of the brokers and of the hook have in common. */}}
{{- define "mini-kafka.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $name, $value := pick .Values "imagePullSecrets" "serviceAccountName" "priorityClassName" "nodeSelector" "tolerations" }}
  {{- if $value }}
    {{- dict $name $value | toYaml | nindent 0 }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "mini-kafka.container" -}}
image: {{ toYaml .Values.image }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities:
    drop: ["ALL"]
{{- end }}
