// @ts-check
// `npm test` runs this script first, so that a missing build gives one error and not one per file.

import { existsSync } from 'node:fs'

const required = ['../node_modules/kafkajs', '../runtime/copartition.node']

if (!required.every((path) => existsSync(new URL(path, import.meta.url)))) {
  console.error('copartition is not built for its tests: run `npm ci && npm run build` in node/')
  process.exit(1)
}
