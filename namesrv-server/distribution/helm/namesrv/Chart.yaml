apiVersion: v2
name: namesrv
description: A NameServer for Apache RocketMQ
type: application
version: 1.5.4
appVersion: 1.5.4
