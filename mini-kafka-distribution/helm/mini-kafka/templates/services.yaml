{{- $name := .Release.Name -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector:
    app: {{ $name }}
  ports:
    - name: clients
      port: 9092
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-brokers
  labels:
    app: {{ $name }}-brokers
spec:
  clusterIP: None
  publishNotReadyAddresses: true # no broker is ready before it has found the others
  selector:
    app: {{ $name }}
  ports:
    - name: clients
      port: 9092
    - name: controller
      port: 9093
{{- $external := .Values.external }}
{{- if $external.host }}
{{- range $id := until (int .Values.replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $id }}-external
  annotations: {{ toJson $external.annotations | replace "{id}" (toString $id) }}
spec:
  type: {{ $external.type }}
  publishNotReadyAddresses: true # a broker may lead some partitions while it catches up on others
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $id }}
  ports:
    - name: external
      port: {{ add $external.firstPort $id }}
      targetPort: external
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.firstPort $id }}
      {{- end }}
{{- end }}
{{- end }}
