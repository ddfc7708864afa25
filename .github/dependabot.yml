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
      # Must be the version that netty-bom names.
      - dependency-name: "io.netty:netty-tcnative*"
  - package-ecosystem: npm
    directory: /.ci/javascript
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/java]
    schedule:
      interval: monthly
