export * from './confluent.js'

import * as all from './confluent.js'
export default all
