// @ts-check
// Written by `cargo xtask generate`.

import hook from './node-rdkafka.cjs'

export default hook
export const { setPartitioner } = hook
