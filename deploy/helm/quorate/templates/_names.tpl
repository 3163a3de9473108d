{{/* At most 52 characters: Kubernetes makes a label of a StatefulSet's name and a hash. */}}
{{- define "quorate.name" -}}
{{- $usual := ternary .Release.Name (printf "%s-quorate" .Release.Name) (contains "quorate" .Release.Name) -}}
{{- .Values.fullnameOverride | default $usual | replace "." "-" | trunc 52 | trimSuffix "-" -}}
{{- end }}

{{/* The domain under which each pod has its name. */}}
{{- define "quorate.domain" -}}
{{ include "quorate.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "quorate.secret" -}}
{{ .Values.auth.existingSecret | default (printf "%s-auth" (include "quorate.name" .)) }}
{{- end }}

{{- define "quorate.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{- define "quorate.selector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "quorate.labels" -}}
{{ include "quorate.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* pod, node or none. */}}
{{- define "quorate.zoneFrom" -}}
{{- if ne .Values.zoneFrom "auto" -}}
{{ .Values.zoneFrom }}
{{- else -}}
{{ ternary "pod" "node" (semverCompare ">=1.35.0-0" .Capabilities.KubeVersion.Version) }}
{{- end -}}
{{- end }}
