views:
  - name: outside
    networks: [203.0.113.0/24]
    addresses:
      127.0.1.1:10911: "[2001:db8::1]:30911"
    brokers:
      broker-a: {1: "a1.example.com:30912"}
    pattern: "{broker}-{id}.{cluster}.example.com:{port+20000}"
  - name: office
    networks: [192.168.0.0/16, "fd00::/8"]
    except: [192.168.9.0/24]
    brokers:
      broker-b: b.example.com:10911
    unmapped: omit
