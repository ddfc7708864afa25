version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      patches:
        update-types: [patch]
    ignore:
      # The route watch and the tests use specific releases on purpose.
      - dependency-name: "org.apache.rocketmq:*"
  - package-ecosystem: npm
    directory: /.ci/javascript
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
