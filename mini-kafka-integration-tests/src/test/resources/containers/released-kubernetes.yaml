# Three brokers in Kubernetes 1.28 or newer: kubectl apply -f config/kubernetes.yaml
# Clients in the cluster connect to kafka:9092. docs/operate/containers.md explains this file.
apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  selector:
    app: kafka
  ports:
    - name: clients
      port: 9092
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-brokers
spec:
  clusterIP: None
  publishNotReadyAddresses: true # no broker is ready before it has found the others
  selector:
    app: kafka
  ports:
    - name: clients
      port: 9092
    - name: controller
      port: 9093
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: kafka
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
spec:
  serviceName: kafka-brokers
  replicas: 3
  podManagementPolicy: Parallel # the brokers start together; an update still restarts one after the other
  selector:
    matchLabels:
      app: kafka
  template:
    metadata:
      labels:
        app: kafka
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: kafka
      containers:
        - name: kafka
          image: mini-kafka # put the name in your registry here
          imagePullPolicy: IfNotPresent
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: DOMAIN
              value: kafka-brokers.$(NAMESPACE).svc
            - name: KAFKA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 0@kafka-0.$(DOMAIN):9093,1@kafka-1.$(DOMAIN):9093,2@kafka-2.$(DOMAIN):9093
            - name: KAFKA_LISTENERS
              value: PLAINTEXT://:9092,CONTROLLER://:9093
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://$(POD).$(DOMAIN):9092
            - name: KAFKA_CONTROLLER_LISTENER_NAMES
              value: CONTROLLER
            - name: KAFKA_LOG_DIRS
              value: /var/lib/kafka/data
            - name: MINI_KAFKA_LOG_FORMAT
              value: json
          ports:
            - name: clients
              containerPort: 9092
            - name: controller
              containerPort: 9093
          livenessProbe:
            httpGet:
              path: /health/live
              port: clients
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/in-sync # so an update, and a drain, wait before they stop the next broker
              port: clients
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /var/lib/kafka/data
            - name: libraries
              mountPath: /var/tmp
      volumes:
        - name: libraries
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
