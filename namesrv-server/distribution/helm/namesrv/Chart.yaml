apiVersion: v2
name: namesrv
description: A NameServer for Apache RocketMQ
type: application
version: 3.2.0
appVersion: 3.2.0
