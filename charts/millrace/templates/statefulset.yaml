{{- include "millrace.validate" . }}
{{- $fullname := include "millrace.fullname" . }}
{{- $selector := include "millrace.selector" . | fromYaml }}
{{- $scheme := include "millrace.scheme" . }}
{{- $clusterTls := and .Values.clusterTls.enabled (gt (int .Values.replicas) 1) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "millrace.metadata" (list . "") | nindent 2 }}
spec:
  replicas: {{ int .Values.replicas }}
  serviceName: {{ $fullname }}-headless
  # No broker becomes ready without a quorum, so they must start together. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: {{ int .Values.rollout.minReadySeconds }}
  selector:
    matchLabels:
      {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge dict $selector (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        {{- merge (dict "checksum/config" (include "millrace.files" . | sha256sum)) (.Values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "millrace.serviceAccount" . }}
      automountServiceAccountToken: false
      # A service named millrace-http would otherwise set MILLRACE_HTTP_PORT, which the broker reads as a config.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add .Values.rollout.safeToStopTimeoutSeconds .Values.rollout.shutdownTimeoutSeconds }}
      securityContext:
        {{- include "millrace.podSecurityContext" . | nindent 8 }}
      {{- include "millrace.scheduling" . | nindent 6 }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if or .Values.rack.enabled .Values.extraInitContainers }}
      initContainers:
        {{- if .Values.rack.enabled }}
        - name: rack
          {{- include "millrace.container" . | nindent 10 }}
          command: [bash, /etc/millrace/config/rack.sh]
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: NODE_LABEL, value: {{ quote .Values.rack.nodeLabel }}}
          volumeMounts:
            - {name: config, mountPath: /etc/millrace/config, readOnly: true}
            - {name: api, mountPath: /etc/millrace/api, readOnly: true}
            - {name: run, mountPath: /run/millrace}
            - {name: tmp, mountPath: /tmp}
        {{- end }}
        {{- with .Values.extraInitContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
      containers:
        - name: millrace
          {{- include "millrace.container" . | nindent 10 }}
          command: [bash, /etc/millrace/config/start.sh]
          env:
            {{- include "millrace.env" . | nindent 12 }}
          {{- with .Values.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: kafka, containerPort: 9092}
            {{- if .Values.external.enabled }}
            - {name: external, containerPort: 9094}
            {{- end }}
            - {name: http, containerPort: 8080}
            - {name: cluster, containerPort: 5701}
            - {name: replication, containerPort: 5702}
            - {name: messages, containerPort: 5703}
          {{- range $probe, $path := dict "startupProbe" "live" "livenessProbe" "live" "readinessProbe" (.Values.rollout.waitForIsr | ternary "in-sync" "ready") }}
          {{ $probe }}:
            httpGet: {path: /health/{{ $path }}, port: http, scheme: {{ upper $scheme }}}
            {{- with get $.Values $probe }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- end }}
          {{- with int .Values.rollout.safeToStopTimeoutSeconds }}
          lifecycle:
            preStop:
              exec:
                command: [bash, /etc/millrace/config/pre-stop.sh, "{{ $scheme }}://127.0.0.1:8080/health/safe-to-stop", "{{ . }}"]
          {{- end }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/millrace}
            - {name: config, mountPath: /etc/millrace/config, readOnly: true}
            - {name: run, mountPath: /run/millrace}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.tls.enabled }}
            - {name: tls, mountPath: /etc/millrace/tls, readOnly: true}
            {{- end }}
            {{- if $clusterTls }}
            - {name: cluster-tls, mountPath: /etc/millrace/cluster-tls, readOnly: true}
            {{- end }}
            {{- if .Values.auth.enabled }}
            - {name: auth, mountPath: /etc/millrace/auth, readOnly: true}
            {{- end }}
            {{- range $index, $name := .Values.extraSecrets }}
            - {name: secret-{{ $index }}, mountPath: /etc/millrace/secrets/{{ $name }}, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        {{- include "millrace.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
