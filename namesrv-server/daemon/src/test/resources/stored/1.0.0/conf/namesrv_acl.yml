globalWhiteRemoteAddresses:
  - 192.0.2.*
accounts:
  - accessKey: operators
    secretKey: operators-secret
    admin: true
  - accessKey: readers
    secretKey: readers-secret
    whiteRemoteAddress: 198.51.100.{1,2}
    defaultTopicPerm: DENY
    defaultGroupPerm: SUB
    topicPerms:
      - orders=SUB
  - accessKey: brokers
    secretKey: brokers-secret
    namesrvPerm: READ|REGISTER
trusted:
  - address: 127.0.0.1
    namesrvPerm: READ
  - certificate: "*.brokers.example.com"
    namesrvPerm: READ|REGISTER
