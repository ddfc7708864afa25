apiVersion: v2
name: namesrv
description: A NameServer for Apache RocketMQ
type: application
version: 1.6.3
appVersion: 1.6.3
