// @ts-check
// Written by `cargo xtask generate`.

import hook from './confluent.cjs'

export default hook
export const { setPartitioner } = hook
