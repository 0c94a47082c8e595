apiVersion: v2
name: millrace
description: A cluster of Millrace, a Kafka-compatible log broker
type: application
version: 1.0.0
appVersion: 1.0.0
kubeVersion: ">=1.27.0-0"
keywords: [kafka, streaming]
