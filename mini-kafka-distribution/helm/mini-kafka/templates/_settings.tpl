{{/* The variables that place a broker in its cluster. Kubernetes replaces $(NAME) by an earlier variable. */}}
{{- define "mini-kafka.variables" -}}
{{- $name := .Release.Name }}
{{- $protocol := include "mini-kafka.protocol" . }}
{{- $voters := list }}
{{- range until (min .Values.replicas 3 | int) }}
  {{- $voters = append $voters (printf "%d@%s-%d.$(DOMAIN):9093" . $name .) }}
{{- end -}}
- name: POD
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: NAMESPACE
  valueFrom:
    fieldRef:
      fieldPath: metadata.namespace
- name: DOMAIN
  value: {{ $name }}-brokers.$(NAMESPACE).svc
- name: KAFKA_NODE_ID
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
- name: KAFKA_CONTROLLER_QUORUM_VOTERS
  value: {{ join "," $voters }}
- name: MINI_KAFKA_CLUSTER_FIXED_VOTERS # further pods do not vote, so scaling down keeps the majority
  value: "true"
- name: MINI_KAFKA_CLUSTER_JOINABLE # one broker is a cluster too, so it can grow
  value: "true"
- name: MINI_KAFKA_CLUSTER_REMOVAL_FILE # a removed broker stays out until its pod is deleted
  value: /var/tmp/removed
- name: KAFKA_LISTENERS
  value: {{ $protocol }}://:9092,CONTROLLER://:9093{{ if .Values.external.host }},EXTERNAL://:9094{{ end }}
- name: KAFKA_ADVERTISED_LISTENERS
  value: {{ $protocol }}://$(POD).$(DOMAIN):9092
- name: KAFKA_CONTROLLER_LISTENER_NAMES
  value: CONTROLLER
- name: MINI_KAFKA_HOST_ALIASES
  value: >-
    {{- $domain := .Values.clusterDomain }}
    {{- range list $name (print $name "-brokers") (print "$(POD)." $name "-brokers") }}
    {{ . }}, {{ . }}.$(NAMESPACE), {{ . }}.$(NAMESPACE).svc,
    {{ . }}.$(NAMESPACE).svc.{{ $domain }}, {{ . }}.$(NAMESPACE).svc.{{ $domain }}.,
    {{- end }}
    {{ prepend .Values.extraHosts "$(POD)" | join ", " }}
- name: KAFKA_LOG_DIRS
  value: /var/lib/kafka/data
- name: MINI_KAFKA_LOG_FORMAT
  value: json
{{- end }}

{{/* The optional settings, as arguments. Unlike a variable, an unknown argument stops the broker. */}}
{{- define "mini-kafka.arguments" -}}
{{- $protocol := include "mini-kafka.protocol" . }}
{{- $all := dict }}
{{- with .Values }}
  {{- if or .tls.clusterKeySecret .external.host }}
    {{- $_ := set $all "listener.security.protocol.map" (printf "%[1]s:%[1]s,CONTROLLER:%[1]s,EXTERNAL:%[1]s" $protocol) }}
    {{- $_ := set $all "inter.broker.listener.name" $protocol }}
  {{- end }}
  {{- if .tls.clusterKeySecret }}
    {{- $_ := set $all "tls" "auto" }}
    {{- $_ := set $all "cluster.keystore.location" "/etc/mini-kafka/cluster-key/cluster.p12" }}
  {{- end }}
  {{- if .tls.certificateSecret }}
    {{- $_ := set $all "tls" "on" }}
    {{- $_ := set $all "ssl.certificate.location" "/etc/mini-kafka/certificate/tls.crt" }}
    {{- $_ := set $all "ssl.key.location" "/etc/mini-kafka/certificate/tls.key" }}
  {{- end }}
  {{- if .logins.secret }}
    {{- $_ := set $all "authorization" "acl" }}
    {{- $_ := set $all "admin.password" "${file:/etc/mini-kafka/logins/admin}" }}
  {{- end }}
  {{- range .logins.users }}
    {{- $password := printf "${file:/etc/mini-kafka/logins/%s}" . }}
    {{- $_ := set $all (print "listener.name.sasl_ssl.user." .) $password }}
    {{- if $.Values.external.host }}
      {{- $_ := set $all (print "listener.name.external.user." .) $password }}
    {{- end }}
  {{- end }}
  {{- range $name, $value := pick .bucket "url" "region" "endpoint" "restore" }}
    {{- if $value }}
      {{- $_ := set $all (print "bucket." $name) $value }}
    {{- end }}
  {{- end }}
  {{- range $name, $value := .settings }}
    {{- if hasKey $all $name }}
      {{- fail (printf "settings has %s, which the chart sets from its other values; leave it out" $name) }}
    {{- end }}
    {{- /* As JSON, a large number has no exponent. */}}
    {{- $_ := set $all $name (kindIs "string" $value | ternary $value (toJson $value)) }}
  {{- end }}
{{- end }}
{{- range $name, $value := $all }}
- --set
- {{ print $name "=" $value | quote }}
{{- end }}
{{- end }}
