apiVersion: v2
name: namesrv
description: A NameServer for Apache RocketMQ
type: application
version: 1.5.5
appVersion: 1.5.5
