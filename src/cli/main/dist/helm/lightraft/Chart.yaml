apiVersion: v2
name: lightraft
description: SQLite, replicated with Raft
type: application
version: 1.0.0
