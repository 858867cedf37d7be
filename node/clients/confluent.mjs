import hook from './confluent.cjs'

export default hook
export const { partitioned, setPartitioner } = hook
