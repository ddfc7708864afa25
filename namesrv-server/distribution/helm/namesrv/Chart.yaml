apiVersion: v2
name: namesrv
description: A NameServer for Apache RocketMQ
type: application
version: 2.1.0
appVersion: 2.1.0
