// Where the checkout has its vectors, and the `devDependencies` of these tests. They run in
// place (`npm test`), and as a copy beside the packed package, which is told where the checkout is.

import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root =
  process.env.COPARTITION_CHECKOUT ?? fileURLToPath(new URL('../..', import.meta.url))

/** The folder of what real clients answered. */
export const vectors = join(root, 'tests/vectors')

/** Loads a package that `npm ci` has installed in `node/`. */
export const requireDev = createRequire(join(root, 'node/package.json'))

/** False in the run on the optimized build, which has no topic analysis functions. */
export const hasAnalysis = process.env.COPARTITION_LEAN_TESTS === undefined
