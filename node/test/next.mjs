// A Next.js application builds with the configuration in docs/node.md, and its standalone output has
// the native module. `cargo xtask test --all` installs Next.js in the npm project `TOOLS`.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'

const CONFIG = `
export default { serverExternalPackages: ['copartition'] }
`
// Next.js runs a static route during the build, and stores its response.
const ROUTE = `
import { partition } from 'copartition'
import 'copartition/kafkajs'
export const dynamic = 'force-static'
export const GET = () => Response.json(partition('user-3', 6))
`

for (const bundler of ['--turbopack', '--webpack']) {
  test(`next build ${bundler}`, (t) => {
    const app = join(process.env.TOOLS, 'application')
    t.after(() => rmSync(app, { recursive: true }))
    mkdirSync(join(app, 'app/where'), { recursive: true })
    cpSync(new URL('../node_modules', import.meta.url), join(app, 'node_modules'), {
      recursive: true,
    })
    writeFileSync(join(app, 'package.json'), '{}')
    writeFileSync(join(app, 'app/where/route.js'), ROUTE)
    writeFileSync(join(app, 'next.config.mjs'), CONFIG.replace('{', "{ output: 'standalone',"))

    execFileSync(join(process.env.TOOLS, 'node_modules/.bin/next'), ['build', bundler], {
      cwd: app,
      env: { ...process.env, NEXT_TELEMETRY_DISABLED: '1' },
    })

    assert.equal(readFileSync(join(app, '.next/server/app/where.body'), 'utf8'), '5')
    const deployed = readdirSync(join(app, '.next/standalone'), { recursive: true })
    assert.ok(deployed.some((file) => file.endsWith('copartition.node')))
  })
}
