apiVersion: v2
name: quorate
description: A replicated, durable store that speaks the Redis protocol
type: application
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
keywords: [redis, database, replication]
