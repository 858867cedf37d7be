import hook from './confluent.cjs'

export default hook
export const { setPartitioner } = hook
