{{- /* files/alerts.yml is a link to conf/alerts.yml. Its rules are restricted here to the series of this release. */}}
{{- if .Values.prometheusRule.enabled }}
{{- $groups := (.Files.Get "files/alerts.yml" | fromYaml).groups }}
{{- if not $groups }}
  {{- fail "files/alerts.yml in the chart has no rules. It is a symbolic link to conf/alerts.yml: check out the source tree with links enabled, or copy that file over it." }}
{{- end }}
{{- $scope := dict "namespace" .Release.Namespace "service" (print (include "millrace.fullname" .) "-headless") }}
{{- $matchers := printf "namespace=%q,service=%q" $scope.namespace $scope.service }}
{{- $disabled := .Values.prometheusRule.disabledAlerts | default list }}
{{- $unknown := $disabled }}
{{- range $group := $groups }}
  {{- $rules := list }}
  {{- range $rule := $group.rules }}
    {{- $unknown = without $unknown $rule.alert }}
    {{- if not (has $rule.alert $disabled) }}
      {{- $scoped := regexReplaceAll `\b(up|ALERTS|(?:kafka|millrace|jvm|process|vertx)[_:]\w+)\b(?:\{([^}]*)\})?` $rule.expr (printf "${1}{%s,${2}}" $matchers) }}
      {{- $rules = append $rules (merge (dict "expr" (replace ",}" "}" $scoped) "labels" (deepCopy $scope)) $rule) }}
    {{- end }}
  {{- end }}
  {{- $_ := set $group "rules" $rules }}
{{- end }}
{{- with $unknown }}
  {{- fail (printf "prometheusRule.disabledAlerts lists %s, but conf/alerts.yml has no such alert." (join ", " .)) }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "millrace.metadata" (list . "" .Values.prometheusRule.labels) | nindent 2 }}
spec:
  groups:
    {{- toYaml $groups | nindent 4 }}
{{- end }}
