apiVersion: v2
name: namesrv
description: A NameServer for Apache RocketMQ
type: application
version: 0.1.0
