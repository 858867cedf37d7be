// @ts-check
// Checks that the development dependencies and the native module are in place. `npm test` runs this
// script first, so that a missing build gives one error and not one for each test file.

import { existsSync } from 'node:fs'

const requiredPaths = ['../node_modules/kafkajs', '../runtime/copartition.node']

if (!requiredPaths.every((path) => existsSync(new URL(path, import.meta.url)))) {
  console.error('copartition is not built for its tests: run `npm ci && npm run build` in node/')
  process.exit(1)
}
