version: 2
updates:
  # The versions in test/parts and test/interop are the subjects of tests, so they are not updated.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    versioning-strategy: increase
    groups:
      # These pin each other's exact versions. `overrides` in package.json keeps them to one copy in the bundle.
      cryptography:
        patterns: ["@noble/*", "@scure/*"]
      minor-and-patch:
        update-types: [minor, patch]
    ignore:
      # Users install PGlite as a peer. Add a new version to peerDependencies by hand, so that their upgrade still resolves.
      - dependency-name: "@electric-sql/*"
      # The types are those of the oldest supported Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]
      # Our codecs are compared with the version that @grpc/proto-loader uses.
      - dependency-name: protobufjs
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
